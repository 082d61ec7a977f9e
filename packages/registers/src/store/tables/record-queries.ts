/** Searches and scans records. */
import { encodeHex } from "@attestry/core";
import { splitIntoBatches } from "@attestry/platform/internal/db";
import { limitRows, withoutIndex } from "@attestry/platform/internal/sql";
import type { RegisterSql } from "./store-types.ts";
import type { StoredRecord } from "./stored-types.ts";

/** The numbers of the records with one of these holders (`party:ID`) or parcels (`parcel:NUMBER`), sorted. */
export async function findRecords(
  { db, dialect }: RegisterSql,
  register: string,
  keys: readonly string[],
  limit: number,
): Promise<string[]> {
  const baseQuery = db.selectFrom("found_by").where("register", "=", register);
  const pages = splitIntoBatches(dialect, keys).map((chunk) => {
    const [key = ""] = chunk;
    if (chunk.length === 1)
      return limitRows(dialect, baseQuery.select("record").where("key", "=", key).orderBy("record"), limit);
    // With the index on `record`, SQLite would scan all records in order, rather than sort those that it finds.
    const record = withoutIndex<string>(dialect, "record");
    return limitRows(
      dialect,
      baseQuery.select(record.as("record")).distinct().where("key", "in", chunk).orderBy(record),
      limit,
    );
  });
  return numbersOf(await Promise.all(pages.map((page) => page.execute())))
    .sort()
    .slice(0, limit);
}

/** Records whose number has this prefix, followed by records with a parcel whose number has it. */
export async function searchRecords(
  { db, dialect }: RegisterSql,
  register: string,
  prefix: string,
  limit: number,
): Promise<string[]> {
  const byNumber = db
    .selectFrom("records")
    .select("record")
    .where("register", "=", register)
    .where("record", ">=", prefix)
    .where("record", "<", prefix + dialect.lastCharacter)
    .orderBy("record");
  const byParcel = db
    .selectFrom("found_by")
    .select("record")
    .where("register", "=", register)
    .where("key", ">=", `parcel:${prefix}`)
    .where("key", "<", `parcel:${prefix}${dialect.lastCharacter}`)
    .orderBy("key")
    .orderBy("record");
  const pages = [limitRows(dialect, byNumber, limit).execute(), limitRows(dialect, byParcel, limit).execute()];
  return numbersOf(await Promise.all(pages)).slice(0, limit);
}

/** Stored records, ordered by number. */
export function scanRecords(
  { db, dialect }: RegisterSql,
  register: string,
  after: string,
  limit: number,
): Promise<StoredRecord[]> {
  const query = db.selectFrom("records").select(["record", "state"]).where("register", "=", register);
  return limitRows(dialect, query.where("record", ">", after).orderBy("record"), limit).execute();
}

/** The number of the `count`th record after `after`; undefined if there are too few. */
export async function findNthRecordAfter(
  { db, dialect }: RegisterSql,
  register: string,
  after: string,
  count: number,
): Promise<string | undefined> {
  const baseQuery = db
    .selectFrom("records")
    .select("record")
    .where("register", "=", register)
    .where("record", ">", after);
  const offsetQuery = baseQuery.orderBy("record").offset(count - 1);
  return (await (dialect.name === "sqlserver" ? offsetQuery.fetch(1) : offsetQuery.limit(1)).executeTakeFirst())
    ?.record;
}

/**
 * Finds records by the digest of a place, an outline or a holder's name (`indexedFieldsOf`), including records that had
 * the value in the past.
 */
export async function findRecordsByValue(
  { db, dialect }: RegisterSql,
  register: string,
  digests: readonly Uint8Array[],
): Promise<string[]> {
  const query = db.selectFrom("places").select("record").where("register", "=", register);
  const pages = splitIntoBatches(dialect, digests).map((chunk) => query.where("digest", "in", chunk).execute());
  return numbersOf(await Promise.all(pages)).sort();
}

/**
 * Possible duplicates: records that have two values or more in common with this one, in its current state or after the
 * application. Returns at most three. It compares keyed hashes, and reads no value.
 */
export async function findDuplicates(
  { db, dialect }: RegisterSql,
  register: string,
  record: string,
  application: number,
): Promise<string[]> {
  const appliedKeyQuery = db
    .selectFrom("applied_secrets")
    .select("look_up")
    .where("register", "=", register)
    .where("number", "=", application);
  const storedKeyQuery = db
    .selectFrom("likenesses")
    .innerJoin("secrets", "secrets.digest", "likenesses.digest")
    .select("look_up")
    .where("register", "=", register)
    .where("record", "=", record);
  const rows = (await Promise.all([appliedKeyQuery.execute(), storedKeyQuery.execute()])).flat();
  const searchKeys = new Map(rows.flatMap(({ look_up }) => (look_up?.length ? [[encodeHex(look_up), look_up]] : [])));
  if (searchKeys.size < 2) return [];
  const duplicateQuery = db
    .selectFrom("secrets")
    .crossJoin("likenesses") // makes SQLite read the tables in this order
    .select("record")
    .whereRef("likenesses.digest", "=", "secrets.digest")
    .where("look_up", "in", [...searchKeys.values()])
    .where(withoutIndex(dialect, "register"), "=", register)
    .where("record", "<>", record)
    .groupBy("record")
    .having(({ fn }) => fn.count("look_up").distinct(), ">=", 2)
    .orderBy(({ fn }) => fn.count("look_up").distinct(), "desc")
    .orderBy("record");
  return numbersOf([await limitRows(dialect, duplicateQuery, 3).execute()]);
}

function numbersOf(pages: readonly (readonly { readonly record: string }[])[]): string[] {
  return [...new Set(pages.flat().map(({ record }) => record))];
}
