/** Every statement that the drivers for SQL Server run, by name, for tests that look at their T-SQL. */

import assert from "node:assert/strict";
import { accessSchema } from "../../../notary/src/access/access-schema.ts";
import { credentialRows } from "../../../notary/src/access/collections/credential-rows.ts";
import type { RunningSources } from "../../../notary/src/access/collections/recorded-actions.ts";
import { invitationRows, sessionRows } from "../../../notary/src/access/collections/sealed-rows.ts";
import { createAccessStore } from "../../../notary/src/access/sql-access-store.ts";
import { issuersSchema } from "../../../notary/src/log/issuers/issuers-schema.ts";
import { createIssuerStore } from "../../../notary/src/log/issuers/sql-issuer-store.ts";
import { applyDifference } from "../../../notary/src/log/state/repair-collections.ts";
import { createSealedStore } from "../../../notary/src/log/state/sealed-collection.ts";
import { scannedTables } from "../../../notary/src/log/store/log-rows.ts";
import { logSql } from "../../../notary/src/log/store/sqlserver/sqlserver-log-sql.ts";
import { anchorsSchema } from "../../../notary/src/notary/anchoring/anchors-schema.ts";
import { createSqlAnchorStore } from "../../../notary/src/notary/anchoring/sql-anchor-store.ts";
import { peersSchema, peerTables } from "../../../notary/src/notary/peers/peers-schema.ts";
import { createSealedNotes } from "../../../notary/src/notary/peers/sealed-notes.ts";
import { nextBatch } from "../../../notary/test-kit/log/log-store.contract.ts";
import { sampleEntries } from "../../../notary/test-kit/log/sample-log.ts";
import { createSharedTables, prepareTables } from "../../../platform/src/db/shared/shared-tables.ts";
import { endSilentSessionsSql } from "../../../platform/src/db/shared/silent-sessions.ts";
import { tryLock } from "../../../platform/src/db/shared/transaction-lock.ts";
import { buildVersionsQuery, isUnlockedSql, migrationLock } from "../../../platform/src/db/shared/version-watch.ts";
import type { AnyTables, Sql } from "../../../platform/src/db/sql/schema-types.ts";
import { plantedQueries } from "../../../platform/src/db/sqlserver/planted-queries.ts";
import { snapshotOptionsQuery } from "../../../platform/src/db/sqlserver/snapshot-options.ts";
import { rollbackSql } from "../../../platform/src/db/sqlserver/sqlserver-database.ts";
import type { NamedStatement } from "../../../platform/test-kit/sqlserver/named-statement.ts";
import { recordingDatabase } from "../../../platform/test-kit/sqlserver/recorder.ts";
import { toFactColumns } from "../../../vault/src/catalogue/catalogue-rows.ts";
import { catalogueSchema } from "../../../vault/src/catalogue/catalogue-schema.ts";
import { addListingIndexes } from "../../../vault/src/catalogue/listing-indexes.ts";
import { createSqlCatalogue } from "../../../vault/src/catalogue/sql-catalogue.ts";
import { newObjectId } from "../../../vault/src/objects/object-id.ts";
import { objectsSchema } from "../../../vault/src/objects/objects-schema.ts";
import { createSqlObjectStore } from "../../../vault/src/objects/sql-object-store.ts";
import { sampleFacts, sampleUpload } from "../../../vault/test-kit/catalogue.contract.ts";
import { sharedSchemas } from "../../src/app/all-schemas.ts";
import { createIssuer } from "../notary.ts";
import { backupStatements } from "./backup-statements.ts";
import { registerStatements } from "./register-statements.ts";

export async function allStatements(): Promise<NamedStatement[]> {
  const versions = { read: buildVersionsQuery(sharedSchemas), isUnlocked: isUnlockedSql.sqlserver };
  const fixed = {
    log: logSql,
    versions,
    database: { rollbackSql, snapshotOptionsQuery, endSilentSessionsSql },
    planted: plantedQueries,
  };
  const named = Object.entries(fixed).flatMap(([part, statements]) =>
    Object.entries(statements).flatMap(([name, text]) =>
      typeof text === "string" ? [{ name: `${part} ${name}`, text }] : [],
    ),
  );
  const made = new Map<string, NamedStatement>();
  for (const add of [migrationStatements, issuerStatements, catalogueStatements, objectStatements, registerStatements])
    await add(made);
  for (const add of [accessStatements, anchorStatements, peerStatements]) await add(made);
  return [...named, ...backupStatements, ...(await logStatements()), ...made.values()];
}

/** Every migration of every schema, from an empty database and from version 1. */
async function migrationStatements(made: Map<string, NamedStatement>): Promise<void> {
  for (const schema of sharedSchemas)
    for (const found of [[], [{ version: 1 }]]) {
      const database = await recordingDatabase(`${schema.name} migration`, made, (text) =>
        /^select (1 as found|"version")/.test(text) ? found : [],
      );
      await prepareTables(database, schema).finally(database.close);
    }
}

