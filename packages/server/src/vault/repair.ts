/** Rebuilds the catalogue of a stopped notary from its log, as far as its rows can be derived. It removes no ciphertext. */
import {
  custodyContentType,
  encodeHex,
  isAttestryError,
  parseCustodyEvent,
  parseStatement,
  sha256,
} from "@attestry/core";
import type { NotaryIssuer } from "../access/notary-issuer.ts";
import { hasValues, type Repaired, type SaveEvidence } from "../db/mending.ts";
import type { Tables } from "../db/sql/schema.ts";
import type { Storage } from "../db/storage.ts";
import { openTables } from "../db/tables.ts";
import type { CustodyRow, StoredObject } from "./catalogue/catalogue.ts";
import { fromBytes, fromFacts, toBytes, toUpload } from "./catalogue/rows.ts";
import { type CatalogueTables, type CustodyTable, catalogueSchema, type ObjectTable } from "./catalogue/schema.ts";
import { sqlCatalogue } from "./catalogue/sql-catalogue.ts";
import { type KeyWrapper, wrapperIdOf } from "./keys/key-wrapper.ts";
import { repairLabels } from "./repair-labels.ts";
import { createHistories, type ObjectHistory, unlessDamaged } from "./state/history.ts";
import { isOwnEvent } from "./state/pending.ts";
import { isCurrent } from "./state/reader.ts";
import { isUploadWhole } from "./state/uploads.ts";

export interface VaultRepairParts {
  readonly storage: Storage;
  /** A restored backup, from which lost events and data keys are taken if the log vouches for them. */
  readonly older?: Storage | undefined;
  readonly issuer: NotaryIssuer;
  /** Without these keys, data keys and labels are not checked. */
  readonly keys?: Pick<KeyWrapper, "unwrap"> | undefined;
  /** Receives each wrapped key only as its hash, so that no copy of a key survives an erasure. */
  readonly saveEvidence: SaveEvidence;
}

type Catalogue = Tables<CatalogueTables>;
type KeyColumns = Pick<ObjectTable, "id" | "header" | "wrapped_key" | "wrapper_id" | "place">;
type Repair = VaultRepairParts & Repaired & Pick<Catalogue, "db">;

/**
 * Safe to repeat. Holds all events in memory.
 * @throws the errors of `openTables` and `LogState.read`
 */
export async function repairVault(parts: VaultRepairParts): Promise<Repaired> {
  await using opened = new AsyncDisposableStack();
  const closing = (tables: Catalogue): Catalogue => opened.adopt(tables, () => tables.close());
  const tables = closing(await openTables(parts.storage, catalogueSchema));
  const copies = [tables];
  if (parts.older) copies.push(closing(await openTables(parts.older, catalogueSchema, { readOnly: true })));
  const saveEvidence: SaveEvidence = (table, row) => {
    const key: unknown = Reflect.get(row, "wrapped_key");
    return parts.saveEvidence(table, key instanceof Uint8Array ? { ...row, wrapped_key: sha256(key) } : row);
  };
  const repair: Repair = { ...parts, saveEvidence, db: tables.db, mended: [], needsBackup: [] };
  const derived = await derive(repair, copies);
  await repairObjects(repair, copies, derived);
  await repairEvents(repair, derived);
  await repairUploads(repair, tables, derived);
  await repairLabels(repair, copies.map(sqlCatalogue), derived.objects);
  await tables.purge();
  return { mended: [...new Set(repair.mended)], needsBackup: repair.needsBackup };
}

interface Derived {
  readonly objects: Map<string, ObjectHistory>;
  /** Custody events, by the indexes of their log entries. */
  readonly events: Map<number, Uint8Array>;
  /** Subjects with a lost event; their rows stay unchanged. */
  readonly unknown: Set<string>;
}

async function derive({ issuer, needsBackup }: Repair, copies: readonly Catalogue[]): Promise<Derived> {
  const stored = new Map<string, Uint8Array>();
  for (const { db } of copies)
    for (const { event } of await db.selectFrom("vault_custody").select("event").execute())
      stored.set(encodeHex(sha256(event)), toBytes(event));
  const derived: Derived = { objects: new Map(), events: new Map(), unknown: new Set() };
  const subjects = new Set<string>();
  for await (const { from, entries } of issuer.state.log.scan(0)) {
    for (const [at, entry] of entries.entries()) {
      if (!Buffer.from(entry).includes(custodyContentType)) continue;
      const { key, contentType, subject, digest } = parseStatement(entry);
      if (contentType !== custodyContentType || !issuer.state.isOwnKey(key.thumbprint)) continue;
      subjects.add(subject);
      const event = stored.get(encodeHex(digest));
      if (event !== undefined) derived.events.set(from + at, event);
    }
  }
  const scanEvents = async (after: number) => {
    const event = derived.events.get(after + 1);
    return event ? [{ objectId: "", sequence: 0, event, statement: new Uint8Array(), entryIndex: after + 1 }] : [];
  };
  const histories = createHistories({ issuer, catalogue: { scanEvents, listPending: async () => [] } });
  for (const subject of subjects) {
    try {
      for (const [id, history] of await histories.of(subject)) derived.objects.set(id, history);
    } catch (error) {
      if (!isAttestryError(error) || error.code !== "UNAVAILABLE_MISMATCH") throw error;
      derived.unknown.add(subject);
      needsBackup.push(`the custody events of ${JSON.stringify(subject)}`);
    }
  }
  return derived;
}

