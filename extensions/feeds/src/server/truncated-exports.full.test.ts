// An export that was cut short looks like an office that has withdrawn records.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type Rows, register, startRecorder } from "../../test-kit/server/publishing-office.ts";

const rowsOf = (length: number, row: Rows[string] = {}): Rows =>
  Object.fromEntries(Array.from({ length }, (_, index) => [index + 1, row]));

test("a truncated export", async (t) => {
  const { anybody, registrar, send, decideAll, listPublicImages } = await startRecorder(t);
  const whole = rowsOf(8);
  await send(whole);

  await t.test("takes no image away if it lacks much of a small register", async () => {
    assert.deepEqual(await send(rowsOf(2)), { unchanged: 2, alarming: 6 });
    assert.deepEqual(await send({ ...whole, ...rowsOf(6, { image: "" }) }), { unchanged: 2, alarming: 6 });
    assert.deepEqual(await send({ ...whole, ...rowsOf(6, { name: "" }) }), { unchanged: 2, alarming: 6 });
    assert.equal((await listPublicImages()).length, 8);
    await decideAll("rejected");
    await send({ ...whole, 1: { mark: "agrees again" } });
  });

  await t.test("takes a few away only until an export has them again", async () => {
    const damaged = {
      ...rowsOf(7),
      1: { image: "" },
      2: { name: "" },
      3: { image: "swapped" },
      4: { name: "OAK, BEN" },
    };
    await send(damaged);
    assert.deepEqual(await listPublicImages(), ["5", "6", "7"]);
    await send(whole);
    assert.deepEqual(await listPublicImages(), ["1", "2", "5", "6", "7", "8"]);
    assert.deepEqual(await anybody.standing(register, "8"), { record: "8" });
    const alarms = await registrar.listAlarms(register, { state: "open" });
    assert.deepEqual(Object.fromEntries(alarms.map(({ number, isRestored }) => [number, isRestored])), {
      1: true,
      2: true,
      3: undefined,
      4: undefined,
      8: true,
    });
    const vanished = alarms.find(({ number }) => number === "8") ?? assert.fail();
    await assert.rejects(registrar.decide(register, vanished.id, "accepted", "A slip"), /nothing to accept/);
  });

  await t.test("takes them away again if they are lost again, and a refused row brings none back", async () => {
    await send({ ...rowsOf(7), 9: {} });
    assert.equal((await send({ ...rowsOf(9), 8: { day: "no day" } })).refused, 1);
    assert.deepEqual(await listPublicImages(), ["1", "2", "5", "6", "7", "9"]);
  });
});

test("six rows that stay away after a truncated export belong only to their new group", async (t) => {
  const { registrar, send, decideAll } = await startRecorder(t);
  await send(rowsOf(26));
  await send(rowsOf(2));
  await send(rowsOf(20));
  assert.partialDeepStrictEqual(await registrar.listAlarms(register), [
    { count: 6, reviewCount: 6 },
    { count: 24, remainingCount: 0 },
  ]);

  await decideAll("rejected");
  assert.equal((await registrar.get(register)).rejectedRecords, 6);
});
