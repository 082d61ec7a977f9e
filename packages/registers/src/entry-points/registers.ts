/** The open registers, and their audit and repair. */

export { findFollowedNameTargets } from "../alerts/name-alerts.ts";
export { type RegistersRepair, repairRegisters } from "../audit/repair/repair-registers.ts";
export type { ErasureFailure } from "../kinds/court/expunge.ts";
export type { LedgerCondition } from "../ledger/ledger-health.ts";
export { findLastPasskeyOrigin, hasPasskeyApproval } from "../passkey-traces.ts";
export type { ArchivedRecord, Attachment, RegisterDescription } from "../register-archive.ts";
export type { Registers } from "../registers.ts";
