import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { createVaultClient } from "@attestry/core/client";
import { randomContent, startVaultServer } from "../../../test-kit/http/vault.ts";
import type { Role } from "../../access/roles.ts";

test("only the uploader labels an upload; a label is private, set once, and erased with its object", async (t) => {
  const server = await startVaultServer(t);
  const as = async (role: Role) => createVaultClient({ url: server.url, token: await server.tokenFor(role, role) });
  const [creator, reader, custodian] = [await as("creator"), await as("reader"), await as("custodian")];
  const file = { name: "Interview of Jane Roe.mp4", modifiedAt: "2026-05-03T10:00:00.000Z" };
  const preview = { seconds: 61.5, thumbnail: "/9j/AAAA" };
  const content = randomContent(10);
  const unlabelled = await server.store(randomContent(10));
  assert.deepEqual(await reader.label(unlabelled.id), {});

  const id = await creator.beginUpload({ size: content.length });
  assert.equal(await custodian.labelUpload(id, { file: { name: "another's" } }), false);
  assert.equal(await creator.labelUpload(id, { preview: { thumbnail: btoa("<svg/>") } }), false);
  assert.equal(await creator.labelUpload(id, { file }), true);
  await creator.labelUpload(id, { file: { name: "second thought" } });
  await creator.append(id, 0, content);
  await creator.commit(id, await server.statementOf(content), "filing");
  await assert.rejects(creator.label(id), { code: "POLICY_FORBIDDEN" });
  await assert.rejects(reader.addPreview(id, preview), { code: "POLICY_FORBIDDEN" });
  await custodian.addPreview(id, preview);
  await custodian.addPreview(id, { seconds: 1 });
  assert.deepEqual(await reader.label(id), { file, preview });
  for (const path of globSync(join(server.data, "*.db{,-wal}")))
    assert.ok(!readFileSync(path).includes("Jane Roe"), path);

  using db = new DatabaseSync(join(server.data, "vault.db"), { timeout: 10_000 });
  db.prepare("update vault_label set object_id = ? where part = 'preview'").run(unlabelled.id);
  await assert.rejects(reader.label(unlabelled.id), { code: "UNAVAILABLE_MISMATCH" });

  const given = await creator.beginUpload({ size: 1 });
  await creator.labelUpload(given, { file });
  await creator.cancelUpload(given);
  db.exec("create trigger refuse before delete on vault_label begin select raise(abort, 'no privilege'); end");
  assert.equal((await custodian.erase(id, "order 7", "expunged")).state, "erased", "though its label stays");
  db.exec("drop trigger refuse");
  for (const one of [id, unlabelled.id]) await custodian.erase(one, "order 7", "expunged");
  await assert.rejects(reader.label(id), { code: "POLICY_ERASED" });
  assert.deepEqual(db.prepare("select * from vault_label").all(), []);
});
