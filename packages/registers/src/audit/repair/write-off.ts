/**
 * Writes off lost casework that no backup has, so that the affected records accept steps again. Only what has no effect
 * on a record yet can be written off: an application with its objections, proposed rules, and subscriptions to alerts.
 * Anything that a court ordered can never be written off.
 */

import { recordsOf } from "@attestry/core/register";
import { factNameOf, type ItemId, unproved } from "@attestry/notary/internal/collections";
import { selectRows } from "@attestry/platform/internal/sql";
import { parcelsOpenedBy } from "../../store/register-store.ts";
import { isDecided, isPending, parseApplication } from "../../store/state/application-state.ts";
import type { LogFacts } from "../../store/state/register-log-writer.ts";
import { listWaiting } from "../../store/tables/application-queries.ts";
import type { RegisterInspector } from "../collections/register-inspector.ts";

export interface WriteOffOptions {
  /** The losses to write off, named like `land/48` (an application), `land/proposals` or `land/subscriptions`. */
  readonly names: readonly string[];
  /** Called for each item, which is written off only after this resolves. */
  logWriteOff(register: string, lossName: string): Promise<void>;
}

/** Maps the name of each loss that can be written off to the items that are written off with it. */
type Losses = Map<string, ItemId[]>;

/**
 * The names of the losses that can be written off in one register.
 * @param missingItems everything that was found missing in that register
 */
export async function listLosses(
  inspector: RegisterInspector,
  register: string,
  missingItems: readonly ItemId[],
): Promise<Losses> {
  const losses: Losses = new Map();
  const courtApplications = await listCourtApplications(
    inspector,
    register,
    (await selectRows(inspector.store, "orders", { register })).map(({ number }) => number),
  );
  for (const item of missingItems) {
    const { kind, id } = item;
    if (kind === "proposals") losses.set(`${register}/proposals`, [item]);
    if (kind === "subscription" || kind === "followers") {
      const name = `${register}/subscriptions`;
      losses.set(name, [...(losses.get(name) ?? []), ...(kind === "subscription" ? [item] : [])]);
    }
    if ((kind !== "application" && kind !== "objections") || courtApplications.includes(Number(id))) continue;
    const application = await inspector.readApplication(register, Number(id));
    const isClosed = application !== unproved && (application === undefined || isDecided(application));
    // Writing off a lost objection also ends its application; otherwise deleting an objection would let the application
    // through.
    const kinds = isClosed ? (["objections"] as const) : (["application", "objections"] as const);
    // If a decided application is intact, the loss is a value of its registered step, which cannot be written off.
    if (isClosed && kind === "application") continue;
    if (application !== unproved && application?.state === "submitted") continue; // the ledger may have accepted the step
    losses.set(
      `${register}/${id}`,
      kinds.map((itemKind) => ({ kind: itemKind, register, id })),
    );
  }
  return losses;
}

/** The applications that carry out these orders. Orders that have ended or are damaged are skipped. */
async function listCourtApplications(
  inspector: RegisterInspector,
  register: string,
  numbers: readonly string[],
): Promise<number[]> {
  const orders = [...(await inspector.readItems("order", register, numbers)).values()];
  return orders.flatMap((order) =>
    order === undefined || order === unproved || order.ended ? [] : order.applications,
  );
}

/**
 * Writes off all losses of the register, but only if `names` includes every one. It is unknown which records a lost
 * application was about, so the records' lists of pending applications can be rebuilt only when no loss remains.
 * @returns the names of the losses that were written off
 */
