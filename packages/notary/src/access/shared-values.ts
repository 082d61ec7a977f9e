/**
 * Small texts that a later request needs, at whichever notary it arrives and also after a restart. Each text expires,
 * and losing a text early must do no more harm than its expiry would. The database sees neither keys nor texts.
 */
import { AttestryError, encodeHex } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { countRows } from "@attestry/platform/internal/sql";
import { createSealedStore, defineSealedCollection, type SealedCollection } from "../log/state/sealed-collection.ts";
import type { AccessControl } from "./access-control.ts";
import { type AccessRow, accessSchema } from "./access-schema.ts";
import { decryptWithSecret, deriveSecret, encryptWithSecret, hashSecret } from "./secrets.ts";

export const sharedValueRows: SealedCollection<AccessRow<"shared_values">> = defineSealedCollection({
  schema: accessSchema,
  table: "shared_values",
  key: ["id"],
  findingKind: "storage",
  describeRow: ({ id }) => `shared value ${id}`,
  content: ({ id, kind, expires_at, content }) => ["shared value", id, kind, expires_at, content],
});

/** All methods throw UNAVAILABLE_STORAGE. */
export interface SharedValues {
  /** Undefined if there is none, or if it has expired. */
  read(key: string): Promise<string | undefined>;
  /**
   * Stores the text, unless the key has one already.
   * @returns the text that counts, which is the first
   * @throws UNAVAILABLE_MISMATCH if a row that the notary did not write is in the way
   */
  add(key: string, text: string, ttlSeconds: number): Promise<string>;
  /** Replaces the key's text. Undefined only removes it. @throws as `add` */
  replace(key: string, text: string | undefined, ttlSeconds: number): Promise<void>;
  /** How many values of this kind have not expired. The number comes from the rows, so it is not proved. */
  count(): Promise<number>;
}

export type SharedValuesDeps = Pick<AccessControl, "sources" | "notaryIssuer" | "now">;

/** @param kind keeps one use's keys apart from the others' */
export function createSharedValues(kind: string, { sources, notaryIssuer, now }: SharedValuesDeps): SharedValues {
  const rows = createSealedStore(sharedValueRows, sources);
  const secret = encodeHex(notaryIssuer.deriveSecret(`shared values: ${kind}`));
  const idOf = (key: string): string => hashSecret(deriveSecret(secret, `key ${key}`)).slice(0, 32);

  async function removeExpired(): Promise<void> {
    const tables = await sources.tablesOf(accessSchema);
    await tables?.db.deleteFrom("shared_values").where("expires_at", "<=", now()).execute();
  }

  async function read(key: string): Promise<string | undefined> {
    const [row] = await rows.find({ id: idOf(key) });
    return row !== undefined && now() < row.expires_at ? decryptWithSecret(secret, row.content) : undefined;
  }

  async function add(key: string, text: string, ttlSeconds: number): Promise<string> {
    // A second try is needed if the first text has expired or was removed meanwhile.
    for (let tries = 0; tries < 3; tries++) {
      await removeExpired();
      const row = { id: idOf(key), kind, expires_at: now() + ttlSeconds, content: encryptWithSecret(secret, text) };
      if (await rows.add(row).then(() => true, fallbackIf(hasCode("CONFLICT_EXISTS"), false))) return text;
      const firstText = await read(key);
      if (firstText !== undefined) return firstText;
    }
    throw new AttestryError("UNAVAILABLE_MISMATCH");
  }

  return {
    read,
    add,
    async replace(key, text, ttlSeconds) {
      await rows.remove({ id: idOf(key) });
      if (text !== undefined) await add(key, text, ttlSeconds);
    },
    async count() {
      await removeExpired();
      const tables = await sources.tablesOf(accessSchema);
      return tables === undefined ? 0 : countRows(tables, "shared_values", { kind });
    },
  };
}
