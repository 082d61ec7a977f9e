/** The database roles in docs/databases.md have the privileges that are needed, and no more. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { appendEntries } from "../../../test-kit/log/log-store.contract.ts";
import { collectAudit, openSequencer, origin, sampleEntries } from "../../../test-kit/log/sample-log.ts";
import { createIssuer, refusal } from "../../../test-kit/notary.ts";
import { postgresForTests } from "../../../test-kit/postgres/server.ts";
import { useRegisters } from "../../../test-kit/registers/store.contract.ts";
import { addObject } from "../../../test-kit/vault/catalogue.contract.ts";
import { storeObject } from "../../../test-kit/vault/segments.ts";
import { anchorsSchema } from "../../anchoring/schema.ts";
import { openDatabase } from "../../db/postgres/database.ts";
import type { Database } from "../../db/shared/database.ts";
import { type Storage, storageOf } from "../../db/storage.ts";
import { openTables } from "../../db/tables.ts";
import { dataFolder } from "../../folder/data-folder.ts";
import { createIssuers } from "../../log/issuers/issuers.ts";
import { openIssuerStore } from "../../log/issuers/sql-store.ts";
import { openLogIn } from "../../log/store/open.ts";
import { peersSchema } from "../../peers/schema.ts";
import { replaceKey } from "../../registers/store/secrets.ts";
import { scanEntries } from "../../registers/store/steps.ts";
import { openRegisterStore } from "../../registers/store.ts";
import { openCatalogue } from "../../vault/catalogue/sql-catalogue.ts";
import { newObjectId } from "../../vault/objects/object-store.ts";
import { openObjectStore } from "../../vault/objects/open.ts";
import { openAccessStore } from "../upgrade/left-files.ts";

const postgres = postgresForTests();
const page = readFileSync(join(import.meta.dirname, "../../../../../docs/databases.md"), "utf8");

const storageOn = (database: Database): Storage => storageOf(dataFolder("no-data-folder"), database);

/** Extracts from the manual the SQL statements that follow the comment with this name. */
function documented(name: string): string {
  const marked = page.match(
    new RegExp(`<!-- ${name}: run by \\S*roles\\.full\\.test\\.ts -->\n\`\`\`sql\n(.*?)\`\`\``, "s"),
  );
  assert.ok(marked?.[1], `docs/databases.md has no statements marked "${name}"`);
  return marked[1];
}

test("the documented privileges are sufficient for a notary and an audit, and allow no more", {
  skip: postgres.skip ?? false,
}, async (t) => {
  const server = await postgres.server();
  for (const statement of documented("roles").trim().split("\n")) {
    await server.sql("postgres://x/postgres", statement.replace("…", server.password));
  }
  const connect = async (role: string): Promise<Database> => {
    const database = await openDatabase(`postgres://${role}:${server.password}@127.0.0.1:${server.port}/attestry`);
    t.after(() => database.close());
    return database;
  };
  const open = async (database: Database) => {
    const storage = storageOn(database);
    const all = {
      store: await openLogIn(database, { origin }),
      issuers: await openIssuerStore(storage),
      objects: await openObjectStore(storage),
      catalogue: await openCatalogue(storage),
      registers: await openRegisterStore(storage),
      access: await openAccessStore(storage),
      anchors: await openTables(storage, anchorsSchema),
      peers: await openTables(storage, peersSchema),
    };
    for (const one of Object.values(all)) t.after(() => one.close());
    return all;
  };

  const notary = await connect("attestry");
  await assert.rejects(openLogIn(notary, { origin }), refusal("USAGE"), "it makes no tables");
  await open(await connect("attestry_owner"));
  await assert.rejects(openLogIn(notary, { origin }), refusal("USAGE"), "it was granted nothing yet");
  await server.sql("postgres://x/attestry", documented("log"));
  await server.sql("postgres://x/attestry", documented("vault"));
  await assert.rejects(openRegisterStore(storageOn(notary)), refusal("USAGE"), "it may not change them yet");
  await server.sql("postgres://x/attestry", documented("registers"));

  const { store, issuers, objects, catalogue, registers, access } = await open(notary);
  await access.removeAction(await access.addAction(new Uint8Array(1)));
  const sequencer = await openSequencer(store);
  await sequencer.submit(sampleEntries(300));
  await store.putCosigned(300, new Uint8Array(9));
  await store.putCosigned(300, sequencer.head.note);
  const enrolled = await createIssuers(issuers, () => 1);
  const { id } = await enrolled.addKey(createIssuer().signer.publicKey);
  await enrolled.revoke(id, "left");
  await issuers.putChain(new Uint8Array(32), [new Uint8Array(3)]);
  const object = newObjectId();
  await storeObject(objects, object, [new Uint8Array(5)]);
  await objects.remove(object);
  const stored = await addObject(catalogue);
  await catalogue.addEvent({
    objectId: stored.id,
    sequence: 1,
    event: new Uint8Array(1),
    statement: new Uint8Array(1),
  });
  await catalogue.withdrawEvent(stored.id, 1);
  await catalogue.addLabel(stored.id, "file", new Uint8Array(1));
  await catalogue.removeLabel(stored.id);
  await useRegisters(registers);
  const key = { wrapped: new Uint8Array(2), added: [] };
  await registers.withWriteLock(
    () => replaceKey(registers, { ...key, reseal: (digest, sealed) => ({ digest, sealed, lookUp: undefined }) }),
    async () => {},
  );
  for (const forbidden of [
    "DELETE FROM register_step",
    "UPDATE register_rules SET content = ''",
    "UPDATE entry SET entry = ''",
    "DELETE FROM entry",
    "DELETE FROM head",
    "UPDATE head SET time = 1",
    "DELETE FROM issuer",
    "DELETE FROM anchor",
    "DELETE FROM access_credential",
    "DROP TABLE log",
    "UPDATE part SET version = 9",
    "TRUNCATE seen",
  ]) {
    const error = await notary.query(forbidden).then(() => undefined, (error) => error.data.sqlState); // biome-ignore format: one line
    assert.equal(error, "42501", forbidden);
  }

  const reader = await connect("attestry_audit");
  const storage = storageOn(reader);
  const audit = await openLogIn(reader, { readOnly: true });
  const audited = [
    await openObjectStore(storage, { readOnly: true }),
    await openCatalogue(storage, { readOnly: true }),
    await openRegisterStore(storage, { readOnly: true }),
  ] as const;
  for (const one of [audit, ...audited]) t.after(() => one.close());
  assert.deepEqual(await audited[0].check(), []);
  assert.equal((await audited[1].readObject(stored.id))?.id, stored.id);
  assert.equal((await scanEntries(audited[2], -1, 9)).length, 1);
  assert.deepEqual((await collectAudit(audit)).findings, []);
  await assert.rejects(appendEntries(audit, sampleEntries(1, "forbidden")), refusal("UNAVAILABLE_STORAGE"));
});
