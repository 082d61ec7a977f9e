/** Names and values, encrypted, in a shared database. */
import { decodeHex, encodeHex } from "@attestry/core";
import type { Hash } from "@attestry/core/register";
import { take } from "../../vault/catalogue/flavours.ts";
import type { NewKey, SecretStore } from "../secret-store.ts";
import type { RegisterStore, Secret } from "../store.ts";
import { inPieces, insertAll, nothing, type Parts, toBytes } from "./rows.ts";
import type { RegisterKind, Tables, Writing } from "./tables.ts";

type SecretMethods = SecretStore & Pick<RegisterStore, "listErasures" | "purge">;

type SecretRow = Tables["register_secret"];

export function toSecretRow({ digest, sealed, lookUp }: Secret): SecretRow {
  return {
    digest: toBytes(digest),
    sealed: toBytes(sealed),
    look_up: lookUp === undefined ? nothing : toBytes(lookUp),
  };
}

/** Inserts or replaces them: the name of a party with a key is stored once. */
export async function putSecrets(tables: Writing, kind: RegisterKind, rows: readonly SecretRow[]): Promise<void> {
  const last = [...new Map(rows.map((row) => [encodeHex(row.digest), row])).values()];
  for (const some of inPieces(kind, last))
    await tables
      .deleteFrom("register_secret")
      .where(
        "digest",
        "in",
        some.map(({ digest }) => digest),
      )
      .execute();
  await insertAll(tables, kind, "register_secret", last);
}

export function secretMethods({ db, kind, write, writeAnytime }: Parts): SecretMethods {
  const readKey = async (tables: Parts["db"]): Promise<Uint8Array | undefined> =>
    (await tables.selectFrom("register_secrets_key").select("wrapped").execute())[0]?.wrapped;
  return {
    async readSecrets(hashes, of) {
      const found = new Map<Hash, Uint8Array>();
      const keep = (rows: readonly Pick<SecretRow, "digest" | "sealed">[]): void => {
        for (const { digest, sealed } of rows) found.set(encodeHex(digest), sealed);
      };
      const digests = hashes.map((hash) => toBytes(decodeHex(hash)));
      const pages = inPieces(kind, digests).map((some) =>
        db.selectFrom("register_secret").select(["digest", "sealed"]).where("digest", "in", some).execute(),
      );
      if (of !== undefined) {
        const applied = db
          .selectFrom("register_applied_secret")
          .select(["digest", "sealed"])
          .where("register", "=", of.register)
          .where("number", "=", of.number);
        keep(await applied.execute());
      }
      keep((await Promise.all(pages)).flat());
      return found;
    },
    async findSecrets(lookUps) {
      const query = db.selectFrom("register_secret").select("digest").where("look_up", "in", lookUps.map(toBytes));
      return (await query.execute()).map(({ digest }) => digest);
    },
    readKey: () => readKey(db),
    putKey: (wrapped) =>
      writeAnytime(async (tables) => {
        const known = await readKey(tables);
        if (known !== undefined) return known;
        await tables
          .insertInto("register_secrets_key")
          .values({ id: 1, wrapped: toBytes(wrapped) })
          .execute();
        return wrapped;
      }),
    replaceKey: (key) =>
      write(async (tables) => {
        await tables
          .updateTable("register_secrets_key")
          .set({ wrapped: toBytes(key.wrapped) })
          .execute();
        const count = (await resealKept(tables, kind, key)) + (await resealApplied(tables, kind, key));
        await putSecrets(tables, kind, key.added.map(toSecretRow));
        return count;
      }),
    listErasures: (register, record) =>
      db
        .selectFrom("register_erasure")
        .select(["body", "entry"])
        .where("register", "=", register)
        .where("record", "=", record)
        .orderBy("entry")
        .execute(),
    async purge() {}, // docs/databases.md says what becomes of overwritten data
  };
}

const pageSize = 1000;

async function resealKept(tables: Writing, kind: RegisterKind, { reseal }: NewKey): Promise<number> {
  const all = tables.selectFrom("register_secret").select(["digest", "sealed"]).orderBy("digest");
  let [count, page] = [0, [] as SecretRow[]];
  do {
    const last = page.at(-1)?.digest;
    const rows = await take(kind, last ? all.where("digest", ">", last) : all, pageSize).execute();
    page = rows.map(({ digest, sealed }) => toSecretRow(reseal(digest, sealed)));
    await putSecrets(tables, kind, page);
    count += page.length;
  } while (page.length === pageSize);
  return count;
}

async function resealApplied(tables: Writing, kind: RegisterKind, { reseal }: NewKey): Promise<number> {
  const all = tables.selectFrom("register_applied_secret");
  let count = 0;
  for (const { register, number } of await all.select(["register", "number"]).distinct().execute()) {
    const own = all.select(["digest", "sealed"]).where("register", "=", register).where("number", "=", number);
    const rows = await own.execute();
    const old = tables.deleteFrom("register_applied_secret").where("register", "=", register);
    await old.where("number", "=", number).execute();
    const resealed = rows.map(({ digest, sealed }) => ({ register, number, ...toSecretRow(reseal(digest, sealed)) }));
    await insertAll(tables, kind, "register_applied_secret", resealed);
    count += rows.length;
  }
  return count;
}
