/**
 * The notice of a guard's alarm for the people on duty. It names tables and columns, but never a row's key or values.
 */
import { describeFindings, limitFindings } from "@attestry/core/internal/findings";
import type { Notice } from "@attestry/notary/internal/notices";
import type { GuardIdentity, NewAlarm } from "./guard-actions.ts";

const acknowledgeHint =
  "An officer then acknowledges it, in the portal under Database monitoring or with attestry guard acknowledge.";

const foundTexts = {
  subject: "Attestry: a guard raised an alarm",
  advice: `On the guard's machine, attestry guard changes NAME --from SCAN --alarms --groups names the rows. ${acknowledgeHint}`,
};

const silenceTexts = {
  subject: "Attestry: a guard has stopped reporting",
  advice: `Check that the guard runs, and reaches its database and this server (docs/set-up/guard.md#when-a-guard-is-not-watching). ${acknowledgeHint} The checks warn until the guard scans again, or is retired.`,
};

const maxLines = 8;

/** A line for each finding of these alarms of one scan, since a notice cuts long lines off. */
export function createAlarmNotices(guard: GuardIdentity, alarms: readonly NewAlarm[], time: string): Notice[] {
  if (alarms[0] === undefined) return [];
  const { cause, scanNumber, entryIndex } = alarms[0];
  const scanLabel = scanNumber === undefined ? `entry ${entryIndex}` : `scan ${scanNumber}`;
  const findings = alarms.flatMap((alarm) => alarm.findings);
  return limitFindings(findings, maxLines).map((finding) => ({
    ...(cause.startsWith("found") ? foundTexts : silenceTexts),
    line: `${time} Guard ${guard.name}, ${scanLabel}: ${describeFindings([finding])}`,
  }));
}
