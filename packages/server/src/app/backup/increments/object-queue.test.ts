import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { stub, testCases } from "../../../../test-kit/cases.ts";
import type { VaultObjectRow } from "../vault-objects.ts";
import { createObjectQueue } from "./object-queue.ts";
import type { ObjectTransfer } from "./object-transfer.ts";

type Result = Awaited<ReturnType<ObjectTransfer["copy"]>>;

const deed = stub<VaultObjectRow>({ id: "deed", segments: 1 });

function setUp(copy: ObjectTransfer["copy"], waitMs = 1) {
  const removed: string[] = [];
  return { removed, queue: createObjectQueue({ copy, remove: async ({ id }) => void removed.push(id) }, waitMs) };
}

const settled = { pending: [], removed: [], hasProblem: false };
testCases(
  "a stored file",
  async (results: (Result | "fails")[]) => {
    const answers = results.values();
    const { queue, removed } = setUp(async () => {
      const { value = "fails" } = answers.next();
      return value === "fails" ? Promise.reject(new Error("The disk is full.")) : value;
    });
    for (const round of results.keys()) await queue.copy(round === 0 ? [deed] : []);
    await setImmediate();
    return { pending: [...queue.listPending()], removed, hasProblem: queue.findProblem() !== undefined };
  },
  {
    arrives: [["stored"], settled],
    "that is missing stays a problem": [["missing", "stored"], { ...settled, hasProblem: true }],
    "that is damaged is a problem": [["damaged"], { ...settled, hasProblem: true }],
    "whose copy fails stays pending": [["fails"], { ...settled, pending: ["deed"], hasProblem: true }],
    "is tried again": [["fails", "stored"], settled],
    "that is erased on its way is removed, and has not arrived": [
      ["erased"],
      { ...settled, pending: ["deed"], removed: ["deed"] },
    ],
    "that was erased is settled by the next capture": [["erased", "stored"], { ...settled, removed: ["deed"] }],
  },
);

testCases(
  "an erasure ends the problem of a damaged file",
  async (erasedId: string) => {
    const { queue } = setUp(async () => "damaged");
    await queue.copy([deed]);
    await queue.remove([{ ...deed, id: erasedId }]);
    return queue.findProblem() === undefined;
  },
  { "if it is that file's": ["deed", true], "not if it is another's": ["other", false] },
);

testCases(
  "an increment waits no longer than its copies take",
  async (count: number) => {
    const { queue } = setUp(async () => "stored", 1000);
    const rows = Array.from({ length: count }, (_, index) => ({ ...deed, id: String(index) }));
    return Promise.race([queue.copy(rows).then(() => [...queue.listPending()]), setImmediate("still waiting")]);
  },
  { "for one file": [1, []], "for more files than workers": [20, []] },
);

test("an erased file is removed only after the write that is under way", async () => {
  const write = Promise.withResolvers<Result>();
  const { queue, removed } = setUp(() => write.promise);
  await queue.copy([deed]);
  await queue.remove([deed]);
  assert.equal(removed.length, 0);
  write.resolve("stored");
  await setImmediate();
  assert.deepEqual(removed, ["deed"]);
});

test("a paused queue removes nothing until the next capture", async () => {
  const { queue, removed } = setUp(async () => "stored");
  queue.pause();
  await queue.remove([deed]);
  assert.equal(removed.length, 0);
  await queue.copy([]);
  await setImmediate();
  assert.deepEqual(removed, ["deed"]);
});

test("a scan does not wait behind videos, and is copied once", async () => {
  const started: string[] = [];
  const { queue } = setUp(({ id }) => new Promise(() => started.push(id)));
  await queue.copy([5, 64, 65, 66, 67].map((segments) => ({ ...deed, id: `${segments} MiB`, segments })));
  await queue.copy([{ ...deed, segments: 4 }, deed]);
  assert.deepEqual(started, ["5 MiB", "64 MiB", "65 MiB", "66 MiB", "deed"]);
});

test("an erasure does not wait behind copies", async () => {
  const { queue, removed } = setUp(() => new Promise(() => {}));
  await queue.copy([..."123456"].map((id) => ({ ...deed, id })));
  await queue.remove([deed]);
  assert.deepEqual(removed, ["deed"]);
});
