/** `@attestry/core/internal/may-be-outdated`: which results an outdated trust file can cause. */
import type { JudgeResult } from "./judge-types.ts";

/** Whether the notary has answered, and the result may come from a trust file that lacks its log, keys or witnesses. */
export function mayTrustBeOutdated({ verdict, contact }: Pick<JudgeResult, "verdict" | "contact">): boolean {
  if (contact === "not_asked" || contact === "unreachable") return false;
  if (verdict === "incomplete" || verdict === "untrusted") return true;
  return verdict === "verified" && (contact === "another_log" || contact === "other_keys");
}
