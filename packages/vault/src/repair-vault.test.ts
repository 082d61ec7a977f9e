import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { createStorage } from "../../platform/src/db/storage.ts";
import { dataFolder } from "../../platform/src/folder/data-folder.ts";
import { edit } from "../../server/test-kit/tampering.ts";
import { access, collect, openTestVault, sampleContent, temporaryFolder } from "../test-kit/sample-vault.ts";
import { repairVault } from "./repair-vault.ts";

test("repair saves edited rows as evidence, rebuilds them, and takes a lost event from an older copy", async (t) => {
  const vault = await openTestVault(t);
  const held = await vault.store(sampleContent(100, 1), { subject: "record A" });
  const other = await vault.store(sampleContent(100, 2), { subject: "record B" });
  for (const { id } of [held, other]) await vault.hold(id, "case 7", access);
  const [path, backup] = [join(vault.folder, "vault.db"), temporaryFolder(t)];
  const evidence: string[] = [];
  const { issuer, keys } = vault;
  const saveEvidence = (table: string) => void evidence.push(table);
  const parts = { storage: createStorage(dataFolder(vault.folder)), issuer, keys, saveEvidence };
  assert.deepEqual(await repairVault(parts), { mended: [], needsBackup: [] });
  edit(path, `VACUUM INTO '${join(backup, "vault.db")}'`);
  edit(
    path,
    `UPDATE vault_object SET holds = 'none'; DELETE FROM vault_custody WHERE object_id = '${other.id}' AND sequence = 1`,
  );
  const needsBackup = ['the custody events of "record B"'];
  assert.deepEqual(await repairVault(parts), { mended: [`the stored record ${held.id} (record A)`], needsBackup });
  assert.deepEqual((await repairVault({ ...parts, backup: createStorage(dataFolder(backup)) })).needsBackup, []);
  assert.deepEqual(evidence, ["vault_object", "vault_object"]);
  const again = await vault.reopen();
  for (const { id } of [held, other]) assert.deepEqual((await again.readObject(id)).holds, ["case 7"]);
  assert.deepEqual(await collect((await again.read(other.id, access)).content), sampleContent(100, 2));
});

test("a deleted file name is an error until the repair marks it lost, and a backup still restores it", async (t) => {
  const vault = await openTestVault(t);
  const [file, content] = [{ name: "deed.pdf" }, sampleContent(100, 1)];
  const { id } = await vault.beginUpload({ who: access.who, size: content.length });
  await vault.addLabel(id, { file });
  await vault.appendToUpload(id, 0, [content]);
  await vault.commitUpload(id, await vault.statementOf(content), access);
  const [path, backup] = [join(vault.folder, "vault.db"), temporaryFolder(t)];
  edit(path, `VACUUM INTO '${join(backup, "vault.db")}'`);
  edit(path, "DELETE FROM vault_label");
  await assert.rejects(vault.readLabel(id), { code: "UNAVAILABLE_MISMATCH" });
  const { issuer, keys } = vault;
  const parts = { storage: createStorage(dataFolder(vault.folder)), issuer, keys, saveEvidence: () => {} };
  await repairVault(parts);
  assert.deepEqual(await vault.readLabel(id), {});
  await repairVault({ ...parts, backup: createStorage(dataFolder(backup)) });
  assert.deepEqual(await vault.readLabel(id), { file });
});
