/** The drivers for S3 against a real SeaweedFS, and a whole notary with its backup under Object Lock. */
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, type TestContext, test } from "node:test";
import { runJson } from "../../../../cli/test-kit/program.ts";
import { temporaryFolder } from "../../../../files/test-kit/folder.ts";
import { type BucketOptions, openBucket } from "../../../../platform/src/s3/bucket.ts";
import { startMockS3 } from "../../../../platform/test-kit/s3/mock.ts";
import { type Seaweed, seaweedWanted, startSeaweed, weedPath } from "../../../../platform/test-kit/s3/seaweedfs.ts";
import { openS3Store } from "../../../../vault/src/objects/s3-store.ts";
import { testObjectStore } from "../../../../vault/test-kit/object-store.contract.ts";
import { createProxy } from "../../../../vault/test-kit/proxy.ts";
import { findingsOf } from "../../../test-kit/backup.ts";
import { checkBackupStore } from "../../../test-kit/backup-store.contract.ts";
import { randomContent, startVaultServer } from "../../../test-kit/http/vault.ts";
import {
  checkBucket,
  checkLockedBackup,
  checkLockedVault,
  checkRepeatedWrites,
} from "../../../test-kit/s3/bucket.contract.ts";
import { diagnose } from "../doctor/doctor.ts";
import { backUp, restore } from "./index.ts";
import { openBackupStore } from "./repository/open-backup-store.ts";
import { openVaultObjectStore } from "./vault-objects.ts";

const missing = weedPath === undefined ? seaweedWanted : undefined;
const skip = missing ?? false;
const folder = mkdtempSync(join(tmpdir(), "attestry-s3-"));
let starting: Promise<Seaweed> | undefined;
after(async () => {
  await starting?.then(
    ({ kill }) => kill(),
    () => undefined,
  );
  rmSync(folder, { recursive: true, force: true });
});

let folders = 0;
/** A new folder in one of the buckets. */
async function place(bucket: "plain" | "versioned" | "locked"): Promise<BucketOptions & Pick<Seaweed, "env">> {
  starting ??= startSeaweed(folder).then(async (server) => {
    await Promise.all([server.addBucket("plain"), server.addBucket("versioned", 0), server.addBucket("locked", 1)]);
    return server;
  });
  return { url: `s3://${bucket}/${++folders}`, env: (await starting).env };
}

// The cases alternate between a versioned bucket and a plain one.
testObjectStore(
  "S3",
  async (t) => {
    const options = await place(folders % 2 === 0 ? "versioned" : "plain");
    const proxy = await createProxy(Number(new URL(options.env.AWS_ENDPOINT_URL).port));
    t.after(() => proxy.close());
    return { proxy, open: () => openS3Store(openBucket({ ...options, endpoint: `http://127.0.0.1:${proxy.port}` })) };
  },
  { skip: missing, hasProxy: true, bigSegments: 5, histories: 2 },
);

test("SeaweedFS: conditions, a backup's store, and Object Lock", { skip }, async (t) => {
  for (const bucket of ["plain", "versioned", "locked"] as const)
    await checkRepeatedWrites(await place(bucket), temporaryFolder(t));
  for (const bucket of ["plain", "versioned"] as const) {
    await checkBucket(await place(bucket));
    const { url, env } = await place(bucket);
    await checkBackupStore(() => openBackupStore(url, { env }));
  }
  await checkLockedVault(await place("locked"));
  await checkLockedBackup(await place("locked"));
  const { url, env } = await place("plain");
  assert.equal(await openBucket({ url, env }).hasObjectLock(), false);
  await assert.rejects(openBucket({ url, env: { ...env, AWS_SECRET_ACCESS_KEY: "wrong" } }).get("file"), {
    message: /SignatureDoesNotMatch. Check the credentials/,
  });
});

function folderOnS3(t: TestContext, url: string, env: Seaweed["env"]): string {
  const data = temporaryFolder(t);
  const keys = `[default]\naws_access_key_id=${env.AWS_ACCESS_KEY_ID}\naws_secret_access_key=${env.AWS_SECRET_ACCESS_KEY}\n`;
  writeFileSync(join(data, "s3.credentials"), keys, { mode: 0o600 });
  const objects = { kind: "s3", url, endpoint: env.AWS_ENDPOINT_URL, credentialsFile: "s3.credentials" };
  writeFileSync(join(data, "vault.json"), JSON.stringify({ objects }));
  return data;
}

test("under Object Lock, notary and backup report the files that an erasure left, and remove them later", async (t) => {
  const backups = await startMockS3(t, { locks: true });
  const records = missing === undefined ? await place("locked") : await startMockS3(t, { locks: true });
  const [data, home] = [folderOnS3(t, records.url, records.env), temporaryFolder(t)];
  const server = await startVaultServer(t, { data });
  const [kept, erased] = [await server.store(randomContent(1_100_000)), await server.store(randomContent(100))];
  const where = { location: `${backups.url}/notary`, env: backups.env, passphrase: "a long passphrase" };
  await assert.rejects(backUp({ ...where, data, passphrase: undefined }), { code: "USAGE_PASSPHRASE" });
  for (const inside of [{ location: `${records.url}/backup` }, { location: home, keysLocation: records.url }])
    await assert.rejects(backUp({ ...where, ...inside, data, env: records.env }), /among the stored records/);
  await backUp({ ...where, data });

  const answer = await server.ask("POST", `/v1/objects/${erased.id}/erase`, {
    body: { order: "1", purpose: "sealed" },
  });
  assert.partialDeepStrictEqual(await answer.json(), { state: "erased", keptByStorage: true });
  assert.partialDeepStrictEqual(await diagnose({ data, url: server.url }), [{ check: "objects", result: "pass" }]);
  await server.close();
  assert.deepEqual(await findingsOf({ data }), []);
  const env = { ...backups.env, ATTESTRY_PASSPHRASE: where.passphrase };
  const second = await runJson(["backup", "--data", data, "--to", where.location, "--keep", "1"], { home, env });
  assert.deepEqual([second.code, second.values[0].keptByStorage], [0, { erased: 1, snapshots: 1 }], second.stdout);

  // Somebody with the credentials overwrites one half of the backup's files and deletes the other.
  const bucket = openBucket({ url: backups.url, env });
  for (const [at, name] of [...backups.files.keys()].entries())
    await (at % 2 === 0 ? bucket.put(name, Uint8Array.of(0)) : bucket.remove(name));
  const own = join(home, "own");
  assert.partialDeepStrictEqual(await restore({ ...where, data: own, snapshot: 1 }), {
    problems: [],
    hasLeftObjectStore: true,
  });
  const restored = await openVaultObjectStore(own, undefined, true);
  t.after(() => restored.close());
  assert.deepEqual(
    [await restored.stat(kept.id), await restored.stat(erased.id)],
    [{ sealed: 2, written: 2 }, undefined],
  );

  backups.endLocks();
  const hasErased = (): boolean => backups.files.keys().some((name) => name.includes(erased.id));
  assert.equal(hasErased(), true);
  assert.deepEqual((await backUp({ ...where, data, keep: 1 })).keptByStorage, { erased: 0, snapshots: 0 });
  assert.equal(hasErased(), false);
});
