// The promises about a recorder's sources (docs/reference/promises.md), tried on random stories of a feed, a broker
// and a dock.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { mkdirSync, readdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";
import * as fc from "fast-check";
import { createMockBroker, type MockBroker, matchesFilter } from "../../../agent/test-kit/mock-broker.ts";
import { anyOne, defineEvent, oneIn, pick, testPromises } from "../../../core/test-kit/promises.ts";
import { framesOf, videoOf } from "../../../core/test-kit/video.ts";
import { createStage, feedOrigin, type Rig, type Stage, stepSeconds } from "../../test-kit/recording/recorder-rig.ts";
import { readProof } from "../files/read-proof.ts";

interface World {
  readonly stage: Stage;
  readonly rig: Rig;
}

const maxSilenceSeconds = 60;
/** The recorder reports to the notary once a minute. */
const reportSeconds = 60 + stepSeconds;
const secondsSince = (timeMs: number): number => (Date.now() - timeMs) / 1000;

const timePasses = defineEvent(4, { seconds: fc.constantFrom(20, 50, 160) }, async ({ stage }: World, { seconds }) => {
  await stage.pass(seconds);
  return `${seconds} s pass`;
});

/** The names of the live recordings, oldest first. */
const listRecordings = ({ outFolder }: Rig): string[] =>
  readdirSync(outFolder)
    .filter((name) => name.startsWith("unit-") && !name.endsWith(".proof"))
    .map((name) => name.replace(/Z(?!-)/, "Z-1"))
    .sort()
    .map((name) => join(outFolder, name.replace("Z-1", "Z")));

const readRecorded = (rig: Rig): string =>
  listRecordings(rig)
    .map((path) => readFileSync(path, "utf8"))
    .join("");

/** @param silentSeconds the time since the source delivered new data that was signed */
async function checkGreenOnlyIfDelivering({ rig }: World, silentSeconds: number, mustBeGreen: boolean): Promise<void> {
  const { isGreen, health, report } = await rig.observe();
  const overdueSeconds = silentSeconds - maxSilenceSeconds - 2 * stepSeconds;
  if (overdueSeconds > 0) assert.ok(!isGreen, "the source is green, but no new data was signed lately");
  if (overdueSeconds > reportSeconds && secondsSince(rig.startedAtMs as number) > reportSeconds)
    assert.equal(report?.recording, 0, "the notary is told that a silent source records");
  if (mustBeGreen) assert.ok(isGreen, `a working source is not green: ${health.problems}`);
}

// A feed

const pollSeconds = 20;
const errorAnswers = {
  "a JSON error": () => new Response('{"error":"API key expired"}'),
  "a JSON error with the time": () => Response.json({ error: { code: 429, message: "Slow down" }, time: Date.now() }),
  "a JSON error with a request ID": () => Response.json({ status: "error", requestId: `r${Date.now()}` }),
  "a line of text about an error": () => new Response(`Error: no database (request ${Date.now()})`),
  "an HTML page": () => new Response(`<!DOCTYPE html><title>Sign in</title><p>Ray ID ${Date.now()}`),
  "status 503": () => new Response("busy", { status: 503 }),
};
const behaviors = ["new answers", "its last answer", "old answers in turn", "nothing"] as const;
type Behavior = (typeof behaviors)[number] | keyof typeof errorAnswers;

interface FeedWorld extends World {
  source: { readonly source: string; readonly allowRepeats?: boolean };
  behavior: Behavior;
  /** Each answer with data, in order, including the repeated ones. */
  readonly answers: string[];
  newAtMs: number;
  /** Whether the feed has failed since its last answer with data. */
  hasFailed: boolean;
  outageCount: number;
}

async function answerFeed(world: FeedWorld, signal: AbortSignal): Promise<Response> {
  const { behavior, answers } = world;
  if (behavior === "nothing" || behavior === "status 503") world.hasFailed = true;
  if (behavior === "nothing") throw await once(signal, "abort").then(() => signal.reason);
  if (behavior in errorAnswers) return errorAnswers[behavior as keyof typeof errorAnswers]();

  const position = JSON.stringify({ bus: 9, mile: answers.length, error: null });
  const oldAnswer = behavior === "its last answer" ? answers.at(-1) : pick(new Set(answers), answers.length % 3);
  const answer = behavior === "new answers" ? position : (oldAnswer as string);
  if (!answers.includes(answer) || world.source.allowRepeats) world.newAtMs = Date.now();
  if (world.hasFailed) world.outageCount += 1;
  world.hasFailed = false;
  answers.push(answer);
  return new Response(answer);
}

