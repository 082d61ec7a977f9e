// What the public gets while one alarm stands for many records.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { skipUnlessRelease } from "../../../../packages/core/test-kit/runs.ts";
import { edit } from "../../../../packages/server/test-kit/tampering.ts";
import { startFeedOffice } from "../../test-kit/server/feeds.ts";
import { mappingWith, type Rows, register, startRecorder } from "../../test-kit/server/publishing-office.ts";
import { listConditions } from "./model/feed-conditions.ts";

const rowsOf = (rowOf: (number: number) => Rows[string]): Rows =>
  Object.fromEntries(Array.from({ length: 22 }, (_, index) => [index + 1, rowOf(index + 1)]));

test("a group keeps what the office withdraws under review", async (t) => {
  const { server, send, find, decideAll, deleteExports, listPublicImages } = await startRecorder(t);
  const blackedOut = rowsOf((number) => ({ image: `black ${number}` }));
  await send({ ...rowsOf(() => ({})), 23: {} });

  await t.test("of changed rows only the masked ones, until it is rejected", async () => {
    await send({ ...rowsOf((number) => ({ name: number === 1 ? "CONFIDENTIAL" : "" })), 23: {} });
    const images = await listPublicImages();
    assert.deepEqual([images.length, images.includes("1")], [22, false]);
    await decideAll("rejected");
    assert.equal((await listPublicImages()).length, 23);
  });

  await t.test("swapped images, also after its acceptance", async () => {
    assert.deepEqual(await send({ ...blackedOut, 23: {} }), { unchanged: 1, alarming: 22 });
    assert.deepEqual(await listPublicImages(), ["23"]);
    assert.ok((await find("Mona Alder")).length > 1);
    deleteExports();
    await decideAll("accepted");
    assert.deepEqual(await listPublicImages(), ["23"]);
  });

  await t.test("a lost list, a truncated export, or one without images publishes none", async () => {
    edit(join(server.data, "access.db"), "DELETE FROM feed_details");
    await send({ 23: {} });
    await decideAll("rejected");
    await send({ ...rowsOf(() => ({ image: "" })), 23: { image: "" } });
    assert.deepEqual(await listPublicImages(), ["23"]);
  });

  await t.test("until each differs no more, or has its new image", async () => {
    await send({ ...blackedOut, 1: {}, 23: {} });
    assert.deepEqual(await listPublicImages(), ["1", "23"]);
    deleteExports();
    await decideAll("accepted");
    assert.deepEqual(await send({ ...blackedOut, 1: {}, 23: {} }), { unchanged: 2, corrected: 21 });
    assert.equal((await listPublicImages()).length, 23);
  });
});

test("a rejected difference raises a new alarm if it goes away and comes back", async (t) => {
  const { send, decideAll, listPublicImages } = await startRecorder(t);
  await send({ 1: {}, 2: {} });
  await send({ 2: {} });
  await send({ 1: {}, 2: {}, 3: {} });
  await send({ 2: {}, 3: {} });
  await decideAll("rejected");
  assert.equal((await send({ 2: {}, 3: {}, 4: {} })).rejected, 1);
  await send({ 1: {}, 2: {}, 3: {}, 4: {} });
  assert.equal((await send({ 2: {}, 3: {}, 4: {}, 5: {} })).alarming, 1);
  assert.deepEqual(await listPublicImages(), ["2", "3", "4", "5"]);
});

