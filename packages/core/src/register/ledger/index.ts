/** Registers on ledgers: the ledger's view of a record, a step's effect on it, and the ledger's decision. */
export { isSameAddress, type LedgerAddress, type LedgerRecordState } from "./address.ts";
export { encodeLedgerChange, type LedgerChange, ledgerChange, ledgerChangeHash } from "./change.ts";
export { commitStep } from "./commitment.ts";
export { entryNumber } from "./entry-number.ts";
export { liftingHash } from "./lifting.ts";
export { type LedgerReason, NotTaken } from "./not-taken.ts";
export {
  encodeLedgerRecord,
  headOf,
  type LedgerEntry,
  type LedgerHolder,
  type LedgerRecord,
  ledgerName,
  ledgerRecord,
  nobody,
} from "./record.ts";
export { type LedgerStep, ledgerStep } from "./sending.ts";
export { type LedgerStepContext, takeStep } from "./take.ts";
