/** Reasons why an answer that is current according to the log may be stale: a register's ledger may have later steps. */

import { isAttestryError, type Statement } from "@attestry/core";
import type { RecordName } from "@attestry/core/map";
import { ledgerName } from "@attestry/core/register";
import { ledgerPart } from "@attestry/notary/internal/map";
import { openPaper, recordOfPaper } from "../store/state/hidden-papers.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { compareWithLedger, isConfirmedByLedger } from "./ledger-check.ts";

const differsMessage = "The register's ledger has steps that this notary lacks.";
const unreachableMessage = "The register's ledger cannot be asked, and may have later steps.";

const isOnLedger = ({ ruleBook }: ReadContext, register: string): boolean =>
  ruleBook.registers.includes(register) && ruleBook.current(register).rules.ledger !== undefined;

/**
 * Asks the ledger about a record, which need not exist in this notary's store. Returns why the record may be stale if
 * the ledger differs or cannot be reached; otherwise undefined.
 */
export async function findRecordStaleReason(context: ReadContext, name: RecordName): Promise<string | undefined> {
  const { register, record: number } = name;
  if (!isOnLedger(context, register)) return undefined;
  try {
    const ledger = context.ledgers.ledgerOf(register);
    const record = await context.reader.readRecord(register, number);
    if (ledger === undefined) return unreachableMessage;
    if (record === undefined) return (await ledger.read(ledgerName({ register, number }), 1)) && differsMessage;
    const { state } = (await compareWithLedger(context, record)) ?? {};
    if (isConfirmedByLedger(state)) return undefined;
    return state === "unreachable" ? unreachableMessage : differsMessage;
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    return unreachableMessage;
  }
}

/** If the statement is an extract or credential of this notary, returns `findRecordStaleReason` for its record. */
export async function findEntryStaleReason(context: ReadContext, statement: Statement): Promise<string | undefined> {
  const name = recordOfPaper(await openPaper(context, statement));
  return name && context.issuer.notaryState.isNotaryKey(statement.key.thumbprint)
    ? findRecordStaleReason(context, name)
    : undefined;
}

/**
 * Why a register's searches and lists may be stale, if a mismatch with its ledger was found at start-up or by a later
 * request.
 */
export function findRegisterStaleReason({ issuer }: ReadContext, register: string): string | undefined {
  return issuer.notaryState.log.mismatches.has({ part: ledgerPart, register }) ? differsMessage : undefined;
}
