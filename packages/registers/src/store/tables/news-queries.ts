/** Events of applications, their subscribers, and the queue of deliveries. */
import { deleteRows, limitRows, selectRows, updateRows } from "@attestry/platform/internal/sql";
import type { RegisterSql, RegisterStore } from "./store-types.ts";
import type { Delivery, NewsItem } from "./stored-types.ts";

export interface NewsFilter {
  readonly record?: string | undefined;
  readonly after?: number | undefined;
  readonly before?: number | undefined;
}

/** Changes of state, the newest first: of a record, or of the whole register. */
export async function listNews(
  { db, dialect }: RegisterSql,
  register: string,
  { record, after = 0, before = Number.MAX_SAFE_INTEGER }: NewsFilter,
  limit: number,
): Promise<NewsItem[]> {
  let query = db
    .selectFrom("news")
    .selectAll()
    .where("state", "in", ["waiting", "registered", "refused"])
    .where("id", ">", after)
    .where("id", "<", before);
  if (record === undefined) query = query.where("register", "=", register);
  else {
    const ownApplications = db
      .selectFrom("news")
      .select("application")
      .where("register", "=", register)
      .where("record", "=", record);
    const relatedApplications = db
      .selectFrom("also_about")
      .select("number as application")
      .where("register", "=", register)
      .where("record", "=", record);
    // With OR in place of the union, or with the register in the outer query, SQLite would read all news of the register.
    const ids = db
      .selectFrom("news")
      .select("id")
      .where("register", "=", register)
      .where("application", "in", ownApplications.unionAll(relatedApplications));
    query = query.where("id", "in", ids);
  }
  return (await limitRows(dialect, query.orderBy("id", "desc"), limit).execute()) as NewsItem[];
}

export async function readNews(sql: RegisterSql, id: number): Promise<NewsItem | undefined> {
  return (await selectRows(sql, "news", { id }))[0] as NewsItem | undefined;
}

/**
 * The oldest undelivered event of each subscriber, if it is due. Subscribers without a backlog come first.
 * @param maxDelaySeconds A due time further ahead than this was not written by the notary, and counts as due.
 */
export function listDueDeliveries(
  sql: RegisterSql,
  now: number,
  limit: number,
  maxDelaySeconds: number,
): Promise<Delivery[]> {
  const dueQuery = selectOldestPerSubscriber(sql)
    .select(["id", "follow", "news", "due", "attempts"])
    .where((eb) => eb.or([eb("due", "<=", now), eb("due", ">", now + maxDelaySeconds)]));
  return limitRows(sql.dialect, dueQuery.orderBy("due").orderBy("id"), limit).execute();
}

/** When the next delivery is due: seconds of Unix time. */
export async function findNextDueTime(sql: RegisterSql): Promise<number | undefined> {
  const query = selectOldestPerSubscriber(sql).select(({ fn }) => fn.min("due").as("due"));
  return (await query.executeTakeFirst())?.due ?? undefined;
}

/** Selects only each subscriber's oldest queued delivery, so that events arrive in order. */
function selectOldestPerSubscriber({ db }: RegisterSql) {
  const ids = db.selectFrom("deliveries").select(({ fn }) => fn.min("id").as("id"));
  return db.selectFrom("deliveries").where("id", "in", ids.where("sent_at", "=", 0).groupBy("follow"));
}

/** Claims the delivery until that time. Returns false if it is already claimed. */
export function claimDelivery(
  { writeWithoutLock }: RegisterStore,
  { id, due }: Delivery,
  untilTime: number,
): Promise<boolean> {
  return writeWithoutLock(async (sql) => (await updateRows(sql, "deliveries", { id, due }, { due: untilTime })) > 0);
}

export function delayDelivery(
  { writeWithoutLock }: RegisterStore,
  delivery: Delivery,
  untilTime: number,
): Promise<void> {
  return writeWithoutLock(async ({ db }) => {
    const update = db.updateTable("deliveries").set((row) => ({ due: untilTime, attempts: row("attempts", "+", 1) }));
    await update.where((eb) => eb.and(deliveryKeyOf(delivery))).execute();
  });
}

/** The columns that identify a delivery. The id is not enough: it may be reused once the subscription has ended. */
const deliveryKeyOf = ({ id, follow, news }: Delivery) => ({ id, follow, news });

/**
 * Takes a delivery out of the queue. The subscriber's next event then waits behind those of other subscribers, so that
 * slow subscribers cannot hold up the rest.
 * @param seal The notary's seal, which confirms that the alert was just sent. Without one the row is deleted.
 */
export function endDelivery(
  { writeWithoutLock }: RegisterStore,
  delivery: Delivery,
  now: number,
  seal?: string,
): Promise<void> {
  return writeWithoutLock(async (sql) => {
    const { db } = sql;
    const deliveryKey = deliveryKeyOf(delivery);
    await (seal === undefined
      ? deleteRows(sql, "deliveries", deliveryKey)
      : updateRows(sql, "deliveries", deliveryKey, { sent_at: now, seal }));
    const oldestIdQuery = db.selectFrom("deliveries").select(({ fn }) => fn.min("id").as("id"));
    await db
      .updateTable("deliveries")
      .set({ due: now })
      .where("id", "in", oldestIdQuery.where("sent_at", "=", 0).where("follow", "=", deliveryKey.follow))
      .where("due", "=", 0)
      .execute();
  });
}

/** Deletes the rows of the alerts that were sent before that time. */
export function deleteSentDeliveries({ writeWithoutLock }: RegisterStore, before: number): Promise<void> {
  return writeWithoutLock(async ({ db }) => {
    await db.deleteFrom("deliveries").where("sent_at", ">", 0).where("sent_at", "<", before).execute();
  });
}
