import assert from "node:assert/strict";
import { cpSync, globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { sha256 } from "@attestry/core";
import { createVaultClient } from "@attestry/core/client";
import { temporaryFolder } from "../../../../../files/test-kit/folder.ts";
import { deriveKeyringKey, encryptKeyring, newKdfParams } from "../../../../../vault/src/keys/keyring-file.ts";
import { startTestServer } from "../../../../test-kit/notary.ts";
import { backUp } from "../backup.ts";
import { incrementName, listIncrementNumbers } from "../repository/increment.ts";
import { openRepository } from "../repository/repository.ts";
import { readSnapshot, type Snapshot, writeSnapshot } from "../repository/snapshot.ts";
import { openIncrementWriter } from "./increment-writer.ts";
import { chooseSnapshot } from "./read-backup.ts";

/** An empty backup whose key is derived at the least cost, since each case opens it twice. */
async function createLocation(t: TestContext): Promise<string> {
  const location = temporaryFolder(t);
  const kdf = newKdfParams("generated");
  const keys = [{ id: "local:0123456789abcdef", created: "2026-01-01T00:00:00Z" }];
  const keyring = encryptKeyring(keys, new Uint8Array(32), kdf, await deriveKeyringKey(kdf, "passphrase"));
  mkdirSync(join(location, "keys"));
  writeFileSync(join(location, "keys/backup.keyring"), keyring);
  writeFileSync(join(location, "keys/backup.passphrase"), "passphrase");
  return location;
}

test("the writer of increments", async (t) => {
  const server = await startTestServer(t);
  const vault = createVaultClient({ url: server.url, token: server.token });
  async function store(byte: number): Promise<string> {
    const id = await vault.beginUpload({ size: 1 });
    await vault.append(id, 0, Uint8Array.of(byte));
    await vault.commit(id, await server.issuer.statement({ digest: sha256(Uint8Array.of(byte)) }), "filing");
    return id;
  }
  const backup = await createLocation(t);
  const erasedId = await store(1);
  await backUp({ data: server.data, location: backup, isFollowed: true });
  await vault.erase(erasedId, "order 7", "expungement");
  const newId = await store(2);
  await server.close();

  /** Each case has its own copy of the folder, and of the snapshot from before the erasure. */
  async function setUp(t: TestContext) {
    const options = { data: temporaryFolder(t), location: temporaryFolder(t) };
    cpSync(server.data, options.data, { recursive: true });
    cpSync(backup, options.location, { recursive: true });
    const repository = await openRepository(options, "write");
    const writer = openIncrementWriter(options, 60_000);
    t.after(() => writer[Symbol.dispose]());
    const editSnapshot = async (changes: Partial<Snapshot>) => {
      const snapshot = (await readSnapshot(repository, 1)) ?? assert.fail();
      await writeSnapshot(repository, { ...snapshot, number: 2, ...changes });
    };
    return { ...options, repository, writer, editSnapshot, choose: () => chooseSnapshot(repository, options) };
  }

  await t.test("copies a new file, removes an erased one, and then has nothing to write", async (t) => {
    const { repository, writer, choose } = await setUp(t);
    assert.equal((await writer.write()).problem, undefined);
    assert.deepEqual(
      (await repository.list("objects")).map((name) => name.includes(newId)),
      [true],
    );
    assert.deepEqual((await choose()).snapshot.erased.objects, [erasedId]);
    await writer.write();
    assert.deepEqual(await listIncrementNumbers(repository, 1), [1]);
  });

  await t.test("does not call the backup whole while a stored file is missing", async (t) => {
    const { data, writer } = await setUp(t);
    for (const path of globSync(`**/${newId}*`, { cwd: data })) rmSync(join(data, path), { recursive: true });
    await writer.write();
    assert.match(String((await writer.write()).problem), new RegExp(`${newId} is missing`));
  });

  await t.test("writes a lost increment again, but not its stored files", async (t) => {
    const { location, repository, writer, choose } = await setUp(t);
    await writer.write();
    const segment = join(location, ...(await repository.list("objects")));
    const ciphertext = readFileSync(segment);
    await repository.remove(incrementName(1, 1));
    await writer.write();
    assert.equal((await choose()).increments.length, 1);
    assert.deepEqual(readFileSync(segment), ciphertext);
  });

  await t.test("notes a file that is rewritten, emptied or deleted, although nothing else changes", async (t) => {
    const { data, writer, choose } = await setUp(t);
    const path = join(data, "outbox.json");
    for (const text of ["[1]", "[2]", "", undefined]) {
      if (text === undefined) rmSync(path);
      else writeFileSync(path, text);
      await writer.write();
    }
    const sizes = (await choose()).increments.map(
      ({ files }) => files.find((file) => file.path === "outbox.json")?.size,
    );
    assert.deepEqual(sizes, [3, 3, 0, undefined]);
  });

  await t.test("refuses a folder that is behind its backup", async (t) => {
    const { writer, editSnapshot } = await setUp(t);
    await editSnapshot({ treeSize: 999 });
    await assert.rejects(writer.write(), { code: "VERIFY_CONSISTENCY" });
  });

  for (const [name, changes] of Object.entries({
    "that is not followed": { isFollowed: false },
    "of another version": { version: "0.0.1" },
    "of another log": { origin: "other" },
    "of another writer": { writer: { term: 9, host: "", firstOrigin: "" } },
  }))
    await t.test(`adds nothing to a snapshot ${name}`, async (t) => {
      const { writer, editSnapshot } = await setUp(t);
      await editSnapshot(changes);
      assert.deepEqual(await writer.write(), { needsSnapshot: true, bytesWritten: 0 });
    });
});
