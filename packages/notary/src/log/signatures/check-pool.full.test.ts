import assert from "node:assert/strict";
import { once } from "node:events";
import { type TestContext, test } from "node:test";
import { Worker } from "node:worker_threads";
import { keyThumbprint, leafHash, parseStatement } from "@attestry/core";
import { createIssuer, refusal } from "../../../../server/test-kit/notary.ts";
import { lookUpKeys } from "../look-up-keys.ts";
import { type CheckOutcome, type CheckPool, createCheckPool } from "./check-pool.ts";
import {
  type CheckedStatement,
  checkStatement,
  checkStatements,
  createKnownKeys,
  type StatementCheckResult,
} from "./check-statement.ts";
import { decodeCheckJob, decodeCheckResults, encodeCheckJob, encodeCheckResults } from "./thread-messages.ts";

const issuers = [createIssuer("P-256"), createIssuer("P-384"), createIssuer("ed25519"), createIssuer("P-256")];
const [stranger] = issuers.slice(-1); // the pool never learns this key
const keys = issuers.slice(0, 3).map(({ signer: { publicKey } }) => [keyThumbprint(publicKey), publicKey] as const);

/** Samples that cycle through: valid, by an unknown key, with a wrong signature, and not a statement at all. */
async function makeSamples(count: number): Promise<Uint8Array[]> {
  return Promise.all(
    Array.from({ length: count }, async (_, at) => {
      const issuer = at % 4 === 1 ? stranger : issuers[at % 3];
      const bytes = (await issuer?.statement({ subject: `record ${at}` })) ?? new Uint8Array();
      if (at % 4 === 2) bytes[bytes.length - 1] = (bytes[bytes.length - 1] ?? 0) ^ 1;
      return at % 4 === 3 ? bytes.subarray(1) : bytes;
    }),
  );
}

const samples = await makeSamples(400);

function createPool(t: TestContext, threads?: number): CheckPool {
  const pool = createCheckPool(threads);
  t.after(() => pool.close());
  for (const [thumbprint, key] of keys) pool.addKey(thumbprint, key);
  return pool;
}

/** Asserts that `found` has the right results for `length` samples, starting at sample `first` and wrapping around. */
function assertChecked(found: readonly CheckOutcome[], length = samples.length, first = 0): void {
  assert.equal(found.length, length);
  for (const [i, one] of found.entries()) {
    const at = (first + i) % samples.length;
    if (at % 4 === 3) assert.ok("error" in one && refusal("MALFORMED_STATEMENT")(one.error));
    else assertStatement(one as CheckedStatement, samples[at] as Uint8Array, [true, undefined, false][at % 4]);
  }
}

function assertStatement(one: CheckedStatement, bytes: Uint8Array, isSigned: boolean | undefined): void {
  const statement = parseStatement(bytes);
  const { entry, issuer, issuedAt, algorithm, key } = statement;
  const expected = {
    entry,
    leafHash: leafHash(entry),
    issuedAt,
    lookUpKeys: lookUpKeys(statement),
    issuer,
    algorithm,
    key,
  };
  assert.deepEqual(one, { ...expected, chainId: "", isSigned, namesOtherFile: false });
}

test("messages to and from a thread are encoded without loss", async () => {
  assert.deepEqual(decodeCheckJob(encodeCheckJob({ keys, statements: samples })), { keys, statements: samples });
  const known = createKnownKeys();
  for (const [thumbprint, key] of keys) known.add(thumbprint, key);
  const checked = await checkStatements(samples, known);
  assertChecked(checked);
  const arrived = decodeCheckResults(encodeCheckResults(checked));
  assertChecked(arrived);
  const errors = (all: readonly StatementCheckResult[]): unknown[] =>
    all.map((one) => "error" in one && [one.error.code, one.error.message]);
  assert.deepEqual(errors(arrived), errors(checked));
});

test("a signature is left unchecked if the known key has another algorithm than the statement", async () => {
  const known = createKnownKeys();
  const [thumbprint] = keys[0] ?? [new Uint8Array()];
  known.add(thumbprint, keys[1]?.[1] as (typeof keys)[number][1]);
  assert.equal((await checkStatement(samples[0] as Uint8Array, known)).isSigned, undefined);
});

test("the oldest key leaves a full cache", () => {
  const known = createKnownKeys();
  const key = keys[0]?.[1] as (typeof keys)[number][1];
  const name = (at: number): Uint8Array => Uint8Array.of(at >> 8, at & 255);
  for (let at = 0; at <= 10_000; at++) known.add(name(at), key);
  assert.deepEqual([known.get(name(0)), known.get(name(1)), known.list().length], [undefined, key, 10_000]);
});

test("each statement gets its own answer, alone and in batches", async (t) => {
  const pool = createPool(t, 3);
  for (const [at, statement] of samples.slice(0, 8).entries()) assertChecked(await pool.check([statement]), 1, at);
  assertChecked(await pool.check(samples));
  assertChecked(await pool.check(samples));
});

test("an empty list is answered", async (t) => {
  assert.deepEqual(await createPool(t).check([]), []);
});

test("running threads get new keys", async (t) => {
  const pool = createPool(t, 2);
  await pool.check(samples);
  const statements = samples.filter((_, at) => at % 4 === 1);
  const key = stranger?.signer.publicKey as (typeof keys)[number][1];
  pool.addKey(keyThumbprint(key), key);
  const found = (await pool.check(statements)) as CheckedStatement[];
  assert.ok(found.every(({ isSigned }) => isSigned === true));
});

test("large batches do not block the event loop", async (t) => {
  const pool = createPool(t);
  const all = Array.from({ length: 3000 }, (_, at) => samples[at % samples.length] as Uint8Array);
  // Measured in processor time: on a busy machine a thread with work may wait to be scheduled, which is not idleness.
  const spent = ({ user, system }: NodeJS.CpuUsage): number => Math.round((user + system) / 1000);
  const [own, whole] = [process.threadCpuUsage(), process.cpuUsage()];
  const found = await pool.check(all);
  const [main, every] = [spent(process.threadCpuUsage(own)), spent(process.cpuUsage(whole))];
  assert.ok(2 * main < every, `the main thread worked for ${main} ms of ${every} ms`);
  assertChecked(found, all.length);
});

test("a few statements do not wait for the threads to start", async (t) => {
  const worker = new Worker(new URL("./worker.ts", import.meta.url)); // starts before the pool's threads
  t.after(() => worker.terminate());
  let isReady = false;
  const ready = once(worker, "message").then(() => {
    isReady = true;
  });
  assertChecked(await createPool(t, 2).check(samples.slice(0, 50)), 50);
  assert.equal(isReady, false);
  await ready;
});

test("closing a pool loses no pending check, and later checks are still answered", async (t) => {
  const pool = createPool(t, 2);
  const answers = Promise.all([pool.check(samples), pool.check(samples), pool.check(samples)]);
  await new Promise((resolve) => setImmediate(resolve)); // the threads have started and have work
  await pool.close();
  for (const answer of await answers) assertChecked(answer);
  assertChecked(await pool.check(samples));
});

test("if threads cannot start, the calling thread checks", async (t) => {
  assertChecked(await createPool(t, 0).check(samples));
});
