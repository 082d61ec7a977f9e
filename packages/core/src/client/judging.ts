/**
 * `@attestry/core/client/judge`: verification with a notary's help, without the clients of the notary's other features.
 */

export type { EndReason } from "../statement/standing-marks.ts";
export {
  createStateBatcher,
  type EntryState,
  maxEntryStates,
  reachNotaryForMany,
  withinRate,
} from "./batched-notary.ts";
export {
  type ConnectedNotary,
  type ConnectResult,
  checkNotary,
  type NotaryWarning,
  reachNotary,
} from "./check-notary.ts";
export { entryIndexesOf, findProof } from "./fetch-later-statements.ts";
export { findInherited } from "./find-inherited.ts";
export { judgeContent } from "./judge/judge-content.ts";
export { judgePdf } from "./judge/judge-pdf.ts";
export { judge } from "./judge/judge-proof.ts";
export type {
  CopyAddress,
  Exhibit,
  JudgeContext,
  JudgedContent,
  JudgedDocument,
  JudgeOutcome,
  JudgeResult,
  PaperAddress,
  StatementQuery,
} from "./judge/judge-types.ts";
export type { Ending, Standing, UnknownCause } from "./judge/standing-types.ts";
export {
  followPin,
  keysToPin,
  type LogKeys,
  type Pin,
  type Pins,
  proofItself,
  sameKeys,
  showsPin,
  trustEntriesForPin,
  trustedLog,
} from "./known-logs.ts";
export type { LedgerNode } from "./ledger-nodes.ts";
export { type Judgement, lookUp, maxLookedUp } from "./look-up.ts";
export type { Withdrawal } from "./notary-entry-status.ts";
export { isInLog, showsTrustedKeys } from "./trusted-log.ts";
