/** Whether each register has a recovery key, and whether its offices are being recovered without a second party. */
import type { RegisterRecovery } from "@attestry/core/client";
import type { CheckResult } from "./finding.ts";

export function checkRecovery({ register: about, needsKey, key, announcements }: RegisterRecovery): CheckResult[] {
  const isInState = (state: string): boolean => announcements.some((announcement) => announcement.state === state);
  if (isInState("unacknowledged")) return [{ code: "recovery-unacknowledged", about }];
  if (isInState("announced")) return [{ code: "recovery-announced", about }];
  if (isInState("objected")) return [{ code: "recovery-objected", about }];
  if (!needsKey) return [];
  return [{ code: key === undefined ? "recovery-key-missing" : "recovery-key-set", about }];
}
