/**
 * Finds data that the log has and the tables lack: items whose rows do not match, missing values, and missing rows of
 * indexes.
 */
import { decodeHex } from "@attestry/core";
import { type Hash, nameFieldOf, type RecordState, recordsOf } from "@attestry/core/register";
import { createSealCheck } from "../../keys/seal.ts";
import type { Fact } from "../../log/map/own-state.ts";
import { likenessOf } from "../fields/likeness.ts";
import { soughtFieldsOf } from "../fields/places.ts";
import { type Application, parseApplication } from "../state/application.ts";
import { findMissingAlerts } from "../state/due-alerts.ts";
import {
  hashesWithValues,
  type ItemId,
  nameOf,
  parseTally,
  parseValueMark,
  partiesWithKeys,
  tallyName,
  type ValueMark,
  valueName,
} from "../state/facts.ts";
import { subscriptionReader, wholeRegister } from "../state/subscriptions.ts";
import { partyTargetsOf } from "../store/subscriptions.ts";
import { type ItemKind, keysOf, parcelsOpenedBy, requestEventsOf } from "../store.ts";
import { doubtful, type Examiner } from "./examiner.ts";
import { listImported } from "./imported.ts";

export interface Lack {
  readonly item: ItemId;
  /**
   * `rows`: the item's own rows do not match the log. `index`: index rows that lead to it are missing. `values`: the
   * values behind `hashes` are missing. `alerts`: alerts about the application are neither queued nor sent.
   */
  readonly of: "rows" | "index" | "values" | "alerts";
  readonly hashes?: readonly Hash[];
}

const pageLength = 400;

/** @param records the numbers of all records, in batches */
export async function* findLacking(
  on: Examiner,
  register: string,
  records: AsyncIterable<readonly string[]> | Iterable<readonly string[]>,
): AsyncGenerator<Lack> {
  for await (const numbers of records) yield* examineRecords(on, register, numbers);
  const { lastNumber } = parseTally((await on.prover.facts([tallyName(register)]))[0] as Fact);
  const last = Math.max(lastNumber, Math.min(await on.store.lastReceived(register), lastNumber + 100_000));
  for (let from = 1; from <= last; from += pageLength) {
    const ids = Array.from({ length: Math.min(pageLength, last + 1 - from) }, (_, at) => String(from + at));
    yield* examineApplications(on, register, ids);
  }
  yield* misfits(on, "order", register, await on.store.listOrderNumbers(register));
  yield* misfits(on, "proposals", register, [""]);
  yield* examineFollowers(on, register, [wholeRegister]);
}

async function* examineFollowers(on: Examiner, register: string, records: readonly string[]): AsyncGenerator<Lack> {
  const listed = (yield* misfits(on, "followers", register, records)).flat();
  const stored = await on.store.rows.find("followed", { register, record: records });
  yield* misfits(on, "subscription", register, [...listed, ...stored.map(({ follow }) => follow)]);
}

/** The application's missing alerts. Subscriptions that do not match the log are left out: they are reported anyway. */
export function findUnqueued(
  { store, prover, state }: Examiner,
  application: Application,
): ReturnType<typeof findMissingAlerts> {
  return findMissingAlerts(
    { ...subscriptionReader(prover), store, isSealed: createSealCheck(state.keys) },
    application,
    Date.now() / 1000,
  );
}

/** Yields the items that do not match the log, and returns the others. */
async function* misfits<K extends ItemKind>(on: Examiner, kind: K, register: string, ids: readonly string[]) {
  const items = await on.items(kind, register, ids);
  for (const [id, value] of items) {
    if (value !== doubtful) continue;
    const [fact] = await on.prover.facts([nameOf({ kind, register, id })]);
    if (!(await on.isPending(fact as Fact))) yield { item: { kind, register, id }, of: "rows" } satisfies Lack;
  }
  return [...items.values()].flatMap((value) => (value === undefined || value === doubtful ? [] : [value]));
}

async function* examineRecords(on: Examiner, register: string, numbers: readonly string[]): AsyncGenerator<Lack> {
  const records = yield* misfits(on, "record", register, numbers);
  for (const kind of ["line", "extracts", "erasures"] as const) yield* misfits(on, kind, register, numbers);
  yield* examineFollowers(on, register, numbers);
  const orders = yield* misfits(on, "orders", register, numbers);
  // Only orders without a row are checked here; `findLacking` checks the stored ones.
  const stored = orders.length === 0 ? [] : await on.store.listOrderNumbers(register);
  yield* misfits(on, "order", register, orders.flat().filter((number) => !stored.includes(number))); // biome-ignore format: one line
  yield* misfits(on, "titles", register, records.flatMap(({ parcels }) => parcels.map(({ number }) => number))); // biome-ignore format: one line
  for (const suspect of await findIncomplete(on, register, records)) {
    await on.prover.settled();
    const record = (await on.records(register, [suspect.item.id])).get(suspect.item.id);
    if (record === undefined || record === doubtful) continue;
    yield* (await findIncomplete(on, register, [record])).filter(({ of }) => of === suspect.of);
  }
}

