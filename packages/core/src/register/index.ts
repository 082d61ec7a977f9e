/** `@attestry/core/register`: rule files, the rules engine, and the records and proofs of registers. */

export { closedSubject } from "../statement/header-labels.ts";
export { entryNumber } from "./abi/entry-number.ts";
export {
  checkAmendment,
  checkContinuity,
  compareRules,
  describeAmendment,
  missingForAmendment,
  rulesFor,
  withApprovals,
} from "./amendment.ts";
export { type AnswerKind, answerHash } from "./application-answer.ts";
export { type Approval, checkApprovals, liftsOf, partyOf, signApproval } from "./approval.ts";
export { buildSuccession, type Successor, sortByRank } from "./build-succession.ts";
export { hashesIn, parcelsIn, partiesIn, valuesIn } from "./change-verbs.ts";
export { takeStep } from "./contract/apply-ledger-step.ts";
export { type LedgerReason, NotTaken } from "./contract/ledger-rejection.ts";
export { type LedgerStep, ledgerStep } from "./contract/ledger-step.ts";
export { encodeOrder, fallenOrders, type Order, orderHash, parseOrder, type SealedOrder } from "./court-order.ts";
export { findOrderedStep, freezesBy, frozenBy, isAboutFreeze, isForOthers, type OrderedStep } from "./court-step.ts";
export { versionStatus, withoutExpiredEntries } from "./current-record.ts";
export { decideUnexamined, notifiedRecord } from "./decide-unexamined.ts";
export { type Erasure, encodeErasure, erasureContentType, parseErasure } from "./erasure.ts";
export { encodeHistory, type History, parseHistory, rulesContentType, rulesSubject } from "./extract-history.ts";
export { fieldDigest } from "./field-digest.ts";
export { describeFieldProblem, findFieldProblem, isDay } from "./field-rules.ts";
export { sharesKept } from "./holders.ts";
export { draftIdentification, identifyingStep } from "./identification.ts";
export { encodeLedgerChange, type LedgerChange, ledgerChangeHash } from "./ledger/ledger-change.ts";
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
export { isSameAddress, type LedgerAddress } from "./ledger-address.ts";
export { matchesRequest, type StepRequest } from "./matches-request.ts";
export { currencies, formatMoney, type Money, type MoneyWithCurrency, parseMoney, writeMoney } from "./money.ts";
export { type PaperFacts, type PaperRow, type PaperSection, signPaper } from "./paper-facts.ts";
export { hashOfValue, isNameField, nameFieldOf, partyField } from "./party-names.ts";
export { type PasskeyApproval, type PasskeyAssertion, passkeyApproval, passkeyKeys } from "./passkey.ts";
export { newNumber, placeholdersOf, proposeNumbers, withNumbers } from "./record-numbers.ts";
export * from "./record-state.ts";
export { logSubjectOf } from "./record-subject.ts";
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
  parseStep,
  recordSubject,
  type Step,
  stepContentType,
  stepHash,
} from "./register-step.ts";
export {
  encodeRegisteredStep,
  parseRegisteredStep,
  type RegisteredOrder,
  type RegisteredStep,
} from "./registered-step.ts";
export { createReplay } from "./replay.ts";
export { isRepresented, mayNameTaker, representingOffices } from "./representation.ts";
export { liftedBy, listMissing, type Missing } from "./required-approvals.ts";
export { appoint, newVersion, parseRules, withNames } from "./rule-file.ts";
export { birthRules, courtOrderRules, landRules, shippedRules } from "./rules/shipped-rules.ts";
export {
  type Decision,
  type DecisionInput,
  decide,
  evaluateStep,
  objectionMessage,
  type Preview,
  preview,
} from "./rules-engine.ts";
export { withAdditions } from "./rules-update.ts";
export { hidesLink } from "./sealing.ts";
export type { Share } from "./share.ts";
export type { AppliedStep } from "./step-outcome.ts";
export { recordsOf } from "./step-priority.ts";
export { describeVacancies, findVacancies, locksItself, stepsToEnd } from "./unapprovable-steps.ts";
export { coversDecisions, type Grants, isGranted, isPartlyGranted, isPublicRegister, type Part } from "./visibility.ts";
export { deadline } from "./working-days.ts";
export { readApproval, type WrittenApproval, writeApproval } from "./written-approval.ts";
