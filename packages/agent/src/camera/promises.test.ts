// "A recording plays for as long as it was filmed, or its verdict states the gap": docs/reference/promises.md.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { Recording } from "@attestry/core";
import * as fc from "fast-check";
import { defineEvent, testPromises } from "../../../core/test-kit/promises.ts";
import { readBeepTime, readPictureTimes, recordCamera } from "../../test-kit/play-camera.ts";
import { beepMsOf, type Incident, type Script, shotsOf } from "../../test-kit/scripted-camera.ts";
import { hasFfmpeg } from "../sources/ffmpeg.ts";

const skip = (await hasFfmpeg()) ? false : "ffmpeg is not installed";

/** The model is the script: what the camera filmed, and when. Each event extends it, and it is then recorded anew. */
interface World {
  script: Script;
  /** When the last incident was over. */
  calmAtMs: number;
}

/** The camera works well for this long at the start and at the end of a script. */
const calmMs = 8000;
const tenths = (min: number, max: number) => fc.integer({ min: 10 * min, max: 10 * max }).map((count) => 100 * count);
const afterMs = fc.oneof(tenths(4, 8), tenths(0, 3));
const hourMs = 3_600_000;

function endOf(incident: Incident | undefined): number {
  return incident === undefined ? 0 : incident.atMs + (incident.kind === "the clock is set" ? 0 : incident.ms);
}

function addIncident(world: World, incident: Incident): string {
  const { script } = world;
  world.calmAtMs = endOf(incident);
  if (incident.kind === "the camera hangs") world.calmAtMs += 2000; // only the pictures after it tell it from a stall
  const durationMs = 2000 * Math.ceil((world.calmAtMs + calmMs) / 2000);
  world.script = { ...script, durationMs, incidents: [...script.incidents, incident] };
  return `${script.format}${script.hasSound ? " with sound" : ""}: ${JSON.stringify(incident)}`;
}

const events = [
  defineEvent(
    2,
    { format: fc.constantFrom("H.264", "H.264 with B-frames", "MJPEG"), hasSound: fc.boolean() },
    (world: World, { format, hasSound }) => {
      world.script = { format, hasSound: hasSound && format !== "MJPEG", durationMs: calmMs, incidents: [] };
      world.calmAtMs = calmMs;
      return `the camera reconnects, and sends ${format}${world.script.hasSound ? " with sound" : ""}`;
    },
  ),
  defineEvent(
    4,
    {
      afterMs,
      size: fc.oneof(fc.constantFrom(hourMs, 5000, 1000, 5 * hourMs), tenths(0.1, 30)),
      sign: fc.constantFrom(-1, 1),
      shownIn: fc.constantFrom("sender reports", "time stamps"),
    },
    (world: World, { afterMs, size, sign, shownIn }) =>
      addIncident(world, { kind: "the clock is set", atMs: world.calmAtMs + afterMs, ms: sign * size, shownIn }),
  ),
  defineEvent(2, { afterMs, ms: tenths(0.2, 12) }, (world: World, { afterMs, ms }) =>
    addIncident(world, { kind: "the network stalls", atMs: world.calmAtMs + afterMs, ms }),
  ),
  defineEvent(2, { afterMs, ms: tenths(4, 15) }, (world: World, { afterMs, ms }) =>
    addIncident(world, { kind: "the network loses everything", atMs: world.calmAtMs + afterMs, ms }),
  ),
  defineEvent(1, { afterMs, ms: tenths(4, 15) }, (world: World, { afterMs, ms }) =>
    addIncident(world, { kind: "the camera hangs", atMs: world.calmAtMs + afterMs, ms }),
  ),
  defineEvent(1, { afterMs, ms: tenths(8, 15) }, (world: World, { afterMs, ms }) =>
    addIncident(world, { kind: "the picture stops", atMs: world.calmAtMs + afterMs, ms }),
  ),
];