test("a group of missing rows or images", async (t) => {
  const { admin, registrar, send, decideAll, deleteExports, listPublicImages } = await startRecorder(t);
  const rows = (from: number, to: number, row: Rows[string] = {}): Rows =>
    Object.fromEntries(Array.from({ length: to - from + 1 }, (_, index) => [from + index, row]));
  const listOpen = async () =>
    (await registrar.listAlarms(register, { state: "open" })).map(({ number, count }) => number ?? `${count} records`);
  await send(rows(1, 12));

  await t.test("hides no blacked-out image among them", async () => {
    await send({ ...rows(1, 6, { image: "" }), 7: { image: "black" }, ...rows(8, 12) });
    assert.deepEqual(await listOpen(), ["6 records", "7"]);
    assert.equal((await listPublicImages()).length, 11);
  });

  await t.test("puts its records under review once it is accepted, which can be taken back", async () => {
    const [group = assert.fail()] = await registrar.listAlarms(register, { state: "open" });
    deleteExports();
    await registrar.decide(register, group.id, "accepted", "A slip");
    assert.equal((await listPublicImages()).length, 5);
    assert.partialDeepStrictEqual(listConditions(await admin.get(register)), [{ condition: "awaited", count: 6 }]);
    await registrar.decide(register, group.id, "rejected", "It was a slip");
    await decideAll("rejected");
    assert.equal((await listPublicImages()).length, 12);
  });

  await t.test("swallows no later removal after its rejection", async () => {
    await send(rows(7, 12));
    await decideAll("rejected");
    assert.deepEqual(await send(rows(8, 12)), { unchanged: 5, rejected: 6, alarming: 1 });
    assert.deepEqual(await listOpen(), ["7"]);
    await decideAll("rejected");
  });

  await t.test("is restored by the same export that came before it", async () => {
    await send(rows(1, 13));
    await send(rows(7, 13));
    await send(rows(1, 13));
    assert.partialDeepStrictEqual(await registrar.listAlarms(register, { state: "open" }), [{ isRestored: true }]);
    await decideAll("rejected");
  });

  await t.test("does not stand for the one row that stays away", async () => {
    await send(rows(8, 13));
    await send({ ...rows(1, 4), ...rows(6, 13) });
    assert.deepEqual(await listOpen(), ["5", "7 records"]);
    assert.ok(!(await listPublicImages()).includes("5"));
    await decideAll("rejected");
    await send(rows(1, 14));
  });

  await t.test("removes its records by one decision", async () => {
    await send(rows(7, 14));
    await decideAll("accepted");
    assert.equal((await admin.get(register)).awaitedRecords, undefined);
    assert.equal((await listPublicImages()).length, 8);
    assert.deepEqual(await send(rows(7, 15)), { unchanged: 8, added: 1 });
  });

  await t.test("brings them back by one decision, if that was a slip", async () => {
    await send(rows(1, 16));
    await decideAll("accepted");
    assert.equal((await listPublicImages()).length, 16);
  });
});

test("accepting that many values have changed takes no image away", { skip: skipUnlessRelease() }, async (t) => {
  const { send, decideAll, listPublicImages } = await startRecorder(t);
  await send(rowsOf(() => ({})));
  await send(rowsOf(() => ({ name: "Alder, Mona" })));
  await decideAll("accepted");
  assert.equal((await listPublicImages()).length, 22);
});

test("many rows that are marked as deleted, or get a restricted kind, are under review at once", async (t) => {
  const { setUp, send, decideAll, listPublicImages } = await startRecorder(t);
  const { tables, ...mapping } = mappingWith({ DD: "military-discharge" });
  await setUp(register, {
    ...mapping,
    tables: tables.map(({ correction, ...table }) => ({ ...table, deleted: correction })),
  } as never);
  await send({ ...rowsOf(() => ({})), 23: {} });
  await send({ ...rowsOf(() => ({ mark: "D" })), 23: {} });
  assert.deepEqual(await listPublicImages(), ["23"]);
  await decideAll("rejected");
  await send({ ...rowsOf(() => ({ code: "DD" })), 23: {} });
  assert.deepEqual(await listPublicImages(), ["23"]);
});

test("many orders whose ending waits have no known standing", async (t) => {
  const { anybody, setUp, deliver } = await startFeedOffice(t, { registers: ["court-orders"] });
  const state = { from: "{status}", codes: { A: "in force", V: "ended" } };
  await setUp("court-orders", { scope: "full", tables: [{ file: "a.csv", number: "{no}", state }] });
  for (const status of ["A", "V"]) {
    const lines = Object.keys(rowsOf(() => ({}))).map((number) => `${number},${status}`);
    await deliver("court-orders", { "a.csv": ["no,status", ...lines].join("\n") });
  }
  assert.equal((await anybody.standing("court-orders", "1")).isUnderReview, true);
});

test("a rejected group raises a new alarm if it goes away and comes back", { skip: skipUnlessRelease() }, async (t) => {
  const { send, decideAll, listPublicImages } = await startRecorder(t);
  const blackedOut = rowsOf((number) => ({ image: `black ${number}` }));
  await send(rowsOf(() => ({})));
  await send(blackedOut);
  await decideAll("rejected");
  assert.equal((await send({ ...blackedOut, 23: {} })).rejected, 22);
  await send({ ...rowsOf(() => ({})), 23: {}, 24: {} });
  assert.equal((await send({ ...blackedOut, 23: {}, 24: {}, 25: {} })).alarming, 22);
  assert.deepEqual(await listPublicImages(), ["23", "24", "25"]);
});
