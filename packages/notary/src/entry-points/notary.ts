/** The running notary, and its restricted mode. */

export { endingByStatus, endingClaims } from "../notary/certificate-sealer.ts";
export { createEntrySource } from "../notary/entry-summaries.ts";
export { createGroupedRegistration } from "../notary/group-statements.ts";
export type { Notary, NotaryOptions, NotaryStatus, WitnessOption } from "../notary/notary.ts";
export { isOriginalWithdrawn } from "../notary/original-status.ts";
export type { RegistrationOutcome, RegistrationResult } from "../notary/register-statements.ts";
export { renewalsFolder } from "../notary/renewal/renewer.ts";
export { openWriterNote } from "../notary/restricted-mode/isolation.ts";
export type { LogPause } from "../notary/restricted-mode/log-pause.ts";
export {
  createRepeatedFact,
  earliestBackupTime,
  isUndecided,
  openRestoreNotes,
  type PendingRestores,
} from "../notary/restricted-mode/pending-restores.ts";
export type {
  RestrictedMode,
  RestrictedModeWatch,
} from "../notary/restricted-mode/restricted-mode.ts";
export type { TaskGate, TaskNeeds } from "../notary/task-gate.ts";
