/** The proof, for an extract, that a register's ledger has the record. */
import { AttestryError } from "@attestry/core";
import { waitFor } from "@attestry/core/internal/every";
import { headOf, isSameAddress, ledgerRecord, type RecordState, recordSubject } from "@attestry/core/register";
import type { ProvenRecord } from "@attestry/ledger";
import type { ReadContext } from "../../store/state/register-context.ts";

/** A record has just been put on the ledger, in a block that is not final yet. */
export interface PendingBlock {
  /**
   * Call it outside the write lock, so that steps go on meanwhile.
   * @param deadline as `performance.now()` @throws UNAVAILABLE_LEDGER after it
   */
  awaitFinal(deadline: number): Promise<void>;
}

/**
 * Undefined without a ledger. A record that has had no step on the register's present contract is copied there first.
 * @throws UNAVAILABLE_LEDGER
 */
export async function proveOnLedger(
  { ledgers, ruleBook }: ReadContext,
  record: RecordState,
): Promise<ProvenRecord | PendingBlock | undefined> {
  const { register, number } = record;
  const { rules } = ruleBook.current(register);
  if (rules.ledger === undefined) return undefined;
  const ledger = ledgers.ledgerOf(register);
  if (ledger === undefined || !isSameAddress(ledger.address, rules.ledger))
    throw new AttestryError(
      "UNAVAILABLE_LEDGER",
      "The register's ledger cannot be reached yet. Try again in a moment.",
    );
  const ledgerState = ledgerRecord(rules, record);
  const isFinal = async (): Promise<boolean> =>
    (await ledger.read(ledgerState.name, ledgerState.version))?.state === "final";
  async function awaitFinal(deadline: number): Promise<void> {
    if (await waitFor(isFinal, deadline - performance.now(), 500)) return;
    const message = `${number} has just been put on the register's ledger. Ask for its extract again once that block is final.`;
    throw new AttestryError("UNAVAILABLE_LEDGER", message, { data: { reason: "not-final" } });
  }
  if (!isSameAddress(record.ledger, rules.ledger) && !(await isFinal())) {
    await ledgers.backfill(rules, [ledgerState]);
    if (!(await isFinal())) return { awaitFinal };
  }
  return ledger.prove(recordSubject(register, number), ledgerState.version, headOf(ledgerState));
}
