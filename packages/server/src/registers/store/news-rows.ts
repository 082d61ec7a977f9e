/** Writes an application's event in the same transaction as its state, so that a crash loses none. */
import { parseStep } from "@attestry/core/register";
import { take } from "../../db/sql/dialect.ts";
import { inPieces, insertRows } from "../../db/sql/rows.ts";
import { highestOf } from "../../db/sql/select.ts";
import type { RegisterSql } from "./context.ts";
import { timeOfEvent } from "./events.ts";
import type { Application, Delivery, NewsItem } from "./values.ts";
import { partyTargetsOf } from "./values.ts";

/**
 * Stores the event, unless it is stored already, and queues its alerts. A
 * refusal is stored only if the application has an earlier event.
 */
export async function addNews(on: RegisterSql, state: NewsItem["state"], application: Application): Promise<void> {
  const { register, record, number, step, reason } = application;
  const { db } = on;
  const earlier = db.selectFrom("news").select("state").where("register", "=", register);
  const told = await earlier.where("application", "=", number).execute();
  if (told.some((one) => one.state === state) || (state === "refused" && told.length === 0)) return;
  const id = await nextId(on, "news");
  const time = timeOfEvent(state, application) ?? 0;
  const news = { id, register, record, application: number, state, reason: state === "refused" ? reason : "", time };
  await insertRows(on, "news", [news]);

  const followed = db.selectFrom("followed").select("follow").where("register", "=", register);
  if ((await take(on.dialect, followed.orderBy("record"), 1).execute()).length === 0) return;
  const also = db.selectFrom("also_about").select("record").where("register", "=", register);
  const records = ["", record, ...(await also.where("number", "=", number).execute()).map((one) => one.record)];
  const follows = new Set<string>();
  for (const some of inPieces(on.dialect, [...records, ...partyTargetsOf(parseStep(step), application.notes)]))
    for (const { follow } of await followed.where("record", "in", some).execute()) follows.add(follow);
  await addDeliveries(on, [...follows].map((follow) => ({ follow, news: id }))); // biome-ignore format: one line
}

/** The state of an alert that is not sent yet. */
export const queued = { due: 0, attempts: 0, sent_at: 0, seal: "" } as const;

export async function addDeliveries(
  on: RegisterSql,
  alerts: readonly Pick<Delivery, "follow" | "news">[],
): Promise<void> {
  if (alerts.length === 0) return;
  const first = await nextId(on, "deliveries");
  await insertRows(on, "deliveries", alerts.map((alert, at) => ({ id: first + at, ...alert, ...queued }))); // biome-ignore format: one line
}

/** The table's next free id. Writes run one after the other, so no other write can take the same id. */
export async function nextId(on: RegisterSql, table: "news" | "deliveries"): Promise<number> {
  return (await highestOf(on, table, "id")) + 1;
}
