import assert from "node:assert/strict";
import { tmpdir } from "node:os";
import { test } from "node:test";
import { AttestryError } from "@attestry/core";
import type { Device } from "../device.ts";
import type { SourceChunk } from "../segmenter.ts";
import type { WatchedChunk } from "../sources/staleness.ts";
import { createInputWatch, type InputSettings } from "./input-watch.ts";
import { type HealthDeps, readHealth } from "./recorder-health.ts";

const status = {
  segments: 0,
  bytes: 0,
  gaps: 0,
  lastSegment: undefined,
  waiting: 30,
  waitedFor: 60,
  receiptLatencies: [],
};

/** Leaves out what this machine's disk has. */
function listProblems(deps: Partial<HealthDeps>): string[] {
  const quiet = { folder: tmpdir(), running: [], uploads: undefined, isDiskFull: false, clockError: () => 0 };
  return readHealth({ ...quiet, ...deps }).problems.filter((problem) => !problem.startsWith("The disk"));
}

test("a dock's signed files that no upload awaits are a problem", () => {
  const problemsWith = (notUploaded: number): string[] => {
    const files = { waiting: 0, passedOver: 0, alarms: [], notUploaded };
    const device = { status: () => ({ ...status, lastError: undefined }) };
    return listProblems({ running: [{ name: "dock", device, trouble: undefined, files }] });
  };
  assert.deepEqual(problemsWith(0), []);
  assert.match(problemsWith(2).join(), /^dock: Signed files that this recorder has not uploaded: 2\./);
});

const header: SourceChunk = { bytes: Buffer.from("header"), isHeader: true };
const picture: SourceChunk = { bytes: Buffer.from("fragment") };
const message: SourceChunk = { bytes: Buffer.from("{}\n") };
const retained: WatchedChunk = { ...message, staleness: { reason: "retained" } };

interface InputCase extends Partial<InputSettings> {
  /** Chunks, and the seconds that pass between them. */
  readonly steps: readonly (WatchedChunk | number)[];
  readonly contentType?: string;
  readonly hasEnded?: boolean;
  readonly isUnsigned?: boolean;
  readonly problem?: RegExp;
}

const inputCases: Readonly<Record<string, InputCase>> = {
  "pictures that keep coming": { steps: [header, picture, 30, picture, 30] },
  "a stream that has only a header": { steps: [31, header], problem: /no data has arrived in its first 31 s/ },
  "a piped video that stops": {
    source: "pipe",
    contentType: "video/mp4",
    steps: [header, picture, 31],
    problem: /no picture has arrived for 31 s/,
  },
  "a piped log that pauses": { source: "pipe", steps: [message, 600] },
  "pictures that are not signed": {
    steps: [header, picture, 20, picture, 20, picture],
    isUnsigned: true,
    problem: /input arrives, but no segment was signed for 38 s\. If "segment" is in bytes/,
  },
  "a feed that changes twice an hour, after a restart": {
    source: "messages",
    steps: [{ ...message, staleness: { reason: "repeat", ageMs: 600_000 } }, 1200],
  },
  "a feed that has only given errors": {
    source: "messages",
    steps: [121, { ...message, staleness: { reason: "error" } }],
    problem: /answers with an error/,
  },
  "a quiet topic with a retained message": { source: "messages", steps: [retained, 3600] },
  "a retained message at each connection": {
    source: "messages",
    steps: [retained, 3601, retained],
    problem: /no new data has arrived for 1 h/,
  },
  "long segments": { paceMs: 60_000, steps: [header, picture, 100] },
  "a topic that never delivers": { source: "messages", steps: [121], problem: /no message has arrived in its first/ },
  "a quiet topic": { source: "messages", steps: [message, 3600] },
  "a topic that has stopped": {
    source: "messages",
    steps: [message, 3601],
    problem: /no message has arrived for 1 h/,
  },
  "a topic that may pause": { source: "messages", maxSilenceMs: 86_400_000, steps: [7200] },
  "a pipe that ends with the shift": { source: "pipe", steps: [message, 40_000], hasEnded: true },
  "a pipe that ends after days": { source: "pipe", steps: [86_400, message], hasEnded: true, problem: /has ended/ },
  "an empty pipe": { source: "pipe", steps: [], hasEnded: true, problem: /has ended/ },
};

for (const [title, { steps, problem = /^$/, hasEnded, isUnsigned, contentType, ...settings }] of Object.entries(
  inputCases,
))
  test(`the health of ${title}`, async (t) => {
    let elapsedMs = 0;
    const input = createInputWatch({ source: "stream", paceMs: 2000, ...settings }, () => elapsedMs);
    async function* play(): AsyncGenerator<SourceChunk> {
      for (const step of steps)
        if (typeof step === "number") elapsedMs += step * 1000;
        else yield step;
    }
    const record: Device["record"] = async ({ chunks }) => void (await Array.fromAsync(chunks));
    const device = {
      record,
      status: () => ({ ...status, signedAtMs: isUnsigned ? 0 : elapsedMs }),
    } as unknown as Device;
    await input
      .watch(device)
      .record({ chunks: play(), contentType, segment: { unit: "seconds", size: 2000 } }, t.signal);
    if (hasEnded) input.end();
    assert.match(listProblems({ running: [{ name: "cam", device, input, trouble: undefined }] }).join(), problem);
  });

const refusal = new AttestryError("MALFORMED_REQUEST", "Status 413.");
const outage = new AttestryError("UNAVAILABLE_SERVER", "No answer.");

for (const [title, seconds, lastError, registrationError, isProblem] of [
  ["refused a moment ago", 60, refusal, undefined, false],
  ["refused for minutes", 180, refusal, undefined, true],
  ["refused in an enclave, whose files have no times", undefined, refusal, undefined, true],
  ["failing for a while, although segments are registered", 1000, outage, undefined, true],
  ["waiting in a garage without a connection", 40_000, outage, outage, false],
  ["waiting for its turn", 40_000, undefined, undefined, false],
  ["waiting for over a day", 90_000, undefined, undefined, true],
] as const)
  test(`an upload that is ${title} is ${isProblem ? "a" : "no"} problem`, () => {
    const oldestSinceMs = seconds === undefined ? undefined : Date.now() - seconds * 1000;
    const uploads = { waiting: () => ({ recordings: 1, bytes: 1, oldestSinceMs, lastError }) };
    const device = { status: () => ({ ...status, lastError: registrationError }) };
    assert.equal(
      listProblems({ uploads, running: [{ name: "cam", device, trouble: undefined }] }).length,
      Number(isProblem),
    );
  });
