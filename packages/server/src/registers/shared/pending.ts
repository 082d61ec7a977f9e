/** Items pending for the log, and their effects once registered, in a shared database. */
import { decodeHex } from "@attestry/core";
import { parseErasure } from "@attestry/core/register";
import type { Pending, RegisterStore } from "../store.ts";
import { putSteps } from "./derived.ts";
import { tellNews } from "./news.ts";
import { inPieces, insertAll, type Parts, toBytes } from "./rows.ts";
import { putSecrets, toSecretRow } from "./secrets.ts";
import type { RegisterKind, Writing } from "./tables.ts";

type PendingMethods = Pick<
  RegisterStore,
  "lastNumber" | "addPending" | "listPending" | "signAnew" | "settle" | "withdraw" | "putDerived"
>;

export function pendingMethods({ db, kind, write }: Parts): PendingMethods {
  const remove = async (tables: Writing, pending: readonly Pending[]): Promise<void> => {
    for (const some of inPieces(kind, pending))
      await tables
        .deleteFrom("register_pending")
        .where(
          "place",
          "in",
          some.map(({ place }) => place),
        )
        .execute();
  };
  return {
    async lastNumber(register) {
      const lastOf = (table: "register_step" | "register_application") =>
        db
          .selectFrom(table)
          .select((one) => one.fn.max("number").as("last"))
          .where("register", "=", register);
      const lasts = await Promise.all([
        lastOf("register_step").execute(),
        lastOf("register_application").execute(),
        db
          .selectFrom("register_pending")
          .select((one) => one.fn.max("number").as("last"))
          .where("register", "=", register)
          .where("kind", "=", "step")
          .execute(),
      ]);
      return Math.max(...lasts.flat().map(({ last }) => Number(last ?? 0)));
    },
    addPending: (pending, secrets) =>
      write(async (tables) => {
        await putSecrets(tables, kind, secrets.map(toSecretRow));
        const { last } = await tables
          .selectFrom("register_pending")
          .select((one) => one.fn.max("place").as("last"))
          .executeTakeFirstOrThrow();
        const added = pending.map((one, at): Pending => ({ ...one, place: Number(last ?? 0) + 1 + at }));
        const rows = added.map(({ statement, body, after, ...row }) => ({
          ...row,
          statement: toBytes(statement),
          body: toBytes(body),
          after: JSON.stringify(after),
        }));
        await insertAll(tables, kind, "register_pending", rows);
        return added;
      }),
    async listPending() {
      const rows = await db.selectFrom("register_pending").selectAll().orderBy("place").execute();
      return rows.map(({ after, ...row }) => ({ ...row, after: JSON.parse(after) }) as Pending);
    },
    signAnew: ({ place }, statement) =>
      write(async (tables) => {
        const update = tables.updateTable("register_pending").set({ statement: toBytes(statement) });
        await update.where("place", "=", place).execute();
      }),
    settle: (pending, entries) =>
      write(async (tables) => {
        const settled = pending.map((one, at): Settled => ({ ...one, entry: entries[at] as number }));
        const of = (wanted: Pending["kind"]): Settled[] => settled.filter((one) => one.kind === wanted);
        for (const { number } of of("outdated"))
          await tables.updateTable("register_extract").set({ is_outdated: 1 }).where("entry", "=", number).execute();
        for (const one of of("erasure")) await erase(tables, kind, one);
        const files = of("rules").map(({ entry, register, body }) => ({
          entry,
          register,
          content: new TextDecoder().decode(body),
        }));
        await insertAll(tables, kind, "register_rules", files);
        for (const [register, steps] of Map.groupBy(of("step"), (one) => one.register))
          await keepSteps(tables, kind, register, steps);
        await remove(tables, pending);
      }),
    putDerived: (register, steps) => write((tables) => putSteps(tables, kind, register, steps, true)),
    withdraw: (pending) => write((tables) => remove(tables, pending)),
  };
}

interface Settled extends Pending {
  readonly entry: number;
}

async function erase(tables: Writing, kind: RegisterKind, { body, entry }: Settled): Promise<void> {
  const { register, record, digests } = parseErasure(body);
  for (const some of inPieces(kind, digests)) {
    const erased = some.map((digest) => toBytes(decodeHex(digest)));
    await tables.deleteFrom("register_secret").where("digest", "in", erased).execute();
  }
  await tables
    .insertInto("register_erasure")
    .values({ entry, register, record, body: toBytes(body) })
    .execute();
}

async function keepSteps(
  tables: Writing,
  kind: RegisterKind,
  register: string,
  steps: readonly Settled[],
): Promise<void> {
  const kept = steps.map(({ number, body, entry }) => ({ register, number, step: toBytes(body), entry }));
  await insertAll(tables, kind, "register_step", kept);
  await putSteps(tables, kind, register, steps);
  await closeApplications(
    tables,
    kind,
    register,
    steps.map(({ number }) => number),
  );
}

/** Their secrets become permanent. */
async function closeApplications(
  tables: Writing,
  kind: RegisterKind,
  register: string,
  numbers: readonly number[],
): Promise<void> {
  for (const some of inPieces(kind, numbers)) {
    const of = tables
      .selectFrom("register_application")
      .select(["register", "record", "number", "reason"])
      .where("register", "=", register)
      .where("number", "in", some);
    const closed = await of.orderBy("number").execute();
    if (closed.length === 0) continue;
    const update = tables.updateTable("register_application").set({ state: "registered", reason: "" });
    await update.where("register", "=", register).where("number", "in", some).execute();
    const applied = tables
      .selectFrom("register_applied_secret")
      .select(["digest", "sealed", "look_up"])
      .where("register", "=", register)
      .where("number", "in", some);
    await putSecrets(tables, kind, await applied.execute());
    const given = tables.deleteFrom("register_applied_secret").where("register", "=", register);
    await given.where("number", "in", some).execute();
    await tellNews(tables, kind, "registered", closed);
  }
}
