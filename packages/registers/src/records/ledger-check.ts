/** Compares a record with its ledger's newest version of it. A record is current only if the ledger has no later one. */
import { AttestryError } from "@attestry/core";
import type { RecordOnLedger } from "@attestry/core/client";
import { headOf, isSameAddress, ledgerRecord, type RecordState, recordsOf, type Step } from "@attestry/core/register";
import { describeStoredItem, ledgerPart, type StoredItem } from "@attestry/notary/internal/map";
import type { ReadContext } from "../store/state/register-context.ts";

type RecordRef = Pick<RecordState, "register" | "number">;
type LedgerState = RecordOnLedger["state"];

export interface LedgerComparison {
  readonly state: LedgerState;
  /** Whether the difference is permanent. While a step is being submitted, the ledger is briefly ahead. */
  readonly isMismatch: boolean;
}

const ledgerItemOf = ({ register, number }: RecordRef): StoredItem => ({
  part: ledgerPart,
  kind: "record",
  register,
  id: number,
});

export function reportLedgerMismatch({ issuer }: ReadContext, record: RecordRef): void {
  issuer.notaryState.log.mismatches.report(ledgerItemOf(record));
}

export function clearLedgerMismatch({ issuer }: ReadContext, record: RecordRef): void {
  issuer.notaryState.log.mismatches.clear(ledgerItemOf(record));
}

/** Also reports a mismatch, or clears one that has ended. Undefined for a register without a ledger. */
export async function compareWithLedger(
  context: ReadContext,
  record: RecordState,
): Promise<LedgerComparison | undefined> {
  if (context.ruleBook.current(record.register).rules.ledger === undefined) return undefined;
  const state = await readLedgerState(context, record).catch((): LedgerState => "unreachable"); // harmless: reported
  const isMismatch = state === "different" || (state === "ahead" && !(await isChanging(context, record)));
  if (isMismatch) reportLedgerMismatch(context, record);
  else if (state === "in force" || (state === "absent" && record.ledger !== undefined))
    clearLedgerMismatch(context, record);
  return { state, isMismatch };
}

async function readLedgerState({ ledgers, ruleBook }: ReadContext, record: RecordState): Promise<LedgerState> {
  const ledger = ledgers.ledgerOf(record.register);
  if (ledger === undefined) return "unreachable";
  const { rules } = ruleBook.current(record.register);
  const localRecord = ledgerRecord(rules, record);
  const [ledgerVersion, nextVersion] = await Promise.all([
    ledger.read(localRecord.name, localRecord.version),
    ledger.read(localRecord.name, localRecord.version + 1),
  ]);
  if (ledgerVersion === undefined) return isSameAddress(record.ledger, rules.ledger) ? "different" : "absent";
  if (ledgerVersion.head !== headOf(localRecord)) return "different";
  return nextVersion === undefined ? "in force" : "ahead";
}

/**
 * Whether a step on the record is being submitted, or was just registered. The applications are read before the record,
 * so that one which is registered between the two reads shows as a new version.
 */
async function isChanging(
  { reader, ledgers }: ReadContext,
  { register, number, version }: RecordState,
): Promise<boolean> {
  const waiting = await reader.listWaiting(register, [number]);
  if (
    waiting.some(
      (application) => application.state === "submitted" && !ledgers.isPreempted(register, application.number),
    )
  )
    return true;
  return (await reader.readRecord(register, number))?.version !== version;
}

/**
 * Whether the record has no ledger, or its ledger does not contradict it. A ledger that does not answer confirms
 * nothing.
 */
export function isConfirmedByLedger(state: LedgerState | undefined): boolean {
  return state === undefined || state === "in force" || state === "absent";
}

/** Checks that the record is current on its ledger. Call it before issuing a document that says so. */
export async function checkCurrentOnLedger(context: ReadContext, record: RecordState): Promise<void> {
  const { state, isMismatch } = (await compareWithLedger(context, record)) ?? {};
  if (isMismatch === true) throw createMismatchError(record);
  if (isConfirmedByLedger(state)) return;
  const reason =
    state === "ahead" ? `A step of ${record.number} is being registered.` : "The register's ledger cannot be reached.";
  throw new AttestryError("UNAVAILABLE_LEDGER", `${reason} Try again in a moment.`);
}

/**
 * Checks that the step's records match their ledger, so that nobody signs a step that the ledger will refuse.
 * @throws UNAVAILABLE_MISMATCH
 */
export async function checkNoLedgerMismatch(context: ReadContext, step: Step): Promise<void> {
  if (context.ruleBook.current(step.register).rules.ledger === undefined) return;
  for (const record of await context.reader.readRecords(step.register, recordsOf(step)))
    if ((await compareWithLedger(context, record))?.isMismatch === true) throw createMismatchError(record);
}

function createMismatchError(record: RecordRef): AttestryError {
  const message = `The ledger has another version of ${describeStoredItem(ledgerItemOf(record))} than this notary, so it gets no extract, credential or step. The operator must restore the newest copy of the notary, or of the ledger.`;
  return new AttestryError("UNAVAILABLE_MISMATCH", message);
}
