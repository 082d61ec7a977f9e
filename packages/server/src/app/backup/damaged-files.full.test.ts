// Needs a process of its own: root can read every file, so it acts as another user.
import assert from "node:assert/strict";
import fs from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { dataFolder } from "../../../../platform/src/folder/data-folder.ts";
import { findingsOf, startFullNotary } from "../../../test-kit/backup.ts";
import { startTestServer, temporaryFolder } from "../../../test-kit/notary.ts";
import { runChecks } from "../checks/finding.ts";
import { folderChecks } from "../checks/folder-checks.ts";
import { backUp } from "./backup.ts";
import { listBackupFiles } from "./backup-files.ts";
import { openIncrementWriter } from "./increments/increment-writer.ts";
import { isOwnFile } from "./own-files.ts";
import { restore } from "./restore.ts";

const skip = process.platform === "win32" && "it needs file modes and symbolic links";

test("an unreadable file is skipped and named, unless it is the notary's", { skip }, async (t) => {
  const { server } = await startFullNotary(t);
  await server.close();
  const { data } = server;
  const at = (path: string): string => join(data, path);
  assert.deepEqual(
    listBackupFiles(data).filter((path) => !isOwnFile(data, path)),
    [],
  );
  const home = temporaryFolder(t);
  const options = { data, location: join(home, "backup"), isFollowed: true };
  await backUp(options); // loads all code while that can still be read
  fs.writeFileSync(at("settings.yaml"), "tlsKey: tls/site.key\n");
  fs.mkdirSync(at("tls"));
  fs.writeFileSync(at("tls/site.key"), "a key");
  fs.writeFileSync(at("settings.yaml.bak"), "old", { mode: 0 });
  fs.writeFileSync(at("log-old.db"), "", { mode: 0 });
  fs.writeFileSync(at("thumbs.db"), "no database".repeat(100));
  fs.mkdirSync(at("private"), { mode: 0 });
  using user = new DisposableStack();
  user.defer(() => fs.chmodSync(at("private"), 0o700));
  if (process.geteuid?.() === 0) {
    for (const path of [data, home, ...fs.globSync([`${data}/**`, `${home}/**`])]) fs.chownSync(path, 65_534, 0);
    process.seteuid?.(65_534);
    user.defer(() => process.seteuid?.(0));
  }
  fs.symlinkSync("self", at("self"));
  fs.symlinkSync("..", at("tls/up"));
  const expected = ["log-old.db", "private", "self", "settings.yaml.bak", "thumbs.db", "tls/up"];
  async function listWarnings(): Promise<unknown[]> {
    const checks = { files: folderChecks["backup-files"] ?? assert.fail() };
    return (await runChecks(checks, { folder: dataFolder(data), now: 0, hasRecords: async () => true })).map(
      ({ about }) => about,
    );
  }

  using writer = openIncrementWriter(options);
  assert.equal((await writer.write()).problem, undefined);
  assert.deepEqual(await listWarnings(), expected);
  const { snapshot, skippedFiles } = await backUp(options);
  assert.deepEqual(snapshot.problems, []);
  assert.deepEqual(
    skippedFiles.map(({ path }) => path),
    expected,
  );

  for (const path of ["notary.mark", "security.log", "evidence", "tls/site.key", "tls"]) {
    if (!fs.existsSync(at(path))) fs.mkdirSync(at(path));
    fs.chmodSync(at(path), 0);
    fs.utimesSync(at(path), 1, 1); // an increment reads only what has changed
    const error = { code: "UNAVAILABLE_STORAGE", message: new RegExp(`${path} cannot be read: permission denied`) };
    await assert.rejects(backUp(options), error);
    await assert.rejects(writer.write(), error);
    fs.chmodSync(at(path), 0o700);
  }

  fs.chmodSync(at("settings.yaml.bak"), 0o600);
  await writer.write();
  assert.deepEqual(
    await listWarnings(),
    expected.filter((path) => path !== "settings.yaml.bak"),
  );
  user.dispose();
  const copy = temporaryFolder(t);
  assert.deepEqual((await restore({ ...options, data: copy })).problems, []);
  assert.deepEqual(
    expected.filter((path) => fs.existsSync(join(copy, path))),
    ["settings.yaml.bak"],
  );
});

