/** `@attestry/core/internal/register`: what only our own packages need of registers and profiles. It promises nothing. */

export { findSoleHolderWarning } from "./amendment.ts";
export { certificateKindsOf } from "./certificate-rules.ts";
export { isSameArea } from "./check-succession.ts";
export {
  canceledState,
  cancelsRecord,
  correctionNameOf,
  correctionReasonField,
  correctionStepName,
  encodeMistake,
  isCanceledRecord,
  isCorrectionName,
  isRecordedInError,
  listCorrections,
  type Mistake,
  ordinaryStepsOf,
  reservationCorrectionName,
} from "./correction-steps.ts";
export {
  billFor,
  counterDataFields,
  counterFields,
  feeCorrectionStepName,
  findBillFor,
  findVoidingOrder,
  hasCounter,
  isIndexName,
  isTypedField,
  type PresentedInstrument,
  parcelRole,
  parseWrongReferences,
  referenceLinkKind,
  referencesOf,
  rescanStepName,
  stampSpecimenKind,
  toPresentedInstrument,
  voidLinkKind,
} from "./counter-fields.ts";
export {
  findInterestedOfficials,
  isSubmitterOnly,
  neededRolesOf,
  withoutInterestedOfficials,
} from "./deciding-offices.ts";
export { describeVoid } from "./describe-void.ts";
export { findEndingNotes } from "./ending-notes.ts";
export { readHistory } from "./extract-history.ts";
export {
  type FeedStepKind,
  feedStepNameOf,
  otherImportedStates,
  removedState,
  rewriteMark,
  stateOfWord,
} from "./feed-steps.ts";
export { privacyOf } from "./field-privacy.ts";
export { findLosers, mayRename } from "./find-losers.ts";
export { isHidingStep } from "./hiding-steps.ts";
export { findExceededContractLimit } from "./ledger/contract-limits.ts";
export { beginsLedgerExposure, canWithholdRecords } from "./ledger-exposure.ts";
export { countDifferences, type JsonObject, mergeTemplate } from "./merge-template.ts";
export {
  type CountRange,
  findLostRange,
  formatSeriesNumber,
  isInRange,
  type NumberSeries,
  parseSeriesNumber,
} from "./number-ranges.ts";
export { isOwnRequestKind, listAnswerSteps } from "./office-requests.ts";
export { encodeOrderCode, orderCodeSubject } from "./order-code.ts";
export {
  captionFields,
  impliedEntryOf,
  isEndedOrderState,
  isExtension,
  orderSteps,
  servedOnField,
  statesTerms,
  withdrawsService,
} from "./order-rules.ts";
export { parsePaper } from "./paper-facts.ts";
export { type Bill, type ClaimedExemption, feeTableOn, listApplicableFees } from "./profile/calculate-fees.ts";
export { isComparisonMet, isDateOperand, stateOfOperand } from "./profile/date-comparisons.ts";
export { describeBill, parseBill } from "./profile/describe-bill.ts";
export { accessOf, accessOfRecord, isRestrictedFieldPublic, kindFields } from "./profile/document-access.ts";
export { pruneFees } from "./profile/parse-fees.ts";
export { checkCounterTerms, checkProfile, parseComparisons, parseProfile } from "./profile/parse-profile.ts";
export {
  choiceLabel,
  humanizeName,
  listKinds,
  listProfileFields,
  localize,
  profileHintOf,
  profileLabelOf,
  searchableFieldsOf,
  type TermGroup,
} from "./profile/profile-labels.ts";
export * from "./profile/register-profile.ts";
export { formatStampLines } from "./profile/stamp-lines.ts";
export {
  confirmsFiles,
  type Publication,
  publicationOf,
  publishableGrantsOf,
  withoutProofsOnly,
  withProofsOnly,
} from "./proofs-only.ts";
export { endReasonOfStep, forceOf } from "./record-force.ts";
export { normalizeRecordNumber } from "./record-numbers.ts";
export { haveSameLand, haveSameParcels, priorityOf } from "./record-state.ts";
export { canExpire, expiredState, isExpiredOn, type LegalForce, legalForceOf } from "./record-validity.ts";
export { serviceKind } from "./register-kind.ts";
export { isBlockingKind } from "./register-rules.ts";
export { renameRules } from "./rename-rules.ts";
export { findRequiredApprovers, previewOutcome } from "./required-approvers.ts";
export { expungementKind, isExpunged, isSealed, sealKind } from "./sealing.ts";
export {
  compareFractions,
  equalsOne,
  type Fraction,
  isShare,
  subtractFractions,
  sumShares,
  toFraction,
  toShare,
} from "./share.ts";
export { namesFile, parseStepMeaning, parseStepName, type StepMeaning } from "./step-meaning.ts";
export { isSameSet } from "./step-sets.ts";
export { canHideRecords, hasPublicCopies, hasSealing, seesSealed } from "./visibility.ts";
export {
  clearOriginal,
  deceasedKind,
  isMarkKind,
  lateKind,
  opensOriginal,
  printsMark,
  removedValue,
  sealsOriginal,
  unlessRemoved,
} from "./vital-records.ts";