async function findIncomplete(on: Examiner, register: string, records: readonly RecordState[]): Promise<Lack[]> {
  const { rows } = on.store;
  const record = records.map(({ number }) => number);
  const sought = records.flatMap(soughtFieldsOf).map(({ digest }) => decodeHex(digest));
  const indexed = new Set((await rows.find("found_by", { register, record })).map((row) => `${row.record} ${row.key}`));
  const note = (table: string, found: readonly { record: string; digest: Uint8Array }[]): void => {
    for (const row of found) indexed.add(`${row.record} ${table} ${Buffer.from(row.digest).toString("hex")}`);
  };
  note("likeness", await rows.find("likenesses", { register, record }));
  for (let at = 0; at < sought.length; at += pageLength)
    note("place", await rows.find("places", { register, digest: sought.slice(at, at + pageLength) }));
  const missing = await findMissingValues(on, records.flatMap(hashesWithValues));
  const unnamed = await findAbsent(on, records.flatMap(partiesWithKeys));
  for (const [party, mark] of unnamed) if (mark === "stored") missing.add(party);
  const lostImports = new Map<RecordState, Set<Hash>>();
  for (const one of records) {
    const lacksName = (party: Hash): boolean =>
      unnamed.has(party) && one.fields.some(({ name }) => name === nameFieldOf(party));
    // A record that has not changed since its import still contains all imported values, so its import step need not be
    // read.
    if (one.version > 1 || partiesWithKeys(one).some(lacksName))
      lostImports.set(one, await findMissingValues(on, await listImported(on, one)));
  }
  return records.flatMap((one): Lack[] => {
    const item = { kind: "record", register, id: one.number } as const;
    const keys = [
      ...keysOf(one),
      ...likenessOf(one).map(({ digest }) => `likeness ${digest}`),
      ...soughtFieldsOf(one).map(({ digest }) => `place ${digest}`),
    ];
    const current = [...hashesWithValues(one), ...partiesWithKeys(one)].filter((hash) => missing.has(hash));
    const hashes = [...new Set([...current, ...(lostImports.get(one) ?? [])])];
    return [
      ...(keys.every((key) => indexed.has(`${one.number} ${key}`)) ? [] : [{ item, of: "index" } as const]),
      ...(hashes.length === 0 ? [] : [{ item, of: "values", hashes } as const]),
    ];
  });
}

async function findMissingValues(on: Examiner, hashes: readonly Hash[], of?: Application): Promise<Set<Hash>> {
  const absent = [...(await findAbsent(on, hashes, of))];
  return new Set(absent.flatMap(([hash, mark]) => (mark === "usual" || mark === "stored" ? hash : [])));
}

/** The hashes that have no stored value, with what the log says of each. */
async function findAbsent(
  { store, prover }: Examiner,
  hashes: readonly Hash[],
  of?: Application,
): Promise<Map<Hash, ValueMark>> {
  const stored = await store.readSecrets(hashes, of);
  const absent = [...new Set(hashes)].filter((hash) => !stored.has(hash));
  const marks = (await prover.facts(absent.map(valueName))).map(parseValueMark);
  return new Map(absent.map((hash, at) => [hash, marks[at] as ValueMark]));
}

async function* examineApplications(on: Examiner, register: string, ids: readonly string[]): AsyncGenerator<Lack> {
  const logged = (yield* misfits(on, "application", register, ids)).map(parseApplication);
  yield* misfits(on, "objections", register, ids);
  yield* examineFollowers(on, register, [...new Set(logged.flatMap(({ step }) => partyTargetsOf(step)))]);
  const opening = logged.filter(({ state }) => state === "waiting" || state === "submitted");
  yield* misfits(on, "claims", register, opening.flatMap(({ step }) => parcelsOpenedBy(step))); // biome-ignore format: one line
  const received = (await on.store.rows.find("applications", { register, number: ids.map(Number) })).filter(
    ({ seal }) => seal !== "",
  );
  for (const { number } of [...logged, ...received]) {
    if ((await findGaps(on, register, number)).length === 0) continue;
    await on.prover.settled();
    yield* await findGaps(on, register, number);
  }
}

/** The application's missing data, besides its own row. */
async function findGaps(on: Examiner, register: string, number: number): Promise<Lack[]> {
  const application = await on.application(register, number);
  if (application === undefined || application === doubtful) return [];
  const { step, state, signedAt, decidedAt, supplied } = application;
  const item = { kind: "application", register, id: String(number) } as const;
  const told = signedAt === undefined ? undefined : await on.store.readNewsTimes(register, number);
  const events = ["waiting", ...requestEventsOf(application).keys(), ...(decidedAt === undefined ? [] : [state])];
  const isTold = told === undefined || events.every((event) => told.has(event));
  const others = new Set(recordsOf(step).filter((record) => record !== step.record));
  const isListed =
    others.size === 0 || (await on.store.rows.find("also_about", { register, number })).length >= others.size;
  const hashes = state === "refused" ? [] : [...(await findMissingValues(on, supplied, application))];
  return [
    ...(!isTold || (await findUnqueued(on, application)).length === 0 ? [] : [{ item, of: "alerts" } as const]),
    ...(isTold && isListed ? [] : [{ item, of: "index" } as const]),
    ...(hashes.length === 0 ? [] : [{ item, of: "values", hashes } as const]),
  ];
}
