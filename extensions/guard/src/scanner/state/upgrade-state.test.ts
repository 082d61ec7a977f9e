import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { moveToMemoryVault } from "../../../test-kit/moved-values.ts";
import { createSampleGuard, type SampleGuard } from "../../../test-kit/sample-guard.ts";
import { createState } from "../../../test-kit/sample-state.ts";
import { toCommandOptions } from "../command-options.ts";
import { proveRow } from "../prove-row.ts";
import { openGuardState } from "./guard-state.ts";
import { readLastScan } from "./stored-scans.ts";
import { hasSettingsOf } from "./upgrade-state.ts";

/** A guard whose two scans have the hash of settings with `vault`, after the upgrade. Deed 1 of scan 1 is in the vault. */
async function createUpgradedGuard(t: TestContext): Promise<SampleGuard> {
  const guard = await createSampleGuard(t, { keep: true });
  guard.state.write("settings", { ...guard.state.settings(), vault: "general" });
  await guard.scan();
  await guard.scan("UPDATE deeds SET owner = 'Cy Reed' WHERE id = 1");
  moveToMemoryVault(guard);

  openGuardState(guard.state.folder).close();
  return guard;
}

async function provedOwner(guard: SampleGuard, scan: number): Promise<unknown> {
  const request = { table: "deeds", key: "1", scan, vault: () => guard.notary.vault, purpose: "" };
  return (await proveRow(guard, guard.notary.client, request)).row.values["owner"];
}

test("a guard that moved values to the vault keeps them from now on, without an alarm", async (t) => {
  const guard = await createUpgradedGuard(t);
  assert.ok(!("vault" in guard.state.settings()));
  assert.deepEqual(toCommandOptions(guard.state).options.at(-1), ["--keep"]);
  assert.ok(hasSettingsOf(guard.state, readLastScan(guard.state)));

  assert.deepEqual((await guard.scan("UPDATE deeds SET owner = 'Di Stone' WHERE id = 1")).alarms, []);
  assert.deepEqual((await guard.scan()).alarms, []);
  assert.equal(await provedOwner(guard, 1), "Ada Quill");
  assert.equal(guard.notary.objects.length, 1);

  guard.notary.objects.length = 0; // as after a restore of the server
  assert.equal(await provedOwner(guard, 2), "Cy Reed");
});

for (const names of [["settings"], ["settings", "settings-before-upgrade"]])
  test(`the upgrade hides no edit of ${names.join(" and ")}`, async (t) => {
    const { state, scan } = await createUpgradedGuard(t);
    for (const name of names) state.write(name, { ...state.read<object>(name), rate: 1000 });
    assert.deepEqual(
      (await scan()).alarms.flatMap(({ reasons }) => reasons),
      ["settings-changed"],
    );
  });

test("a state of version 1 gets the table of unchecked cells", (t) => {
  const { db, folder } = createState(t);
  db.exec("DROP TABLE unchecked; PRAGMA user_version = 1");
  openGuardState(folder).close();
  assert.deepEqual(db.prepare("SELECT * FROM unchecked").all(), []);
  assert.equal(db.prepare("PRAGMA user_version").get()?.["user_version"], 2);
});

test("a state in today's form opens while another process scans", (t) => {
  const { db, folder } = createState(t);
  db.exec("BEGIN IMMEDIATE");
  assert.doesNotThrow(() => openGuardState(folder).close());
});
