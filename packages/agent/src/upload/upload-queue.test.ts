import assert from "node:assert/strict";
import { readdirSync, utimesSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { type TestContext, test } from "node:test";
import { setImmediate as flush } from "node:timers/promises";
import { AttestryError } from "@attestry/core";
import { temporaryFolder } from "../../../files/test-kit/folder.ts";
import type { Upload } from "../spool.ts";
import { createUploadQueue, type StoredState } from "./upload-queue.ts";

/** A queue over recordings `cam--1`, `cam--2`, …, oldest first, of which the local record says that all are stored. */
function setUp(t: TestContext, answers: readonly (() => Promise<StoredState>)[], quotaBytes?: number) {
  const folder = temporaryFolder(t);
  const uploads = answers.map((_, index): Upload => {
    const path = join(folder, `cam--${index + 1}`);
    writeFileSync(path, "0123456789");
    writeFileSync(`${path}.proof`, "proof");
    for (const file of [path, `${path}.proof`]) utimesSync(file, 1000 + index, 1000 + index);
    return { path, proof: `${path}.proof` };
  });
  const pending = new Map<string, Upload>();
  const keptCodes: string[] = [];
  const link: { refusal?: AttestryError | undefined } = {};
  const disk = { roomyAtCount: Number.POSITIVE_INFINITY };
  const source = {
    name: "cam",
    quotaBytes,
    isBehind: () => false,
    uploads: () => [...pending.values()],
    markAsUploaded: (path: string) => void pending.delete(path),
    uploadAgain: (upload: Upload) => void pending.set(upload.path, upload),
  };
  const queue = createUploadQueue({
    folder,
    sources: [source],
    stop: t.signal,
    isLowOnSpace: () => listKept().length > disk.roomyAtCount,
    target: {
      store: async () => link.refusal,
      has: () => true,
      ask: ({ path }) => (answers[uploads.findIndex((upload) => upload.path === path)] ?? assert.fail(path))(),
      evict: () => {},
    },
    onStored: () => {},
    onDropped: () => {},
    onKept: ({ code }) => void keptCodes.push(code),
    onProblem: () => {},
  });
  const listKept = (): string[] => readdirSync(folder).filter((name) => !name.endsWith(".proof"));
  return { queue, source, uploads, link, disk, keptCodes, listKept };
}

const answer = (state: StoredState) => async (): Promise<StoredState> => state;
const unreachable = (): Promise<StoredState> => Promise.reject(new AttestryError("UNAVAILABLE_SERVER"));

test("a full disk loses only what the notary has or has erased, and a lost recording is queued", async (t) => {
  const { queue, source, listKept } = setUp(t, (["lost", "unknown", "erased", "stored"] as const).map(answer));
  assert.equal(await queue.drop(), true);
  assert.deepEqual(listKept(), ["cam--1", "cam--2", "cam--4"]);
  assert.equal(await queue.drop(), true);
  assert.equal(await queue.drop(), false);
  assert.deepEqual(listKept(), ["cam--1", "cam--2"]);
  assert.deepEqual(
    source.uploads().map(({ path }) => basename(path)),
    ["cam--1"],
  );
});

test("neither a full disk nor the quota deletes anything while the notary is unreachable", async (t) => {
  const { queue, source, uploads, keptCodes, listKept } = setUp(t, [unreachable, unreachable], 5);
  assert.equal(await queue.drop(), false);
  source.uploadAgain(uploads[1] as Upload);
  await queue.settle();
  assert.deepEqual(listKept(), ["cam--1", "cam--2"]);
  assert.deepEqual(keptCodes, ["UNAVAILABLE_SERVER", "UNAVAILABLE_SERVER"]);
});

test("the quota deletes no more than it must", async (t) => {
  const { queue, source, uploads, listKept } = setUp(t, Array(3).fill(answer("stored")), 20);
  source.uploadAgain(uploads[2] as Upload);
  await queue.settle();
  assert.deepEqual(listKept(), ["cam--2", "cam--3"]);
});

test("a disk that is low on space gets room for the next time offline, but keeps what a restore may lose", async (t) => {
  const { queue, source, uploads, disk, listKept } = setUp(t, Array(3).fill(answer("stored")));
  const newest = uploads[2] as Upload;
  utimesSync(newest.path, new Date(), new Date());
  for (const [roomyAtCount, kept] of [
    [2, ["cam--2", "cam--3"]],
    [0, ["cam--3"]],
  ] as const) {
    disk.roomyAtCount = roomyAtCount;
    source.uploadAgain(newest);
    await queue.settle();
    assert.deepEqual(listKept(), kept);
  }
});

test("room is also made while a long recording grows, and nothing is uploaded", async (t) => {
  const { queue, disk, listKept } = setUp(t, Array(3).fill(answer("stored")));
  disk.roomyAtCount = 2;
  queue.wake();
  await flush();
  assert.deepEqual(listKept(), ["cam--2", "cam--3"]);
});

test("an upload that a full disk keeps in the queue is a problem, and is tried again", async (t) => {
  const { queue, source, uploads } = setUp(t, [answer("stored")]);
  const full = new AttestryError("UNAVAILABLE_STORAGE");
  t.mock.method(source, "markAsUploaded", () => assert.fail(full), { times: 1 });
  source.uploadAgain(uploads[0] as Upload);
  await queue.settle();
  assert.equal(queue.waiting().lastError, full);
  queue.retryNow();
  await queue.settle();
  assert.equal(queue.waiting().recordings, 0);
});

test("a notary that hangs holds up a full disk's recording only once, and its late answer makes room", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const late = Promise.withResolvers<StoredState>();
  const { queue, listKept } = setUp(t, [() => late.promise]);
  const first = queue.drop();
  t.mock.timers.tick(2000);
  assert.equal(await first, false);
  assert.equal(await queue.drop(), false);
  late.resolve("stored");
  await flush();
  assert.deepEqual(listKept(), []);
});

