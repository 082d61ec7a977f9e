/** Several processes write to one log, and are killed. */

import assert from "node:assert/strict";
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { test } from "node:test";
import { checkConsistency, checkInclusion, decodeHex, encodeHex } from "@attestry/core";
import { nodeOptions } from "../../../../../scripts/test/node-options.ts";
import { createLogReader } from "../../../../notary/src/log/log-reader.ts";
import type { LogStore } from "../../../../notary/src/log/store/log-store.ts";
import { checkWholeLog, readAll } from "../../../../notary/test-kit/log/check-whole-log.ts";
import { collectAudit, origin } from "../../../../notary/test-kit/log/sample-log.ts";
import { openLogAt } from "../../../../notary/test-kit/storage.ts";
import { postgresForTests } from "../../../../platform/test-kit/postgres/server.ts";

const postgres = postgresForTests();
const child = join(import.meta.dirname, "../../../../platform/test-kit/postgres/write-child.ts");

interface Answer {
  readonly index: number;
  readonly leafHash: string;
  readonly size: number;
  readonly isNew: boolean;
}

/** A writing process, and the answers and heads that it has printed. */
interface Writer {
  readonly process: ChildProcess;
  readonly answers: Answer[];
  readonly heads: { readonly size: number; readonly rootHash: string }[];
  /** The longest time between two of its answers, in milliseconds. */
  longestSilence(): number;
  errors: string;
}

/** A process that waits for a line of input before it opens the log. */
async function loadWriter(url: string, word: string): Promise<Writer> {
  const process_ = spawn(process.execPath, [...nodeOptions, child, url, word]);
  await once(process_.stdout, "data"); // the process has loaded
  let rest = "";
  let silence = 0;
  let last: number | undefined;
  const writer: Writer = { process: process_, answers: [], heads: [], longestSilence: () => silence, errors: "" };
  process_.stderr.on("data", (text) => {
    writer.errors += text;
  });
  process_.stdout.on("data", (text) => {
    const lines = (rest + text).split("\n");
    rest = lines.pop() ?? "";
    for (const line of lines) read(line, writer);
    const now = performance.now();
    silence = Math.max(silence, now - (last ?? now));
    last = now;
  });
  return writer;
}

function read(line: string, { answers, heads }: Writer): void {
  const [kind, first, hash = "", size, known] = line.split(" ");
  if (kind === "head") heads.push({ size: Number(first), rootHash: hash });
  else answers.push({ index: Number(first), leafHash: hash, size: Number(size), isNew: known === "new" });
}

async function untilAnswers(writer: Writer, count: number): Promise<void> {
  const wanted = writer.answers.length + count;
  while (writer.answers.length < wanted) {
    assert.equal(writer.process.exitCode, null, writer.errors);
    await once(writer.process.stdout as NonNullable<ChildProcess["stdout"]>, "data");
  }
}

async function kill(writer: Writer): Promise<void> {
  writer.process.kill("SIGKILL");
  await once(writer.process, "close");
}

async function end(writer: Writer): Promise<void> {
  writer.process.stdin?.end();
  const [code] = await once(writer.process, "close");
  assert.equal(code, 0, writer.errors);
}

/**
 * Checks that every answer is provable, each entry was reported as new only once, and all served heads belong to one
 * log.
 */
async function checkShared(store: LogStore, writers: readonly Writer[]): Promise<number> {
  const leaves = await checkWholeLog(store);
  assert.deepEqual((await collectAudit(store)).findings, []);
  const { heads } = await readAll(store);
  const newest = heads.at(-1);
  assert.ok(newest !== undefined);
  const reader = createLogReader(store);
  const rootAt = new Map(heads.map(({ size, rootHash }) => [size, encodeHex(rootHash)]));
  const answers = writers.flatMap((writer) => writer.answers);
  for (const { index, leafHash, size } of answers) {
    assert.equal(leaves[index], leafHash, `entry ${index}`);
    assert.ok(index < size && rootAt.has(size), `head ${size}`);
  }
  const paths = await reader.inclusionPaths(
    answers.map(({ index }) => index),
    newest.size,
  );
  for (const [at, { index, leafHash }] of answers.entries()) {
    const proof = {
      index,
      size: newest.size,
      leafHash: decodeHex(leafHash),
      path: paths[at] ?? [],
      root: newest.rootHash,
    };
    checkInclusion(proof);
  }
  const isNew = answers.filter((answer) => answer.isNew).map(({ index }) => index);
  assert.equal(new Set(isNew).size, isNew.length, "an entry was new twice");
  for (const { size, rootHash } of writers.flatMap((writer) => writer.heads)) assert.equal(rootAt.get(size), rootHash);
  for (const [at, head] of heads.slice(1).entries()) {
    const before = heads[at] ?? head;
    const path = await reader.consistencyPath(before.size, head.size);
    checkConsistency({ size1: before.size, root1: before.rootHash, size2: head.size, root2: head.rootHash, path });
  }
  return answers.length;
}

function openStore(url: string): Promise<LogStore> {
  return openLogAt(url, { readOnly: true, origin });
}

test("three processes share one log, and killing them in turn loses nothing", {
  skip: postgres.skip ?? false,
}, async (t) => {
  const url = await (await postgres.server()).createDatabase();
  // All processes are loaded first. Otherwise the log would grow while Node starts, and take longer to check.
  const all = await Promise.all(Array.from({ length: 9 }, (_, at) => loadWriter(url, `writer-${at}`)));
  for (const writer of all) t.after(() => writer.process.kill("SIGKILL"));
  const start = (at: number): Writer => {
    const writer = all[at] as Writer;
    writer.process.stdin?.write("\n");
    return writer;
  };
  const alive = [0, 1, 2].map(start);
  await Promise.all(alive.map((writer) => untilAnswers(writer, 30)));
  for (let life = 0; life < 6; life++) {
    const slot = life % 3;
    await kill(alive[slot] as Writer);
    const others = alive.filter((_, at) => at !== slot);
    await Promise.all(others.map((writer) => untilAnswers(writer, 50)));
    alive[slot] = start(3 + life);
    await untilAnswers(alive[slot], 30);
  }
  await Promise.all(alive.map((writer) => untilAnswers(writer, 100)));
  await Promise.all(alive.map(end));
  const store = await openStore(url);
  t.after(() => store.close());
  const count = await checkShared(store, all);
  const silence = Math.max(...all.map((writer) => writer.longestSilence()));
  t.diagnostic(
    `${count} acknowledged entries were there after 6 kills; nobody waited longer than ${Math.round(silence)} ms`,
  );
  assert.ok(silence < 60_000, "a dead process holds up the others");
});