export async function writeOff(
  inspector: RegisterInspector,
  logFacts: LogFacts,
  { names, logWriteOff }: WriteOffOptions,
  register: string,
  missingItems: readonly ItemId[],
): Promise<string[]> {
  const losses = await listLosses(inspector, register, missingItems);
  if (losses.size === 0 || !losses.keys().every((name) => names.includes(name))) return [];
  // A subscription is reported once for each record that it follows.
  const writtenOffItems = [...new Map([...losses.values()].flat().map((item) => [factNameOf(item), item])).values()];
  const rebuiltLists = [
    ...(await rebuildPendingLists(inspector, register, missingItems, writtenOffItems)),
    ...(await rebuildFollowerLists(inspector, register, missingItems)),
  ];
  const newValues = [...writtenOffItems.map((item) => ({ item, value: [] })), ...rebuiltLists];
  for (const name of losses.keys()) await logWriteOff(register, name.slice(register.length + 1));
  await logFacts(register, new Map(newValues.map(({ item, value }) => [factNameOf(item), value])));
  return [...losses.keys()];
}

/** Rebuilds the lists of pending applications on records and parcels, omitting those being written off. */
async function rebuildPendingLists(
  inspector: RegisterInspector,
  register: string,
  missingItems: readonly ItemId[],
  writtenOffItems: readonly ItemId[],
) {
  const numbers = (await listWaiting(inspector.store, register)).map(({ number }) => String(number));
  const pending = [...(await inspector.readItems("application", register, numbers)).values()]
    .flatMap((row) => (row === undefined || row === unproved ? [] : parseApplication(row)))
    .filter(isPending);
  const isWrittenOff = ({ number }: { number: number }): boolean =>
    writtenOffItems.some(({ kind, id }) => kind === "application" && id === String(number));
  const idsOf = (kind: string): string[] => missingItems.flatMap((item) => (item.kind === kind ? item.id : []));
  const remaining = pending.filter((application) => !isWrittenOff(application));
  const lists: { item: ItemId; value: number[] }[] = [];
  for (const id of new Set([
    ...idsOf("line"),
    ...pending.filter(isWrittenOff).flatMap(({ step }) => recordsOf(step)),
  ])) {
    const value = remaining.filter(({ step }) => recordsOf(step).includes(id)).map(({ number }) => number);
    if (!(await mayAwaitOrder(inspector, register, id))) lists.push({ item: { kind: "line", register, id }, value });
  }
  for (const id of idsOf("claims")) {
    const claimants = remaining.filter(
      ({ state, step }) => state === "submitted" && parcelsOpenedBy(step).includes(id),
    );
    lists.push({ item: { kind: "claims", register, id }, value: claimants.map(({ number }) => number) });
  }
  return lists;
}

/**
 * Whether a lost application on the record may be a court's, such as a freeze. If so, requests for the record continue
 * to be refused.
 */
async function mayAwaitOrder(inspector: RegisterInspector, register: string, record: string): Promise<boolean> {
  const numbers = (await inspector.readItems("orders", register, [record])).get(record) ?? [];
  if (numbers === unproved || [...(await inspector.readItems("order", register, numbers)).values()].includes(unproved))
    return true;
  const applications = await inspector.readItems(
    "application",
    register,
    (await listCourtApplications(inspector, register, numbers)).map(String),
  );
  return applications.values().some((application) => application === unproved || application === undefined);
}

/**
 * The lists of followers that change when the lost subscriptions are written off. Each `value` has the ids of the
 * subscriptions that remain.
 */
async function rebuildFollowerLists(
  inspector: RegisterInspector,
  register: string,
  missingItems: readonly ItemId[],
): Promise<{ item: ItemId; value: string[] }[]> {
  const records = new Set(missingItems.flatMap((item) => (item.kind === "followers" ? item.id : [])));
  for (const item of missingItems.filter(({ kind }) => kind === "subscription"))
    for (const { record } of await selectRows(inspector.store, "followed", { register, follow: item.id }))
      records.add(record);
  const lists = [];
  for (const id of records) {
    const subscriptionIds = (await selectRows(inspector.store, "followed", { register, record: id })).map(
      ({ follow }) => follow,
    );
    const remaining = [...(await inspector.readItems("subscription", register, subscriptionIds)).values()].flatMap(
      (subscription) => (subscription === undefined || subscription === unproved ? [] : subscription.id),
    );
    lists.push({ item: { kind: "followers", register, id } as const, value: remaining.sort() });
  }
  return lists;
}
