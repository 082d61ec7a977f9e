// What the model in promises.test.ts leaves out: settings without an answer, refused rows and a lost list of flags.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { edit } from "../../../../packages/server/test-kit/tampering.ts";
import { countsOf, startFeedOffice, tiffOf, writeExport } from "../../test-kit/server/feeds.ts";
import { mappingWith, type Rows, register, startRecorder } from "../../test-kit/server/publishing-office.ts";
import { listConditions } from "./model/feed-conditions.ts";

const rowsOf = (length: number, row = {}): Rows =>
  Object.fromEntries(Array.from({ length }, (_, index) => [index + 1, row]));

test("a feed asks whether exports repeat files, and reports few or many deleted files until it is answered", async (t) => {
  const { admin, send } = await startRecorder(t);
  const settings = { target: "register", publishes: "proofs", folder: register, mapping: mappingWith() } as const;
  assert.deepEqual(listConditions(await admin.propose(register, settings))[0], { condition: "unanswered" });
  await send(rowsOf(23));
  assert.deepEqual(await send({ ...rowsOf(23), 1: { image: "" } }), { unchanged: 22, alarming: 1 });
  assert.deepEqual(await send({ ...rowsOf(23, { image: "" }), 23: {} }), { unchanged: 1, alarming: 22 });
  assert.equal((await admin.get(register)).openAlarms, 2, "the mass deletion adds one alarm");
});

test("exports of only new files raise no alarm, even if one is run again, until the settings expect all files", async (t) => {
  const { admin, send } = await startRecorder(t);
  const settings = { target: "register", publishes: "proofs", folder: register, mapping: mappingWith() } as const;
  await admin.propose(register, settings);
  await send(rowsOf(22));
  const newOnly = { ...rowsOf(22, { image: "" }), 23: {} };
  assert.deepEqual(await send(newOnly), { added: 1, unchanged: 22 });
  assert.deepEqual(await send({ ...newOnly, 24: {} }), { added: 1, unchanged: 23 });

  const answered = await admin.propose(register, { ...settings, repeatsFiles: true });
  assert.ok(listConditions(answered).every(({ condition }) => condition !== "unanswered"));
  assert.equal((await admin.takeNow(register)).lastNight?.counts.alarming, 22);
});

test("taking the exports now notices each change of a file, also back to an earlier one", async (t) => {
  const { root, admin, send } = await startRecorder(t);
  await send({ 1: {} });
  for (const [image, alarming] of [
    ["forged", 1],
    ["1", 0],
    ["forged", 1],
  ] as const) {
    writeExport(join(root, register, "night-1"), { "1.tif": tiffOf(image) });
    assert.equal((await admin.takeNow(register)).lastNight?.counts.alarming, alarming, image);
  }
  await admin.takeNow(register);
  assert.equal((await admin.listNights(register)).length, 4, "an unchanged export is no new night");
});

test("a flag is not spent by a refused row, and stays spent through a dismissal and new settings", async (t) => {
  const { server, admin, registrar, setUp, deliver } = await startFeedOffice(t, { registers: ["births"] });
  const table = { file: "t.csv", number: "{no}", correction: "{flag}", fields: { "date-of-birth": "{born}" } };
  const send = async (rows: string) => countsOf(await deliver("births", { "t.csv": `no,born,flag\n${rows}` }));
  const { settings = assert.fail() } = await setUp("births", { scope: "changes", tables: [table] });
  await send("1,2026-01-01,");
  assert.deepEqual(await send("1,soon,Y"), { refused: 1 });
  assert.deepEqual(await send("1,2026-01-02,Y\n2,soon,"), { corrected: 1, refused: 1 });

  await registrar.dismiss("births", { version: (await registrar.listRefusals("births")).version }, "Known");
  await admin.propose("births", { ...settings, overdueHours: 84 });
  assert.deepEqual(await send("1,1988-01-03,Y"), { alarming: 1 });

  await t.test("nor does deleting the list of flags clear one", async () => {
    edit(join(server.data, "access.db"), "DELETE FROM feed_details");
    assert.deepEqual(await send("1,1988-01-04,Y"), { alarming: 1 });
  });
});
