// A changed parent waits for a person, who can accept it as an adoption.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import { countsOf, startFeedOffice, tiffOf } from "../../../test-kit/server/feeds.ts";

const register = "births";
const table = {
  file: "t.csv",
  number: "{no}",
  correction: "{fix}",
  fields: { name: "{name}", "date-of-birth": "{born}", mother: "{mother}" },
};
const original = "Zelda Quist,2025-03-04,Yara Quist,";
const adopted = "Ana Diaz,2025-03-04,Ines Diaz,C";
const exportOf = (row: string) => ({
  "t.csv": `no,name,born,mother,fix\nfed,${row}\nimported,${row}`,
  "fed.tif": tiffOf("the original"),
});

test("with proofs only, a birth's files do not tell an adoption from a parent's correction", async (t) => {
  const { registrar, setUp, deliver, findSteps } = await startFeedOffice(t, { registers: [register] });
  const numbers = ["adopted", "corrected", "renamed"];
  const send = (version: string, rows: readonly string[]) =>
    deliver(register, {
      "t.csv": ["no,name,born,mother,fix", ...numbers.map((number, index) => `${number},${rows[index]}`)].join("\n"),
      ...Object.fromEntries(numbers.map((number) => [`${number}.tif`, tiffOf(`${version} ${number}`)])),
    });
  await setUp(register, { scope: "full", tables: [{ ...table, files: ["{no}.tif"] }] }, "proofs");
  await send("first", [original, original, original]);
  await send("second", [adopted, adopted, "Zelda M. Quist,2025-03-04,Yara Quist,"]);
  for (const { id, number } of await registrar.listAlarms(register))
    await registrar.decide(register, id, "accepted", "Confirmed", { isAdoption: number === "adopted" });
  for (const version of ["first", "second"]) {
    const steps = await Array.fromAsync(numbers, (number) => findSteps(tiffOf(`${version} ${number}`)));
    assert.deepEqual(
      steps.flat().map(({ record }) => record),
      ["renamed"],
    );
  }
});

test("an adoption in the office's own system", async (t) => {
  const { staff, registrar, setUp, deliver, server } = await startFeedOffice(t, { registers: [register] });
  const admin = createRegisterClient({ url: server.url, token: server.token });
  const listOpen = () => registrar.listAlarms(register, { state: "open" });
  const adopt = (id: string) => registrar.decide(register, id, "accepted", "Confirmed", { isAdoption: true });
  const fields = { name: "Zelda Quist", "date-of-birth": "2025-03-04", mother: "Yara Quist", father: "Xeno Quist" };
  const entries = [{ kind: "entitled", name: "Yara Quist", key: "a".repeat(64) }];
  await staff.importRecords(register, { records: [{ number: "imported", holders: [], fields, entries }] });
  const mapping = { scope: "full", tables: [{ ...table, files: ["{no}.tif"] }] } as const;
  await setUp(register, mapping);
  await deliver(register, exportOf(original));

  await t.test("another change is no adoption", async () => {
    await deliver(register, exportOf("Zelda Quist,2025-03-05,Yara Quist,"));
    const [alarm = assert.fail()] = await listOpen();
    await assert.rejects(adopt(alarm.id), { code: "MALFORMED_REQUEST" });
  });

  await t.test("a changed parent waits, even if it is marked", async () => {
    await deliver(register, exportOf("Zelda M. Quist,2025-03-04,Yara M. Quist,"));
    for (const { id } of await listOpen()) await registrar.decide(register, id, "rejected", "Unknown");
    assert.deepEqual(countsOf(await deliver(register, exportOf(adopted))), { alarming: 2 });
  });

  await t.test("it is no adoption under rules that lack the feed's step", async () => {
    const file = JSON.parse((await admin.rules(register)).text);
    await admin.proposeRules(
      register,
      JSON.stringify({ ...file, steps: { ...file.steps, "feed-adoption": undefined } }),
    );
    const [alarm = assert.fail()] = await listOpen();
    assert.equal(alarm.adoption, "unapproved");
    await assert.rejects(adopt(alarm.id), { code: "POLICY_FORBIDDEN" });
    await setUp(register, mapping);
  });

  await t.test("accepting it seals the original, and the next night is quiet", async () => {
    for (const { id } of await listOpen()) await adopt(id);
    const records = [await staff.record(register, "fed"), await staff.record(register, "imported")];
    const answers = {
      records,
      alarms: await registrar.listAlarms(register),
      applications: await staff.applications(register, {}),
      dayBook: await staff.dayBook(register),
      news: await staff.news(register),
    };
    for (const [name, answer] of Object.entries(answers))
      assert.doesNotMatch(JSON.stringify(answer), /Quist|adoption/, name);
    for (const record of records) assert.match(JSON.stringify(record), /Ines Diaz/);
    assert.deepEqual((await staff.lookUp(register, "Quist")).records, []);
    await assert.rejects(staff.documents(register, records[0]?.steps[0]?.application ?? assert.fail()), {
      code: "NOT_FOUND",
    });
    assert.deepEqual(countsOf(await deliver(register, exportOf(adopted))), { unchanged: 2 });
  });

  await t.test("a row with the former parent raises an alarm that shows no value", async () => {
    assert.deepEqual(countsOf(await deliver(register, exportOf(`${original}C`))), { alarming: 2 });
    assert.doesNotMatch(JSON.stringify(await listOpen()), /Quist/);
  });

  await t.test("a rejected row from before the adoption stays without values when it returns", async () => {
    await deliver(register, exportOf("Zelda M. Quist,2025-03-04,Yara M. Quist,C"));
    assert.doesNotMatch(JSON.stringify(await registrar.listAlarms(register)), /Quist/);
  });
});
