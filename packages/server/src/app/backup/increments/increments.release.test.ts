// Needs a process of its own: it kills its child processes.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import {
  cpSync,
  existsSync,
  globSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { createAccessClient, createRegisterDataClient } from "@attestry/core/client";
import { waitFor } from "@attestry/core/internal/every";
import { readLastBackupTime } from "../../../../../platform/src/folder/last-backup.ts";
import { startMockS3 } from "../../../../../platform/test-kit/s3/mock.ts";
import { findingsOf, startCopy, startFullNotary } from "../../../../test-kit/backup.ts";
import { startTestServer, temporaryFolder } from "../../../../test-kit/notary.ts";
import { backUp } from "../backup.ts";
import { listPendingIds } from "../pending-objects.ts";
import { readLastIncrement } from "../repository/increment.ts";
import { openRepository } from "../repository/repository.ts";
import { listSnapshotNumbers, readSnapshot } from "../repository/snapshot.ts";
import { type RestoreOptions, restore } from "../restore.ts";
import { openIncrementWriter } from "./increment-writer.ts";
import { chooseSnapshot } from "./read-backup.ts";

const skipUnlessLinux = process.platform !== "linux" && "it finds the process in /proc";

/** It looks seldom, since it competes with the backup's process, which has a lower priority. */
async function waitUntil(holds: () => boolean | Promise<boolean>, intervalMs = 100): Promise<void> {
  assert.ok(await waitFor(async () => holds(), 180_000, intervalMs), `this never became true: ${holds}`);
}

