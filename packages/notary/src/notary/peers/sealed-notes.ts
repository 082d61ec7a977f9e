/**
 * Named values in a table of the shared database. A row counts only if it has the seal of the log's present key, since
 * a replaced one may have been stolen. A seal does not show that a row is the newest, so readers merge the rows with
 * their own state, and rewrite missing values.
 */
import { isAttestryError, type PublicKey, type Signer } from "@attestry/core";
import type { Sql } from "@attestry/platform/internal/db";
import { createSeal, createSealCheck, type SealCheck, type SealedContent } from "@attestry/platform/internal/keys";
import type { PeerTables, SealedRow } from "./peers-schema.ts";

/** All methods throw UNAVAILABLE_STORAGE. */
export interface SealedNotes {
  read<T>(name: string): Promise<T | undefined>;
  /** The values whose names begin with the prefix, by their whole names; undefined for a row without a valid seal. */
  list<T>(prefix?: string): Promise<Map<string, T | undefined>>;
  write(name: string, value: unknown): Promise<void>;
  remove(name: string): Promise<void>;
}

export interface SealedNotesDeps extends Sql<PeerTables> {
  readonly signer: Signer;
  /** The log's replaced keys. Rows that they sealed are ignored, but are not reported as edited. */
  readonly earlierKeys?: readonly PublicKey[];
  /** Called for each row that none of the log's keys has sealed. */
  readonly onInvalidSeal?: () => void;
}

type PeerTableName = keyof PeerTables;

const sealedContentOf = (table: PeerTableName, { name, content }: Omit<SealedRow, "seal">): SealedContent => [
  table,
  name,
  content,
];

export async function sealRow(signer: Signer, table: PeerTableName, name: string, content: string): Promise<SealedRow> {
  return { name, content, seal: await createSeal(signer, sealedContentOf(table, { name, content })) };
}

export function isRowSealed(isSealed: SealCheck, table: PeerTableName, row: SealedRow): Promise<boolean> {
  return isSealed(sealedContentOf(table, row), row.seal);
}

export function createSealedNotes(table: PeerTableName, deps: SealedNotesDeps): SealedNotes {
  const { db, dialect, signer, earlierKeys = [], onInvalidSeal } = deps;
  const isSealed = createSealCheck([signer.publicKey]);
  const isSealedByEarlierKey = createSealCheck(earlierKeys);
  /** Cache for `read`: a row is fetched and checked again only when its seal has changed. */
  const cache = new Map<string, { readonly seal: string; readonly value: unknown }>();

  async function parseIfSealed<T>(row: SealedRow): Promise<T | undefined> {
    if (await isRowSealed(isSealed, table, row)) return JSON.parse(row.content) as T;
    if (!(await isRowSealed(isSealedByEarlierKey, table, row))) onInvalidSeal?.();
    return undefined;
  }

  return {
    async read<T>(name: string) {
      const cached = cache.get(name);
      const queryByName = db.selectFrom(table).where("name", "=", name);
      const row = await queryByName
        .selectAll()
        .where("seal", "<>", cached?.seal ?? "")
        .executeTakeFirst();
      if (row === undefined) {
        if (cached === undefined) return undefined;
        const unchangedRow = await queryByName.select("name").executeTakeFirst();
        return unchangedRow === undefined ? undefined : (cached.value as T);
      }
      const value = await parseIfSealed<T>(row);
      cache.set(name, { seal: row.seal, value });
      return value;
    },

    async list<T>(prefix = "") {
      const query = db.selectFrom(table).selectAll().where("name", ">=", prefix);
      const rows = await query.where("name", "<", prefix + dialect.lastCharacter).execute();
      return new Map(await Promise.all(rows.map(async (row) => [row.name, await parseIfSealed<T>(row)] as const)));
    },

    async write(name, value) {
      const { content, seal } = await sealRow(signer, table, name, JSON.stringify(value));
      const values = { content, seal };
      const update = () => db.updateTable(table).set(values).where("name", "=", name).executeTakeFirst();
      if ((await update()).numUpdatedRows > 0n) return;
      try {
        await db
          .insertInto(table)
          .values({ name, ...values })
          .execute();
      } catch (error) {
        if (!isAttestryError(error) || error.code !== "CONFLICT_EXISTS") throw error;
        await update(); // another notary has just inserted the row
      }
    },

    remove: async (name) => void (await db.deleteFrom(table).where("name", "=", name).execute()),
  };
}