async function startFeed(world: FeedWorld): Promise<void> {
  Object.assign(world, { hasFailed: false, outageCount: 0 });
  await world.rig.start({ ...world.source, every: `${pollSeconds}s`, maxSilence: `${maxSilenceSeconds}s` });
  await world.stage.pass(pollSeconds + stepSeconds);
}

const anyBehavior = fc.constantFrom<Behavior>(...behaviors, ...behaviors, ...(Object.keys(errorAnswers) as Behavior[]));
const feedEvents = [
  timePasses,
  defineEvent(5, { behavior: anyBehavior }, async (world: FeedWorld, { behavior }) => {
    world.behavior = behavior;
    await world.stage.pass(2 * pollSeconds);
    return `the feed gives ${behavior}`;
  }),
  defineEvent(2, {}, async (world: FeedWorld) => {
    await world.rig.stop();
    const wasFailing = world.behavior === "nothing" || world.behavior in errorAnswers;
    await startFeed(world);
    // An outage before a recording's first answer is no gap in that recording.
    if (wasFailing) world.outageCount = Number.NEGATIVE_INFINITY;
    return "the recorder restarts";
  }),
];

async function checkFeed(world: FeedWorld): Promise<void> {
  const { rig, behavior, answers } = world;
  const isWorking = behavior === "new answers" || (world.source.allowRepeats && /answer/.test(behavior));
  await checkGreenOnlyIfDelivering(world, secondsSince(world.newAtMs), isWorking === true);

  assert.deepEqual(readRecorded(rig).match(/\{"bus".*?\}/g), answers, "an answer with data is not recorded");
  const gapCount = (await rig.observe()).health.sources[0]?.gaps ?? 0;
  assert.ok(gapCount >= world.outageCount, "an outage left no gap");
}

for (const [title, settings] of [
  ["a feed is green only while it gives new answers", {}],
  ["a sensor that may repeat its value is green only while it answers with data", { allowRepeats: true }],
] as const)
  test(title, (t) => {
    const stage = createStage(t);
    let storyCount = 0;
    return testPromises<FeedWorld>({
      events: feedEvents,
      async startStory() {
        const source = { source: `${feedOrigin}/${++storyCount % 2 === 0 ? "buses.json" : "buses"}`, ...settings };
        const model = { source, answers: [], newAtMs: 0, hasFailed: false, outageCount: 0 };
        const world: FeedWorld = { ...model, stage, rig: await stage.createRig(), behavior: "new answers" };
        world.rig.answerFeed = (signal) => answerFeed(world, signal);
        await startFeed(world);
        return world;
      },
      checkPromises: checkFeed,
      stories: "allowRepeats" in settings ? 200 : 500,
      maxEvents: 16,
    });
  });

// A broker

const filters = ["bus/9/#", "bus/#", "bus/+/gps", "bus/12/#", "bus/9/gps", "$share/depot/bus/#"];
const topics = ["bus/9/gps", "bus/9/riders", "bus/12/gps", "bus/9"];

interface BrokerWorld extends World {
  readonly broker: MockBroker;
  /** What version 0.6.0 had subscribed to before the story. */
  readonly leftover: string | undefined;
  filter: string;
  segment: string;
  /** Whether the broker has the subscription to `filter`, so that it must queue messages. */
  isSubscribed: boolean;
  /** Messages that were published since the recorder was last running. `isOwed`: the broker had to keep it. */
  waiting: { readonly topic: string; readonly text: string; isOwed: boolean }[];
  lineCount: number;
  messageCount: number;
}

async function startSubscriber(world: BrokerWorld): Promise<void> {
  const { filter, segment, broker } = world;
  const source = { source: `mqtt://broker.invalid/${filter}`, segment, maxSilence: `${maxSilenceSeconds}s` };
  await world.rig.start(source, broker.library);
  await world.stage.pass(stepSeconds);
  world.isSubscribed = true;
}

const anyMessage = fc.record({ topic: fc.constantFrom(...topics), isRepeated: oneIn(3) });
const brokerEvents = [
  timePasses,
  defineEvent(
    8,
    { messages: fc.array(anyMessage, { minLength: 1, maxLength: 4 }) },
    async (world: BrokerWorld, { messages }) => {
      for (const { topic, isRepeated } of messages) {
        const text = `${isRepeated ? world.messageCount : ++world.messageCount}`;
        world.waiting.push({ topic, text, isOwed: world.isSubscribed && matchesFilter(world.filter, topic) });
        world.broker.publish(topic, text);
      }
      await world.stage.pass(2 * stepSeconds);
      return `published: ${world.waiting.slice(-messages.length).map(({ topic, text }) => `${topic} ${text}`)}`;
    },
  ),
  defineEvent(2, {}, async ({ rig }: BrokerWorld) => {
    if (rig.startedAtMs === undefined) return undefined;
    await rig.stop();
    return "the recorder stops";
  }),
  defineEvent(
    5,
    { filter: fc.option(fc.constantFrom(...filters)), isInBytes: oneIn(5) },
    async (world: BrokerWorld, chosen) => {
      await world.rig.stop();
      world.filter = chosen.filter ?? world.filter;
      world.segment = chosen.isInBytes ? "64k" : "2s";
      await startSubscriber(world);
      return `the recorder starts with ${world.filter}, in segments of ${world.segment}`;
    },
  ),
  defineEvent(1, { keepsSession: fc.boolean() }, async (world: BrokerWorld, { keepsSession }) => {
    world.broker.restart(keepsSession);
    if (!keepsSession) [world.waiting, world.isSubscribed] = [[], world.rig.startedAtMs !== undefined];
    await world.stage.pass(stepSeconds);
    return `the broker restarts ${keepsSession ? "with" : "without"} its sessions`;
  }),
];