test("a running notary's changes reach the backup without a new snapshot", async (t) => {
  const home = temporaryFolder(t);
  const location = join(home, "backup");
  const backups = { location, intervalSeconds: 3600, incrementSeconds: 0.3 };
  const { server, deed, store, vault } = await startFullNotary(t, { backups });
  const { data } = server;
  await waitUntil(async () => readLastBackupTime(data) !== undefined);
  const access = createAccessClient({ url: server.url, token: server.token });
  const repository = await openRepository({ location }, "read");
  const awaitBackup = async (snapshot = 1): Promise<number> => {
    const { size } = server.notary.status.head;
    await waitUntil(async () => ((await readLastIncrement(repository, snapshot))?.treeSize ?? 0) >= size);
    await waitUntil(async () => listPendingIds(await chooseSnapshot(repository, { location })).size === 0);
    return size;
  };
  const register = async (): Promise<unknown> =>
    server.notary.register([await server.issuer.statement({ subject: randomUUID() })]);
  async function restoreCopy(options: Partial<RestoreOptions> = {}) {
    const copy = temporaryFolder(t);
    return { ...(await restore({ location, data: copy, ...options })), data: copy };
  }

  await t.test("entries, stored files, small files and other connections' rows are restored", async (t) => {
    const stored = await store(1_100_000);
    writeFileSync(join(data, "outbox.json"), "[]", { mode: 0o600 });
    {
      using db = new DatabaseSync(join(data, "notes.db"));
      db.exec("PRAGMA journal_mode = WAL; CREATE TABLE note (text); INSERT INTO note VALUES ('kept')");
    }
    await register();
    const size = await awaitBackup();
    const copy = await restoreCopy();
    assert.partialDeepStrictEqual(copy.snapshot, { number: 1, treeSize: size, records: 2 });
    assert.deepEqual(copy.problems, []);
    assert.equal(readFileSync(join(copy.data, "outbox.json"), "utf8"), "[]");
    using notes = new DatabaseSync(join(copy.data, "notes.db"));
    assert.equal(notes.prepare("SELECT text FROM note").get()?.["text"], "kept");
    assert.deepEqual(await findingsOf(copy), []);
    assert.deepEqual(await (await startCopy(t, { data: copy.data })).read(stored.id), stored.content);
  });

  await t.test("a snapshot gets no warning about increments, and a stored one is read as no problem", async () => {
    const stored = JSON.parse(new TextDecoder().decode(await repository.read("snapshots/00000001")));
    assert.deepEqual([stored.isFollowed, stored.problems], [true, []]);

    const warning =
      "The backup may have changes after this snapshot, which only Attestry 0.5.0 or later can restore. Use that version.";
    const read = async () => Buffer.from(JSON.stringify({ ...stored, problems: ["a file was lost", warning] }));
    assert.deepEqual((await readSnapshot({ ...repository, read }, 1))?.problems, ["a file was lost"]);
  });

  await t.test("an erasure removes the content, and holds for the snapshot alone too", async () => {
    await backUp({ data, location });
    await vault.erase(deed.id, "order 7", "expungement");
    const order = { order: "8".repeat(64), reason: "a court order" };
    await createRegisterDataClient({ url: server.url, token: server.token }).erase("land", "T-1", order);
    await awaitBackup(2);
    await waitUntil(async () => globSync(`${location}/objects/*/${deed.id}.*`).length === 0);
    const copy = await restoreCopy();
    assert.deepEqual({ problems: copy.problems, erased: copy.erased }, { problems: [], erased: [] });
    assert.deepEqual(await findingsOf(copy), []);
    const earlier = await restoreCopy({ snapshot: 2 });
    assert.deepEqual(earlier.problems, []);
    assert.partialDeepStrictEqual(earlier.erased, [{ object: deed.id }, { register: "land", record: "T-1" }]);
  });

  await t.test("a missing or damaged increment is reported, and the copy registers nothing", async () => {
    await register();
    const sizeBefore = await awaitBackup(2);
    await register();
    await awaitBackup(2);
    await register();
    const size = await awaitBackup(2);
    const readAt = async (name: string) => JSON.parse(new TextDecoder().decode(await repository.read(name)));
    const names = globSync("increments/00000002/????????", { cwd: location }).sort();
    const increments = await Promise.all(names.map(readAt));
    const index = increments.findIndex(({ treeSize }) => treeSize > sizeBefore);
    for (const harm of [
      (copy: string) => rmSync(join(copy, names[index] ?? "")),
      (copy: string) => writeFileSync(join(copy, increments[index].parts[0]), "decayed"),
    ]) {
      const damaged = temporaryFolder(t);
      cpSync(location, damaged, { recursive: true, filter: (path) => !path.endsWith(".tmp") });
      harm(damaged);
      const copy = await restoreCopy({ location: damaged });
      assert.match(
        String(copy.problems),
        new RegExp(`Increment ${index + 1} of \\d+ after snapshot 2 is missing or damaged`),
      );
      assert.equal(copy.snapshot.treeSize, sizeBefore);
      assert.equal(copy.missing?.missingHead?.size, size);
      assert.equal(copy.registers, false);
    }
  });

  await t.test(
    "a location that has lost its snapshots is refused, and the backup catches up when it returns",
    async () => {
      renameSync(location, `${location}.away`);
      mkdirSync(location);
      await register();
      const access = createAccessClient({ url: server.url, token: server.token });
      await access.startBackup();
      await waitUntil(async () => (await access.backups()).failure !== undefined);
      assert.match(
        (await access.backups()).failure?.message ?? "",
        /has lost snapshots: snapshot 2 .*delete .*backup\.known/,
      );
      assert.equal(existsSync(join(location, "snapshots")), false);
      rmSync(location, { recursive: true });
      renameSync(`${location}.away`, location);
      await waitUntil(async () => (await access.backups()).failure === undefined);
      await awaitBackup(3);
    },
  );

  await t.test(
    "nothing is lost if the process that writes increments is killed",
    { skip: skipUnlessLinux },
    async () => {
      await waitUntil(async () => (await access.backups()).running === undefined);
      const children = readFileSync(`/proc/${process.pid}/task/${process.pid}/children`, "utf8").trim().split(" ");
      const writers = children.filter((pid) => readFileSync(`/proc/${pid}/cmdline`, "utf8").includes("process"));
      assert.equal(writers.length, 2); // the other one writes the heartbeat
      const stored = await store(3_000_000);
      await waitUntil(() => globSync(`${location}/objects/*/${stored.id}.*`).length > 0, 5);
      for (const pid of writers) process.kill(Number(pid), "SIGKILL");
      await register();
      const size = await awaitBackup(3);
      const copy = await restoreCopy();
      assert.deepEqual(copy.problems, []);
      assert.equal(copy.snapshot.treeSize, size);
    },
  );

  await t.test("a stop backs up the last changes, and leaves no write-ahead file", async () => {
    await register();
    const { size } = server.notary.status.head;
    await server.close();
    assert.deepEqual(globSync("{log,vault,registers}.db-wal", { cwd: data }), []);
    const copy = await restoreCopy();
    assert.equal(copy.snapshot.treeSize, size);
    assert.deepEqual(await findingsOf(copy), []);
  });
});

