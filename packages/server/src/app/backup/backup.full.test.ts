import assert from "node:assert/strict";
import { cpSync, existsSync, globSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import {
  createDeviceClient,
  createRegisterClient,
  createRegisterDataClient,
  createVaultClient,
} from "@attestry/core/client";
import { findingsOf, startCopy, startFullNotary } from "../../../test-kit/backup.ts";
import { temporaryFolder } from "../../../test-kit/notary.ts";
import { replaceLogKeys } from "../keys/replace-log-keys.ts";
import { startServer } from "../server.ts";
import { backUp } from "./backup.ts";
import { isKeyFile } from "./backup-files.ts";
import { isEssentialFile } from "./own-files.ts";
import { openRepository } from "./repository/repository.ts";
import { readSnapshot } from "./repository/snapshot.ts";
import { restore } from "./restore.ts";

const holders = [{ name: "B. Okafor", share: [1, 1] as const }];

function flipBit(path: string): void {
  const bytes = readFileSync(path);
  bytes[60] = (bytes[60] ?? 0) ^ 1;
  writeFileSync(path, bytes);
}

test("the backups of one notary", async (t) => {
  const { server, deed, store, vault, registrar } = await startFullNotary(t);
  const { data } = server;
  const home = temporaryFolder(t);
  const at = (name: string): string => join(home, name);
  const location = at("backup");
  const segments = (id: string): string[] => globSync(`${location}/objects/*/${id}.*`);

  await t.test("a backup taken under load has everything acknowledged before it, and passes the audit", async () => {
    const acknowledged = server.notary.status.head.size;
    let isBusy = true;
    const repeat = async (act: (at: number) => Promise<unknown>): Promise<void> => {
      for (let at = 0; isBusy; at++) await act(at);
    };
    const load = [
      repeat(() => store()),
      repeat((at) => registrar.importRecords("land", { records: [{ number: `L-${at}`, holders }] })),
    ];
    const { snapshot } = await backUp({ data, location }).finally(() => {
      isBusy = false;
    });
    await Promise.all(load);
    assert.ok(snapshot.treeSize >= acknowledged);
    assert.deepEqual((await restore({ location, data: at("busy") })).problems, []);
    assert.deepEqual(await findingsOf({ data: at("busy") }), []);
  });

  await t.test("a copy has vault objects, registers, devices and unknown files, but no partial upload", async (t) => {
    mkdirSync(join(data, "notes"));
    writeFileSync(join(data, "notes", "für später.txt"), "kept");
    const upload = await vault.beginUpload({ size: 10 });
    assert.ok(await vault.labelUpload(upload, { file: { name: "half.mp4" } }));
    await backUp({ data, location });
    assert.equal((await restore({ location, data: at("whole") })).registers, true);
    assert.deepEqual(await findingsOf({ data: at("whole") }), []);
    const copy = await startCopy(t, { data: at("whole") });
    assert.deepEqual(await copy.read(deed.id), deed.content);
    assert.match(await copy.title("T-1"), /Moreau/);
    assert.equal((await createDeviceClient(copy).list())[0]?.name, "camera-1");
    assert.equal(readFileSync(at("whole/notes/für später.txt"), "utf8"), "kept");
    await assert.rejects(createVaultClient(copy).upload(upload), { code: "NOT_FOUND" });
  });

  await t.test("the next backup writes only what changed, and the retained snapshot is complete", async () => {
    await server.notary.register([await server.issuer.statement()]);
    const before = globSync(`${location}/chunks/*/*`);
    const { bytesWritten } = await backUp({ data, location, keep: 1 });
    assert.ok(bytesWritten > 0 && bytesWritten < deed.content.length, String(bytesWritten));
    assert.deepEqual(readdirSync(join(location, "snapshots")), ["00000003"]);
    assert.ok(before.some((path) => !existsSync(path)));
  });

  await t.test(
    "an older copy cannot be backed up over a newer one, and a restore does not overwrite a folder",
    async () => {
      await assert.rejects(backUp({ data: at("busy"), location }), /has not taken over/);
      rmSync(at("busy/writer.json")); // as in a copy that other tools have made
      await assert.rejects(backUp({ data: at("busy"), location }), { code: "VERIFY_CONSISTENCY" });
      await assert.rejects(restore({ location, data }), { code: "CONFLICT_EXISTS" });
      await assert.rejects(backUp({ data, location: join(data, "backup") }), /is in the data folder/);
      await assert.rejects(backUp({ data, location: at("other"), keysLocation: location }), /keys of another backup/);
      await assert.rejects(backUp({ data, location, isFinal: true }), /The notary is running/);
    },
  );

  await t.test("damage in the backup is named, keeps a notary from starting, and is repaired", async () => {
    const options = { location, data: at("damaged") };
    flipBit(segments(deed.id)[0] ?? "");
    assert.match(String((await restore({ ...options, prepare: true })).problems), new RegExp(deed.id));
    const { files = [] } = (await readSnapshot(await openRepository({ location }, "read"), 3)) ?? {};
    const [first = "", second = ""] = files
      .filter(({ path }) => isKeyFile(path) && isEssentialFile(path))
      .map(({ chunks: [chunk = ""] }) => join(location, chunk));
    cpSync(first, second);
    await assert.rejects(restore(options), { code: "FATAL_CORRUPT" });
    await assert.rejects(startServer({ data: options.data, port: 0 }), /is not finished/);
    assert.equal((await backUp({ data, location, reread: true })).repaired, 2);
    assert.deepEqual((await restore(options)).problems, []);
    assert.deepEqual(await findingsOf(options), []);
  });

  await t.test("erased data is removed from the backup, and does not return with an earlier snapshot", async (t) => {
    await restore({ location, data: at("earlier"), prepare: true });
    await vault.erase(deed.id, "order 7", "expungement");
    await createRegisterDataClient({ url: server.url, token: server.token }).erase("land", "T-1", {
      order: "8".repeat(64),
      reason: "a court order",
    });
    const { snapshot } = await backUp({ data, location });
    assert.deepEqual(segments(deed.id), []);
    const { erased, registers } = await restore({ location, data: at("earlier"), snapshot: snapshot.number - 1 });
    assert.deepEqual(erased, [
      { object: deed.id, subject: "record 17" },
      { register: "land", record: "T-1", order: "8".repeat(64) },
    ]);
    assert.equal(registers, false);
    await assert.rejects(replaceLogKeys({ data: at("earlier") }), /where the log goes on/);
    assert.deepEqual(globSync(at(`earlier/objects/*/${deed.id}*`)), []);
    const copy = await startCopy(t, { data: at("earlier") });
    await assert.rejects(copy.title("T-1"), { code: "UNAVAILABLE_MISMATCH" });
    await assert.rejects(createVaultClient(copy).label(deed.id));
  });

  await t.test("a successor from that snapshot records the erasure again, and keeps its registers", async (t) => {
    const options = { location, data: at("successor"), snapshot: 4 };
    await assert.rejects(restore({ ...options, successor: server.notary.origin }), /already used the origin/);
    await restore({ ...options, successor: "log.example/2" });
    const copy = await startCopy(t, { data: options.data });
    await createVaultClient(copy).erase(deed.id, "order 7", "expungement");
    assert.match(String(await findingsOf(options)), /T-1/);
    await createRegisterDataClient(copy).erase("land", "T-1", { order: "8".repeat(64), reason: "a court order" });
    assert.doesNotMatch(await copy.title("T-1"), /Moreau/);
    await createRegisterClient(copy).importRecords("land", { records: [{ number: "T-2", holders }] });
    assert.equal((await copy.notary.entry(3)).registeredAt, (await server.notary.entry(3)).registeredAt);
    assert.deepEqual(await findingsOf(options), []);
    const ownLocation = at("successor's backup");
    await backUp({ ...options, location: ownLocation });
    await assert.rejects(backUp({ data: server.data, location: ownLocation }), {
      code: "CONFLICT_EXISTS",
      message: /has taken over the backup/,
    });
  });

  await t.test("damage at the notary is reported, and no earlier snapshot is removed", async () => {
    const [changed, lost] = [await store(), await store()];
    await server.close();
    flipBit(join(data, "objects", changed.id.slice(0, 2), changed.id));
    rmSync(join(data, "objects", lost.id.slice(0, 2), lost.id));
    using db = new DatabaseSync(join(data, "log.db"), { timeout: 10_000 });
    db.exec("UPDATE entry SET entry = x'00' WHERE idx = 1");
    const { problems } = (await backUp({ data, location, keep: 1 })).snapshot;
    for (const part of [`${changed.id} is damaged`, `${lost.id} is missing`, "entries do not match"])
      assert.ok(String(problems).includes(part), part);
    assert.equal(readdirSync(join(location, "snapshots")).length, 4);
  });
});
