import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { before, describe, type TestContext, test } from "node:test";
import { AttestryError } from "@attestry/core";
import { createSuiteScope } from "../../../../packages/files/test-kit/suite-scope.ts";
import { moveToMemoryVault } from "../../test-kit/moved-values.ts";
import { createSampleGuard, deeds, editState, holdLock, type SampleGuard } from "../../test-kit/sample-guard.ts";
import { eraseRow, proveRow } from "./prove-row.ts";
import { cellSaltOf, toBufferView } from "./state/cells.ts";
import type { ErasureResult } from "./vaulted-values.ts";

function erase(guard: SampleGuard, request: Partial<Parameters<typeof eraseRow>[2]> = {}): Promise<ErasureResult> {
  const order = { order: "order 7", purpose: "expungement", isConfirmed: true };
  return eraseRow(guard, () => guard.notary.vault, { table: "deeds", key: "1", ...order, ...request });
}

async function provedOwner(guard: SampleGuard, scan: number, key = "1", table = "deeds"): Promise<unknown> {
  const { notary } = guard.notary.issuer;
  const vault = () => guard.notary.vault;
  return (await proveRow(guard, notary, { table, key, scan, vault, purpose: "" })).row.values["owner"];
}

/** All that an erasure may change. */
function stored({ state, notary }: SampleGuard): unknown {
  return [state.db.prepare("SELECT * FROM earlier").all(), notary.objects.map((object) => object.state)];
}

/** Deed 1 is Ada's in scan 1, Cy's in scans 2 and 3, and Di's since. Deed 2 and lien 1 change in scan 2. */
async function createHistory(scope: Parameters<typeof createSampleGuard>[0]): Promise<SampleGuard> {
  const liens = "CREATE TABLE liens (id INTEGER PRIMARY KEY, owner TEXT); INSERT INTO liens VALUES (1, 'First Bank')";
  const guard = await createSampleGuard(scope, { keep: true }, deeds + liens);
  await guard.scan();
  await guard.scan("UPDATE deeds SET owner = 'Cy Reed'; UPDATE liens SET owner = 'Second Bank'");
  await guard.scan();
  await guard.scan("UPDATE deeds SET owner = 'Di Stone' WHERE id = 1");
  moveToMemoryVault(guard);
  return guard;
}

async function createDeletedRow(t: TestContext, options: Parameters<typeof createSampleGuard>[1]) {
  const guard = await createSampleGuard(t, options);
  await guard.scan();
  await guard.scan("DELETE FROM deeds WHERE id = 1");
  return guard;
}

describe("an erasure that is not carried out", () => {
  let guard: SampleGuard;
  const scope = createSuiteScope();
  before(async () => {
    guard = await createHistory(scope);
  });
  /** Cy's version, the second of the two that are to be erased. */
  const lastObject = () => guard.notary.objects.at(-1) ?? assert.fail();
  async function assertRefused(error: object, request: Parameters<typeof erase>[1] = {}): Promise<void> {
    const earlier = stored(guard);
    await assert.rejects(async () => erase(guard, request), error);
    assert.deepEqual(stored(guard), earlier);
  }

  const [ada, cy] = [
    { from: 1, to: 1 },
    { from: 2, to: 3 },
  ];
  for (const [scan, versions] of [
    [1, [ada]],
    [2, [cy]],
    [3, [cy]],
    [undefined, [ada, cy]],
  ] as const)
    test(`without confirmation lists what ${scan ? `scan ${scan}` : "any scan"} saw, and erases nothing`, async () => {
      const earlier = stored(guard);
      const listed = await erase(guard, { scan, isConfirmed: false });
      assert.deepEqual([listed.versions, listed.objects.length], [versions, versions.length]);
      assert.deepEqual(stored(guard), earlier);
    });

  test("lists a version that came and went between two scans under the later scan", async (t) => {
    editState(t, guard.state, "UPDATE earlier SET until = 2 WHERE since = 2");
    assert.deepEqual((await erase(guard, { isConfirmed: false })).versions, [ada, { from: 2, to: 2 }]);
  });

  test("finds a row by its hashed key, so that an edit of the key's text hides no version", async (t) => {
    editState(t, guard.state, "UPDATE earlier SET text = 'other'");
    assert.deepEqual((await erase(guard, { isConfirmed: false })).versions, [ada, cy]);
  });

  test("says which scan saw no earlier version", async () => {
    await assertRefused({ message: /row 1 of deeds as of scan 4\./ }, { scan: 4 });
    await assertRefused({ message: /row 9 of deeds\./ }, { key: "9" });
  });

  for (const [what, request, code] of [
    ["the values that the source still has", { scan: 4 }, "NOT_FOUND"],
    ["a scan that is yet to come", { scan: 5 }, "NOT_FOUND"],
    ["a row that never was", { key: "9" }, "NOT_FOUND"],
    ["a table that no scan has", { table: "wills" }, "USAGE"],
    ["scan 0", { scan: 0 }, "USAGE"],
  ] as const)
    test(`is refused for ${what}`, () => assertRefused({ code }, request));

  test("is refused whole if one version has a legal hold", async (t) => {
    t.mock.property(lastObject(), "holds", ["case 12"]);
    await assertRefused({ code: "POLICY_RETAINED", message: /has a legal hold: case 12/ });
    await assertRefused({ code: "POLICY_RETAINED" }, { isConfirmed: false });
  });

  test("is refused whole until the last millisecond of one version's retention", async (t) => {
    const retainUntil = "2031-05-01T00:00:00.000Z";
    lastObject().retainUntil = retainUntil;
    t.after(() => delete lastObject().retainUntil);
    t.mock.timers.enable({ apis: ["Date"], now: Date.parse(retainUntil) - 1 });
    await assertRefused({ code: "POLICY_RETAINED", message: /must be kept until 2031-05-01/ });
    t.mock.timers.tick(1);
    assert.equal((await erase(guard, { isConfirmed: false })).objects.length, 2);
  });

  test("leaves the state as it is if the vault refuses", async (t) => {
    t.mock.method(guard.notary.vault, "erase", () => Promise.reject(new AttestryError("POLICY_FORBIDDEN")));
    await assertRefused({ code: "POLICY_FORBIDDEN" });
  });

  test("is refused while another process scans", async (t) => {
    using _ = holdLock(t, guard.state.folder);
    await assertRefused({ code: "CONFLICT_LOCKED" });
  });
});

