/**
 * Runs `attestry record --config` in the test's process, on a fake clock. The notary and the feed are stand-ins that
 * need no socket, so that the test can tell when the recorder has nothing left to do.
 */
import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdirSync, writeFileSync } from "node:fs";
import { get } from "node:http";
import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import type { TestContext } from "node:test";
import { type MqttLibrary, noAttester, type RecorderConnection, type RecorderHealth } from "@attestry/agent";
import { encodeHex, parseStatement, sha256 } from "@attestry/core";
import type { DeviceReport } from "@attestry/core/client";
import { testLog, testSigner } from "../../../core/test-kit/log.ts";
import { temporaryFolder } from "../../../files/test-kit/folder.ts";
import { readRecorderSettings } from "../../src/recording/recorder-settings.ts";
import { runRecorder } from "../../src/recording/run-recorder.ts";
import type { Output } from "../../src/terminal/output.ts";

/** What staff see of the source. */
export interface Observation {
  readonly isGreen: boolean;
  readonly health: RecorderHealth;
  /** The last report to the notary, which `attestry devices` and the portal show. */
  readonly report: DeviceReport | undefined;
}

export interface Rig {
  /** The folder of `recorder.json`. */
  readonly home: string;
  readonly outFolder: string;
  /** For each digest of content that was registered, when that first happened. */
  readonly signedAtMs: ReadonlyMap<string, number>;
  readonly notes: readonly string[];
  /** Undefined while the recorder is stopped. */
  readonly startedAtMs: number | undefined;
  /** Answers the recorder's requests to `feedOrigin`. */
  answerFeed?: (signal: AbortSignal) => Promise<Response> | Response;
  start(source: object, mqtt?: MqttLibrary): Promise<void>;
  stop(): Promise<void>;
  observe(): Promise<Observation>;
}

export const feedOrigin = "http://feed.invalid";
const server = "http://notary.invalid";
export const stepSeconds = 10;
const emptyDigest = encodeHex(sha256(new Uint8Array()));

const neverNotified = new Int32Array(new SharedArrayBuffer(4));

/** Resolves when no file is being read or written, and no promise is about to settle. */
async function settle(): Promise<void> {
  for (let quietTurns = 0; quietTurns < 4;) {
    await new Promise(setImmediate);
    const isBusy = process.getActiveResourcesInfo().some((kind) => /Req/.test(kind));
    quietTurns = isBusy ? 0 : quietTurns + 1;
    // Timers are mocked. Without a pause, this loop would take the processor from the thread that it waits for.
    if (isBusy) Atomics.wait(neverNotified, 0, 0, 0.1);
  }
}

export interface Stage {
  /** Stops the previous rig's recorder. */
  createRig(): Promise<Rig>;
  pass(seconds: number): Promise<void>;
  /** Lets a few milliseconds pass, since the recorder pauses after each signature. */
  finishSigning(): Promise<void>;
}

export function createStage(t: TestContext): Stage {
  const root = temporaryFolder(t);
  let current: ReturnType<typeof createRig> | undefined;
  let rigCount = 0;

  t.mock.timers.enable({ apis: ["setTimeout", "Date"], now: Date.now() });
  syncBuiltinESMExports();
  const originals = [performance.now, AbortSignal.timeout, fetch] as const;
  performance.now = () => Date.now();
  AbortSignal.timeout = abortAfter;
  globalThis.fetch = async (url, init) => (current as ReturnType<typeof createRig>).answer(String(url), init ?? {});
  t.after(async () => {
    await current?.stop();
    [performance.now, AbortSignal.timeout, globalThis.fetch] = originals;
    t.mock.timers.reset();
    syncBuiltinESMExports();
  });

  async function tick(milliseconds: number): Promise<void> {
    await settle();
    t.mock.timers.tick(milliseconds);
    await settle();
  }

  return {
    async createRig() {
      await current?.stop();
      current = createRig(join(root, `story-${++rigCount}`), tick);
      return current;
    },
    async finishSigning() {
      for (let count = 0; count < 8; count++) await tick(1);
    },
    async pass(seconds) {
      for (let left = seconds; left > 0; left -= stepSeconds) await tick(1000 * Math.min(left, stepSeconds));
    },
  };
}

