/**
 * Checks that each step is in the history of every record that it changed. The replay starts from the records, so by
 * itself it would miss a record that was deleted, or set back to an earlier version together with its history.
 */
import { isAttestryError } from "@attestry/core";
import { parseRegisteredStep, parseStep, recordsOf } from "@attestry/core/register";
import type { Finding } from "../../log/audit/finding.ts";
import type { LoggedStep, RegisterStore } from "../store.ts";
import { cure } from "./records.ts";

const pageSize = 500;

interface Changed {
  readonly register: string;
  readonly record: string;
  readonly entry: number;
}

/** @param altered entries whose steps were found altered; their content is not used as evidence against a record */
export async function* auditSteps(store: RegisterStore, altered: ReadonlySet<number>): AsyncGenerator<Finding, void> {
  const registers = new Set<string>();
  for (let after: number | undefined = -1; after !== undefined; ) {
    const page: LoggedStep[] = await store.scanSteps(after, pageSize);
    const changed = page.filter(({ entry }) => !altered.has(entry)).flatMap(changedBy);
    for (const [register, changes] of Map.groupBy(changed, (one) => one.register)) {
      registers.add(register);
      yield* checkHistories(store, register, changes);
    }
    after = page.at(-1)?.entry;
  }
  const ruled = new Set((await store.listRules()).map(({ register }) => register));
  for (const register of registers.difference(ruled))
    yield missing({ register }, `has steps of the register "${register}", but not its rules`);
}

/** The records that a step changed. None for an unreadable step: the comparison with the log reports that. */
function changedBy({ step: bytes, entry }: LoggedStep): Changed[] {
  try {
    const step = parseStep(parseRegisteredStep(bytes).step);
    return [...new Set(recordsOf(step))].map((record) => ({ register: step.register, record, entry }));
  } catch (error) {
    if (isAttestryError(error)) return [];
    throw error;
  }
}

async function* checkHistories(
  store: RegisterStore,
  register: string,
  changes: readonly Changed[],
): AsyncGenerator<Finding> {
  const byRecord = Map.groupBy(changes, ({ record }) => record);
  const histories = await store.readHistories(register, [...byRecord.keys()]);
  const present = await findPresent(store, register, [...byRecord.keys()]);
  for (const [record, own] of byRecord) {
    const name = `record ${record} of the register "${register}"`;
    const history = histories.get(record);
    const lost = own.find(({ entry }) => !history?.steps.some((step) => step.entry === entry));
    if (!present.has(record)) yield missing({ register, record }, `has steps of ${name}, but not the record`);
    else if (lost !== undefined) yield missing({ ...lost }, `omits entry ${lost.entry} from the history of ${name}`);
  }
}

async function findPresent(store: RegisterStore, register: string, records: readonly string[]): Promise<Set<string>> {
  try {
    return new Set((await store.readRecords(register, records)).map(({ number }) => number));
  } catch (error) {
    if (isAttestryError(error) && error.code === "UNAVAILABLE_STORAGE") throw error;
    return new Set(records); // the replay reports the unreadable record
  }
}

function missing(at: Finding["at"], what: string): Finding {
  return { record: "record", problem: "missing", at, message: `The storage ${what}. ${cure}` };
}
