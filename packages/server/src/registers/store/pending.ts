/** Items on their way into the log, and the moment at which they take effect. */
import { sql } from "kysely";
import { inPieces, insertRows } from "../../db/sql/rows.ts";
import { fromJson, type RegisterSql, type StoreContext } from "./context.ts";
import { applyLogged, writeDerived } from "./effects.ts";
import { putSecrets, toSecretRow } from "./secret-rows.ts";
import type { DerivedStep, NewPending, Pending, Secret } from "./values.ts";

/** The register's highest application number; 0 for none. */
export async function lastNumber({ db }: RegisterSql, register: string): Promise<number> {
  const lastOf = (table: "steps" | "applications" | "pending") =>
    db.selectFrom(table).select(sql<number | null>`max(number)`.as("last")).where("register", "=", register);
  const lasts = lastOf("steps")
    .unionAll(lastOf("applications"))
    .unionAll(lastOf("pending").where("kind", "=", "step"));
  return Math.max(...(await lasts.execute()).map(({ last }) => last ?? 0));
}

/** Stores items as pending, with the values behind their hashes. */
export function addPending(
  { write }: StoreContext,
  pending: readonly NewPending[],
  secrets: readonly Secret[],
): Promise<readonly Pending[]> {
  return write(async (on) => {
    await putSecrets(on, secrets.map((secret) => toSecretRow(on, secret))); // biome-ignore format: one line
    const query = on.db.selectFrom("pending").select(({ fn }) => fn.max("place").as("last"));
    const last = (await query.executeTakeFirst())?.last ?? 0;
    const added = pending.map((one, at): Pending => ({ ...one, place: last + 1 + at }));
    const rows = added.map(({ place, kind, register, number, statement, body, after }) => {
      return { place, kind, register, number, statement, body, after: JSON.stringify(after) };
    });
    await insertRows(on, "pending", rows);
    return added;
  });
}

export async function listPending({ db }: RegisterSql): Promise<Pending[]> {
  const rows = await db.selectFrom("pending").selectAll().orderBy("place").execute();
  return rows.map(({ after, ...row }) => ({ ...row, after: fromJson(after) }) as Pending);
}

/** Replaces a pending item's signed statement. Durable when it resolves, since the log may get the statement next. */
export async function signAnew(
  { write, durably }: StoreContext,
  { place }: Pending,
  statement: Uint8Array,
): Promise<void> {
  await durably(() =>
    write(({ db }) => db.updateTable("pending").set({ statement }).where("place", "=", place).execute()),
  );
}

/** Marks them as registered at those log entries: they take effect, and erasures are carried out. */
export function settle(
  { write }: StoreContext,
  pending: readonly Pending[],
  entries: readonly number[],
): Promise<void> {
  const logged = pending.map((one, at) => ({ ...one, entry: entries[at] as number }));
  return write(async (on) => {
    await applyLogged(on, logged);
    await remove(on, pending);
  });
}

/** Discards pending items that the log refuses. */
export function withdraw({ write }: StoreContext, pending: readonly Pending[]): Promise<void> {
  return write((on) => remove(on, pending));
}

/** Stores the state derived from existing steps, replacing what is stored for these records. */
export function putDerived({ write }: StoreContext, register: string, steps: readonly DerivedStep[]): Promise<void> {
  return write((on) => writeDerived(on, register, steps, { mayExist: true }));
}

async function remove({ db, dialect }: RegisterSql, pending: readonly Pending[]): Promise<void> {
  const places = pending.map(({ place }) => place);
  for (const some of inPieces(dialect, places)) await db.deleteFrom("pending").where("place", "in", some).execute();
}
