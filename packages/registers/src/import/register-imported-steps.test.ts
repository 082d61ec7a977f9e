import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { publicKey } from "@attestry/core";
import type { NotaryIssuer } from "../../../notary/src/access/notary-issuer.ts";
import type { ImportedStep } from "./import-step.ts";
import { registerImportedSteps } from "./register-imported-steps.ts";

const signer = {
  publicKey: publicKey("EdDSA", Uint8Array.of(0x58, ...new Array(31).fill(0x66))),
  sign: async () => new Uint8Array(64),
};

/** A transaction whose commits end when the test says so. */
function heldTransaction() {
  const commits: (PromiseWithResolvers<void> & { readonly numbers: string })[] = [];
  const tx: Parameters<typeof registerImportedSteps>[0] = {
    issuer: { signer } as unknown as NotaryIssuer,
    now: () => 0,
    registerSteps(steps) {
      const done = Promise.withResolvers<void>();
      commits.push({ ...done, numbers: `${steps[0]?.number}-${steps.at(-1)?.number}` });
      return done.promise;
    },
  };
  return { tx, commits, started: () => commits.map(({ numbers }) => numbers) };
}

async function* decided(
  count: number,
  { error, itemsByNumber = {} }: { error?: Error; itemsByNumber?: Record<number, string[]> } = {},
): AsyncGenerator<ImportedStep[]> {
  const opened = (number: number): ImportedStep => ({
    stepBytes: new Uint8Array(1),
    number,
    updatedRecords: [],
    secrets: [],
    sharedItems: itemsByNumber[number] ?? [],
  });
  for (let start = 0; start < count; start += 500) yield Array.from({ length: 500 }, (_, at) => opened(start + at + 1));
  if (error !== undefined) throw error;
}

/** A commit yields twice before it starts, and each yield takes at most a turn. */
async function hasEnded(work: Promise<void>): Promise<boolean> {
  const ended = Promise.allSettled([work]).then(() => true);
  for (let turn = 0; turn < 20; turn++) await setImmediate();
  return Promise.race([ended, setImmediate(false)]);
}

test("after a commit has failed no other starts, and the import ends only when the running ones have", async () => {
  const { tx, commits, started } = heldTransaction();
  const importing = registerImportedSteps(tx, "land", decided(6000));
  assert.equal(await hasEnded(importing), false);
  assert.deepEqual(started(), ["1-125", "126-250", "251-375"]);
  commits[0]?.reject(new Error("the disk is full"));
  commits[1]?.resolve();
  assert.equal(await hasEnded(importing), false);
  commits[2]?.resolve();
  await assert.rejects(importing, /the disk is full/);
  assert.equal(commits.length, 3);
});

test("commits start before later records are decided, and are awaited when deciding them fails", async () => {
  const { tx, commits, started } = heldTransaction();
  const importing = registerImportedSteps(tx, "land", decided(1500, { error: new Error("the thread has ended") }));
  for (let position = 0; !(await hasEnded(importing)); position++) commits[position]?.resolve();
  await assert.rejects(importing, /the thread has ended/);
  assert.deepEqual([commits.length, started().at(-1)], [8, "876-1000"]);
});

test("no record is registered unless it was announced", async () => {
  const { tx, commits, started } = heldTransaction();
  const announced: number[] = [];
  const importing = registerImportedSteps(tx, "land", decided(2500), async (count) => {
    if (announced.push(count) === 2) throw new Error("the log takes no entries");
  });
  for (let position = 0; !(await hasEnded(importing)); position++) commits[position]?.resolve();
  await assert.rejects(importing, /the log takes no entries/);
  assert.deepEqual([announced, started().at(-1)], [[1000, 1000], "876-1000"]);
});

test("a commit waits for a running one that changes the same item, and later ones do not overtake it", async () => {
  const { tx, commits, started } = heldTransaction();
  const importing = registerImportedSteps(
    tx,
    "land",
    decided(500, { itemsByNumber: { 1: ["a key"], 126: ["a key"] } }),
  );
  assert.equal(await hasEnded(importing), false);
  assert.deepEqual(started(), ["1-125"]);
  for (let position = 0; !(await hasEnded(importing)); position++) commits[position]?.resolve();
  assert.deepEqual(started(), ["1-125", "126-250", "251-375", "376-500"]);
});