/** Next to an outage or a stall, the size of a step of the clock is known only to 3 seconds. The manual states this limit. */
function hasStepNearOutage({ incidents }: Script): boolean {
  const steps = incidents.filter(({ kind }) => kind === "the clock is set");
  const others = incidents.filter(({ kind }) => kind !== "the clock is set");
  return steps.some(({ atMs }) => others.some((other) => atMs > other.atMs - 2000 && atMs < endOf(other) + 2000));
}

async function checkPromises(t: TestContext, script: Script): Promise<void> {
  const [file, ...others] = await recordCamera(t, script);
  assert.ok(file !== undefined && others.length === 0, "one connection makes one file");
  const filmed = shotsOf(script).flatMap(({ isPicture, filmedMs }) => (isPicture ? filmedMs : []));
  const shown = readPictureTimes(file.path);
  assert.equal(shown.length, filmed.length, "every picture is kept");

  // A step of less than a second cannot be told from a camera's ordinary corrections.
  const smallSteps = script.incidents.filter(({ kind, ms }) => kind === "the clock is set" && Math.abs(ms) < 1000);
  const unclearMs = hasStepNearOutage(script) ? 3000 : 0;
  const toleranceMs =
    smallSteps.reduce((sum, { ms }) => sum + Math.abs(ms), 100 + 200 * script.incidents.length) + unclearMs;
  // ffmpeg loses the time stamp of a connection's first picture, so times count from the second.
  const startMs = (shown[1] as number) - (filmed[1] as number);
  const errors = shown.map((timeMs, index) => (index === 0 ? 0 : timeMs - startMs - (filmed[index] as number)));
  const wrong = errors.flatMap((error, index) => (Math.abs(error) > toleranceMs ? index : []));
  // ffmpeg holds up to three pictures back. If no time stamp shows an outage, these are shown at its end.
  const causes = script.incidents.filter(({ kind }) => kind !== "the network stalls");
  const outages = causes.filter(({ kind }) => kind !== "the clock is set");
  const unstamped = outages.filter(({ kind }) => kind === "the camera hangs" || script.format === "MJPEG");
  // A few pictures between two incidents that follow each other closely could belong to either side.
  const closeCount = script.incidents.filter(
    ({ atMs }, index) => atMs - endOf(script.incidents[index - 1]) < 3000,
  ).length;
  const examples = wrong.slice(0, 4).map((index) => `filmed at ${filmed[index]} ms, shown at ${shown[index]} ms`);
  assert.ok(
    wrong.length <= 3 * unstamped.length + (unclearMs > 0 ? 10 : 5) * closeCount,
    `${wrong.length} pictures are at a wrong time: ${examples.join("; ")}`,
  );

  const jerks = errors.filter((error, index) => Math.abs(error - (errors[index - 1] ?? error)) > 30);
  assert.ok(jerks.length <= 3 * (causes.length + closeCount), `the picture jerks ${jerks.length} times`);

  if (script.hasSound) {
    const skewMs = readBeepTime(file.path) - (shown[filmed.indexOf(beepMsOf(script))] as number);
    assert.ok(Math.abs(skewMs) < 80 + unclearMs, `the sound is ${skewMs} ms out of sync`);
  }

  const stated = file.gaps.map((gap) => gap.match(/\d+/g)?.map(Number) as [number, number]);
  const statedMs = stated.reduce((sum, [from, to]) => sum + 1000 * (to - from), 0);
  const missingMs = outages.reduce((sum, { ms }) => sum + ms, 0);
  assert.ok(
    Math.abs(statedMs - missingMs) <= (1000 + toleranceMs) * outages.length,
    `${missingMs} ms have no picture, and the verdict states: ${file.gaps.join(", ")}`,
  );

  if (script.incidents.length === 1 && script.incidents[0]?.kind === "the network loses everything")
    assert.doesNotMatch(file.gaps.join(), /no-picture/, "the verdict says that the sound went on");

  const segments = (file.proof.recording as Recording).marks.filter(({ mark }) => mark.kind === "segment");
  assert.ok(segments.length >= (script.durationMs - missingMs) / 3000, `only ${segments.length} segments are signed`);
}

