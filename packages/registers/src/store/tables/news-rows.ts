/** Writes an application's event in the same transaction as its state, so that a crash loses none. */
import { parseStep } from "@attestry/core/register";
import { insertRows, runPrepared, splitIntoBatches } from "@attestry/platform/internal/db";
import { limitRows, selectMax } from "@attestry/platform/internal/sql";
import { timeOfEvent } from "./application-events.ts";
import type { RegisterSql } from "./store-types.ts";
import {
  type Delivery,
  landFollowersOf,
  type NewsItem,
  partyTargetsOf,
  type StoredApplication,
} from "./stored-types.ts";

/**
 * Stores the event, unless it is stored already, and queues its alerts. A
 * refusal is stored only if the application has an earlier event.
 */
export async function addNews(
  sql: RegisterSql,
  state: NewsItem["state"],
  application: StoredApplication,
): Promise<void> {
  const { register, record, number, reason } = application;
  const { db } = sql;
  const earlierEvents = await runPrepared(sql, "states in news", [register, number], ([register, number]) =>
    db.selectFrom("news").select("state").where("register", "=", register).where("application", "=", number),
  );
  if (earlierEvents.some((row) => row.state === state) || (state === "refused" && earlierEvents.length === 0)) return;
  const id = await nextId(sql, "news");
  const time = timeOfEvent(state, application) ?? 0;
  const newsRow = { id, register, record, application: number, state, reason: state === "refused" ? reason : "", time };
  await insertRows(sql, "news", [newsRow]);

  const landFollowers = landFollowersOf(application, state).map((follower) => follower.id);
  await addDeliveries(
    sql,
    [...(await findSubscriptions(sql, application)), ...landFollowers].map((follow) => ({ follow, news: id })),
  );
}

/** The ids of the subscriptions in the application's own register that follow it. */
async function findSubscriptions(sql: RegisterSql, application: StoredApplication): Promise<Set<string>> {
  const { register, record, number, step } = application;
  const { db } = sql;
  const selectFollowers = (register: string) =>
    db.selectFrom("followed").select("follow").where("register", "=", register);
  const [anyFollower] = await runPrepared(sql, "any follower", [register], ([register]) =>
    limitRows(sql.dialect, selectFollowers(register).orderBy("record"), 1),
  );
  if (anyFollower === undefined) return new Set();
  const otherRecordQuery = db.selectFrom("also_about").select("record").where("register", "=", register);
  const records = [
    "",
    record,
    ...(await otherRecordQuery.where("number", "=", number).execute()).map((row) => row.record),
  ];
  const subscriptionIds = new Set<string>();
  const targets = [...records, ...partyTargetsOf(parseStep(step), application.notes)];
  for (const chunk of splitIntoBatches(sql.dialect, targets))
    for (const { follow } of await selectFollowers(register).where("record", "in", chunk).execute())
      subscriptionIds.add(follow);
  return subscriptionIds;
}

/** The state of an alert that is not sent yet. */
export const queuedDeliveryState = { due: 0, attempts: 0, sent_at: 0, seal: "" } as const;

export async function addDeliveries(
  sql: RegisterSql,
  alerts: readonly Pick<Delivery, "follow" | "news">[],
): Promise<void> {
  if (alerts.length === 0) return;
  const firstId = await nextId(sql, "deliveries");
  await insertRows(
    sql,
    "deliveries",
    alerts.map((alert, index) => ({ id: firstId + index, ...alert, ...queuedDeliveryState })),
  );
}

/** The table's next free id. Writes run one after the other, so no other write can take the same id. */
export async function nextId(sql: RegisterSql, table: "news" | "deliveries"): Promise<number> {
  return (await selectMax(sql, table, "id")) + 1;
}
