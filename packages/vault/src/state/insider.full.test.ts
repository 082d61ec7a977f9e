// An insider edits the vault's tables while the notary runs. Each edit makes one object unavailable, and has no other
// effect.
import assert from "node:assert/strict";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { type TestContext, test } from "node:test";
import { AttestryError, custodyContentType, encodeCustodyEvent, encodeHex, sha256 } from "@attestry/core";
import { access, collect, openTestVault, sampleContent } from "../../test-kit/sample-vault.ts";

const mismatch = { code: "UNAVAILABLE_MISMATCH" };

/** An object under a hold, and another object. The tables `old_*` have the rows from before the hold. */
async function setScene(t: TestContext) {
  const vault = await openTestVault(t);
  const held = await vault.store(sampleContent(100, 1), { subject: "record A" });
  const other = await vault.store(sampleContent(100, 2), { subject: "record B" });
  const db = new DatabaseSync(join(vault.folder, "vault.db"));
  t.after(() => db.close());
  const snapshot = (name: string) => {
    for (const table of ["object", "custody"])
      db.exec(`CREATE TEMP TABLE ${name}_${table} AS SELECT * FROM vault_${table}`);
    return () => {
      for (const table of ["object", "custody"])
        db.exec(`DELETE FROM vault_${table}; INSERT INTO vault_${table} SELECT * FROM ${name}_${table}`);
    };
  };
  const setBack = snapshot("old");
  await vault.hold(held.id, "case 7", access);
  return { vault, held, other, db, setBack, undo: snapshot("right") };
}

test("no edit of a held object's rows is trusted, while the notary runs or after a restart", async (t) => {
  const scene = await setScene(t);
  const { held, other, db, setBack, undo } = scene;
  let { vault } = scene;
  const set = (change: string) => () => db.exec(`UPDATE vault_object SET ${change} WHERE id = '${held.id}'`);
  const edits = {
    "the hold is removed": set("holds = '[]'"),

    "the retention is changed": set("retain_until = 1"),
    "the content type is changed": set("content_type = 'text/html'"),
    "the record number is another's": set("subject = 'record B'"),
    "its hash is changed": set("content_hash = lower(hex(zeroblob(32)))"),
    "it is marked as erased": set("state = 'erased', erased_at = 1"),
    "it names another's ciphertext": set(`place = '${other.id}'`),
    "its header is changed": set("header = zeroblob(40)"),
    "the earlier rows are put back": setBack,
    "all its rows are deleted": () =>
      db.exec(
        `DELETE FROM vault_object WHERE id = '${held.id}'; DELETE FROM vault_custody WHERE object_id = '${held.id}'`,
      ),
  };
  for (const isRestarted of [false, true]) {
    for (const [name, edit] of Object.entries(edits)) {
      edit();
      if (isRestarted) vault = await vault.reopen();
      const { size } = vault.notary.status.head;
      await assert.rejects(vault.readObject(held.id), mismatch, name);
      await assert.rejects(vault.readObject(encodeHex(held.contentHash)), mismatch, name);
      await assert.rejects(vault.erase(held.id, "order 1", access), mismatch, name);
      await assert.rejects(vault.read(held.id, access), mismatch, name);
      assert.deepEqual((await vault.find({ subject: "record A", limit: 10 })).objects, [], name);
      assert.deepEqual(await vault.readObject(other.id), other, name);
      assert.equal((await vault.sweep()).orphans, 0, name);
      assert.equal(vault.notary.status.head.size, size, name);
      assert.notDeepEqual(vault.notary.state.mismatches.list(), [], name);
      undo();
      assert.deepEqual((await vault.readObject(held.id)).holds, ["case 7"], name);
      assert.deepEqual(vault.notary.state.mismatches.list(), [], name);
    }
  }
  assert.deepEqual(await collect((await vault.export(held.id, access)).content), sampleContent(100, 1));
});

test("a lost event makes its object unavailable, but no other with the same subject", async (t) => {
  const scene = await setScene(t);
  const { held, db } = scene;
  const sibling = await scene.vault.store(sampleContent(100, 3), { subject: "record A" });
  db.exec(`DELETE FROM vault_custody WHERE object_id = '${held.id}' AND sequence = 1`);
  db.exec(`UPDATE vault_object SET holds = '[]', events = 1 WHERE id = '${held.id}'`);
  const vault = await scene.vault.reopen();
  await assert.rejects(vault.erase(held.id, "order 1", access), mismatch);
  assert.deepEqual(await collect((await vault.read(sibling.id, access)).content), sampleContent(100, 3));
  assert.notDeepEqual(vault.notary.state.mismatches.list(), []);
});

