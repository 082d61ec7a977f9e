/**
 * The two answers that every interface gives: whether one may rely on content, and whether the content is genuine
 * (docs/format/standing.md#the-answer). Exit codes and the fields for programs only present these answers.
 */
import { isUnresolved } from "../../verify/verdict.ts";
import type { JudgedContent, JudgeResult } from "./judge-types.ts";
import { isStatusCause } from "./standing.ts";
import { isGenuine } from "./verdict-precedence.ts";

export type Answer = Pick<JudgedContent, "standing" | "isReliable" | "isGenuine">;

/** The answer for something that no proof covers, such as a missing file. */
export const unproven: Answer = {
  standing: { state: "unknown", cause: "unproven" },
  isReliable: false,
  isGenuine: false,
};

/** @param isOffline whether the user asked to skip today's status */
export function decideIsReliable(
  { verdict, standing }: Pick<JudgedContent, "verdict" | "standing">,
  isOffline: boolean,
): boolean {
  if (verdict !== "verified") return false;

  // The copy of a corrected order no longer agrees with its record.
  if (standing.state === "in_force") return standing.order?.correctedOn === undefined;
  if (standing.state !== "unknown") return false;

  // The proof of a stored file claims only that the file is unchanged, which was checked.
  return standing.cause === "stored" || (isOffline && isStatusCause(standing.cause));
}

/** Whether a trusted party vouches that the content is unchanged, whatever has become of the content since. */
export function decideIsGenuine(result: JudgeResult): boolean {
  const { verdict, report, obstacle, isOfOtherNotary } = result;
  if (!isGenuine(result) || verdict === "issuer_revoked" || obstacle !== undefined) return false;
  if (report?.vouchedBy === undefined || report.vouchedBy.signer === "nobody" || isOfOtherNotary) return false;

  return report.checks.filter(isUnresolved).every(({ name }) => name === "status");
}
