/** The catalogue's tables. Bytes are never null, since SQL Server accepts no untyped null for them. */
import type { DatabaseSchema, Migrator, Sql, TableShape } from "@attestry/platform/internal/db";

export interface ObjectTable {
  id: string;
  state: string;
  content_hash: string;
  size: number;
  segments: number;
  record_class: string;
  content_type: string | null;
  subject: string;
  entry_index: number;
  stored_index: number;
  stored_at: number;
  retain_until: number;
  holds: string;
  erased_at: number | null;
  events: number;
  header: Uint8Array;
  wrapped_key: Uint8Array;
  wrapper_id: string;
  place: string | null;
}

export interface CustodyTable {
  object_id: string;
  sequence: number;
  event: Uint8Array;
  statement: Uint8Array;
  entry_index: number | null;
}

export interface UploadTable {
  id: string;
  record_class: string;
  content_type: string | null;
  declared_size: number | null;
  metadata: string;
  who: string;
  created_at: number;
  touched_at: number;
  lock_holder: string;
  lock_until: number;
  tail_index: number;
  tail: Uint8Array;
  content_hash: string | null;
  size: number | null;
  segments: number | null;
  header: Uint8Array;
  wrapped_key: Uint8Array;
  wrapper_id: string;
  place: string | null;
  seal: string | null;
}

export interface CatalogueTables {
  vault_schema: { version: number };
  vault_object: ObjectTable;
  vault_custody: CustodyTable;
  vault_upload: UploadTable;
  /** Not part of the schema's version: it is created whenever a catalogue is opened for writing. */
  vault_label: { object_id: string; part: string; sealed: Uint8Array };
}

export type CatalogueDatabase = Sql<CatalogueTables>;

const initialTables: Readonly<Record<string, TableShape>> = {
  vault_object: {
    columns: {
      id: "id",
      state: "id",
      content_hash: "id",
      size: "integer",
      segments: "integer",
      record_class: "text",
      "content_type?": "text",
      subject: "text",
      entry_index: "integer",
      stored_index: "integer",
      stored_at: "integer",
      retain_until: "integer",
      holds: "long",
      "erased_at?": "integer",
      events: "integer",
      header: "bytes",
      wrapped_key: "bytes",
      wrapper_id: "text",
    },
    key: ["id"],
    indexes: [["content_hash"], ["subject"], ["stored_index"]],
  },
  vault_custody: {
    columns: { object_id: "id", sequence: "integer", event: "bytes", statement: "bytes", "entry_index?": "integer" },
    key: ["object_id", "sequence"],
    indexes: [["entry_index"]],
  },
  vault_upload: {
    columns: {
      id: "id",
      record_class: "text",
      "content_type?": "text",
      "declared_size?": "integer",
      metadata: "long",
      who: "text",
      created_at: "integer",
      touched_at: "integer",
      lock_holder: "id",
      lock_until: "integer",
      tail_index: "integer",
      tail: "bytes",
      "content_hash?": "id",
      "size?": "integer",
      "segments?": "integer",
      header: "bytes",
      wrapped_key: "bytes",
      wrapper_id: "text",
    },
    key: ["id"],
  },
  vault_schema: { columns: { version: "integer" }, key: ["version"] },
};

export const labelTable: TableShape = {
  columns: { object_id: "id", part: "id", sealed: "bytes" },
  key: ["object_id", "part"],
};

/** A catalogue may lack these indexes, since they are not part of the schema's version (see `listing-indexes.ts`). */
export const listingIndexes: readonly { readonly name: string; readonly columns: string[] }[] = [
  ["record_class"],
  ["state"],
  ["record_class", "state"],
].map((columns) => ({ name: `vault_object_by_${columns.join("_")}`, columns: [...columns, "stored_index"] }));

async function createTables({ createTable, createIndex }: Migrator): Promise<void> {
  for (const [table, shape] of Object.entries(initialTables)) await createTable(table, shape);
  await createTable("vault_label", labelTable);
  for (const { name, columns } of listingIndexes) await createIndex("vault_object", columns, { name });
}

async function addStorageIds({ addColumn }: Migrator): Promise<void> {
  for (const table of ["vault_object", "vault_upload"]) await addColumn(table, "place", "id");
}

const updateAndDelete = ["UPDATE", "DELETE"] as const;

export const catalogueSchema: DatabaseSchema<CatalogueTables> = {
  name: "vault",
  title: "The vault's catalogue",
  conflictMessage: "The catalogue already has such a row.",
  file: {
    name: "vault.db",
    // Overwritten and deleted data is zeroed in the file, since an erased key must not be recoverable.
    writePragmas: "PRAGMA secure_delete = ON; PRAGMA journal_size_limit = 16777216",
    hasOwnCheck: true,
  },
  versionTable: "vault_schema",
  tables: {
    vault_schema: { allowedChanges: [], isNotCopied: true },
    vault_object: { allowedChanges: updateAndDelete },
    vault_custody: { allowedChanges: updateAndDelete },
    vault_upload: { allowedChanges: updateAndDelete },
    vault_label: { allowedChanges: ["DELETE"], isOptional: true },
  },
  migrations: [
    { up: createTables },
    { up: addStorageIds },
    { up: ({ addColumn }) => addColumn("vault_upload", "seal", "text"), isOptionalForReaders: true },
    // Stops the versions that know no owners, which would serve sealed papers and dispose of deeds.
    { up: async () => {}, isOptionalForReaders: true },
  ],
};
