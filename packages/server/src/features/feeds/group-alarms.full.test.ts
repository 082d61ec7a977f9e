// What the public gets while one alarm stands for many records.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { type Rows, startRecorder } from "../../../test-kit/publishing-office.ts";
import { edit } from "../../../test-kit/tampering.ts";

const rowsOf = (rowOf: (number: number) => Rows[string]): Rows =>
  Object.fromEntries(Array.from({ length: 22 }, (_, index) => [index + 1, rowOf(index + 1)]));

test("a group keeps what the office withdraws under review", async (t) => {
  const { server, send, find, decideAll, listPublicImages } = await startRecorder(t);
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

  await t.test("until each differs no more, or has another alarm", async () => {
    await send({ ...blackedOut, 1: {}, 23: {} });
    assert.deepEqual(await listPublicImages(), ["1", "23"]);
    await decideAll("accepted");
    await send({ ...blackedOut, 1: {}, 23: {}, 24: {} });
    assert.deepEqual(await listPublicImages(), ["1", "23", "24"]);
    await decideAll("rejected");
    assert.equal((await listPublicImages()).length, 24);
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

test("a folder of images that is half copied takes none off the portal", async (t) => {
  const { send, listPublicImages } = await startRecorder(t);
  const whole: Rows = Object.fromEntries(Array.from({ length: 44 }, (_, index) => [index + 1, {}]));
  await send(whole);
  assert.equal((await send({ ...whole, ...rowsOf(() => ({ image: "" })) })).alarming, 22);
  assert.equal((await listPublicImages()).length, 44);
});