test("erasing what one scan saw leaves the row's other versions, other rows and other tables provable", async (t) => {
  const guard = await createHistory(t);
  assert.deepEqual(await erase(guard, { scan: 2 }), { versions: [{ from: 2, to: 3 }], objects: ["object-3"] });
  assert.deepEqual(guard.notary.custody, ["erase object-3 by order 7: expungement"]);
  await assert.rejects(provedOwner(guard, 2), { code: "POLICY_ERASED" });
  assert.equal(await provedOwner(guard, 1), "Ada Quill");
  assert.equal(await provedOwner(guard, 4), "Di Stone");
  assert.equal(await provedOwner(guard, 1, "2"), "Bo Marsh");
  assert.equal(await provedOwner(guard, 1, "1", "liens"), "First Bank");
});

test("erasing a row takes every earlier version, every copy in the vault, and the salts", async (t) => {
  const guard = await createHistory(t);
  const { objects, custody } = guard.notary;
  objects.push({ ...(objects[3] ?? assert.fail()), id: "left by a crash" });
  objects.push({ ...(objects[3] ?? assert.fail()), id: "erased before", state: "erased" });
  const erased = await erase(guard);
  assert.deepEqual(erased.objects.slice(1), ["object-3", "left by a crash"]);
  assert.deepEqual(
    custody,
    erased.objects.map((id) => `erase ${id} by order 7: expungement`),
  );
  const wiped = guard.state.db.prepare(`SELECT text, since, cells FROM earlier WHERE kept = '{"erased":true}'`).all();
  assert.deepEqual(wiped.map(({ text, since }) => `${text} since ${since}`).sort(), ["1 since 1", "1 since 2"]);
  for (const { cells } of wiped)
    for (const column of [0, 1, 2])
      assert.deepEqual(cellSaltOf(toBufferView(cells as Uint8Array), column), Buffer.alloc(16));

  assert.deepEqual(await erase(guard), { versions: erased.versions, objects: [] }, "it can be repeated");
});

test("one erasure takes a row's versions in the vault and those in the state", async (t) => {
  const guard = await createHistory(t);
  await guard.scan("DELETE FROM deeds WHERE id = 1");
  const { versions, objects } = await erase(guard);
  assert.deepEqual([versions.length, objects.length], [3, 2]);
  for (const scan of [1, 2, 4]) await assert.rejects(provedOwner(guard, scan), { code: "POLICY_ERASED" });
});

test("erased values are in none of the guard's files, even in pages that were freed earlier", async (t) => {
  const guard = await createDeletedRow(t, { keep: true });
  const { db, folder } = guard.state;
  db.exec(`PRAGMA secure_delete = OFF; CREATE TABLE freed AS SELECT kept FROM earlier; DROP TABLE freed`);
  const filesWithName = (): string[] =>
    readdirSync(folder).filter((name) => name !== "scratch" && readFileSync(join(folder, name)).includes("Ada Quill"));
  assert.notDeepEqual(filesWithName(), []);
  await erase(guard);
  assert.deepEqual(filesWithName(), []);
});

test("an erasure says so if a reader keeps the values in the guard's files", async (t) => {
  const guard = await createDeletedRow(t, { keep: true });
  guard.state.db.exec("PRAGMA busy_timeout = 0");
  using reader = new DatabaseSync(join(guard.state.folder, "state.db"));
  reader.exec("BEGIN; SELECT * FROM earlier");
  await assert.rejects(erase(guard), { code: "CONFLICT_LOCKED", message: /Erase again/ });
});

test("a guard that keeps no values erases the salts, also of a table that it guards no longer", async (t) => {
  const guard = await createDeletedRow(t, {});
  guard.sql("CREATE TABLE wills (name TEXT PRIMARY KEY)");
  await guard.add({ existing: "replace", tables: ["wills"] });
  await guard.scan();
  assert.deepEqual(await erase(guard), { versions: [{ from: 1, to: 1 }], objects: [] });
  await assert.rejects(provedOwner(guard, 1), { code: "POLICY_ERASED" });
});

test("a row of a table without a key is erased by the name that the scan gave it", async (t) => {
  const schema = "CREATE TABLE deeds (owner TEXT); INSERT INTO deeds VALUES ('Ada Quill'), ('Bo Marsh')";
  const guard = await createSampleGuard(t, { keep: true }, schema);
  await guard.scan();
  const [first, second] = (await guard.scan("DELETE FROM deeds")).changes.map(({ key }) => key) as [string, string];
  await erase(guard, { key: first });
  await assert.rejects(provedOwner(guard, 1, first), { code: "POLICY_ERASED" });
  assert.match(String(await provedOwner(guard, 1, second)), /Ada Quill|Bo Marsh/);
});
