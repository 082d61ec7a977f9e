/** Says whether the notary alone or a ledger decides a register's steps. Every page and proof states that. */
import { encodeHex } from "@attestry/core";
import type { RecordOnLedger } from "@attestry/core/client";
import {
  encodeLedgerRecord,
  type Grants,
  isSameAddress,
  ledgerRecord,
  type RecordState,
  type Rules,
} from "@attestry/core/register";
import type { ReadContext } from "../store/state/register-context.ts";
import { grantsWholeRecord } from "./audience/viewer-grants.ts";
import { compareWithLedger } from "./ledger-check.ts";

export function describeDecidedBy({ ledger }: Rules): string {
  if (ledger === undefined) return "the rules engine of this notary alone; no ledger takes part";
  return `the register's contract on a ledger (chain ${ledger.chainId}, contract 0x${ledger.contract})`;
}

const statusSuffixes: Readonly<Record<RecordOnLedger["state"], string>> = {
  "in force": ": in force there",
  absent: "; the record goes there with its first step",
  ahead: ", which has later steps: this version is out of date",
  different: ", which has the record otherwise: do not rely on this version",
  unreachable: ", which cannot be reached now: this version may be out of date",
};

/** Says who decides the register's steps, and whether the ledger's copy of the record is current. */
export async function describeLedgerStatus(
  context: ReadContext,
  rules: Rules,
  record: RecordState,
  grants: Grants,
): Promise<{ readonly decidedBy: string; readonly ledger?: RecordOnLedger }> {
  const authority = describeDecidedBy(rules);
  if (rules.ledger === undefined) return { decidedBy: authority };
  const { chainId, contract } = rules.ledger;
  const made = isSameAddress(record.ledger, rules.ledger) ? record.ledger?.made : undefined;
  const { state = "unreachable" } = (await compareWithLedger(context, record)) ?? {};
  const block = state === "in force" ? await findBlock(context, rules, record) : undefined;
  // The encoding has the record's state, holders and entries.
  const mayEncode = state === "in force" && grantsWholeRecord(grants);
  return {
    decidedBy: `${authority}${statusSuffixes[state]}${block === undefined ? "" : `, block ${block}`}`,
    ledger: {
      chainId,
      contract: `0x${contract}`,
      state,
      ...(block !== undefined && { block }),
      ...(made !== undefined && { made }),
      ...(mayEncode && { encoded: `0x${encodeHex(encodeLedgerRecord(ledgerRecord(rules, record)))}` }),
    },
  };
}

/** The block in which the ledger took that version, if its node still knows. */
async function findBlock({ ledgers }: ReadContext, rules: Rules, record: RecordState): Promise<number | undefined> {
  const { name, version } = ledgerRecord(rules, record);
  return ledgers
    .ledgerOf(record.register)
    ?.blockOf(name, version)
    .catch(() => undefined); // harmless: optional
}
