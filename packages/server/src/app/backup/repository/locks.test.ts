/** What a backup's locks hold, and how many requests they cost. */
import assert from "node:assert/strict";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { temporaryFolder } from "../../../../../files/test-kit/folder.ts";
import { type MockSettings, refuse, startMockS3 } from "../../../../../platform/test-kit/s3/mock.ts";
import { dayMs } from "../../../../../platform/test-kit/s3/mock-locks.ts";
import { findLockWarning } from "../../checks/codes/backup-lock-codes.ts";
import { lockSnapshot } from "../lock-snapshot.ts";
import { chunkName, createBackupWriter } from "./backup-writer.ts";
import { extendLocks, type LockEnds } from "./extend-locks.ts";
import { openBackupStore } from "./open-backup-store.ts";
import { createEncryptedRepository, isInKeyStore } from "./repository.ts";
import { chooseRereadFiles } from "./reread-part.ts";
import { listSnapshotNumbers, type Snapshot, snapshotName, writeSnapshot } from "./snapshot.ts";

const key = { secret: new Uint8Array(32), isProtected: true };
const content = Uint8Array.of(7);
const chunkOf = (number: number): string => chunkName(String(number).padStart(64, "0"), false);

async function setUp(t: TestContext, settings: Partial<MockSettings> = {}, keysLocation?: string) {
  const s3 = await startMockS3(t, { locks: true, ...settings });
  const store = await openBackupStore(s3.url, { env: { ...s3.env, AWS_EC2_METADATA_DISABLED: "true" } });
  const keyStore = keysLocation === undefined ? store : await openBackupStore(keysLocation, {});
  const repository = createEncryptedRepository(key, (name) => (isInKeyStore(name) ? keyStore : store));
  const requests: string[] = [];
  s3.intercept = ({ method, key }) => void (key !== "" && requests.push(`${method} ${key}`));
  const ends: LockEnds = new Map();
  return {
    s3,
    repository,
    /** The requests for files since the last call. */
    takeRequests: () => requests.splice(0),
    lastDayOf: (name: string) => Math.round(((s3.files.get(name)?.at(-1)?.lock?.untilMs ?? 0) - Date.now()) / dayMs),
    async extendOn(day: number, names: readonly string[], maxMs?: number) {
      s3.ahead = day * dayMs;
      return (await extendLocks(repository, async () => names, ends, maxMs))?.state;
    },
    async addSnapshot(number: number, problems: readonly string[] = []) {
      const snapshot: Snapshot = {
        format: 1,
        number,
        time: "",
        version: "",
        origin: "",
        treeSize: 0,
        rootHash: "",
        lastCheckpoint: "",
        isFinal: false,
        records: 0,
        erased: { objects: [], values: [] },
        problems,
        files: [{ path: "log.db", chunks: [chunkOf(number)] }],
      };
      await repository.write(chunkOf(number), content);
      await writeSnapshot(repository, snapshot);
      return snapshot;
    },
  };
}

test("a file is not read back, and costs no request until half of its lock has passed", async (t) => {
  const { s3, repository, takeRequests, extendOn, lastDayOf } = await setUp(t, {
    lockDays: 365,
    lockMode: "GOVERNANCE",
  });
  await repository.write("a", content);
  assert.deepEqual(takeRequests(), ["PUT a"]);
  for (const day of [0, 1, 182]) assert.equal(await extendOn(day, ["a", "absent"]), "locked");
  assert.deepEqual(takeRequests(), ["GET a"]);
  s3.lockMode = "COMPLIANCE"; // a running lock cannot take another mode
  assert.equal(await extendOn(183, ["a"]), "locked");
  assert.deepEqual(takeRequests(), ["GET a", "PUT a"]);
  assert.equal(lastDayOf("a"), 183 + 365);
});