function abortAfter(milliseconds: number): AbortSignal {
  const controller = new AbortController();
  setTimeout(() => controller.abort(new DOMException("The time is up.", "TimeoutError")), milliseconds);
  return controller.signal;
}

function connectToLog(signedAtMs: Map<string, number>): RecorderConnection {
  const log = testLog("log.example.gov/1", Math.floor(Date.now() / 1000));
  const identity = { signer: testSigner(), issuer: "unit" };
  return {
    identity: () => identity,
    connect: async () => ({}) as never,
    newestCheckpoint: async () => undefined,
    countRecoveries: () => 0,
    clockError: () => 0,
    time: async () => undefined,
    register(statement) {
      const digest = encodeHex(parseStatement(statement).digest);
      if (digest !== emptyDigest && !signedAtMs.has(digest)) signedAtMs.set(digest, Date.now());
      return log.proof(log.append(statement));
    },
  };
}

async function getText(url: string): Promise<{ readonly status: number; readonly body: string }> {
  const [response] = await once(get(url), "response");
  return { status: response.statusCode, body: await text(response) };
}

function createRig(home: string, tick: (milliseconds: number) => Promise<void>) {
  mkdirSync(home);
  const signedAtMs = new Map<string, number>();
  const connection = connectToLog(signedAtMs);
  const notes: string[] = [];
  const output = { note: (note: string) => void notes.push(note), line() {}, printJson() {}, style: () => "" };
  const findHealthUrl = () => notes.findLast((note) => note.startsWith("Device status: "))?.split(" ")[2];
  let run: { readonly stop: AbortController; readonly ended: Promise<unknown> } | undefined;
  let report: DeviceReport | undefined;

  const rig = {
    home,
    outFolder: join(home, "out"),
    signedAtMs,
    notes,
    startedAtMs: undefined as number | undefined,
    answerFeed: (_signal: AbortSignal): Promise<Response> | Response => Response.error(),

    answer(url: string, { body, signal }: RequestInit): Promise<Response> | Response {
      if (url.startsWith(feedOrigin)) return rig.answerFeed(signal as AbortSignal);
      if (!url.startsWith(`${server}/v1/devices/report`)) return Response.json({ ids: [] });
      report = JSON.parse(Buffer.from(body as string).toString());
      return Response.json({});
    },

    async start(source: object, mqtt?: MqttLibrary): Promise<void> {
      const path = join(home, "recorder.json");
      const sources = [{ name: "unit", registerEvery: "segment", ...source }];
      writeFileSync(path, JSON.stringify({ out: "out", health: "0", sources }));
      mkdirSync(rig.outFolder, { recursive: true });

      const stop = new AbortController();
      const target = { server, data: join(home, "data"), tokenOptions: undefined, deviceToken: "token" };
      const deps = { ...target, attester: noAttester, ...(mqtt && { mqtt }) };
      notes.length = 0;
      const ended = runRecorder(readRecorderSettings(path), deps, connection, stop.signal, output as unknown as Output);
      [run, rig.startedAtMs] = [{ stop, ended }, Date.now()];
      while (findHealthUrl() === undefined) await Promise.race([ended, settle()]);
      await tick(1);
    },

    async stop(): Promise<void> {
      if (run === undefined) return;
      let hasEnded = false;
      const ended = run.ended.finally(() => {
        hasEnded = true;
      });
      run.stop.abort();
      [run, rig.startedAtMs] = [undefined, undefined];
      while (!hasEnded) await tick(100);
      await ended;
    },

    async observe(): Promise<Observation> {
      const { status, body } = await getText(`${findHealthUrl()}/health`);
      const health: RecorderHealth = JSON.parse(body);
      assert.equal(status === 200, health.problems.length === 0);

      const metrics = await getText(`${findHealthUrl()}/metrics`);
      const isRecording = metrics.body.includes('attestry_recorder_recording{source="unit"} 1');
      assert.equal(isRecording, health.sources[0]?.trouble === undefined);

      // The machine's own disk may be almost full.
      return { isGreen: !health.problems.some((problem) => problem.startsWith("unit")), health, report };
    },
  };
  return rig;
}