test("a restore from a backup with one damaged file", async (t) => {
  const [data, location] = [temporaryFolder(t), temporaryFolder(t)];
  const options = { data, location, isFollowed: true };
  async function register(): Promise<number> {
    const server = await startTestServer(t, { data });
    await server.notary.register([await server.issuer.statement()]);
    await server.close();
    return server.notary.status.head.size;
  }
  async function writeIncrement(): Promise<void> {
    using writer = openIncrementWriter(options);
    await writer.write();
  }
  await register();
  fs.writeFileSync(join(data, "security.log"), `${"a line\n".repeat(50_000)}the last line\n`);
  fs.writeFileSync(join(data, "notes.txt"), "a note");
  const lastingFiles = ["agency.json", "notices.json", "ways-in.json"]; // all snapshots share their chunks
  fs.writeFileSync(join(data, "agency.json"), '{"name":"Lake County"}');
  fs.writeFileSync(join(data, "notices.json"), "{ }");
  await backUp(options);
  const earlierSize = await register();
  await writeIncrement();
  const newestSize = await register();
  const { snapshot } = await backUp(options);
  const chunkOf = (path: string): string => snapshot.files.find((file) => file.path === path)?.chunks[0] ?? "";
  async function restoreWithout(names: readonly string[], number?: number) {
    const damaged = { location: temporaryFolder(t), data: temporaryFolder(t), snapshot: number };
    fs.cpSync(location, damaged.location, { recursive: true });
    for (const name of names) fs.writeFileSync(join(damaged.location, name), "decayed");
    const result = await restore(damaged);
    assert.deepEqual(await findingsOf({ data: damaged.data }), []);
    return { ...result, data: damaged.data };
  }

  await t.test("side files cost no entry", async () => {
    const copy = await restoreWithout(["security.log", "notes.txt", "admin.token", ...lastingFiles].map(chunkOf));
    assert.partialDeepStrictEqual(copy, { snapshot: { number: 2, treeSize: newestSize }, registers: true });
    assert.match(String(copy.problems), /notes\.txt is damaged.*security\.log is damaged/);
    assert.match(fs.readFileSync(join(copy.data, "security.log.damaged"), "utf8"), /the last line/);
    assert.equal(fs.existsSync(join(copy.data, "notes.txt")), false);
  });

  await t.test("for an essential file it takes the snapshot before, with its increments, and says so", async () => {
    const expected = { snapshot: { number: 1, treeSize: earlierSize }, registers: false };
    const copy = await restoreWithout([chunkOf("log.db")]);
    assert.partialDeepStrictEqual(copy, { ...expected, missing: { missingHead: { size: newestSize } } });
    assert.match(String(copy.problems), /Snapshot 2 cannot be used.*log\.db.*Snapshot 1 was restored instead/);
    const other = await restoreWithout(["snapshots/00000002"]);
    assert.partialDeepStrictEqual(other, expected);
    assert.match(String(other.problems), /Snapshot 2 is damaged/);
  });

  await t.test("it fails for a snapshot that was named, and for damage that all snapshots share", async () => {
    await assert.rejects(restoreWithout([chunkOf("log.db")], 2), { code: "FATAL_CORRUPT" });
    await assert.rejects(restoreWithout([chunkOf("keys/log-es256.pem")]), /log-es256\.pem, is missing or damaged/);
  });

  await t.test("a chunk that an increment replaces is not needed", async () => {
    const treeSize = await register();
    await writeIncrement();
    const copy = await restoreWithout([chunkOf("log.db")]);
    assert.partialDeepStrictEqual(copy, { snapshot: { number: 2, treeSize }, registers: true });
  });
});
