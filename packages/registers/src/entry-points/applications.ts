/** Applications, imports and changes of rules. */

export { applyAsNotary, endApplication } from "../applications/application-actions.ts";
export {
  type DocumentVault,
  documentsOf,
  readMimeWrapped,
  storeMimeWrapped,
} from "../applications/application-documents.ts";
export { readComparisons } from "../applications/compare-dates.ts";
export { createEvaluator } from "../applications/evaluator.ts";
export { encryptAhead } from "../import/encrypt-ahead.ts";
export {
  createImportStepBuilder,
  draftOpening,
  findRecordFault,
  type ImportedStep,
  type ImportRefusal,
  type StepHeader,
} from "../import/import-step.ts";
export { registerImportedSteps } from "../import/register-imported-steps.ts";
export { findOrderSlip } from "../kinds/court/order-slips.ts";
export { toTableRecord } from "../records/table-record.ts";
export { findExposureWarning } from "../rules/ledger-consent.ts";
export { listProposals } from "../rules/list-proposals.ts";
export type { RecoveryRecorder } from "../rules/recovery/office-recovery.ts";
export { listRegisterContracts } from "../rules/register-contracts.ts";
