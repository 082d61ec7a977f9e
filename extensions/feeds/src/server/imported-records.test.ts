// A feed follows the records that were imported before it.
import assert from "node:assert/strict";
import { globSync, rmSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createCounterClient, type OldRecord } from "@attestry/core/client";
import { countsOf, startFeedOffice, tiffOf } from "../../test-kit/server/feeds.ts";

const deedOf = (number: string, name: string): OldRecord => ({
  number,
  holders: [],
  fields: { kind: "deed", recorded: "2020-01-05" },
  entries: [
    { kind: "grantor", name },
    { kind: "parcel", name: `P-${number}` },
  ],
});

test("imported records", async (t) => {
  const office = await startFeedOffice(t, { registers: ["instruments", "land"] });
  const { server, staff, anybody, registrar, deliver } = office;
  const register = "instruments";
  const counter = createCounterClient(register, { url: server.url, token: office.registrarToken });
  const rows = ["A,Al Ash,", "B,Bo Birch,", "C,Cy Cedar,", "D,Dora Hidden,"];
  const exportOf = (lines: readonly string[], image = "A") => ({
    "t.csv": ["no,name,fix", ...lines].join("\n"),
    "A.tif": tiffOf(image),
    "D.tif": tiffOf("D"),
  });
  const uncovered = Array.from({ length: 3 }, (_, index) => deedOf(`OLD-${index}`, "Ed Elm"));
  const records = rows.map((row) => deedOf(...(row.split(",") as [string, string])));
  await staff.importRecords(register, { records: [...records, ...uncovered] });
  await counter.shield("D", { version: 1, names: ["Dora Hidden"] });
  const table = {
    file: "t.csv",
    number: "{no}",
    correction: "{fix}",
    fields: { kind: "deed" },
    entries: [{ kind: "grantor", name: "{name}" }],
    files: ["{no}.tif"],
  };
  await office.setUp(register, { scope: "full", tables: [table] });

  await t.test("an import hides a protected name, and can be repeated", async () => {
    const deed = deedOf("E", "HIDDEN, DORA");
    const batch = { records: [{ ...deed, fields: { ...deed.fields, "legal-description": "Dora Hidden" } }] };
    assert.equal((await staff.importRecords(register, batch)).imported, 1);
    assert.doesNotMatch(JSON.stringify(await anybody.record(register, "E")), /dora/i);
    assert.match(JSON.stringify(await staff.record(register, "E")), /HIDDEN, DORA/);
    assert.equal((await staff.importRecords(register, batch)).unchanged, 1);
  });

  await t.test(
    "an unchanged export raises no alarm, and adds the first image unless the record is shielded",
    async () => {
      assert.deepEqual(countsOf(await deliver(register, exportOf(rows))), { added: 1, unchanged: 3 });
      assert.equal((await office.findSteps(tiffOf("A")))[0]?.record, "A");
      assert.deepEqual(await office.findSteps(tiffOf("D")), []);
      assert.deepEqual(countsOf(await deliver(register, exportOf(rows))), { unchanged: 4 });
    },
  );

  await t.test("a changed row, a swapped image and a vanished row raise alarms, even without the cache", async () => {
    const [cache = assert.fail()] = globSync(join(server.data, "**/instruments.rows"));
    rmSync(cache);
    await deliver(register, exportOf(["A,Al Ash,", "B,Bo Forged,", "D,Dora Hidden,", "D,Di Forged,"], "forged"));
    const alarms = await registrar.listAlarms(register, { state: "open" });
    assert.deepEqual(Object.fromEntries(alarms.map(({ number, kind }) => [number, kind])), {
      A: "file",
      B: "changed",
      C: "vanished",
      D: "changed",
    });
    for (const { id, number } of alarms) {
      const accepting = registrar.decide(register, id, "accepted", "Confirmed");
      await (number === "D" ? assert.rejects(accepting, /erased or shielded/) : accepting);
    }
    assert.deepEqual(
      (await staff.record(register, "B")).entries.map(({ name }) => name),
      ["P-B", "Bo Forged"],
    );
  });

  await t.test("a mark does not bring the imported row back", async () => {
    const night = await deliver(register, exportOf(["A,Al Ash,", "B,Bo Birch,C", "D,Dora Hidden,"], "forged"));
    assert.deepEqual(countsOf(night), { unchanged: 2, alarming: 1 });
  });

  await t.test("a feed takes no share from an imported holder with a key", async () => {
    const holders = [{ name: "Al  Ash", key: "a".repeat(64), share: [1, 1] as [number, number] }];
    await staff.importRecords("land", { records: [{ number: "1", holders, parcels: [{ number: "P1" }] }] });
    const roll = { file: "t.csv", number: "{no}", correction: "{fix}", holders: [{ name: "{name}" }] };
    await office.setUp("land", { scope: "full", tables: [roll] });
    assert.deepEqual(countsOf(await deliver("land", exportOf(["1,Al  Ash,"]))), { unchanged: 1 });
    assert.deepEqual(countsOf(await deliver("land", exportOf(["1,A Thief,C"]))), { alarming: 1 });
    assert.equal((await registrar.listAlarms("land", {}))[0]?.obstacle?.code, "rules");
  });

  await t.test("the white space that an import has kept is no difference", async () => {
    const fields = { kind: "deed", "legal-description": "Lot 2\nOak  Glen" };
    await staff.importRecords(register, { records: [{ ...deedOf("F", "Fay  Fir"), fields }] });
    const tables = [{ ...table, fields: { ...fields, "legal-description": "{lot}" } }];
    await office.setUp(register, { scope: "changes", tables });
    const night = await deliver(register, { "t.csv": 'no,name,fix,lot\nF,Fay  Fir,,"Lot 2\nOak  Glen"' });
    assert.deepEqual(countsOf(night), { unchanged: 1 });
  });
});
