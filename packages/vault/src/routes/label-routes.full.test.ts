import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { createVaultClient, type ObjectQuery } from "@attestry/core/client";
import type { Role } from "../../../notary/src/access/roles.ts";
import { randomContent, startVaultServer } from "../../../server/test-kit/http/vault.ts";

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
  await assert.rejects(custodian.labelUpload(id, { file: { name: "another's" } }), { code: "NOT_FOUND" });
  await assert.rejects(creator.labelUpload(id, { preview: { thumbnail: btoa("<svg/>") } }), {
    code: "MALFORMED_REQUEST",
  });
  assert.deepEqual(await creator.labelUpload(id, { file }), { file });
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

test("a reader finds recordings by device, day and case; no file of the notary contains a case number", async (t) => {
  const server = await startVaultServer(t);
  const as = async (role: Role) => createVaultClient({ url: server.url, token: await server.tokenFor(role, role) });
  const [creator, reader, custodian] = [await as("creator"), await as("reader"), await as("custodian")];
  async function keep(subject: string, modifiedAt?: string): Promise<string> {
    const content = randomContent(10);
    const id = await creator.beginUpload({ size: content.length });
    if (modifiedAt !== undefined) await creator.labelUpload(id, { file: { name: "A.MP4", modifiedAt } });
    await creator.append(id, 0, content);
    return (await creator.commit(id, await server.statementOf(content, subject), "recorded")).id;
  }
  const names = [
    "unit-1/A.MP4",
    "unit-1#2/A.MP4",
    "unit-12/A.MP4",
    "unit-1-20250503T233000Z.ts",
    "unit-1/B.MP4",
  ] as const;
  const first = await keep(names[0], "2025-05-03T10:00:00.000Z");
  const second = await keep(names[1], "2025-05-04T02:00:00.000Z");
  const third = await keep(names[2], "2025-05-03T11:00:00.000Z");
  await keep(names[3], "2025-05-04T00:30:00.000Z");
  const undated = await reader.object(await keep(names[4]));
  const found = async (query: ObjectQuery): Promise<number[]> =>
    (await reader.find(query)).objects.map(({ subject }) => (names as readonly string[]).indexOf(subject));

  assert.deepEqual(await found({ device: "Unit-1" }), [4, 3, 1, 0]);
  assert.deepEqual(await found({ device: "unit_1" }), []);
  assert.deepEqual(await found({ day: "2025-05-03" }), [3, 2, 0]);
  assert.deepEqual(await found({ day: "2025-05-04" }), [3, 1], "a stream that runs past midnight is of both days");
  assert.deepEqual(await found({ day: "2025-05-03", timeZone: "America/Denver", device: "unit-1" }), [3, 1, 0]);
  assert.deepEqual(await found({ day: undated.storedAt.slice(0, 10) }), [4]);
  const { next } = await reader.find({ day: "2025-05-03", limit: 2 });
  assert.deepEqual(await found({ day: "2025-05-03", cursor: next as string }), [0]);
  for (const query of [{ day: "2025-02-30" }, { day: "2025-05-03", timeZone: "Mars" }, { device: "%" }])
    await assert.rejects(reader.find(query), { code: "MALFORMED_REQUEST" });

  const number = "Roe 26-0047";
  for (const id of [first, first, second]) await custodian.addCase(id, number);
  await custodian.addCase(third, "Doe 26-0047");
  await custodian.addCase(first, "7");
  assert.deepEqual((await reader.label(first)).cases, ["7", number]);
  assert.deepEqual(await found({ case: "roe 26/47" }), [1, 0]);
  assert.deepEqual(await found({ case: number, day: "2025-05-03" }), [0]);
  await custodian.removeCase(second, "ROE-26-47");
  assert.deepEqual(await found({ case: number }), [0]);
  for (const path of globSync(join(server.data, "*.db{,-wal}")))
    assert.ok(!readFileSync(path).includes("26-0047"), path);

  for (const wrong of ["--", "a\u202eb"])
    await assert.rejects(custodian.addCase(first, wrong), { code: "MALFORMED_REQUEST" });
  await assert.rejects(reader.addCase(first, "8"), { code: "POLICY_FORBIDDEN" });
  await assert.rejects(creator.find({ case: number }), { code: "POLICY_FORBIDDEN" });
  assert.equal((await server.fetch("/v1/objects?case=7")).status, 401);
  for (const open of [number, "7"]) {
    await assert.rejects(custodian.erase(first, "order 7", "expunged"), { code: "POLICY_RETAINED" });
    await custodian.setCase(open, { isOpen: false });
  }
  await custodian.erase(first, "order 7", "expunged");
  assert.deepEqual(await found({ case: number }), []);
});
