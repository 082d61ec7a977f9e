/**
 * `@attestry/core/client/judge`: verification with a notary's help, without the clients of the notary's other features.
 */

export {
  askLater,
  entryIndexesOf,
  entryIndexesOf as placesOf,
  findProof,
  isInLog,
  type News,
  showsTrustedKeys,
  type Verified,
} from "./ask-later.ts";
export { checkNotary, type Reached, type ReachedNotary, reachNotary, type Warning } from "./check-notary.ts";
export { findInherited } from "./find-inherited.ts";
export type {
  Answer,
  Answer as PdfAnswer,
  Exhibit,
  InnerSeal,
  JudgeContext,
  JudgedDocument,
  Obstacle,
  Outcome,
  PaperAddress,
  Question,
  Refused,
} from "./judge/answer.ts";
export { judgeContent } from "./judge/judge.ts";
export { judgePdf, type ReadPdf } from "./judge/pdf.ts";
export { judge } from "./judge/proof.ts";
export {
  followPin,
  keysToPin,
  type LogKeys,
  type Pin,
  type Pins,
  pinnedLog,
  proofItself,
  sameKeys,
  showsPin,
  trustedLog,
} from "./known-logs.ts";
export type { LedgerNode } from "./ledger-nodes.ts";
export { type Judgement, type LookUp, lookUp, maxLookedUp } from "./look-up.ts";
export { type EntryState, maxEntryStates, reachNotaryForMany, withinRate } from "./many.ts";
export type { NotaryContact, Withdrawal } from "./record-status.ts";
