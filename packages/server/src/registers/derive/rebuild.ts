/**
 * Rebuilds records from their steps. If a storage has steps whose records are missing, as after a restore of the steps
 * alone, all are replayed under the rules then in force, and their signatures are checked. An interrupted run resumes
 * where it stopped.
 */
import {
  createReplay,
  parcelsIn,
  parseRegisteredStep,
  parseRules,
  parseStep,
  type Rules,
  recordsOf,
} from "@attestry/core/register";
import type { Logger } from "pino";
import type { DerivedStep, LoggedStep, RegisterStore } from "../store.ts";

/** Steps that are replayed and written together. */
const pieceLength = 500;
/** Milliseconds between progress messages. */
const pause = 5000;

interface RulesInForce {
  readonly files: readonly Rules[];
  /** The entry from which each rule file was in force. */
  readonly begins: readonly number[];
}

/**
 * Derives the missing records. No other notary may write meanwhile.
 * @throws VERIFY_REGISTER, VERIFY_SIGNATURE, MALFORMED_* when the steps do not follow from each other
 */
export async function deriveRecords(store: RegisterStore, logger: Logger): Promise<void> {
  const newest = await store.newestStep();
  if (newest === undefined || (await isDerived(store, newest))) return;
  const rules = await readRules(store);
  let after = await findLastDerived(store, newest.entry);
  let told = performance.now();
  logger.warn({ after, last: newest.entry }, "register records are missing; rebuilding them from their steps");
  for (;;) {
    const steps = await store.scanSteps(after, pieceLength);
    for (const [register, own] of Map.groupBy(steps, (one) => one.register))
      await store.putDerived(register, await replay(store, rules.get(register), own));
    const last = steps.at(-1);
    if (last === undefined) break;
    after = last.entry;
    if (performance.now() < told + pause) continue;
    told = performance.now();
    logger.warn({ entry: after, last: newest.entry }, "register records are being rebuilt");
  }
  logger.warn("all register records are rebuilt");
}

/** Whether the step's record exists and has the step in its history. Steps are derived in log order. */
async function isDerived(store: RegisterStore, { register, number, step }: LoggedStep): Promise<boolean> {
  const { record } = parseStep(parseRegisteredStep(step).step);
  if ((await store.readRecord(register, record)) === undefined) return false;
  return (await store.readSteps(register, record)).some((one) => one.number === number);
}

/** The last entry whose records exist; -1 for none. @param last an entry whose records are missing */
async function findLastDerived(store: RegisterStore, last: number): Promise<number> {
  let [from, to] = [-1, last];
  while (to - from > 1) {
    const middle = Math.floor((from + to) / 2);
    const [step] = await store.scanSteps(middle - 1, 1);
    if (step !== undefined && step.entry < to && (await isDerived(store, step))) from = step.entry;
    else to = middle;
  }
  return from;
}

async function readRules(store: RegisterStore): Promise<ReadonlyMap<string, RulesInForce>> {
  const byRegister = Map.groupBy(await store.listRules(), ({ register }) => register);
  const files = [...byRegister].map(([register, kept]): [string, RulesInForce] => [
    register,
    { files: kept.map(({ text }) => parseRules(text)), begins: kept.map(({ entry }) => entry) },
  ]);
  return new Map(files);
}

async function replay(
  store: RegisterStore,
  { files, begins }: RulesInForce = { files: [], begins: [] },
  steps: readonly LoggedStep[],
): Promise<DerivedStep[]> {
  const read = steps.map(({ step, number, entry }) => {
    const registered = parseRegisteredStep(step);
    return { registered, parsed: parseStep(registered.step), number, entry };
  });
  const [{ register } = { register: "" }] = steps;
  const parcels = read.flatMap(({ parsed }) => parcelsIn(parsed.change));
  const keys = [...new Set(parcels.map(({ number }) => `parcel:${number}`))];
  const sharing = keys.length === 0 ? [] : await store.findRecords(register, keys, 100 * keys.length);
  const touched = new Set([...read.flatMap(({ parsed }) => recordsOf(parsed)), ...sharing]);
  const known = await store.readRecords(register, [...touched]);
  const replay = createReplay(files, known.sort((a, b) => a.changed.number - b.changed.number)); // biome-ignore format: one line
  const derived: DerivedStep[] = [];
  for (const { registered, parsed, number, entry } of read) {
    await replay.addParsed(registered, parsed, files[begins.findLastIndex((begin) => begin < entry)]);
    const after = [...new Set(recordsOf(parsed))].flatMap((record) => replay.records.get(record) ?? []);
    derived.push({ number, after: after.filter(({ changed }) => changed.number === number) });
  }
  return derived;
}