async function checkBroker(world: BrokerWorld): Promise<void> {
  const { rig, filter, broker } = world;
  if (rig.startedAtMs === undefined) return;
  const lines = readRecorded(rig).split("\n").slice(world.lineCount, -1);
  const recorded = lines.map((line): { topic: string; text: string } => JSON.parse(line));
  const published = world.waiting.filter(({ topic }) => matchesFilter(filter, topic));
  [world.lineCount, world.waiting] = [world.lineCount + lines.length, []];

  for (const { topic } of recorded) assert.ok(matchesFilter(filter, topic), "another topic is signed");
  for (const message of [...recorded, ...published]) {
    const count = (list: typeof recorded) =>
      list.filter(({ topic, text }) => topic === message.topic && text === message.text).length;
    assert.ok(count(recorded) <= count(published), "a message is signed twice");
    assert.ok(count(recorded) >= count(published.filter(({ isOwed }) => isOwed)), "a message is lost");
  }

  const stale = [...broker.subscriptions.keys()].filter((other) => other !== filter && other !== world.leftover);
  assert.deepEqual(stale, [], "an earlier topic stays subscribed");

  const silentSeconds = secondsSince(Math.max(rig.startedAtMs, ...rig.signedAtMs.values()));
  await checkGreenOnlyIfDelivering(world, silentSeconds, recorded.length > 0 && world.segment === "2s");
}

test("only the configured topic is signed, once, and it is green only while messages get signed", (t) => {
  const stage = createStage(t);
  let storyCount = 0;
  return testPromises<BrokerWorld>({
    events: brokerEvents,
    async startStory() {
      const number = storyCount++;
      const broker = createMockBroker({ version: number % 5 === 4 ? 4 : 5, isNewestFirst: number % 2 === 0 });
      const leftover = filters[number % 7];
      if (leftover !== undefined) broker.subscriptions.set(leftover, undefined);
      const model = { filter: leftover ?? "bus/9/#", isSubscribed: leftover !== undefined, segment: "2s", waiting: [] };
      return { ...model, stage, rig: await stage.createRig(), broker, leftover, lineCount: 0, messageCount: 0 };
    },
    checkPromises: checkBroker,
    stories: 800,
    maxEvents: 24,
  });
});

// A dock

const videos = {
  "A.MP4": videoOf(framesOf(4, 1)),
  "B.MP4": readFileSync(new URL("../../../demo/samples/second-camera.mp4", import.meta.url)),
  "C.TS": videoOf(framesOf(4, 2), "transport"),
};
/** A stalled copy is signed after two minutes. */
const stallSeconds = 120 + 3 * stepSeconds;

interface DockedFile {
  readonly name: string;
  readonly original: Uint8Array;
  readonly bytes: Uint8Array;
  /** Whether the same bytes had a proof under this name before they were copied again. */
  readonly wasProven: boolean;
  /** When it was written, or when the recorder started, whichever is later. */
  seenAtMs: number;
  /** The most files in the dock since this one was copied. A stalled copy delays the others, even if it is removed later. */
  maxFileCount: number;
}

interface DockWorld extends World {
  readonly files: Map<string, DockedFile>;
}

const isWhole = ({ bytes, original }: DockedFile): boolean => Buffer.compare(bytes, original) === 0;
const hashOf = (bytes: Uint8Array): string => createHash("sha256").update(bytes).digest("hex");

async function copyToDock(world: DockWorld, name: string, original: Uint8Array, bytes: Uint8Array): Promise<void> {
  const path = join(world.rig.home, "dock", name);
  const file = {
    name,
    original,
    bytes,
    wasProven: listProven(world.rig, name).includes(hashOf(bytes)),
    seenAtMs: Date.now(),
    maxFileCount: 1,
  };
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, bytes);
  if (isWhole(file)) utimesSync(path, 1e9, 1e9); // as cp -p does at its end
  world.files.set(name, file);
  for (const other of world.files.values()) other.maxFileCount = Math.max(other.maxFileCount, world.files.size);
  await world.stage.pass(2 * stepSeconds);
}