test("a refused upload shows its age and its error, until a retry succeeds", async (t) => {
  const { queue, source, uploads, link } = setUp(t, [answer("stored")]);
  link.refusal = new AttestryError("POLICY_TOO_LARGE");
  source.uploadAgain(uploads[0] as Upload);
  await queue.settle();
  assert.deepEqual(queue.waiting(), { recordings: 1, bytes: 10, oldestSinceMs: 1_000_000, lastError: link.refusal });
  link.refusal = undefined;
  queue.retryNow();
  await queue.settle();
  assert.deepEqual(queue.waiting(), { recordings: 0, bytes: 0, oldestSinceMs: undefined, lastError: undefined });
});

test("a replaced file is uploaded once it is back, and given up only after a month and a warning", async (t) => {
  let nowMs = 0;
  t.mock.method(performance, "now", () => nowMs);
  const { queue, source, uploads, link } = setUp(t, Array(3).fill(answer("stored")));
  const [old, returning, recent] = uploads as [Upload, Upload, Upload];
  utimesSync(recent.proof, new Date(), new Date());
  async function listWaitingAfter(ms: number): Promise<Upload[]> {
    await queue.settle();
    nowMs += ms;
    await queue.settle();
    return source.uploads();
  }
  const replaced = new AttestryError("VERIFY_DIGEST", undefined, { data: { fault: "replaced" } });
  link.refusal = replaced;
  for (const upload of uploads) source.uploadAgain(upload);
  assert.deepEqual(await listWaitingAfter(0), [old, returning, recent]);
  link.refusal = undefined;
  writeFileSync(returning.path, "its card is back");
  assert.deepEqual(await listWaitingAfter(5000), [old, recent]);
  link.refusal = replaced;
  assert.deepEqual(await listWaitingAfter(3600_000), [recent]);
  link.refusal = new AttestryError("VERIFY_DIGEST", undefined, { data: { fault: "superseded" } });
  assert.deepEqual(await listWaitingAfter(3600_000), []);
});