async function issuerStatements(made: Map<string, NamedStatement>): Promise<void> {
  const database = await recordingDatabase("issuers", made, () => []);
  await (await tryLock(database, migrationLock))?.[Symbol.asyncDispose]();
  const store = createIssuerStore(createSharedTables(database, issuersSchema));
  const bytes = new Uint8Array(32);
  await store.add({ id: "a", kind: "key", issuer: undefined, material: bytes, addedAt: 1, revoked: undefined });
  await store.revoke("a", { at: 1, reason: "" });
  await store.list();
  await store.read("a");
  await store.putChain(bytes, [bytes]);
  await store.readChain(bytes);
  await store.close();
}

async function accessStatements(made: Map<string, NamedStatement>): Promise<void> {
  const numbered = (text: string) => (text.includes("inserted") ? [{ sequence: 1 }] : []);
  const tables = createSharedTables(await recordingDatabase("access", made, numbered), accessSchema);
  const store = createAccessStore(tables);
  const key = "k";
  const sources = { tablesOf: async () => tables, seal: async () => "s" } as unknown as RunningSources;
  const sessions = createSealedStore(sessionRows, sources);
  const invitations = createSealedStore(invitationRows, sources);
  const session = { key, name: "n", roles: "", provider: null, id_token: null, started_at: 1, seen_at: 1 };
  await Promise.all([sessions.add(session), sessions.update(session), sessions.find({ key }), sessions.find({})]);
  await invitations.add({ key, name: "n", by: "n", kind: "local", expires_at: 1 });
  await invitations.remove({ key });
  for (const stored of [undefined, { id: "a" }]) {
    const expected = { status: "present", row: { id: "a", revoked_at: 1 } } as const;
    await applyDifference(tables as unknown as Sql<AnyTables>, credentialRows, {
      target: { id: "a" },
      stored,
      expected,
    });
  }
  const calls: Record<keyof typeof store, () => Promise<unknown>> = {
    findCredential: () => store.findCredential("token", key),
    listCredentials: store.listCredentials,
    touchCredential: () => store.touchCredential("a", 1),
    listSessions: store.listSessions,
    removeSession: () => store.removeSession(key),
    removeOldSessions: () => store.removeOldSessions(1, 1),
    removeOldInvitations: () => store.removeOldInvitations(1),
    addAction: () => store.addAction(new Uint8Array(1)),
    setActionEntry: () => store.setActionEntry(1, 1),
    removeAction: () => store.removeAction(1),
    listActions: () => store.listActions(1, 1),
    listPendingActions: store.listPendingActions,
    newestActionEntryIndex: store.newestActionEntryIndex,
    close: store.close,
  };
  for (const call of Object.values(calls)) await call();
}

/** A database in which no update matches a row, so that the inserts run too. */
const withoutRows = (name: string, made: Map<string, NamedStatement>) =>
  recordingDatabase(
    name,
    made,
    () => [],
    () => 0,
  );

async function anchorStatements(made: Map<string, NamedStatement>): Promise<void> {
  const store = createSqlAnchorStore(createSharedTables(await withoutRows("anchors", made), anchorsSchema));
  const head = { origin: "o", size: 1, rootHash: new Uint8Array(32) };
  await store.put({ ...head, ledger: "l", kind: "ledger", state: "submitted", submittedAt: 1 });
  await store.list("l", "o", { states: ["final"], limit: 1, order: "descending" });
  await store.count("l", "o");
  await store.ledgers("o");
  await store.close();
}

async function peerStatements(made: Map<string, NamedStatement>): Promise<void> {
  const tables = createSharedTables(await withoutRows("peers", made), peersSchema);
  for (const table of peerTables) {
    const rows = createSealedNotes(table, { ...tables, signer: createIssuer().signer });
    await Promise.all([rows.write("a", 1), rows.read("a"), rows.list("a"), rows.remove("a")]);
  }
  await tables.close();
}

async function objectStatements(made: Map<string, NamedStatement>): Promise<void> {
  let removals = 0;
  const database = await recordingDatabase(
    "objects",
    made,
    (text) => (text.includes('as "wanted"') ? [{ all: 1, wanted: 1, sealed: 1 }] : []),
    (text) => (text.startsWith("delete") && removals++ > 0 ? 0 : 1),
  );
  const store = createSqlObjectStore(createSharedTables(database, objectsSchema));
  const id = newObjectId();
  // No row says that the segment was written, so the store also tries to add the object.
  await assert.rejects(store.writeSegment(id, 0, new Uint8Array(1)), { code: "CONFLICT_EXISTS" });
  await store.seal(id, 1);
  await store.readSegment(id, 0);
  await store.stat(id);
  await store.list(undefined, 10);
  await store.check();
  await store.remove(id);
  await store.close();
}

