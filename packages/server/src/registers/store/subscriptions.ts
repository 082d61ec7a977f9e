/**
 * The rows of subscriptions to alerts. A row with a seal was written by an earlier version of Attestry, and belongs to
 * no item yet.
 */
import { type Party, partiesIn, type Step } from "@attestry/core/register";
import { inPieces, insertRows, putRows } from "../../db/sql/rows.ts";
import type { RegisterSql } from "./context.ts";
import type { RegisterTables } from "./schema.ts";
import type { Subscription } from "./values.ts";

/** A pseudo record number. A subscription follows it to get alerts about applications that name this party. */
export const partyTarget = (party: Party): string => `key:${party}`;

export function partyTargetsOf({ applicant, change }: Step): string[] {
  return [...new Set([applicant, ...partiesIn(change)])].map(partyTarget);
}

type Followed = RegisterTables["followed"];

export async function readSubscriptions(
  on: RegisterSql,
  register: string,
  ids: readonly string[],
): Promise<[string, Subscription][]> {
  const found: [string, Subscription][] = [];
  for (const some of inPieces(on.dialect, ids)) {
    const query = on.db.selectFrom("followed").selectAll().where("follow", "in", some);
    const rows = (await query.execute()).filter((row) => row.register === register && !row.seal);
    const byId = Map.groupBy(rows, ({ follow }) => follow);
    for (const { id, url, time } of await on.db.selectFrom("follows").selectAll().where("id", "in", some).execute()) {
      const followed = (byId.get(id) ?? []).map((row) => ({ record: row.record, afterNumber: row.after_number }));
      found.push([id, { id, url, time, followed: followed.sort(byRecord) }]);
    }
  }
  return found;
}

export const byRecord = (a: { record: string }, b: { record: string }): number => (a.record < b.record ? -1 : 1);

/** For each record, the sorted ids of the subscriptions that follow it. */
export async function readFollowers(
  { db, dialect }: RegisterSql,
  register: string,
  records: readonly string[],
): Promise<[string, string[]][]> {
  const query = db.selectFrom("followed").selectAll().where("register", "=", register);
  const pages = await Promise.all(
    inPieces(dialect, records).map((some) => query.where("record", "in", some).execute()),
  );
  const rows = pages.flat().filter(({ seal }) => !seal);
  return [...Map.groupBy(rows, ({ record }) => record)].map(([id, own]) => [
    id,
    own.map(({ follow }) => follow).sort(),
  ]);
}

/**
 * Writes a subscription's rows. Call it within a transaction.
 * @param subscription undefined if it has ended; its rows and its alerts are then deleted
 */
export async function writeSubscription(
  on: RegisterSql,
  register: string,
  id: string,
  subscription: Subscription | undefined,
): Promise<void> {
  await on.db.deleteFrom("followed").where("follow", "=", id).execute();
  if (subscription === undefined) {
    await on.db.deleteFrom("follows").where("id", "=", id).execute();
    await on.db.deleteFrom("deliveries").where("follow", "=", id).execute();
    return;
  }
  const { url, time, followed } = subscription;
  await putRows(on, "follows", ["id"], [{ id, url, time }]);
  const rows = followed.map(({ record, afterNumber }): Followed => {
    return { register, record, follow: id, after_number: afterNumber, seal: "" };
  });
  await insertRows(on, "followed", rows);
}
