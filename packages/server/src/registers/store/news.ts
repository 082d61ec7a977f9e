/** Events of applications, their subscribers, and what is still to be delivered to them. */
import { take as first } from "../../db/sql/dialect.ts";
import { putRows } from "../../db/sql/rows.ts";
import type { RegisterSql, StoreContext } from "./context.ts";
import type { RegisterTables } from "./schema.ts";
import type { Delivery, Follow, NewsItem } from "./values.ts";

export interface NewsFilter {
  readonly record?: string | undefined;
  readonly after?: number | undefined;
  readonly before?: number | undefined;
}

/** The newest first: of a record, or of the whole register. */
export async function listNews(
  { db, dialect }: RegisterSql,
  register: string,
  { record, after = 0, before = Number.MAX_SAFE_INTEGER }: NewsFilter,
  limit: number,
): Promise<NewsItem[]> {
  let query = db
    .selectFrom("news")
    .selectAll()
    .where("register", "=", register)
    .where("id", ">", after)
    .where("id", "<", before);
  if (record !== undefined) {
    const also = db
      .selectFrom("also_about")
      .select("number")
      .where("register", "=", register)
      .where("record", "=", record);
    query = query.where((is) => is.or([is("record", "=", record), is("application", "in", also)]));
  }
  return (await first(dialect, query.orderBy("id", "desc"), limit).execute()) as NewsItem[];
}

export async function readNews({ db }: RegisterSql, id: number): Promise<NewsItem | undefined> {
  return (await db.selectFrom("news").selectAll().where("id", "=", id).executeTakeFirst()) as NewsItem | undefined;
}

/** @param record omitted: the whole register */
export function addFollow(
  { writeAnytime }: StoreContext,
  { id, url, time }: Follow,
  register: string,
  record = "",
  seal = "",
): Promise<void> {
  return writeAnytime(async ({ db }) => {
    await db.insertInto("follows").values({ id, url, time }).execute();
    await db.insertInto("followed").values({ register, record, follow: id, seal }).execute();
  });
}

/** Inserts or replaces what existing subscriptions follow. */
export function putFollowed({ write }: StoreContext, rows: readonly RegisterTables["followed"][]): Promise<void> {
  return write((on) => putRows(on, "followed", ["register", "record", "follow"], rows));
}

export function readFollow({ db }: RegisterSql, id: string): Promise<Follow | undefined> {
  return db.selectFrom("follows").selectAll().where("id", "=", id).executeTakeFirst();
}

/** The ids of all subscriptions. */
export async function listFollows({ db }: RegisterSql): Promise<string[]> {
  return (await db.selectFrom("follows").select("id").execute()).map(({ id }) => id);
}

/** The subscriptions that follow a record. @param record empty: the whole register */
export async function listFollowers({ db }: RegisterSql, register: string, record: string): Promise<Follow[]> {
  const ids = db.selectFrom("followed").select("follow").where("register", "=", register).where("record", "=", record);
  return db.selectFrom("follows").selectAll().where("id", "in", ids).execute();
}

export async function countFollows({ db }: RegisterSql): Promise<number> {
  const query = db.selectFrom("follows").select(({ fn }) => fn.countAll<number>().as("count"));
  return (await query.executeTakeFirstOrThrow()).count;
}

/** Also removes its undelivered events. */
export function removeFollow({ writeAnytime }: StoreContext, id: string): Promise<void> {
  return writeAnytime(async ({ db }) => {
    await db.deleteFrom("follows").where("id", "=", id).execute();
    await db.deleteFrom("followed").where("follow", "=", id).execute();
    await db.deleteFrom("deliveries").where("follow", "=", id).execute();
  });
}

/** The oldest undelivered event of each subscriber, if it is due. Subscribers without a backlog come first. */
export function listDue(on: RegisterSql, now: number, limit: number): Promise<Delivery[]> {
  const due = oldestOfEach(on).selectAll().where("due", "<=", now);
  return first(on.dialect, due.orderBy("due").orderBy("id"), limit).execute();
}

/** When the next delivery is due: seconds of Unix time. */
export async function nextDue(on: RegisterSql): Promise<number | undefined> {
  const query = oldestOfEach(on).select(({ fn }) => fn.min("due").as("due"));
  return (await query.executeTakeFirst())?.due ?? undefined;
}

/** One at a time for each subscriber, so that events arrive in order. */
function oldestOfEach({ db }: RegisterSql) {
  const ids = db.selectFrom("deliveries").select(({ fn }) => fn.min("id").as("id"));
  return db.selectFrom("deliveries").where("id", "in", ids.groupBy("follow"));
}

/** Claims the delivery until that time. Returns false if it is already claimed. */
export function take({ writeAnytime }: StoreContext, { id, due }: Delivery, until: number): Promise<boolean> {
  return writeAnytime(async ({ db }) => {
    const claim = db.updateTable("deliveries").set({ due: until }).where("id", "=", id).where("due", "=", due);
    return (await claim.executeTakeFirst()).numUpdatedRows > 0n;
  });
}

export function delay({ writeAnytime }: StoreContext, delivery: number, until: number): Promise<void> {
  return writeAnytime(async ({ db }) => {
    const update = db.updateTable("deliveries").set((row) => ({ due: until, attempts: row("attempts", "+", 1) }));
    await update.where("id", "=", delivery).execute();
  });
}

/**
 * Removes a completed delivery. The subscriber's next event then waits behind those of other subscribers, so that slow
 * subscribers cannot hold up the rest.
 */
export function delivered({ writeAnytime }: StoreContext, { id, follow }: Delivery, now: number): Promise<void> {
  return writeAnytime(async ({ db }) => {
    await db.deleteFrom("deliveries").where("id", "=", id).execute();
    const next = db.selectFrom("deliveries").select(({ fn }) => fn.min("id").as("id"));
    await db
      .updateTable("deliveries")
      .set({ due: now })
      .where("id", "in", next.where("follow", "=", follow))
      .where("due", "=", 0)
      .execute();
  });
}

/** When an application had each of its events. */
export async function readNewsTimes(
  { db }: RegisterSql,
  register: string,
  application: number,
): Promise<Map<string, number>> {
  const query = db.selectFrom("news").select(["state", "time"]).where("register", "=", register);
  return new Map(
    (await query.where("application", "=", application).execute()).map(({ state, time }) => [state, time]),
  );
}
