import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { mkdirSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { type TestContext, test } from "node:test";
import { createSampleGuard, createSampleSource, holdLock, noDrivers } from "../../test-kit/sample-guard.ts";
import { createScriptedPostgres } from "../../test-kit/scripted-postgres.ts";
import { listGuards, releaseGuard } from "./add-guard.ts";
import type { GuardSettings } from "./guard-settings.ts";
import { openGuard, scanGuard } from "./scan-guard.ts";
import type { ScanResult } from "./scan-summary.ts";
import type { GuardState } from "./state/guard-state.ts";
import { readLastScanNumber, readScan } from "./state/stored-scans.ts";

const foldersIn = (data: string): string[] => readdirSync(join(data, "guards")).sort();

function reopen(t: TestContext, data: string): GuardState {
  const { state } = openGuard(data, "county", noDrivers);
  t.after(() => state.close());
  return state;
}

for (const [what, options, message] of [
  ["a name that is a path", { name: "../county" }, /A guard's name/],
  ["a password in the address", { source: "postgres://clerk:hunter2@db.invalid/land" }, /has a password/],
  ["a stream of a source other than PostgreSQL", { publication: "deeds" }, /needs a source on PostgreSQL/],
  ["replacing the settings of no guard", { existing: "replace" }, /no guard county/],
  ["a table that the source lacks", { tables: ["wills"] }, /no table wills/],
] as const)
  test(`adding is refused for ${what}, and leaves nothing behind`, async (t) => {
    const { add, data } = createSampleSource(t);
    await assert.rejects(add(options), { code: "USAGE", message });
    assert.deepEqual([listGuards(data), foldersIn(data)], [[], []]);
  });

test("a server that a stream could harm is refused before anything is stored", async (t) => {
  const { add, data } = createSampleSource(t);
  const { drivers } = createScriptedPostgres({ walBound: "-1" });
  const adding = add({ source: "postgres://db.invalid/land", publication: "deeds" }, drivers);
  await assert.rejects(adding, { code: "USAGE", message: /max_slot_wal_keep_size/ });
  assert.deepEqual(listGuards(data), []);
});

test("a guard's folder is private, and each guard has its own secret", async (t) => {
  const [first, second] = [await createSampleGuard(t), await createSampleGuard(t)];
  assert.match(first.state.settings().secret, /^[0-9a-f]{64}$/);
  assert.notEqual(first.state.settings().secret, second.state.settings().secret);
  if (process.platform === "win32") return; // it has no modes
  for (const folder of [join(first.data, "guards"), first.state.folder, first.state.scratch])
    assert.equal(statSync(folder).mode & 0o077, 0, folder);
});

test("a guard's settings are not overwritten by a second add, nor during a scan", async (t) => {
  const { add, state } = await createSampleGuard(t, { rules: ["deeds:append-only"] });
  const settings = state.settings();
  await assert.rejects(add(), { code: "CONFLICT_EXISTS", message: /--replace/ });
  using _ = holdLock(t, state.folder);
  for (const existing of ["replace", "restart"] as const)
    await assert.rejects(add({ existing }), { code: "CONFLICT_LOCKED" });
  assert.deepEqual(state.settings(), settings);
  assert.deepEqual(foldersIn(join(state.folder, "../..")), ["county"]);
});

test("a guard whose folder was deleted can only be restarted, which raises an alarm", async (t) => {
  const guard = await createSampleGuard(t);
  await guard.scan();
  guard.state.close();
  rmSync(guard.state.folder, { recursive: true });
  await assert.rejects(guard.add(), { code: "CONFLICT_EXISTS", message: /--restart/ });
  assert.deepEqual(listGuards(guard.data), []);

  await guard.add({ existing: "restart" });
  await guard.add({ existing: "replace" });
  assert.deepEqual(foldersIn(guard.data), ["county"]);
  const [state, results] = [reopen(t, guard.data), [] as ScanResult[]];
  await scanGuard({ ...guard, state }, guard.notary.issuer, { kind: "scan" }, (result) => results.push(result));
  assert.deepEqual(results[0]?.alarms[0]?.reasons, ["restarted"]);
  assert.equal(readScan(state, 1).previous, guard.notary.entries[0]?.hash);
});

test("new settings keep the stored rows, so a forgery made meanwhile is named", async (t) => {
  const guard = await createSampleGuard(t);
  await guard.scan();
  guard.sql("UPDATE deeds SET owner = 'Eve' WHERE id = 1");
  await guard.add({ existing: "replace", rules: ["deeds:fixed:owner"] });
  assert.deepEqual(
    (await guard.scan()).alarms.map(({ key, reasons }) => [key, ...reasons]),
    [
      [null, "settings-changed"],
      ["1", "fixed"],
    ],
  );
});

test("new settings say what they drop, and a restart does not", async (t) => {
  const guard = await createSampleGuard(t, { rules: ["deeds:append-only"] });
  await guard.scan();
  const { dropped } = await guard.add({ existing: "replace", ignore: ["*.price"] });
  assert.deepEqual(dropped, { options: [["--rule", "deeds:append-only"]], unguarded: ["deeds.price"] });
  guard.state.close();
  assert.deepEqual((await guard.add({ existing: "restart" })).dropped, { options: [], unguarded: [] });
});

test("each option is stored, and the password's file by its whole path", async (t) => {
  const options = { ignore: ["*.seen"], keep: true, rate: 5 };
  const { state } = await createSampleGuard(t, { ...options, passwordFile: "password" });
  const { ignore, keep, rate, passwordFile } = state.settings();
  assert.deepEqual([{ ignore, keep, rate }, passwordFile], [options, resolve("password")]);
});

test("a restart keeps the old state as evidence, and begins empty", async (t) => {
  const guard = await createSampleGuard(t);
  await guard.scan();
  guard.state.close();
  await guard.add({ existing: "restart" });
  const [, aside = ""] = foldersIn(guard.data);
  using old = new DatabaseSync(join(guard.data, "guards", aside, "state.db"));
  assert.equal(old.prepare("SELECT * FROM scans").all().length, 1);
  assert.equal(readLastScanNumber(reopen(t, guard.data)), 0);
  mkdirSync(join(guard.data, "guards", "empty"));
  assert.deepEqual(listGuards(guard.data), ["county"]);
});

test("a restart sets a damaged state aside, but not one of a newer version", async (t) => {
  const { add, data, state } = await createSampleGuard(t);
  state.db.exec("PRAGMA user_version = 3");
  state.close();
  await assert.rejects(add({ existing: "restart" }), { code: "FATAL_VERSION" });
  assert.equal(foldersIn(data).length, 1);
  writeFileSync(join(state.folder, "state.db"), "not a database ".repeat(100));
  await add({ existing: "restart" });
  assert.equal(foldersIn(data).length, 2);
});

test("the token for vouchers is shown once, stored as a hash, and ends with --vouch", async (t) => {
  const { add, state } = await createSampleGuard(t);
  assert.equal((await add({ existing: "replace" })).token, undefined);
  assert.equal(state.settings().vouchToken, undefined);
  const { token = "" } = await add({ existing: "replace", vouch: true });
  assert.match(token, /^[0-9a-f]{64}$/);
  assert.ok(!JSON.stringify(state.settings()).includes(token));
  assert.equal((await add({ existing: "replace", vouch: true })).token, undefined);
  assert.equal(state.settings().vouchToken, hash("sha256", token));
  assert.equal((await add({ existing: "replace" })).token, undefined);
  assert.equal(state.settings().vouchToken, undefined);
});

for (const action of ["replace", "restart", "release"] as const)
  for (const publication of ["deeds", undefined])
    test(`${action} ${publication ? "drops the slot of a guard with a" : "drops no slot of a guard without"} stream`, async (t) => {
      const { add, state } = await createSampleGuard(t);
      const server = createScriptedPostgres();
      state.write("settings", { ...state.settings(), publication } satisfies GuardSettings);
      if (action === "release") assert.equal(await releaseGuard({ state, drivers: server.drivers }), !!publication);
      else {
        state.close();
        await add({ existing: action }, server.drivers);
      }
      assert.deepEqual(server.slotCalls, publication ? ["drop"] : []);
    });

test("new settings that keep the stream keep its slot", async (t) => {
  const { add } = createSampleSource(t);
  const server = createScriptedPostgres();
  const streamed = { source: "postgres://db.invalid/land", publication: "deeds" };
  const { tables } = await add(streamed, server.drivers);
  assert.deepEqual(
    tables.map(({ name, isFollowed }) => [name, isFollowed]),
    [["deeds", true]],
  );
  await add({ ...streamed, existing: "replace" }, server.drivers);
  assert.deepEqual(server.slotCalls, []);
});

test("a publication that lacks a guarded table is refused", async (t) => {
  const { add, data } = createSampleSource(t);
  const { drivers } = createScriptedPostgres({ published: [] });
  const adding = add({ source: "postgres://db.invalid/land", publication: "deeds" }, drivers);
  await assert.rejects(adding, { code: "USAGE", message: /leaves out a table/ });
  assert.deepEqual(listGuards(data), []);
});
