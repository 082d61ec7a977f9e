/**
 * The row of the shared database that has the shared keys, encrypted with AES-256-GCM. It is one of the notaries' notes,
 * so it also has the seal of the log's key, which the audit checks.
 */
import { encodeBase64, encodeUtf8, type Signer } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { tryParseJson, v } from "@attestry/core/internal/schema";
import { peersSchema, type SealedRow, sealRow } from "@attestry/notary/internal/peers";
import type { AnyTables, Database, DatabaseSchema } from "@attestry/platform/internal/db";
import { decrypt, encrypt } from "@attestry/platform/internal/keys";
import { createSharedTables, readVersion } from "@attestry/platform/internal/sql";
import { encodeBundle, type KeyBundle, parseBundle } from "./key-bundle.ts";
import { sharingKeyIdOf } from "./sharing-state.ts";

const rowName = "shared keys";

export interface OpenedRow {
  /** Grows with each write. */
  readonly revision: number;
  readonly bundle: KeyBundle;
}

/** All methods throw UNAVAILABLE_STORAGE. */
export interface KeysRow {
  /** False in a database on which no notary has started yet. */
  hasTable(): Promise<boolean>;
  read(): Promise<SealedRow | undefined>;
  /** Tells cheaply whether the row has changed. */
  readSeal(): Promise<string | undefined>;
  /** Durable when it resolves. @returns false if the row is no longer `previous`; then nothing was written */
  replace(previous: SealedRow | undefined, next: SealedRow): Promise<boolean>;
}

export function createKeysRow(database: Database): KeysRow {
  const { db } = createSharedTables(database, peersSchema);
  const query = db.selectFrom("note").where("name", "=", rowName);
  const schema: DatabaseSchema<AnyTables> = peersSchema;
  return {
    hasTable: async () => (await readVersion(schema, createSharedTables(database, schema))) > 0,
    read: () => query.selectAll().executeTakeFirst(),
    readSeal: async () => (await query.select("seal").executeTakeFirst())?.seal,
    async replace(previous, { name, ...values }) {
      if (previous === undefined) {
        const insert = db.insertInto("note").values({ name, ...values });
        return insert.execute().then(() => true, fallbackIf(hasCode("CONFLICT_EXISTS"), false));
      }
      const update = db.updateTable("note").set(values).where("name", "=", name).where("seal", "=", previous.seal);
      return (await update.executeTakeFirst()).numUpdatedRows > 0n;
    },
  };
}

const contentSchema = v.object({
  keyId: v.string(),
  revision: v.number(),
  ciphertext: v.pipe(v.string(), v.base64()),
});

const associatedDataOf = (revision: number): Uint8Array => encodeUtf8(`attestry/shared-keys 1 ${revision}`);

/** @param signer the log's ES256 key */
export function encryptRow({ revision, bundle }: OpenedRow, key: Uint8Array, signer: Signer): Promise<SealedRow> {
  const ciphertext = encodeBase64(encrypt(key, encodeUtf8(encodeBundle(bundle)), associatedDataOf(revision)));
  return sealRow(signer, "note", rowName, JSON.stringify({ keyId: sharingKeyIdOf(key), revision, ciphertext }));
}

/** The id of the sharing key that the row claims to be encrypted with. */
export function keyIdOf(row: SealedRow): string | undefined {
  return tryParseJson(row.content, contentSchema)?.keyId;
}

/** Undefined unless one of these sharing keys encrypted exactly this content. @throws as `parseBundle` */
export function decryptRow(row: SealedRow, keys: readonly Uint8Array[]): OpenedRow | undefined {
  const content = tryParseJson(row.content, contentSchema);
  const key = keys.find((candidate) => sharingKeyIdOf(candidate) === content?.keyId);
  if (content === undefined || key === undefined) return undefined;
  const { revision, ciphertext } = content;
  const plaintext = decrypt(key, Buffer.from(ciphertext, "base64"), associatedDataOf(revision));
  return plaintext && { revision, bundle: parseBundle(new TextDecoder().decode(plaintext)) };
}
