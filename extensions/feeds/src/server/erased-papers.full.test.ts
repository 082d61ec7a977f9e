// A paper that was erased on an order is still in the office's own system, which may write it anew.
import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeHex, sha256 } from "@attestry/core";
import { createRegisterDataClient, createVaultClient } from "@attestry/core/client";
import { tokenWith } from "../../../../packages/registers/test-kit/register.ts";
import { countsOf, type FeedOffice, startFeedOffice, tiffOf } from "../../test-kit/server/feeds.ts";
import { mappingWith, register, startRecorder } from "../../test-kit/server/publishing-office.ts";

async function createEraser({ server }: FeedOffice, name: string) {
  const custodian = createRegisterDataClient({ url: server.url, token: await tokenWith(server, "custodian") });
  return (number: string, file?: Uint8Array) =>
    custodian.erase(name, number, {
      paper: file ? encodeHex(sha256(file)) : "all",
      order: "1".repeat(64),
      reason: "An order",
    });
}

async function listObstacles({ registrar }: FeedOffice, name: string): Promise<Record<string, string | undefined>> {
  const alarms = await registrar.listAlarms(name, { state: "open" });
  return Object.fromEntries(alarms.map(({ number, obstacle }) => [number, obstacle?.code]));
}

test("a feed does not bring an erased scan back", async (t) => {
  const office = await startRecorder(t);
  const { send, decideAll } = office;
  const blackedOut = { 2: { image: "black 2" }, 3: { image: "black 3" } };
  await send({ 1: {}, 2: {}, 3: {}, 4: {} });
  await send({ 1: {}, ...blackedOut, 4: {} });
  await decideAll("accepted");
  await send({ 1: {}, ...blackedOut, 4: { image: "waits" } });
  const erase = await createEraser(office, register);
  for (const number of ["1", "2", "3", "4"]) await erase(number, tiffOf(number));
  const respelled = { name: "ALDER, MONAH", mark: "C" };
  const counts = await send({ 1: respelled, ...blackedOut, 4: { image: "waits" } });
  assert.deepEqual(counts, { corrected: 1, unchanged: 2, alarming: 1 });

  await send({ 1: { ...respelled, image: "anew" }, 2: {}, 3: { image: "blacker" }, 4: { image: "waits" } });
  assert.deepEqual(await listObstacles(office, register), { 1: "erased", 2: "erased", 3: undefined, 4: "erased" });
});

test("erasing all of a record's papers takes the scans of its alarms, unless another record has them", async (t) => {
  const office = await startRecorder(t);
  const { send, server } = office;
  await office.setUp(register, { ...mappingWith(), isFileOptional: true });
  const masked = { name: "CONFIDENTIAL", mark: "C" };
  await send({ 1: {}, 2: {}, 3: {}, 4: { image: "" } });
  await send({ 1: { image: "rejected" }, 2: {}, 3: {}, 4: { ...masked, image: "" } });
  for (const { id, number } of await office.registrar.listAlarms(register, { state: "open" }))
    await office.registrar.decide(register, id, number === "1" ? "rejected" : "accepted", "I asked");
  const rows = { 1: { image: "open" }, 2: { image: "3" }, 3: {}, 4: { ...masked, image: "first" } };
  assert.deepEqual(await send(rows), { alarming: 3, unchanged: 1 });
  const erase = await createEraser(office, register);
  const counts = await Array.fromAsync(["1", "2", "4"], async (number) => (await erase(number)).erased);
  assert.deepEqual(counts, [3, 1, 1]);

  await send({ ...rows, 4: { ...masked, image: "anew" } });
  const { objects } = await createVaultClient({
    url: server.url,
    token: await tokenWith(server, "reader", "registrar"),
  }).find({});
  const keptFor = objects.filter(({ state }) => state === "whole").map(({ paper }) => paper?.records[0]?.number);
  assert.deepEqual(keptFor, ["3"]);
});

test("no record takes a scan that was erased with another record while its alarm waited", async (t) => {
  const office = await startRecorder(t);
  const { send, registrar } = office;
  await send({ 1: {}, 2: {}, 3: {} });
  const rows = { 1: { image: "misfiled" }, 2: { image: "misfiled" }, 3: { image: "its own" } };
  await send(rows);
  await (await createEraser(office, register))("1");
  assert.deepEqual(await listObstacles(office, register), { 1: "erased", 2: "erased", 3: undefined });
  const alarm = (await registrar.listAlarms(register, { state: "open" })).find(({ number }) => number === "2");
  await assert.rejects(registrar.decide(register, alarm?.id ?? "", "accepted", "I asked"), {
    code: /^(POLICY|CONFLICT)/,
  });
  await send(rows);
  assert.equal((await office.staff.record(register, "2")).version, 1);

  await send({ ...rows, 2: { image: "scanned anew" } });
  assert.equal((await listObstacles(office, register))[2], undefined, "its own scan was not erased");
});

test("a feed does not bring an erased document back", async (t) => {
  const name = "court-orders";
  const office = await startFeedOffice(t, { registers: [name] });
  await office.setUp(name, { scope: "full", tables: [{ file: "a.csv", number: "{no}", files: ["{no}-*.pdf"] }] });
  const kept = { "a.csv": "no\n1\n2\n3", "1-1.pdf": "order 1", "2-1.pdf": "order 2", "3-1.pdf": "order 3" };
  const annexes = { "1-2.pdf": "annex 1", "2-2.pdf": "annex 2", "3-2.pdf": "annex 3" };
  await office.deliver(name, { ...kept, ...annexes });
  const erase = await createEraser(office, name);
  for (const number of ["1", "2", "3"]) await erase(number, Buffer.from(`annex ${number}`));
  const night = await office.deliver(name, { ...kept, "1-2.pdf": "anew", "2-2.pdf": "annex 2", "2-3.pdf": "further" });
  assert.deepEqual(countsOf(night), { alarming: 3 });
  assert.deepEqual(await listObstacles(office, name), { 1: "erased", 2: "erased", 3: undefined });

  for (const text of ["order 4", "swapped"])
    await office.deliver(name, { ...kept, "a.csv": "no\n1\n2\n3\n4", "4-1.pdf": text });
  assert.equal((await erase("4")).erased, 2, "the order, and its alarm's document");
});
