import assert from "node:assert/strict";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { reachNotary } from "@attestry/core/client";
import { mirrorLog } from "@attestry/core/mirror";
import { backUp, restore } from "@attestry/server/backup";
import { openMirrorStore } from "../../cli/src/mirror/mirror-store.ts";
import { fetchFrom, mirrorUrl } from "../../cli/test-kit/mirror.ts";
import { runJson } from "../../cli/test-kit/program.ts";
import { findingsOf } from "../../server/test-kit/backup.ts";
import { randomContent, startVaultServer } from "../../server/test-kit/http/vault.ts";
import { startTestServer } from "../../server/test-kit/notary.ts";
import { blobFixture, missing, startBlobEmulator, temporaryFolder } from "../test-kit/emulators.ts";
import { createContainerClient } from "./blob-store.ts";

test("a notary with its records in Blob Storage is backed up to another container", {
  skip: missing ?? false,
}, async (t) => {
  const emulator = await startBlobEmulator("--inMemoryPersistence");
  t.after(() => emulator.stop());
  const { connectionString, container } = blobFixture(emulator.port);
  const [home, data] = [temporaryFolder(t), temporaryFolder(t)];
  writeFileSync(join(data, "blob.secret"), connectionString, { mode: 0o600 });
  const objects = { kind: "azure-blob", connectionStringFile: "blob.secret", container };
  writeFileSync(join(data, "vault.json"), JSON.stringify({ objects }));
  const server = await startVaultServer(t, { data });
  await server.store(randomContent(100));
  await server.close();

  const location = `http://127.0.0.1:${emulator.port}/devstoreaccount1/backups/notary`;
  const where = { location, connectionString, passphrase: "a long passphrase" };
  await assert.rejects(backUp({ ...where, data, passphrase: undefined }), { code: "USAGE_PASSPHRASE" });
  await assert.rejects(backUp({ ...where, data, location: location.replace("account1", "account2") }), {
    code: "USAGE",
  });
  await t.test("a mirror can be stored in a container too, with the headers for serving it", async () => {
    const notary = await startTestServer(t);
    const { entries } = await notary.batch([await notary.issuer.statement()]);
    const url = location.replace("backups/notary", "mirrors/county");
    const store = await openMirrorStore(url, { AZURE_STORAGE_CONNECTION_STRING: connectionString });
    assert.equal((await mirrorLog({ url: notary.url, store })).size, entries.length + 1);
    const mirror = await reachNotary({ url: mirrorUrl, fetch: fetchFrom(store) });
    assert.ok("notary" in mirror && (await mirror.notary.statusProof(0)).length > 0);
    const blob = createContainerClient({ connectionString, container: "mirrors" }).getBlobClient(
      "county/log/checkpoint",
    );
    const { contentType, cacheControl } = await blob.getProperties();
    assert.deepEqual([contentType, cacheControl], ["text/plain; charset=utf-8", "no-cache"]);
  });
  await backUp({ ...where, data });
  assert.equal((await backUp({ ...where, data, keep: 1 })).bytesWritten, 0);

  const own = join(home, "own");
  assert.equal((await restore({ ...where, data: own })).hasLeftObjectStore, true);
  assert.doesNotMatch(readFileSync(join(own, "vault.json"), "utf8"), /azure/);
  assert.deepEqual(await findingsOf({ data: own }), []);

  const env = { AZURE_STORAGE_CONNECTION_STRING: connectionString, ATTESTRY_PASSPHRASE: where.passphrase };
  const kept = await runJson(["restore", "--from", location, "--data", "kept", "--keep-object-store"], { home, env });
  assert.deepEqual([kept.code, kept.values[0].records], [0, 1], kept.stdout);
  assert.ok(!existsSync(join(home, "kept", "objects")));
});
