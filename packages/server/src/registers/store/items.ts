/** Reads and writes the rows of items (`ItemValues`). Nothing that is read here is checked yet. */
import { isAttestryError } from "@attestry/core";
import { parseOrder, parseStep, recordsOf, type Step } from "@attestry/core/register";
import { inPieces } from "../../db/sql/rows.ts";
import { listWaiting, readApplications } from "./applications.ts";
import type { RegisterSql } from "./context.ts";
import { listOpenExtracts } from "./extracts.ts";
import { writeApplication, writeObjections, writeOpenExtracts, writeOrder, writeProposals } from "./item-rows.ts";
import { listObjections } from "./objections.ts";
import { listOrderNumbers, readOrder } from "./orders.ts";
import { listProposals } from "./proposals.ts";
import { readRecords } from "./records.ts";
import { listErasures } from "./steps.ts";
import { readFollowers, readSubscriptions, writeSubscription } from "./subscriptions.ts";
import { type Application, type ItemChange, type ItemKind, type ItemValues, parcelsOpenedBy } from "./values.ts";

interface ItemRows<Value> {
  /** Reads the items as pairs of id and value. An item without rows may be left out. */
  read(on: RegisterSql, register: string, ids: readonly string[]): Promise<Iterable<readonly [string, Value]>>;
  /** Omitted if the rows are written with those of another item. */
  write?(on: RegisterSql, register: string, id: string, value: Value): Promise<void>;
}

const rows: { readonly [K in ItemKind]: ItemRows<ItemValues[K]> } = {
  record: {
    read: async (on, register, ids) => (await readRecords(on, register, ids)).map((one) => [one.number, one]),
  },
  titles: { read: readTitles },
  application: {
    read: async (on, register, ids) =>
      (await readApplications(on, register, ids.map(Number))).map((one) => [String(one.number), one]),
    write: (on, _register, _id, application) => writeApplication(on, application),
  },
  objections: {
    read: oneByOne((on, register, id) => listObjections(on, register, Number(id))),
    write: (on, register, id, objections) => writeObjections(on, register, Number(id), objections),
  },
  line: {
    read: async (on, register, ids) => numbersBy(ids, await listWaiting(on, register, ids), recordsOf),
  },
  claims: {
    async read(on, register, ids) {
      const submitted = (await listWaiting(on, register)).filter(({ state }) => state === "submitted");
      return numbersBy(ids, submitted, parcelsOpenedBy);
    },
  },
  order: {
    read: oneByOne(readOrder),
    write: (on, _register, _id, order) => writeOrder(on, order, parseOrder(order.body).records),
  },
  orders: { read: oneByOne(listOrderNumbers) },
  proposals: { read: oneByOne(listProposals), write: (on, register, _id, all) => writeProposals(on, register, all) },
  erasures: { read: oneByOne(async (...key) => (await listErasures(...key)).map(({ body }) => body)) },
  extracts: { read: oneByOne(listOpenExtracts), write: writeOpenExtracts },
  subscription: { read: readSubscriptions, write: writeSubscription },
  followers: { read: readFollowers },
};

export async function readItems<K extends ItemKind>(
  on: RegisterSql,
  kind: K,
  register: string,
  ids: readonly string[],
): Promise<Map<string, ItemValues[K]>> {
  return new Map(ids.length === 0 ? [] : await rows[kind].read(on, register, ids));
}

/** Writes an item's rows. Call it within a transaction. */
export async function writeItem<K extends ItemKind>(on: RegisterSql, change: ItemChange<K>): Promise<void> {
  await rows[change.kind].write?.(on, change.register, change.id, change.value);
}

/** Whether this kind of item has rows of its own for `writeItem` to write. */
export function hasOwnRows({ kind }: Pick<ItemChange, "kind">): boolean {
  return rows[kind].write !== undefined;
}

function oneByOne<Value>(
  read: (on: RegisterSql, register: string, id: string) => Promise<Value | undefined>,
): ItemRows<Value>["read"] {
  return async (on, register, ids) => {
    const values = await Promise.all(ids.map((id) => read(on, register, id)));
    return ids.flatMap((id, at) => (values[at] === undefined ? [] : [[id, values[at]] as const]));
  };
}

async function readTitles(
  { db, dialect }: RegisterSql,
  register: string,
  parcels: readonly string[],
): Promise<[string, string[]][]> {
  const query = db.selectFrom("found_by").select(["key", "record"]).where("register", "=", register);
  const keys = parcels.map((parcel) => `parcel:${parcel}`);
  const pages = await Promise.all(inPieces(dialect, keys).map((some) => query.where("key", "in", some).execute()));
  const byKey = Map.groupBy(pages.flat(), ({ key }) => key);
  return parcels.map((parcel) => [parcel, (byKey.get(`parcel:${parcel}`) ?? []).map(({ record }) => record).sort()]);
}

/** For each id, the numbers of the applications whose steps name it. A step that cannot be read names nothing. */
function numbersBy(
  ids: readonly string[],
  applications: readonly Application[],
  named: (step: Step) => readonly string[],
): [string, number[]][] {
  const numbers = new Map(ids.map((id): [string, number[]] => [id, []]));
  for (const { number, step } of applications) {
    try {
      for (const id of new Set(named(parseStep(step)))) numbers.get(id)?.push(number);
    } catch (error) {
      if (!isAttestryError(error)) throw error;
    }
  }
  return [...numbers];
}
