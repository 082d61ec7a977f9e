/** Whether a report, or a notary's keys, are of a log that the verifier trusts. */
import { followKeys, namesKeys } from "../log-keys/follow-keys.ts";
import type { KeyHistory } from "../log-keys/key-history.ts";
import { isInUse } from "../log-keys/pins.ts";
import type { Trust } from "../trust/trust-file.ts";
import type { Check, Report } from "../verify/verify-report.ts";

/** Whether the proof is valid and shows that the log has the entry, under trusted keys. */
export function isInLog({ verdict, checks }: Report): boolean {
  const requiredChecks: readonly Check["name"][] = ["inclusion", "receipt", "checkpoint", "log"];
  const hasPassed = (name: Check["name"]): boolean =>
    checks.some((check) => check.name === name && check.status === "pass");
  return verdict !== "invalid" && requiredChecks.every(hasPassed);
}

/** Whether a notary shows keys that are trusted for its log, and not replaced; true when no keys are known for the log. */
export function showsTrustedKeys(keyHistory: KeyHistory, trust: Trust): boolean {
  const knownLogs = followKeys(trust, keyHistory).logs.filter((log) => log.origin === keyHistory.origin);
  const matchingLogs = knownLogs.filter((log) => namesKeys(log, keyHistory));
  return knownLogs.length === 0 || (matchingLogs.length > 0 && matchingLogs.every(isInUse));
}
