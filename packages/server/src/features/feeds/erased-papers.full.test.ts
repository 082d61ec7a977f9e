// A paper that was erased on an order is still in the office's own system, which may write it anew.
import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeHex, sha256 } from "@attestry/core";
import { createRegisterDataClient } from "@attestry/core/client";
import { countsOf, type FeedOffice, startFeedOffice, tiffOf } from "../../../test-kit/feeds.ts";
import { register, startRecorder } from "../../../test-kit/publishing-office.ts";
import { tokenWith } from "../../../test-kit/register.ts";

async function createEraser({ server }: FeedOffice, name: string) {
  const custodian = createRegisterDataClient({ url: server.url, token: await tokenWith(server, "custodian") });
  return (number: string, file: Uint8Array) =>
    custodian.erase(name, number, { paper: encodeHex(sha256(file)), order: "1".repeat(64), reason: "An order" });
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
});