test("increments of a folder, written one by one", async (t) => {
  const [location, keysLocation] = [temporaryFolder(t), temporaryFolder(t)];
  const server = await startTestServer(t);
  const { data } = server;
  await server.close();
  const options = { data, location, keysLocation, isFollowed: true };
  await backUp(options);
  using writer = openIncrementWriter(options);
  await writer.write();
  async function restoreCopy(): Promise<string> {
    const copy = temporaryFolder(t);
    assert.deepEqual((await restore({ ...options, data: copy })).problems, []);
    return copy;
  }

  await t.test("an idle folder writes nothing, and a log file only its new lines", async () => {
    writeFileSync(join(data, "other.log"), "x".repeat(300_000));
    await writer.write();
    const before = globSync(`${location}/**`);
    assert.equal((await writer.write()).bytesWritten, 0);
    assert.deepEqual(globSync(`${location}/**`), before);
    writeFileSync(join(data, "other.log"), "a line", { flag: "a" });
    assert.ok((await writer.write()).bytesWritten < 100);
  });

  await t.test(
    "after a failed write nothing is lost; keys go to their own location; removed files stay away",
    async () => {
      writeFileSync(join(data, "keys", "new.secret"), "a secret");
      writeFileSync(join(data, "gone.txt"), "gone");
      writeFileSync(join(keysLocation, "keys", "increments"), "a file is in the way");
      await assert.rejects(writer.write(), { code: "UNAVAILABLE_STORAGE" });
      rmSync(join(keysLocation, "keys", "increments"));
      await writer.write();
      rmSync(join(data, "gone.txt"));
      await writer.write();
      const copy = await restoreCopy();
      assert.equal(readFileSync(join(copy, "keys", "new.secret"), "utf8"), "a secret");
      assert.equal(readFileSync(join(copy, "other.log"), "utf8"), `${"x".repeat(300_000)}a line`);
      assert.equal(existsSync(join(copy, "gone.txt")), false);
      assert.equal(existsSync(join(location, "keys")), false);
    },
  );

  await t.test("lost increments are replaced by one that builds on the snapshot", async () => {
    rmSync(join(location, "increments"), { recursive: true });
    await writer.write();
    assert.ok(existsSync(join(await restoreCopy(), "other.log")));
  });

  await t.test("increments are removed with their snapshot, and when two later snapshots exist", async () => {
    await backUp(options);
    await writer.write();
    assert.deepEqual(readdirSync(join(location, "increments")), ["00000001", "00000002"]);
    await backUp(options);
    assert.deepEqual(globSync("increments/00000001/*", { cwd: location }), []);
    await backUp({ ...options, keep: 1 });
    assert.deepEqual(globSync("{,keys/}increments/*/*", { cwd: location }), []);
  });

  await t.test("a location that was emptied on purpose is filled again once the folder has forgotten it", async () => {
    rmSync(join(location, "snapshots"), { recursive: true });
    await assert.rejects(writer.write(), /has lost snapshots/);
    await assert.rejects(backUp(options), /has lost snapshots/);
    rmSync(join(data, "backup.known"));
    await backUp(options);
    assert.deepEqual(await listSnapshotNumbers(await openRepository(options, "read")), [1]);
  });
});

test("under Object Lock, increments are restored", async (t) => {
  const { url, env } = await startMockS3(t, { locks: true });
  const server = await startTestServer(t);
  await server.close();
  const options = { data: server.data, location: `${url}/notary`, env, passphrase: "a long passphrase" };
  await backUp({ ...options, isFollowed: true });
  writeFileSync(join(server.data, "later.txt"), "later");
  {
    using writer = openIncrementWriter(options);
    await writer.write();
  }
  const copy = temporaryFolder(t);
  await restore({ ...options, data: copy });
  assert.equal(readFileSync(join(copy, "later.txt"), "utf8"), "later");
});