async function repairObjects(
  repair: Repair,
  copies: readonly Catalogue[],
  { objects, unknown }: Derived,
): Promise<void> {
  const { db, saveEvidence, mended, needsBackup } = repair;
  const rows = new Map((await db.selectFrom("vault_object").selectAll().execute()).map((row) => [row.id, row]));
  const sources: KeyColumns[] = [];
  for (const copy of copies)
    for (const table of ["vault_object", "vault_upload"] as const)
      for (const row of await copy.db
        .selectFrom(table)
        .select(["id", "header", "wrapped_key", "wrapper_id", "place"])
        .execute())
        sources.push(row);
  const byId = Map.groupBy(sources, ({ id }) => id);
  const wanted = new Map<string, ObjectTable>();
  for (const [id, history] of objects) {
    const row = await rowOf(repair, history, byId.get(id) ?? []);
    if (row !== undefined) wanted.set(id, row);
  }
  // Mismatched rows are searched too, in case a data key was moved there. A key unwraps only for its own object.
  const strays = [...rows.values()].filter((row) => !hasValues(row, wanted.get(row.id) ?? { id: undefined }));
  for (const [id, history] of objects) {
    const row = wanted.get(id) ?? (repair.keys && (await rowOf(repair, history, [...(byId.get(id) ?? []), ...strays])));
    const before = rows.get(id);
    if (row === undefined) needsBackup.push(`the data key of the stored record ${id}`);
    if (row === undefined || (before !== undefined && hasValues(before, row))) continue;
    if (before !== undefined) await saveEvidence("vault_object", { ...before });
    if (before !== undefined) await db.updateTable("vault_object").set(row).where("id", "=", id).execute();
    else await db.insertInto("vault_object").values(row).execute();
    mended.push(`the stored record ${id}`);
  }
  // While an event or a key is lost, a row that the log does not account for may hold the only copy of a key.
  if (unknown.size > 0 || needsBackup.length > 0) return;
  for (const row of strays.filter(({ id }) => !objects.has(id))) {
    await saveEvidence("vault_object", { ...row });
    await db.deleteFrom("vault_object").where("id", "=", row.id).execute();
    mended.push(`the row ${row.id}, which is removed`);
  }
}

/** Rebuilds an object's row. Undefined if none of the sources has the object's data key or its storage id. */
async function rowOf(
  { issuer, keys }: Repair,
  history: ObjectHistory,
  sources: readonly KeyColumns[],
): Promise<ObjectTable | undefined> {
  const { facts } = history;
  const none = new Uint8Array();
  const places = sources.flatMap(({ header, place }) => [place, null].map((at) => ({ header, place: at })));
  const ciphertext = places.find(({ header, place }) => {
    const object: StoredObject = { ...facts, header, storageId: place ?? facts.id, wrappedKey: none, wrapperId: "" };
    return isCurrent(issuer.state, object, history);
  });
  if (ciphertext === undefined) return undefined;
  const row = { ...fromFacts(facts), ...ciphertext };
  if (facts.state === "erased")
    return { ...row, wrapped_key: fromBytes(none), wrapper_id: sources[0]?.wrapper_id ?? "" };
  for (const { wrapped_key: key } of sources) {
    try {
      (await keys?.unwrap(key, facts.id))?.fill(0);
      return { ...row, wrapped_key: key, wrapper_id: wrapperIdOf(key) };
    } catch (error) {
      if (!isAttestryError(error)) throw error;
    }
  }
  return undefined;
}

async function repairEvents(repair: Repair, { objects, events, unknown }: Derived): Promise<void> {
  const { db, issuer, saveEvidence, mended } = repair;
  const wanted = new Map<string, CustodyTable>();
  for (const [id, { entries }] of objects)
    for (const [sequence, index] of entries.entries()) {
      const [event, statement] = [fromBytes(events.get(index) as Uint8Array), fromBytes(new Uint8Array())];
      wanted.set(`${id} ${sequence}`, { object_id: id, sequence, event, statement, entry_index: index });
    }
  const logged = new Set([...events.values()].map((event) => encodeHex(sha256(event))));
  for (const row of await db.selectFrom("vault_custody").selectAll().execute()) {
    const { object_id: objectId, sequence, event, statement } = row;
    const right = wanted.get(`${objectId} ${sequence}`);
    if (right !== undefined && hasValues(row, right)) {
      wanted.delete(`${objectId} ${sequence}`);
      continue;
    }
    if (logged.has(encodeHex(sha256(event))) && unknown.has(parseCustodyEvent(event).subject)) continue;
    const pending: Omit<CustodyRow, "entryIndex"> = { objectId, sequence, event, statement };
    if (right === undefined && row.entry_index === null && isOwnEvent(pending, issuer.state.isOwnKey)) continue;
    await saveEvidence("vault_custody", { ...row });
    await db.deleteFrom("vault_custody").where("object_id", "=", objectId).where("sequence", "=", sequence).execute();
    mended.push(`the custody events of the stored record ${objectId}`);
  }
  for (const row of wanted.values()) {
    await db.insertInto("vault_custody").values(row).execute();
    mended.push(`the custody events of the stored record ${row.object_id}`);
  }
}

/** Removes the uploads that the notary did not write. */
async function repairUploads(repair: Repair, tables: Catalogue, { objects }: Derived): Promise<void> {
  const { db, issuer, keys, saveEvidence, mended } = repair;
  const catalogue = sqlCatalogue(tables);
  for (const row of await db.selectFrom("vault_upload").selectAll().execute()) {
    const isIntact = async (): Promise<boolean> => isUploadWhole(toUpload(row), issuer.isSealed, keys);
    if (!objects.has(row.id) && (await isIntact().catch(unlessDamaged))) continue;
    await saveEvidence("vault_upload", { ...row });
    await catalogue.removeUpload(row.id);
    mended.push(`the upload ${row.id}, which is removed`);
  }
}
