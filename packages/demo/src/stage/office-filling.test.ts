import assert from "node:assert/strict";
import { test } from "node:test";
import { createOfficeFilling } from "./office-filling.ts";

test("the office counts its tasks, and is filled only after the last", async () => {
  const office = createOfficeFilling();
  const seen: unknown[] = [];
  const note = (): void => void seen.push(office.getProgress());
  office.start(async () => [note, note], assert.fail);
  await office.waitUntilFilled();
  note();
  assert.deepEqual(seen, [
    { state: "filling", done: 0, total: 2 },
    { state: "filling", done: 1, total: 2 },
    { state: "filled" },
  ]);
});

test("a task's failure ends the filling, and reaches the terminal and whoever waits", async () => {
  const office = createOfficeFilling();
  const told: string[] = [];
  office.start(
    async () => [() => Promise.reject(new Error("The disk is full.")), () => void told.push("the next task ran")],
    ({ message }) => told.push(message),
  );
  await office.waitUntilIdle();
  assert.deepEqual(told, ["The disk is full."]);
  assert.deepEqual(office.getProgress(), { state: "failed", problem: "The disk is full." });
  await assert.rejects(office.waitUntilFilled(), /The disk is full/);
});

test("a stop lets the running task end, starts no other, and is no failure to report", async () => {
  const office = createOfficeFilling();
  const [started, released] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const events: string[] = [];
  async function slowTask(): Promise<void> {
    started.resolve();
    await released.promise;
    events.push("ended");
  }
  office.start(
    async () => [slowTask, () => void events.push("the next task ran")],
    () => events.push("reported"),
  );
  await started.promise;
  const stopping = office[Symbol.asyncDispose]().then(() => events.push("stopped"));
  released.resolve();
  await stopping;
  assert.deepEqual(events, ["ended", "stopped"]);
  await assert.rejects(office.waitUntilFilled(), /stopped before/);
});
