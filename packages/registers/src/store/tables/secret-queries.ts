/** Names and values, encrypted, and their key. */
import { decodeHex, encodeHex } from "@attestry/core";
import type { Hash } from "@attestry/core/register";
import { putRows, splitIntoBatches } from "@attestry/platform/internal/db";
import { limitRows } from "@attestry/platform/internal/sql";
import { putSecrets, toSecretRow } from "./secret-rows.ts";
import type { RegisterSql, RegisterStore } from "./store-types.ts";
import type { KeyReplacement } from "./stored-types.ts";

/**
 * The known secrets for these hashes, keyed by hexadecimal hash.
 * @param application also include this application's secrets, which become permanent once it is registered
 */
export async function readSecrets(
  { db, dialect }: RegisterSql,
  hashes: readonly Hash[],
  application?: { readonly register: string; readonly number: number },
): Promise<ReadonlyMap<Hash, Uint8Array>> {
  const ciphertexts = new Map<Hash, Uint8Array>();
  // Read the application's secrets first. Registration moves them to the permanent table, so in the other order a
  // secret that is moved between the two queries would be missed.
  if (application !== undefined) {
    const requestedHashes = new Set(hashes);
    const appliedQuery = db
      .selectFrom("applied_secrets")
      .select(["digest", "sealed"])
      .where("register", "=", application.register);
    for (const { digest, sealed } of await appliedQuery.where("number", "=", application.number).execute())
      if (requestedHashes.has(encodeHex(digest))) ciphertexts.set(encodeHex(digest), sealed);
  }
  const query = db.selectFrom("secrets").select(["digest", "sealed"]);
  const digests = hashes.map((hash) => decodeHex(hash));
  const pages = splitIntoBatches(dialect, digests).map((chunk) => query.where("digest", "in", chunk).execute());
  for (const { digest, sealed } of (await Promise.all(pages)).flat()) ciphertexts.set(encodeHex(digest), sealed);
  return ciphertexts;
}

/**
 * The hashes of the values that have one of these search keys (`Secrets.nameSearchKeyOf`).
 * @param limit the most hashes to return; if more match, an arbitrary subset is returned
 */
export async function findSecretDigests(
  { db, dialect }: RegisterSql,
  searchKeys: readonly Uint8Array[],
  limit?: number,
): Promise<Uint8Array[]> {
  const pages = splitIntoBatches(dialect, searchKeys).map((chunk) => {
    const query = db.selectFrom("secrets").select("digest").where("look_up", "in", chunk);
    return (limit === undefined ? query : limitRows(dialect, query, limit)).execute();
  });
  return (await Promise.all(pages)).flatMap((page) => page.map(({ digest }) => digest)).slice(0, limit);
}

/** Reads the key that encrypts the secrets, in its wrapped form. */
export async function readWrappedKey({ db }: RegisterSql): Promise<Uint8Array | undefined> {
  return (await db.selectFrom("secrets_key").select("wrapped").executeTakeFirst())?.wrapped;
}

/** Stores the key unless one exists, and returns the stored one. */
export function putWrappedKey({ writeWithoutLock }: RegisterStore, wrapped: Uint8Array): Promise<Uint8Array> {
  return writeWithoutLock(async (sql) => {
    const existingKey = await readWrappedKey(sql);
    if (existingKey === undefined) await sql.db.insertInto("secrets_key").values({ id: 1, wrapped }).execute();
    return existingKey ?? wrapped;
  });
}

/**
 * Replaces the key and every secret, those of applications too, in one transaction.
 * @returns how many secrets it encrypted again
 * @throws what `reencrypt` throws
 */
export function replaceKey({ write }: RegisterStore, newKey: KeyReplacement): Promise<number> {
  return write(async (sql) => {
    await sql.db.updateTable("secrets_key").set({ wrapped: newKey.wrappedKey }).execute();
    const count = (await reencryptPermanentSecrets(sql, newKey)) + (await reencryptApplicationSecrets(sql, newKey));
    const addedRows = newKey.extraSecrets.map((secret) => toSecretRow(sql, secret));
    await putSecrets(sql, addedRows);
    return count;
  });
}

const pageSize = 1000;

async function reencryptPermanentSecrets(sql: RegisterSql, { reencrypt }: KeyReplacement): Promise<number> {
  const baseQuery = sql.db.selectFrom("secrets").select(["digest", "sealed"]).orderBy("digest");
  let lastDigest: Uint8Array | undefined;
  for (let count = 0; ;) {
    const page = await limitRows(
      sql.dialect,
      lastDigest ? baseQuery.where("digest", ">", lastDigest) : baseQuery,
      pageSize,
    ).execute();
    const reencryptedRows = page.map(({ digest, sealed }) => toSecretRow(sql, reencrypt(digest, sealed)));
    await putSecrets(sql, reencryptedRows);
    count += page.length;
    if (page.length < pageSize) return count;
    lastDigest = page.at(-1)?.digest;
  }
}

async function reencryptApplicationSecrets(sql: RegisterSql, { reencrypt }: KeyReplacement): Promise<number> {
  const baseQuery = sql.db.selectFrom("applied_secrets");
  let count = 0;
  for (const { register, number } of await baseQuery.select(["register", "number"]).distinct().execute()) {
    const query = baseQuery.select(["digest", "sealed"]).where("register", "=", register).where("number", "=", number);
    const rows = await query.execute();
    const reencryptedRows = rows.map(({ digest, sealed }) => ({
      register,
      number,
      ...toSecretRow(sql, reencrypt(digest, sealed)),
    }));
    await putRows(sql, "applied_secrets", ["register", "number", "digest"], reencryptedRows);
    count += rows.length;
  }
  return count;
}