test("a camera's recording plays as it was filmed", { skip }, (t) =>
  testPromises<World>({
    events,
    startStory: () => ({
      script: { format: "H.264 with B-frames", hasSound: true, durationMs: calmMs, incidents: [] },
      calmAtMs: calmMs,
    }),
    checkPromises: ({ script }) => checkPromises(t, script),
    stories: 120,
    maxEvents: 6,
  }),
);

test("a step of the clock that one track shows long before the other keeps sound and picture in sync", { skip }, (t) =>
  checkPromises(t, {
    format: "H.264 with B-frames",
    hasSound: true,
    durationMs: 20_000,
    incidents: [{ kind: "the clock is set", atMs: 10_400, ms: -900, shownIn: "sender reports" }],
  }),
);

test("the sound follows the picture through two quick steps of the clock", { skip }, (t) =>
  checkPromises(t, {
    format: "H.264 with B-frames",
    hasSound: true,
    durationMs: 20_000,
    incidents: [
      { kind: "the clock is set", atMs: 10_100, ms: -900, shownIn: "time stamps" },
      { kind: "the clock is set", atMs: 10_300, ms: 3500, shownIn: "time stamps" },
    ],
  }),
);

test("the sound stays in sync if the picture stops soon after a step of the clock", { skip }, (t) =>
  checkPromises(t, {
    format: "H.264",
    hasSound: true,
    durationMs: 36_000,
    incidents: [
      { kind: "the clock is set", atMs: 12_100, ms: 1000, shownIn: "sender reports" },
      { kind: "the picture stops", atMs: 14_100, ms: 12_000 },
    ],
  }),
);

test("a gap includes the time that the camera hangs after an outage", { skip }, (t) =>
  checkPromises(t, {
    format: "H.264",
    hasSound: true,
    durationMs: 42_000,
    incidents: [
      { kind: "the network loses everything", atMs: 8400, ms: 12_000 },
      { kind: "the camera hangs", atMs: 20_400, ms: 11_200 },
    ],
  }),
);

test("the frames that ffmpeg held back before an outage stay before the outage", { skip }, (t) =>
  checkPromises(t, {
    format: "H.264 with B-frames",
    hasSound: true,
    durationMs: 32_000,
    incidents: [{ kind: "the network loses everything", atMs: 15_200, ms: 8400 }],
  }),
);

test("a stall right after two outages keeps sound and picture in sync", { skip }, (t) =>
  checkPromises(t, {
    format: "H.264 with B-frames",
    hasSound: true,
    durationMs: 62_000,
    incidents: [
      { kind: "the network loses everything", atMs: 14_200, ms: 15_000 },
      { kind: "the network loses everything", atMs: 29_500, ms: 13_800 },
      { kind: "the network stalls", atMs: 44_000, ms: 8800 },
    ],
  }),
);

test("the sound stays in sync if it shows a step of the clock only after a stall", { skip }, (t) =>
  checkPromises(t, {
    format: "H.264 with B-frames",
    hasSound: true,
    durationMs: 26_000,
    incidents: [
      { kind: "the clock is set", atMs: 12_000, ms: -5000, shownIn: "sender reports" },
      { kind: "the network stalls", atMs: 12_400, ms: 5400 },
    ],
  }),
);

test("the pictures after a hang are live, although the hang follows an outage closely", { skip }, (t) =>
  checkPromises(t, {
    format: "H.264 with B-frames",
    hasSound: true,
    durationMs: 32_000,
    incidents: [
      { kind: "the network loses everything", atMs: 12_600, ms: 4000 },
      { kind: "the camera hangs", atMs: 17_000, ms: 4000 },
    ],
  }),
);

test("an MJPEG camera plays at its own even pace, although the network stalls", { skip }, (t) =>
  checkPromises(t, {
    format: "MJPEG",
    hasSound: false,
    durationMs: 20_000,
    incidents: [400, 1500, 4000].map((ms, index) => ({ kind: "the network stalls", atMs: 4000 * (index + 1), ms })),
  }),
);
