/** Applications in a shared database, with the values that came with them. */
import { take } from "../../vault/catalogue/flavours.ts";
import { othersOf } from "../fields/other-records.ts";
import type { Application, RegisterStore } from "../store.ts";
import { tellNews } from "./news.ts";
import { inPieces, insertAll, type Parts, toBytes } from "./rows.ts";
import { toSecretRow } from "./secrets.ts";
import type { Tables } from "./tables.ts";

type ApplicationMethods = Pick<
  RegisterStore,
  "readApplication" | "putApplication" | "listApplications" | "listWaiting" | "dropReceived"
>;

function fromRow({ approvals, ...row }: Tables["register_application"]): Application {
  return { ...row, approvals: JSON.parse(approvals) } as Application;
}

export function applicationMethods({ db, kind, write }: Parts): ApplicationMethods {
  let dropped = 0; // up to when
  return {
    async readApplication(register, number) {
      const query = db
        .selectFrom("register_application")
        .selectAll()
        .where("register", "=", register)
        .where("number", "=", number);
      return (await query.execute()).map(fromRow)[0];
    },
    putApplication: (application, secrets = []) =>
      write(async (tables) => {
        const { register, number, record, time, step, approvals, state, reason } = application;
        const row = { register, number, record, time, step: toBytes(step), approvals: JSON.stringify(approvals) };
        const about = (table: "register_application" | "register_applied_secret") =>
          tables.deleteFrom(table).where("register", "=", register).where("number", "=", number);
        await about("register_application").execute();
        await tables
          .insertInto("register_application")
          .values({ ...row, state, reason })
          .execute();
        if (state === "refused") await about("register_applied_secret").execute();
        else {
          const kept = secrets.map((secret) => ({ register, number, ...toSecretRow(secret) }));
          await insertAll(tables, kind, "register_applied_secret", kept);
        }
        if (state === "received") {
          await tables
            .deleteFrom("register_also_about")
            .where("register", "=", register)
            .where("number", "=", number)
            .execute();
          const others = othersOf(step).map((other) => ({ register, record: other, number }));
          await insertAll(tables, kind, "register_also_about", others);
        } else await tellNews(tables, kind, state, [application]);
      }),
    async listApplications(register, { record, state, before = Number.MAX_SAFE_INTEGER }, limit) {
      let query = db
        .selectFrom("register_application")
        .selectAll()
        .where("register", "=", register)
        .where("number", "<", before)
        .where("state", "<>", "received");
      if (record !== undefined) query = query.where("record", "=", record);
      if (state !== undefined) query = query.where("state", "=", state);
      return (await take(kind, query.orderBy("number", "desc"), limit).execute()).map(fromRow);
    },
    async listWaiting(register, records) {
      const waiting = db
        .selectFrom("register_application as one")
        .selectAll("one")
        .where("one.state", "=", "waiting")
        .where("one.register", "=", register);
      if (records === undefined) return (await waiting.orderBy("one.number").execute()).map(fromRow);
      const pages = inPieces(kind, records).flatMap((some) => [
        waiting.where("one.record", "in", some).execute(),
        waiting
          .innerJoin("register_also_about as also", (join) =>
            join.onRef("also.register", "=", "one.register").onRef("also.number", "=", "one.number"),
          )
          .where("also.record", "in", some)
          .execute(),
      ]);
      const found = new Map((await Promise.all(pages)).flat().map((row) => [row.number, fromRow(row)]));
      return [...found.values()].sort((a, b) => a.number - b.number);
    },
    async dropReceived(before) {
      if (before < dropped + 60) return;
      dropped = before;
      await write(async (tables) => {
        const old = tables.selectFrom("register_application").select(["register", "number"]);
        for (const { register, number } of await old
          .where("state", "=", "received")
          .where("time", "<", before)
          .execute())
          for (const table of ["register_application", "register_applied_secret", "register_also_about"] as const)
            await tables.deleteFrom(table).where("register", "=", register).where("number", "=", number).execute();
      });
    },
  };
}