test("whatever leaves a needed file unlocked is reported, and a later call locks it", async (t) => {
  const { s3, repository, extendOn, lastDayOf } = await setUp(t, { locks: false, lockDays: 0 });
  for (const name of ["a", "b"]) await repository.write(name, content);
  assert.equal(await extendOn(0, ["a"]), undefined);
  s3.locks = true;
  assert.equal(await extendOn(0, ["a"]), "partial");
  s3.lockDays = 30;
  assert.equal(await extendOn(0, ["a"], 0), "behind");
  for (const refusedKey of ["", "a"]) {
    s3.intercept = ({ key }) => (key === refusedKey ? refuse(403, "AccessDenied") : undefined);
    assert.equal(await extendOn(0, ["a", "b"]), "refused");
  }
  assert.equal(lastDayOf("b"), 30);
  s3.intercept = undefined;
  assert.equal(await extendOn(50, ["a", "b"]), "locked");
  assert.deepEqual(["a", "b"].map(lastDayOf), [80, 80]);

  const withKeysInFolder = await setUp(t, {}, temporaryFolder(t));
  assert.equal(await withKeysInFolder.extendOn(0, []), "partial");
  assert.equal(findLockWarning({ state: "locked", untilMs: 5 }, 4), undefined);
  assert.deepEqual(findLockWarning({ state: "locked", untilMs: 5 }, 5), { code: "backup-lock-behind" });
});

test("while snapshots report damage, the last one from before it stays locked too", async (t) => {
  const { s3, repository, addSnapshot, lastDayOf, takeRequests } = await setUp(t);
  const data = temporaryFolder(t);
  for (const number of [1, 2]) await addSnapshot(number);
  const damaged = await addSnapshot(3, ["log.db has damaged pages."]);
  s3.ahead = 20 * dayMs;
  const lock = () => lockSnapshot({ data, location: s3.url }, repository, damaged, join(data, "copy"));
  await lock();
  for (const nameOf of [snapshotName, chunkOf]) assert.deepEqual([1, 2, 3].map(nameOf).map(lastDayOf), [30, 50, 50]);
  takeRequests();
  await lock();
  assert.doesNotMatch(takeRequests().join(), /chunks/, "the ends of the locks are remembered");
});

test("locked old snapshots are neither all tried nor read each time, and go when their locks end", async (t) => {
  const { s3, repository, addSnapshot, takeRequests } = await setUp(t);
  for (let number = 1; number <= 22; number++) {
    s3.ahead = Math.min(number, 3) * dayMs;
    await addSnapshot(number);
  }
  async function pruneOn(day: number): Promise<number> {
    s3.ahead = day * dayMs;
    takeRequests();
    return (await createBackupWriter(repository, () => false)).prune(2);
  }
  assert.equal(await pruneOn(10), 20);
  assert.deepEqual(
    takeRequests(),
    [1, 2, 3, 4].map(snapshotName).flatMap((name) => [`DELETE ${name}`, `HEAD ${name}`]),
  );
  assert.equal(await pruneOn(31.5), 19);
  assert.doesNotMatch(takeRequests().join(), /GET/);
  assert.equal(await pruneOn(32.5), 18);
  assert.equal((await repository.list("chunks")).length, 20);

  const held = s3.files.get(snapshotName(3))?.[0] ?? assert.fail();
  held.lock = { mode: "COMPLIANCE", untilMs: Date.now() + 999 * dayMs };
  assert.equal(await pruneOn(40), 1);
  assert.deepEqual(await listSnapshotNumbers(repository), [22, 21, 3]);
  assert.deepEqual(await repository.list("chunks"), [3, 21, 22].map(chunkOf));
});

test("a week's snapshots reread each file of a folder once, and a bucket only on request", async (t) => {
  const folder = temporaryFolder(t);
  const { repository, takeRequests } = await setUp(t, {}, folder);
  const decayedNames = Array.from({ length: 21 }, (_, index) => `keys/chunks/${index}`);
  mkdirSync(join(folder, "keys/chunks"), { recursive: true });
  for (const name of decayedNames) writeFileSync(join(folder, name), "decayed");
  await repository.write("chunks/1", content);
  const foundNames: string[] = [];
  for (let number = 1; number <= 7; number++) {
    const writer = await createBackupWriter(
      repository,
      chooseRereadFiles(repository, { intervalSeconds: 86_400 }, number),
    );
    for (const name of [...decayedNames, "chunks/1"]) if (!(await writer.has(name))) foundNames.push(name);
    assert.ok(writer.stats.repairedCount < 10);
  }
  assert.deepEqual(foundNames.sort(), decayedNames.sort());
  assert.deepEqual(takeRequests(), ["PUT chunks/1"]);
  assert.equal(chooseRereadFiles(repository, { reread: true }, 1)("chunks/1"), true);
});