async function logStatements(): Promise<NamedStatement[]> {
  const empty = { readHead: async () => undefined } as unknown as Parameters<typeof nextBatch>[0];
  const batch = await nextBatch(empty, sampleEntries(3));
  const scans = Object.entries(scannedTables).map(([name, table]) => ({
    name: `log scan ${name}`,
    ...logSql.scan(table, table.startKey, 10),
  }));
  return [
    { name: "log putBatch", ...logSql.putBatch(batch, 0) },
    { name: "log findSeen", ...logSql.findSeen(batch.entries) },
    { name: "log lookUp ascending", text: logSql.lookUp.ascending },
    { name: "log lookUp descending", text: logSql.lookUp.descending },
    ...scans,
  ];
}

/** The SQL that Kysely generates for every call to the catalogue, with and without rows found. */
async function catalogueStatements(made: Map<string, NamedStatement>): Promise<void> {
  const hasTable = (text: string) => (text.startsWith("select 1 as found") ? [{ found: 1 }] : []);
  const tables = createSharedTables(await recordingDatabase("catalogue", made, hasTable), catalogueSchema);
  await addListingIndexes(tables);
  const { check: _, tables: _same, close, ...catalogue } = createSqlCatalogue(tables);
  const upload = sampleUpload({ content: undefined });
  const { id } = upload;
  const facts = sampleFacts(id);
  const lock = { holder: "a", now: 1, expiresAt: 2 };
  const tail = { index: 0, ciphertext: new Uint8Array(9) };
  const content = { hash: facts.contentHash, size: 1, segments: 1 };
  const key = { id, wrappedKey: new Uint8Array(9), wrapperId: "a" };
  const every = {
    contentHash: facts.contentHash,
    subject: "s",
    recordClass: "r",
    state: "whole",
    withoutProofs: true,
    device: "d",
    labelPartPrefix: "p",
    timeWindow: { from: 1, to: 2, days: ["d"], labelParts: ["p"] },
    holdOrderPrefix: "o",
    retentionEndedBy: 1,
    beforeStoredIndex: 9,
    limit: 5,
  } as const;
  const calls: Record<keyof typeof catalogue, () => Promise<unknown>> = {
    addUpload: () => catalogue.addUpload(upload),
    addLabelledUploads: () => catalogue.addLabelledUploads([{ upload, label: { file: key.wrappedKey } }]),
    addFirstEvents: () =>
      catalogue.addFirstEvents([
        { objectId: id, sequence: 0, event: key.wrappedKey, statement: key.wrappedKey, uploadSeal: "s" },
      ]),
    settleFirstEvents: () => catalogue.settleFirstEvents([facts]),
    readUpload: () => catalogue.readUpload(id),
    lockUpload: () => catalogue.lockUpload(id, lock),
    unlockUpload: async () => {
      await catalogue.unlockUpload(id, "a", true);
      await catalogue.unlockUpload(id, "a", false);
    },
    saveTail: () => catalogue.saveTail(id, "a", tail),
    saveCopy: () => catalogue.saveCopy(id, "a", { storageId: "p", header: key.wrappedKey, tail }),
    usesStorageId: () => catalogue.usesStorageId(id),
    saveContent: () => catalogue.saveContent(id, "a", content),
    removeUpload: () => catalogue.removeUpload(id),
    touchUpload: () => catalogue.touchUpload(id, 1),
    listUploads: () => catalogue.listUploads(undefined, 5, "metadata"),
    readObject: () => catalogue.readObject(id),
    listObjects: () => catalogue.listObjects(id, 5),
    listIds: () => catalogue.listIds(id, 5),
    listSubjects: () => catalogue.listSubjects("a."),
    findObjects: () => catalogue.findObjects(every),
    listMissingIndexes: () => catalogue.listMissingIndexes(),
    addEvent: () => catalogue.addEvent({ objectId: id, sequence: 0, event: key.wrappedKey, statement: key.wrappedKey }),
    withdrawEvent: () => catalogue.withdrawEvent(id, 1),
    settleEvent: () => catalogue.settleEvent(id, 1, 1, facts),
    readEvents: () => catalogue.readEvents(id),
    listPending: () => catalogue.listPending(5),
    scanEvents: () => catalogue.scanEvents(-1, 5),
    addLabel: () => catalogue.addLabel(id, "file", key.wrappedKey),
    readLabel: () => catalogue.readLabel(id),
    findLabels: () => catalogue.findLabels("case ", id),
    removeLabel: () => catalogue.removeLabel(id),
    listKeys: () => catalogue.listKeys("a", undefined, 5),
    countKeys: () => catalogue.countKeys("a"),
    listWrapperIds: () => catalogue.listWrapperIds(),
    replaceKey: () => catalogue.replaceKey(key, key.wrappedKey, "b"),
  };
  // If nothing is found, some calls fail at the end; the statements that they ran before are still recorded.
  for (const call of Object.values(calls)) await call().catch(() => {});
  await catalogue.settleEvent(id, 0, 1, facts).catch(() => {});
  // The statements that run only after a row was found.
  const values = { header: key.wrappedKey, wrapped_key: key.wrappedKey, wrapper_id: "a", place: null };
  await tables.db
    .insertInto("vault_object")
    .values({ ...toFactColumns(facts), ...values })
    .execute();
  await close();
}
