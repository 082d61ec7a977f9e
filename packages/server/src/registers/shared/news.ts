/**
 * Application events and their subscribers, in a shared database. An event is written together with the application's
 * state, so a crash loses none.
 */
import { take } from "../../vault/catalogue/flavours.ts";
import type { NewsItem, NewsStore } from "../news-store.ts";
import type { Application } from "../store.ts";
import { insertAll, type Parts } from "./rows.ts";
import type { RegisterKind, Tables, Writing } from "./tables.ts";

type Subject = Pick<Application, "register" | "record" | "number" | "reason">;

/** Records each application's state once. A final state is recorded only if the application was lodged. */
export async function tellNews(
  tables: Writing,
  kind: RegisterKind,
  state: NewsItem["state"],
  applications: readonly Subject[],
): Promise<void> {
  for (const { register, record, number, reason } of applications) {
    const told = await tables
      .selectFrom("register_news")
      .select("state")
      .where("register", "=", register)
      .where("application", "=", number)
      .execute();
    if (told.some((one) => one.state === state) || (state === "refused" && told.length === 0)) continue;
    const id = await nextId(tables, "register_news");
    const time = Math.floor(Date.now() / 1000);
    const news = { id, register, record, application: number, state, reason: state === "refused" ? reason : "", time };
    await tables.insertInto("register_news").values(news).execute();
    const also = tables
      .selectFrom("register_also_about")
      .select("record")
      .where("register", "=", register)
      .where("number", "=", number);
    const records = ["", record, ...(await also.execute()).map((one) => one.record)];
    const follows = tables
      .selectFrom("register_followed")
      .select("follow")
      .distinct()
      .where("register", "=", register)
      .where("record", "in", records);
    const first = await nextId(tables, "register_delivery");
    const deliveries = (await follows.execute()).map(({ follow }, at) => ({
      id: first + at,
      follow,
      news: id,
      due: 0,
      attempts: 0,
    }));
    await insertAll(tables, kind, "register_delivery", deliveries);
  }
}

/** Changes run one after the other, so nobody else takes it. */
async function nextId(tables: Writing, table: "register_news" | "register_delivery"): Promise<number> {
  const { last } = await tables
    .selectFrom(table)
    .select((one) => one.fn.max("id").as("last"))
    .executeTakeFirstOrThrow();
  return Number(last ?? 0) + 1;
}

export function newsMethods({ db, kind, write, writeAnytime }: Parts): NewsStore {
  /** The oldest event of each subscriber: one at a time, so that they arrive in order. */
  const earliest = db
    .selectFrom("register_delivery")
    .select((one) => one.fn.min("id").as("id"))
    .groupBy("follow");
  return {
    async listNews(register, { record, after = 0, before = Number.MAX_SAFE_INTEGER }, limit) {
      let query = db
        .selectFrom("register_news")
        .selectAll()
        .where("register", "=", register)
        .where("id", ">", after)
        .where("id", "<", before);
      if (record !== undefined) {
        const also = db
          .selectFrom("register_also_about")
          .select("number")
          .where("register", "=", register)
          .where("record", "=", record);
        query = query.where((one) => one.or([one("record", "=", record), one("application", "in", also)]));
      }
      return (await take(kind, query.orderBy("id", "desc"), limit).execute()) as NewsItem[];
    },
    readNews: async (id) =>
      (await db.selectFrom("register_news").selectAll().where("id", "=", id).execute())[0] as NewsItem | undefined,
    addFollow: ({ id, url, time }, register, record = "") =>
      writeAnytime(async (tables) => {
        await tables.insertInto("register_follow").values({ id, url, time }).execute();
        await tables.insertInto("register_followed").values({ register, record, follow: id }).execute();
      }),
    passOnFollows: (register, from, to) =>
      write(async (tables) => {
        if (from.length === 0 || to.length === 0) return;
        const followed = tables.selectFrom("register_followed").selectAll().where("register", "=", register);
        const follows = new Set((await followed.where("record", "in", from).execute()).map(({ follow }) => follow));
        const there = await followed.where("record", "in", to).execute();
        const rows = to.flatMap((record) =>
          [...follows]
            .filter((follow) => !there.some((one) => one.record === record && one.follow === follow))
            .map((follow): Tables["register_followed"] => ({ register, record, follow })),
        );
        await insertAll(tables, kind, "register_followed", rows);
      }),
    readFollow: async (id) => (await db.selectFrom("register_follow").selectAll().where("id", "=", id).execute())[0],
    listFollows: async () => (await db.selectFrom("register_follow").select("id").execute()).map(({ id }) => id),
    async countFollows() {
      const query = db.selectFrom("register_follow").select((one) => one.fn.countAll<number>().as("count"));
      return Number((await query.executeTakeFirstOrThrow()).count);
    },
    removeFollow: (id) =>
      writeAnytime(async (tables) => {
        await tables.deleteFrom("register_follow").where("id", "=", id).execute();
        await tables.deleteFrom("register_followed").where("follow", "=", id).execute();
        await tables.deleteFrom("register_delivery").where("follow", "=", id).execute();
      }),
    listDue(now, limit) {
      const query = db.selectFrom("register_delivery").selectAll().where("due", "<=", now).where("id", "in", earliest);
      return take(kind, query.orderBy("id"), limit).execute();
    },
    async nextDue() {
      const query = db
        .selectFrom("register_delivery")
        .select((one) => one.fn.min("due").as("due"))
        .where("id", "in", earliest);
      const { due } = await query.executeTakeFirstOrThrow();
      return due === null ? undefined : Number(due);
    },
    take: ({ id, due }, until) =>
      writeAnytime(async (tables) => {
        const taking = tables.updateTable("register_delivery").set({ due: until });
        return (await taking.where("id", "=", id).where("due", "=", due).executeTakeFirst()).numUpdatedRows > 0n;
      }),
    delay: (id, until) =>
      writeAnytime(async (tables) => {
        const delaying = tables.updateTable("register_delivery").set((one) => ({
          due: until,
          attempts: one("attempts", "+", 1),
        }));
        await delaying.where("id", "=", id).execute();
      }),
    delivered: (id) =>
      writeAnytime(async (tables) => {
        await tables.deleteFrom("register_delivery").where("id", "=", id).execute();
      }),
  };
}
