import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as settle } from "node:timers/promises";
import { createKeyedLock, createLock } from "./lock.ts";

/** Tasks that run until the test ends them. */
function createTasks() {
  const running = new Map<string, PromiseWithResolvers<string>>();
  return {
    task: (name: string) => (): Promise<string> => {
      const task = Promise.withResolvers<string>();
      running.set(name, task);
      return task.promise.finally(() => running.delete(name));
    },
    succeed: (name: string) => running.get(name)?.resolve(name),
    fail: (name: string) => running.get(name)?.reject(new Error(name)),
    running: () => settle().then(() => [...running.keys()]),
  };
}

test("tasks run one at a time in order, and a failure reaches only its own caller", async () => {
  const { task, succeed, fail, running } = createTasks();
  const lock = createLock();
  const first = assert.rejects(lock.run(task("first")), /first/);
  const second = lock.run(task("second"));
  let isIdle = false;
  void lock.idle().then(() => {
    isIdle = true;
  });
  assert.deepEqual(await running(), ["first"]);
  fail("first");
  assert.deepEqual([await running(), isIdle], [["second"], false]);
  succeed("second");
  assert.deepEqual([await running(), isIdle, await second], [[], true, "second"]);
  await first;
});

test("a task waits for those that share a key with it, and for one that runs alone", async () => {
  const { task, succeed, fail, running } = createTasks();
  const lock = createKeyedLock();
  const results = [assert.rejects(lock.run(["a"], task("a"))), lock.run(["b"], task("b"))];
  results.push(lock.run(["a", "b"], task("ab")));
  assert.deepEqual(await running(), ["a", "b"]);
  fail("a");
  assert.deepEqual(await running(), ["b"]);
  // The end of the first task on a key must not free it while a later one is queued.
  results.push(lock.run(["a"], task("a again")), lock.runAlone(task("alone")), lock.run(["c"], task("c")));
  for (const name of ["b", "ab", "a again", "alone", "c"]) {
    assert.deepEqual(await running(), [name]);
    succeed(name);
  }
  await Promise.all(results);
});