const cardChoices = {
  folder: fc.constantFrom("mon", "tue"),
  video: fc.constantFrom(...(Object.keys(videos) as (keyof typeof videos)[])),
  percent: fc.constantFrom(100, 35, 80),
  isPreallocated: oneIn(3),
};
const dockEvents = [
  timePasses,
  defineEvent(4, cardChoices, async (world: DockWorld, { folder, video, percent, isPreallocated }) => {
    const [name, original] = [`${folder}/${video}`, videos[video]];
    if (world.files.has(name) && percent < 100) return undefined;
    const length = Math.floor((original.length * percent) / 100);
    await copyToDock(
      world,
      name,
      original,
      isPreallocated ? Buffer.from(original).fill(0, length) : original.subarray(0, length),
    );
    return `${percent}% of ${name} is copied${isPreallocated ? " into a file of full length" : ""}`;
  }),
  defineEvent(2, { choice: anyOne }, async (world: DockWorld, { choice }) => {
    const file = pick(
      [...world.files.values()].filter((candidate) => !isWhole(candidate)),
      choice,
    );
    if (file === undefined) return undefined;
    await copyToDock(world, file.name, file.original, file.original);
    return `the copy of ${file.name} is completed`;
  }),
  defineEvent(2, cardChoices, async (world: DockWorld, { folder, video, percent }) => {
    const [name, original] = [`${folder}/${video}`, videos[video]];
    if (world.files.has(name)) return undefined;
    for (const part of [10, 20, 30, percent])
      await copyToDock(world, name, original, original.subarray(0, Math.floor((original.length * part) / 100)));
    return `${percent}% of ${name} is copied slowly`;
  }),
  defineEvent(1, { choice: anyOne }, async ({ rig, stage, files }: DockWorld, { choice }) => {
    const name = pick(files.keys(), choice);
    if (name === undefined) return undefined;
    rmSync(join(rig.home, "dock", name));
    files.delete(name);
    await stage.pass(stepSeconds);
    return `${name} is removed`;
  }),
  defineEvent(1, {}, async ({ rig, files }: DockWorld) => {
    await rig.stop();
    await rig.start({ source: "dock" });
    for (const file of files.values()) file.seenAtMs = Date.now();
    return "the recorder restarts";
  }),
];

/** The hashes of all that has a proof under that name. */
function listProven({ outFolder }: Rig, name: string): string[] {
  return readdirSync(outFolder, { recursive: true, encoding: "utf8" })
    .filter((path) => path.replaceAll("\\", "/").startsWith(`${name}.proof`))
    .map((path) => Buffer.from(readProof(join(outFolder, path)).statement.digest).toString("hex"));
}

async function checkDock({ stage, rig, files }: DockWorld): Promise<void> {
  const provenFiles = [...files.values()].filter(({ name, bytes }) => listProven(rig, name).includes(hashOf(bytes)));
  await stage.finishSigning();
  const { health, report } = await rig.observe();
  for (const file of files.values()) {
    const { name, seenAtMs, maxFileCount } = file;
    const isProven = provenFiles.includes(file);
    const isNamedIn = (problems: readonly string[] = []) => problems.some((problem) => problem.includes(name));
    const isOverdue = secondsSince(seenAtMs) > stallSeconds * maxFileCount;
    const isJudged = isOverdue || (isProven && !file.wasProven);

    if (isWhole(file)) {
      if (isOverdue) assert.ok(isProven, `a whole file is not signed: ${health.problems}`);
      if (isJudged) assert.ok(!isNamedIn(health.problems), `a whole file has an alarm: ${health.problems}`);
      if (isOverdue) assert.ok(!isNamedIn(report?.problems), "the notary still has the alarm of a whole file");
    } else if (isJudged) {
      // Once a file has its proof, it is uploaded, and staff take that as the sign to wipe the card.
      assert.ok(isNamedIn(health.problems), "half a file has no alarm");
      assert.ok(isNamedIn(report?.problems), "the notary is not told of half a file");
    }
  }
}

test("half a file in a dock has an alarm by the time that it is signed, until the whole file is there", (t) => {
  const stage = createStage(t);
  return testPromises<DockWorld>({
    events: dockEvents,
    async startStory() {
      const rig = await stage.createRig();
      mkdirSync(join(rig.home, "dock"));
      await rig.start({ source: "dock" });
      return { stage, rig, files: new Map() };
    },
    checkPromises: checkDock,
    stories: 500,
    maxEvents: 16,
  });
});
