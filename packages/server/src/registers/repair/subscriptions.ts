/** Restores subscriptions to alerts from a backup, queues missing alerts again, and writes off lost subscriptions. */
import { doubtful, type Examiner } from "../examine/examiner.ts";
import { findUnqueued, type Lack } from "../examine/lacking.ts";
import { queueable } from "../state/due-alerts.ts";
import type { ItemId } from "../state/facts.ts";
import { type Restoring, restoreItem } from "./restore.ts";

/**
 * Restores a record's list of followers by restoring the subscriptions that it is derived from. They are looked up in
 * the backup, because a deleted subscription exists only there.
 */
export async function restoreFollowers(parts: Restoring, { item }: Lack): Promise<void> {
  const { register, id: record } = item;
  for (const { follow: id } of (await parts.mender.older?.rows.find("followed", { register, record })) ?? [])
    if ((await parts.on.items("subscription", register, [id])).get(id) === doubtful)
      await restoreItem(parts, { item: { kind: "subscription", register, id }, of: "rows" });
}

export async function restoreAlerts({ on, mender }: Restoring, { item }: Lack): Promise<void> {
  const application = await on.application(item.register, Number(item.id));
  if (application === undefined || application === doubtful) return;
  const alerts = queueable(await findUnqueued(on, application));
  if (alerts.length === 0) return;
  await mender.store.queueAlerts(alerts);
  mender.mended("the queue of alerts");
}

/**
 * The lists of followers that change when the lost subscriptions are written off. Each `value` has the ids of the
 * subscriptions that remain.
 */
export async function deriveFollowers(
  on: Examiner,
  register: string,
  lacks: readonly Lack[],
): Promise<{ item: ItemId; value: string[] }[]> {
  const records = new Set(lacks.flatMap(({ item }) => (item.kind === "followers" ? item.id : [])));
  for (const { item } of lacks.filter((lack) => lack.item.kind === "subscription"))
    for (const { record } of await on.store.rows.find("followed", { register, follow: item.id })) records.add(record);
  const lists = [];
  for (const id of records) {
    const stored = (await on.store.rows.find("followed", { register, record: id })).map(({ follow }) => follow);
    const remaining = [...(await on.items("subscription", register, stored)).values()].flatMap((one) =>
      one === undefined || one === doubtful ? [] : one.id,
    );
    lists.push({ item: { kind: "followers", register, id } as const, value: remaining.sort() });
  }
  return lists;
}