test("a forged event releases no hold, whether it is pending or claims a log entry", async (t) => {
  const { vault, held, undo } = await setScene(t);
  const { id: objectId, contentHash, subject } = held;
  const common = { objectId, contentHash, subject, sequence: 2, ...access, time: 1, salt: new Uint8Array(16) };
  const event = encodeCustodyEvent({ ...common, action: "released", order: "case 7" });
  const statement = await vault.clerk.statement({ digest: sha256(event), subject, contentType: custodyContentType });
  const [outcome] = (await vault.notary.register([statement], { isSignedHere: true })).outcomes; // skips admission
  await vault.catalogue.addEvent({ objectId, sequence: 2, event, statement });
  await vault.sweep();
  await assert.rejects(vault.erase(objectId, "order 1", access), { code: "POLICY_RETAINED" });
  await assert.rejects(vault.hold(objectId, "case 8", access), mismatch);
  await vault.catalogue.settleEvent(objectId, 2, (outcome as { index: number }).index, { ...held, events: 3 });
  await assert.rejects(vault.erase(objectId, "order 1", access), mismatch);
  undo();
  assert.equal((await vault.readCustodyEvents(objectId)).length, 2);
});

test("cancelling an upload that names an object's ciphertext does not remove it", async (t) => {
  const { vault, held, db } = await setScene(t);
  const { id } = await vault.beginUpload({ who: access.who });
  db.exec(`UPDATE vault_upload SET place = '${held.id}'`);
  await assert.rejects(vault.cancelUpload(id), mismatch);
  assert.deepEqual(await collect((await vault.read(held.id, access)).content), sampleContent(100, 1));
});

test("labels that were swapped are refused, and an erased object stays erased", async (t) => {
  const { vault, held, other, db, undo } = await setScene(t);
  for (const { id } of [held, other]) await vault.addLabel(id, { file: { name: id } });
  db.exec(`UPDATE vault_label SET sealed = (SELECT sealed FROM vault_label WHERE object_id = '${other.id}')`);
  await assert.rejects(vault.readLabel(held.id), mismatch);
  assert.deepEqual(await vault.readLabel(other.id), { file: { name: other.id } });
  await vault.erase(other.id, "order 1", access);
  undo();
  await assert.rejects(vault.readLabel(other.id), mismatch);
  await assert.rejects(vault.read(other.id, access), mismatch);
});

test("an event that reached the log before a crash counts at once, and is not a mismatch", async (t) => {
  const { vault, other } = await setScene(t);
  const { submitAll } = vault.issuer;
  (vault.issuer as { submitAll: typeof submitAll }).submitAll = async (statements) => {
    await submitAll(statements);
    throw new AttestryError("UNAVAILABLE_STOPPING");
  };
  await assert.rejects(vault.hold(other.id, "case 9", access), { code: "UNAVAILABLE_STOPPING" });
  assert.deepEqual((await vault.readObject(other.id)).holds, ["case 9"]);
  await vault.finishLoggedEvents();
  assert.deepEqual([await vault.catalogue.listPending(9), vault.notary.state.mismatches.list()], [[], []]);
});

test("a settled event that is put back as pending is left for the audit to name", async (t) => {
  const { vault, other, db } = await setScene(t);
  db.exec(`CREATE TABLE kept AS SELECT * FROM vault_custody WHERE 0;
    CREATE TRIGGER keep AFTER INSERT ON vault_custody BEGIN INSERT INTO kept SELECT * FROM vault_custody WHERE entry_index IS NULL; END`);
  await vault.hold(other.id, "case 9", access);
  db.exec("DROP TRIGGER keep; INSERT OR REPLACE INTO vault_custody SELECT * FROM kept");
  await vault.finishLoggedEvents();
  assert.deepEqual((await vault.hold(other.id, "case 10", access)).holds, ["case 10", "case 9"]);
  assert.equal((await vault.catalogue.listPending(9)).length, 1);
});

test("an upload is stored exactly as it was sent, or not at all", async (t) => {
  const { vault, db } = await setScene(t);
  const [content, claimed] = [sampleContent(100, 3), sampleContent(100, 4)];
  const edits = {
    "who = 'another'": content,
    "record_class = 'scrap'": content,
    "content_type = 'text/html'": content,
    [`content_hash = '${encodeHex(sha256(claimed))}'`]: claimed,
  };
  for (const [change, about] of Object.entries(edits)) {
    const { id } = await vault.beginUpload({ who: access.who, size: content.length });
    await vault.appendToUpload(id, 0, [content]);
    db.exec(`UPDATE vault_upload SET ${change} WHERE id = '${id}'`);
    await assert.rejects(vault.readUploader(id), mismatch, change);
    await assert.rejects(vault.commitUpload(id, await vault.statementOf(about), access), mismatch, change);
    db.exec(`UPDATE vault_upload SET seal = NULL WHERE id = '${id}'`);
    await assert.rejects(vault.commitUpload(id, await vault.statementOf(about), access), { code: "NOT_FOUND" }, change);
  }
});
