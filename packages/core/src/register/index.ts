/** `@attestry/core/register`: rule files, the rules engine, and the records and proofs of registers. */

export { entryNumber } from "./abi/entry-number.ts";
export { liftingHash } from "./abi/lifting-hash.ts";
export {
  checkAmendment,
  checkContinuity,
  compareRules,
  describeAmendment,
  missingForAmendment,
  type RulesDifference,
  rulesFor,
  withApprovals,
} from "./amendment.ts";
export { type AnswerKind, type ApplicationAnswer, answerHash } from "./application-answer.ts";
export {
  type Approval,
  approvalText,
  checkApprovals,
  type KeyApproval,
  liftsOf,
  partyOf,
  signApproval,
} from "./approval.ts";
export { buildSuccession, type Successor, sortByRank } from "./build-succession.ts";
export { hashesIn, type NamedValue, parcelsIn, partiesIn, valuesIn } from "./change-verbs.ts";
export { type LedgerStepContext, takeStep } from "./contract/apply-ledger-step.ts";
export { type LedgerReason, NotTaken } from "./contract/ledger-rejection.ts";
export { type LedgerStep, ledgerStep } from "./contract/ledger-step.ts";
export { encodeOrder, fallenOrders, type Order, orderHash, parseOrder, type SealedOrder } from "./court-order.ts";
export { findOrderedStep, freezesBy, frozenBy, isAboutFreeze, isForOthers, type OrderedStep } from "./court-step.ts";
export { versionStatus, withoutExpiredEntries } from "./current-record.ts";
export { decideUnexamined, notifiedRecord } from "./decide-unexamined.ts";
export { type Erasure, encodeErasure, erasureContentType, parseErasure } from "./erasure.ts";
export {
  type CheckedHistory,
  checkHistory,
  encodeHistory,
  type History,
  type ProveEntry,
  parseHistory,
  rulesContentType,
  rulesSubject,
} from "./extract-history.ts";
export { fieldDigest } from "./field-digest.ts";
export { describeFieldProblem, type FieldProblem, type FieldRule, findFieldProblem, isDay } from "./field-rules.ts";
export { sharesKept } from "./holders.ts";
export { draftIdentification, identifyingStep, isSameIdentification } from "./identification.ts";
export { encodeLedgerChange, type LedgerChange, ledgerChange, ledgerChangeHash } from "./ledger/ledger-change.ts";
export { commitStep } from "./ledger/ledger-commitment.ts";
export {
  encodeLedgerRecord,
  headOf,
  type LedgerEntry,
  type LedgerHolder,
  type LedgerRecord,
  ledgerName,
  ledgerRecord,
  nobody,
} from "./ledger/ledger-record.ts";
export { isSameAddress, type LedgerAddress, type LedgerRecordState } from "./ledger-address.ts";
export { matchesRequest, type StepRequest } from "./matches-request.ts";
export {
  currencies,
  formatMoney,
  type Money,
  type MoneyProblem,
  type MoneyWithCurrency,
  parseMoney,
  writeMoney,
} from "./money.ts";
export { type PaperFacts, type PaperRow, type PaperSection, signPaper } from "./paper-facts.ts";
export { hashOfValue, isNameField, nameFieldOf, partyField } from "./party-names.ts";
export {
  isPasskeyApproval,
  type PasskeyApproval,
  type PasskeyAssertion,
  passkeyApproval,
  passkeyKeys,
} from "./passkey.ts";
export { newNumber, placeholdersOf, proposeNumbers, withNumbers } from "./record-numbers.ts";
export * from "./record-state.ts";
export { closedSubject, logSubjectOf } from "./record-subject.ts";
export { type RefusalReason, refusals, type WaitReason, waits } from "./refusal-reasons.ts";
export { type Application, embeddedEngine, type RegisterEngine } from "./register-engine.ts";
export { checkPass, encodePass, passHash, passSeconds } from "./register-pass.ts";
export {
  allows,
  type CertificateRule,
  type EntryRule,
  type Need,
  type Rules,
  type StepRule,
} from "./register-rules.ts";
export {
  type Change,
  changeHash,
  encodeStep,
  maxStepLength,
  parseStep,
  recordSubject,
  type Step,
  stepContentType,
  stepHash,
} from "./register-step.ts";
export {
  type CheckedStep,
  checkRegisteredStep,
  encodeRegisteredStep,
  parseRegisteredStep,
  type RegisteredOrder,
  type RegisteredStep,
} from "./registered-step.ts";
export { createReplay, type Replay } from "./replay.ts";
export { isRepresented, mayNameTaker, representingOffices } from "./representation.ts";
export { liftedBy, listMissing, type Missing } from "./required-approvals.ts";
export { appoint, newVersion, parseRules, withNames } from "./rule-file.ts";
export { courtRegister } from "./rules/rule-defaults.ts";
export { birthRules, courtOrderRules, landRules, shippedRules } from "./rules/shipped-rules.ts";
export { type Decision, type DecisionInput, decide, objectionMessage, type Preview, preview } from "./rules-engine.ts";
export { withAdditions } from "./rules-update.ts";
export { hidesLink } from "./sealing.ts";
export type { Share } from "./share.ts";
export { isCertifyStep, isDeclared } from "./shipped-rule-queries.ts";
export { recordsOf } from "./step-priority.ts";
export { describeVacancies, findVacancies, locksItself, stepsToEnd } from "./unapprovable-steps.ts";
export {
  coversDecisions,
  type Grants,
  isGranted,
  isPartlyGranted,
  isPublicRegister,
  type Part,
  type Visibility,
} from "./visibility.ts";
export { deadline } from "./working-days.ts";
export { readApproval, type WrittenApproval, writeApproval } from "./written-approval.ts";
