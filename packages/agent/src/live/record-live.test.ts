import assert from "node:assert/strict";
import { EventEmitter } from "node:events";
import { mkdir, open, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { encodeHex, type Recording, startOf } from "@attestry/core";
import { waitFor } from "@attestry/core/internal/every";
import { encodeBox } from "@attestry/core/internal/media";
import { temporaryFolder } from "../../../files/test-kit/folder.ts";
import { piecesOf } from "../../test-kit/device.ts";
import { type LiveFile, stageLive } from "../../test-kit/live.ts";
import { readHealth } from "../health/recorder-health.ts";
import type { SourceChunk } from "../segmenter.ts";
import { type MqttLibrary, type MqttSubscription, parseMqttAddress, readMqttMessages } from "../sources/mqtt.ts";
import { openSpool } from "../spool.ts";
import { splitLiveStream } from "./split-live-stream.ts";

const running = new AbortController().signal;
const segment = { unit: "seconds", size: 2000 } as const;
const until = async (isReached: () => boolean): Promise<void> =>
  assert.ok(await waitFor(async () => isReached(), 20_000, 10));
const chunkOf = (text: string): SourceChunk => ({ bytes: Buffer.from(text) });
const summaryOf = (files: readonly LiveFile[]): string[] => files.map(({ content, gaps }) => [content, ...gaps].join());

test("lines are dropped whole on a full disk, and a file ends between two lines", async (t) => {
  const { device, world, finish } = await stageLive(t);
  async function* arriving(): AsyncGenerator<SourceChunk> {
    for (const [second, text] of ["a1\nb", "1\nc", "1\nd", "1\ne", "1\nf", "1\n"].entries()) {
      Object.assign(world, { elapsedMs: 1000 * second, isFull: second === 1 || second === 2 });
      yield chunkOf(text);
    }
  }
  await device.record({ chunks: splitLiveStream(arriving()), segment, maxDurationMs: 4000 }, running);
  assert.deepEqual(summaryOf(await finish()), ["a1\nd1\n,disk-full 1-3", "e1\nf1\n"]);
});

test("a last line without a line feed is kept when the recorder is stopped", async (t) => {
  const { device, finish } = await stageLive(t);
  const stop = new AbortController();
  async function* arriving(): AsyncGenerator<SourceChunk> {
    yield chunkOf("first\nsecond");
    stop.abort();
  }
  await device.record({ chunks: splitLiveStream(arriving(), { stop: stop.signal }), segment }, stop.signal);
  assert.deepEqual(summaryOf(await finish()), ["first\nsecond"]);
});

test("a slow disk does not set the pace of messages, and a slow sender's are each synced", async (t) => {
  const { device, world, finish } = await stageLive(t);
  await using handle = await open(import.meta.filename);
  const datasync = t.mock.method(Object.getPrototypeOf(handle), "datasync", async () => {
    world.elapsedMs += 20;
  });
  const synced: boolean[] = [];
  async function* arriving(): AsyncGenerator<SourceChunk> {
    for (const pauseMs of [0, 200, 200, ...Array.from({ length: 100 }, () => 1)]) {
      world.elapsedMs += pauseMs;
      const count = datasync.mock.callCount();
      const acknowledge = (): void => void synced.push(datasync.mock.callCount() > count);
      yield { ...chunkOf("m\n"), delivery: { acknowledge, isWithdrawn: () => false } };
    }
  }
  await device.record({ chunks: arriving(), segment }, running);
  assert.deepEqual(synced.slice(0, 3), [true, true, true]);
  assert.ok(synced.length === 103 && datasync.mock.callCount() < 20, `${datasync.mock.callCount()} syncs`);
  await finish();
});

test("while no file can be created the recording goes on, and the next connection's file states the gap", async (t) => {
  const { device, world, finish } = await stageLive(t);
  async function* arriving(seconds: readonly number[]): AsyncGenerator<SourceChunk> {
    for (const second of seconds) {
      Object.assign(world, { elapsedMs: 1000 * second, isFull: second < 100 });
      yield chunkOf(`${second};`);
    }
  }
  await device.record({ chunks: arriving([0, 2, 4, 6]), segment }, running);
  assert.equal(Math.round(device.backlog().lostMs / 1000), 6);
  await device.record({ chunks: arriving([100]), segment }, running);
  assert.deepEqual([summaryOf(await finish()), device.backlog().lostMs], [["100;,disk-full -6-0"], 0]);
});

test("a spool that cannot be written does not end the recording", async (t) => {
  const { device, world, finish } = await stageLive(t);
  let refusals = 0;
  const { exec } = DatabaseSync.prototype;
  t.mock.method(DatabaseSync.prototype, "exec", function (this: DatabaseSync, sql: string) {
    if (world.isFull && /^BEGIN/i.test(sql)) throw new Error(`database or disk is full (${++refusals})`);
    return exec.call(this, sql);
  });
  async function* arriving(): AsyncGenerator<SourceChunk> {
    for (const second of [0, 1, 3, 5, 7, 9]) {
      Object.assign(world, { elapsedMs: 1000 * second, isFull: second > 1 && second < 9 });
      yield chunkOf(`${second};`);
    }
  }
  await device.record({ chunks: arriving(), segment, maxDurationMs: 4000 }, running);
  assert.deepEqual([summaryOf(await finish()), refusals > 0], [["0;1;,disk-full 3-5", "9;,disk-full -4-0"], true]);
});

test("an interrupted recording that cannot be ended is a problem, until another attempt ends it", async (t) => {
  const folder = temporaryFolder(t);
  const spool = openSpool(join(folder, ".cam.spool"));
  spool.addRecording({ path: join(folder, "cam-1"), subject: "cam-1", contentType: undefined });
  spool.close();
  await writeFile(join(folder, "cam-1"), "line\n");
  const { device, world, finish } = await stageLive(t, folder);
  const sources = [{ name: "cam", device, trouble: undefined }];
  const readProblems = (): string =>
    readHealth({
      folder,
      running: sources,
      uploads: undefined,
      isDiskFull: false,
      clockError: () => 0,
    }).problems.join();
  let commitsLeft = 1;
  const { exec } = DatabaseSync.prototype;
  t.mock.method(DatabaseSync.prototype, "exec", function (this: DatabaseSync, sql: string) {
    if (/^BEGIN/i.test(sql) && commitsLeft-- <= 0) throw new Error("database or disk is full");
    return exec.call(this, sql);
  });
  await assert.rejects(device.resume(), { code: "UNAVAILABLE_STORAGE" });
  assert.match(readProblems(), /cam: an interrupted recording has no proof yet/);
  [commitsLeft, world.elapsedMs] = [Number.POSITIVE_INFINITY, 600_000];
  await device.resume();
  assert.doesNotMatch(readProblems(), /interrupted/);
  assert.deepEqual(summaryOf(await finish()), ["line\n,interrupted 0-0"]);
});

test("an interrupted recording that stays unreadable keeps no later one from its proof", async (t) => {
  const folder = temporaryFolder(t);
  const spool = openSpool(join(folder, ".cam.spool"));
  for (const subject of [".cam-1", "cam-2"])
    spool.addRecording({ path: join(folder, subject), subject, contentType: undefined });
  spool.close();
  await mkdir(join(folder, ".cam-1"));
  await writeFile(join(folder, "cam-2"), "line\n");
  const { device, finish } = await stageLive(t, folder);
  await assert.rejects(device.resume(), /\.cam-1/);
  assert.deepEqual(summaryOf(await finish()), ["line\n,interrupted 0-0"]);
});

test("while an interrupted recording stays open, each later one still names the one before it", async (t) => {
  const other = await stageLive(t);
  await other.device.record({ chunks: [chunkOf("open;")], segment }, running);
  const [{ proof }] = (await other.finish()) as [LiveFile];
  const folder = temporaryFolder(t);
  const spool = openSpool(join(folder, ".cam.spool"));
  spool.addRecording({ path: join(folder, ".cam-1"), subject: ".cam-1", contentType: undefined });
  spool.close();
  const database = new DatabaseSync(join(folder, ".cam.spool"));
  database.prepare("UPDATE recording SET statement = ?").run(proof.statement.entry);
  database.close();
  let files: LiveFile[] = [];
  for (const second of [1, 2]) {
    const { device, world, finish } = await stageLive(t, folder);
    world.elapsedMs = 1000 * second;
    await device.record({ chunks: [chunkOf(`${second};`)], segment }, running);
    files = await finish();
  }
  assert.deepEqual(
    files.map((file) => encodeHex(startOf(file.proof.recording as Recording).previous as Uint8Array)),
    [proof, files[0]?.proof].map((earlier) => encodeHex(earlier?.statement.recording?.rootHash as Uint8Array)),
  );
});

test("a silent source's file is closed on time, and silence makes no further file", async (t) => {
  const { device, world, recorded, finish } = await stageLive(t);
  async function* arriving(): AsyncGenerator<SourceChunk> {
    yield chunkOf("first;");
    world.elapsedMs = 60_000;
    await until(() => recorded.length > 0);
    world.elapsedMs = 600_000;
    yield chunkOf("second;");
  }
  await device.record({ chunks: arriving(), segment, maxDurationMs: 60_000 }, running);
  assert.deepEqual(summaryOf(await finish()), ["first;,silence 0-60", "second;"]);
});

test("a camera that sends its header and no picture makes no file", async (t) => {
  const { device, finish } = await stageLive(t);
  const header = Buffer.concat([encodeBox("ftyp", new Uint8Array(8)), encodeBox("moov", encodeBox("mvex"))]);
  await device.record({ chunks: splitLiveStream(piecesOf(header, 100)), segment, contentType: "video/mp4" }, running);
  assert.deepEqual(await finish(), []);
});

/** A stand-in for the library's client. */
function createClient() {
  const client = Object.assign(new EventEmitter(), {
    handleMessage: (_message: unknown, _done: () => void): void => {},
    subscribeAsync: async () => [],
    endAsync: async () => {},
    stream: { destroy() {} },
  });
  const acknowledged: number[] = [];
  const connected = Promise.withResolvers<void>();
  const connect = (): typeof client => {
    connected.resolve();
    return client;
  };
  const send = (messageId: number, text: string, dup = false): void =>
    client.handleMessage({ topic: "bus", payload: text, messageId, dup }, () => acknowledged.push(messageId));
  return { client, acknowledged, send, connected: connected.promise, library: { connect } as unknown as MqttLibrary };
}

test("a message is acknowledged once it is written, and is neither lost nor repeated", async (t) => {
  const { device, world, finish } = await stageLive(t);
  const { client, acknowledged, send, connected, library } = createClient();
  const stop = new AbortController();
  const stored = JSON.stringify({ time: "before a crash", topic: "bus", text: "old", packet: 1 });
  const subscription = parseMqttAddress("mqtt://127.0.0.1/bus") as MqttSubscription;
  const chunks = readMqttMessages(library, subscription, "cam", stop.signal, () => {}, [stored]);
  const recording = device.record({ chunks, segment }, stop.signal);
  await connected;
  send(1, "old", true);
  send(2, "same");
  await until(() => acknowledged.length === 2);
  world.isFull = true;
  send(3, "same");
  await until(() => world.refusals > 0);
  assert.deepEqual(acknowledged, [1, 2]);
  client.emit("close");
  world.isFull = false;
  send(2, "same", true);
  send(3, "same", true);
  // The clock keeps running, since the recorder counts its pause from the moment at which it learns of the refusal.
  await until(() => {
    world.elapsedMs += 100;
    return acknowledged.length === 4;
  });
  stop.abort();
  await recording;
  const lines = (await finish()).flatMap(({ content }) => String(content).trim().split("\n"));
  assert.deepEqual(
    [lines.map((line) => JSON.parse(line).packet), acknowledged],
    [
      [2, 3],
      [1, 2, 2, 3],
    ],
  );
});

test("a percent sign in a password stands for itself, unless it begins an escape", () => {
  const passwords = ["100%", "a%zz", "a%40b", "%25", "ä%"].map(
    (text) => parseMqttAddress(`mqtt://bus:${text}@127.0.0.1/t`)?.password,
  );
  assert.deepEqual(passwords, ["100%", "a%zz", "a@b", "%", "ä%"]);
});
