/** Names who decides what is registered, as the end of a sentence. Every page and proof states it. */
import type { RecordOnLedger } from "@attestry/core/client";
import { headOf, isSameAddress, ledgerRecord, type RecordState, type Rules } from "@attestry/core/register";
import type { ReadContext } from "../state/context.ts";

export function decidedByOf({ ledger }: Rules): string {
  if (ledger === undefined) return "the rules engine of this notary alone; no ledger takes part";
  return `the register's contract on a ledger (chain ${ledger.chainId}, contract 0x${ledger.contract})`;
}

const statusWords: Readonly<Record<RecordOnLedger["state"], string>> = {
  "in force": ": in force there",
  absent: "; the record goes there with its first step",
  different: ", which has the record otherwise: run attestry audit",
  unreachable: ", which cannot be reached now",
};

/** As `decidedByOf`, plus whether the ledger's copy of the record is current. */
export async function describeLedgerStatus(
  { ledgers }: Pick<ReadContext, "ledgers">,
  rules: Rules,
  record: RecordState,
): Promise<{ readonly decidedBy: string; readonly ledger?: RecordOnLedger }> {
  const authority = decidedByOf(rules);
  if (rules.ledger === undefined) return { decidedBy: authority };
  const { chainId, contract } = rules.ledger;
  const made = isSameAddress(record.ledger, rules.ledger) ? record.ledger?.made : undefined;
  const found = await readStatus(ledgers, rules, record).catch(() => ({ state: "unreachable" }) as const);
  const block = "block" in found && found.block !== undefined ? `, block ${found.block}` : "";
  return {
    decidedBy: `${authority}${statusWords[found.state]}${block}`,
    ledger: {
      chainId,
      contract: `0x${contract}`,
      ...found,
      ...(made !== undefined && { made }),
    },
  };
}

async function readStatus(
  ledgers: ReadContext["ledgers"],
  rules: Rules,
  record: RecordState,
): Promise<Pick<RecordOnLedger, "state" | "block">> {
  const ledger = ledgers.of(record.register);
  if (ledger === undefined) return { state: "unreachable" };
  const expected = ledgerRecord(rules, record);
  const found = await ledger.read(expected.name, expected.version);
  if (found === undefined) return { state: "absent" };
  if (found.head !== headOf(expected)) return { state: "different" };
  const block = await ledger.blockOf(expected.name, expected.version);
  return { state: "in force", ...(block !== undefined && { block }) };
}
