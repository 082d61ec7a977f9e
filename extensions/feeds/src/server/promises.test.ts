// The promises about feeds (docs/reference/promises.md), tried on random stories of an agency's nights.
import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { anyOne, defineEvent, oneIn, testPromises } from "../../../../packages/core/test-kit/promises.ts";
import { sampleCases } from "../../../../packages/core/test-kit/runs.ts";
import { describeSetup, type Setup } from "../../test-kit/server/promises/agency.ts";
import {
  addRecords,
  clearFlags,
  correct,
  decide,
  failNamesJob,
  repeatExport,
  skipNights,
  tamper,
  tamperInPlace,
  tamperings,
  tamperWithMany,
  tamperWithSeveral,
  undoTampering,
} from "../../test-kit/server/promises/events.ts";
import { checkFeedPromises, openWorld, useFakeClock, type World } from "../../test-kit/server/promises/world.ts";

const usual: Setup = { kind: "deeds", scope: "full", layout: "overwritten", isSent: false, repeatsFiles: true };

const anySetup = fc
  .record<Setup>({
    kind: fc.constantFrom("deeds", "births", "orders", "videos", "deeds"),
    scope: fc.constantFrom("full", "changes", "full"),
    layout: fc.constantFrom("overwritten", "subfolders", "zip", "dated", "dated zip"),
    isSent: oneIn(3),
    repeatsFiles: oneIn(4).map((isRare) => !isRare),
  })
  .filter(({ scope, layout }) => scope === "changes" || !layout.startsWith("dated"));

/** The first event of a story chooses the agency. */
interface Story {
  open(setup: Setup): Promise<World>;
  world?: World;
}

function event<Choices>(
  weight: number,
  choices: { [Name in keyof Choices]: fc.Arbitrary<Choices[Name]> },
  act: (world: World, choices: Choices) => Promise<string | undefined>,
) {
  return defineEvent(weight, { setup: anySetup, own: fc.record(choices) }, async (story: Story, { setup, own }) => {
    story.world ??= await story.open(setup);
    const description = await act(story.world, own as Choices);
    return description && `${description} (${describeSetup(story.world.agency.setup)})`;
  });
}

const tampering = fc.constantFrom(...tamperings);
const events = [
  event(2, { isFlagged: oneIn(3) }, (world, { isFlagged }) => addRecords(world, 2, isFlagged)),
  event(4, { record: fc.nat({ max: 1 }) }, (world, { record }) => correct(world, record)),
  event(2, {}, clearFlags),
  event(6, { record: anyOne, tampering }, (world, { record, tampering }) => tamper(world, record, tampering)),
  event(2, { record: anyOne, isDeletion: oneIn(2) }, (world, { record, isDeletion }) =>
    tamperInPlace(world, record, isDeletion),
  ),
  event(1, { tampering }, (world, { tampering }) => tamperWithMany(world, tampering)),
  event(1, { tampering }, (world, { tampering }) => tamperWithSeveral(world, tampering)),
  event(3, {}, (world) => decide(world, "accepted")),
  event(2, {}, (world) => decide(world, "rejected")),
  event(2, {}, (world) => undoTampering(world)),
  event(2, {}, failNamesJob),
  event(1, {}, skipNights),
  event(1, {}, repeatExport),
];

test("a feed keeps its promises", async (t) => {
  useFakeClock(t);
  let last: World | undefined;
  async function open(setup: Setup): Promise<World> {
    await last?.office.server.close();
    last = await openWorld(t, setup);
    return last;
  }
  await testPromises<Story>({
    events,
    startStory: () => ({ open }),
    checkPromises: ({ world }) => checkFeedPromises(world ?? assert.fail()),
    stories: 120,
    maxEvents: 12,
  });
});

const deleteFile = (world: World) => tamper(world, 0, "delete the file");
const swapInPlace = (world: World) => tamperInPlace(world, 0, false);
const correctNewest = (world: World) => correct(world, 0);
const forgeNewest = (world: World) => tamper(world, 0, "forge the value");
const accept = (world: World) => decide(world, "accepted");

/** The shortest stories that have broken a promise, and their neighbors. */
const stories: Record<string, [Partial<Setup>, ...((world: World) => Promise<unknown>)[]]> = {
  "a deleted video raises an alarm, which can be accepted": [{ kind: "videos" }, deleteFile, accept, clearFlags],
  "so does a deleted birth certificate": [{ kind: "births", isSent: true }, deleteFile, accept, correctNewest],
  "so do most deleted images, as one alarm": [{}, (world) => tamperWithMany(world, "delete the file"), accept],
  "and so do six of them": [{}, (world) => tamperWithSeveral(world, "delete the file"), accept, correctNewest],
  "an earlier archive does not hide a deleted image": [{ scope: "changes", layout: "dated zip" }, deleteFile],
  "a flag excuses one change": [{ kind: "births" }, correctNewest, correctNewest],
  "and another once it has been cleared": [
    { scope: "changes", layout: "dated" },
    correctNewest,
    clearFlags,
    correctNewest,
  ],
  "a flag that a new row has excuses nothing": [
    { kind: "orders" },
    (world) => addRecords(world, 1, true),
    correctNewest,
  ],
  "a stale table is not green": [{}, failNamesJob, clearFlags],
  "nor in a new archive": [{ layout: "zip", isSent: true }, failNamesJob],
  "taking the exports now finds a swapped file": [{}, swapInPlace, accept],
  "the status is green once the genuine file is exported again": [{ repeatsFiles: false }, swapInPlace, undoTampering],
  "also in a dated set": [{ scope: "changes", layout: "dated" }, clearFlags, correctNewest, swapInPlace],
  "and once a forgery of a corrected record is undone": [
    { scope: "changes" },
    correctNewest,
    forgeNewest,
    undoTampering,
  ],
  "the status fails while a rejected forgery is exported": [
    {},
    (world) => tamper(world, 0, "forge the party"),
    (world) => decide(world, "rejected"),
  ],
};

for (const [name, [setup, ...acts]] of Object.entries(stories))
  test(name, async (t) => {
    useFakeClock(t);
    const world = await openWorld(t, { ...usual, ...setup });
    for (const act of acts) {
      assert.ok(await act(world), "The event applies.");
      await checkFeedPromises(world);
    }
  });

test("an export of changes that only repeats an earlier one leaves the warning until the next export", async (t) => {
  useFakeClock(t);
  const world = await openWorld(t, { ...usual, scope: "changes" });
  await correctNewest(world);
  await forgeNewest(world);

  await undoTampering(world, 0);
  assert.equal((await world.officer.get(world.feed)).rejectedRecords, 1);

  await addRecords(world, 1, false);
  await checkFeedPromises(world);
});

const honestAgencies: readonly Setup[] = [
  usual,
  { ...usual, scope: "changes", layout: "dated", repeatsFiles: false },
  { ...usual, kind: "births", layout: "zip", isSent: true },
  { ...usual, kind: "orders", scope: "changes", layout: "dated zip" },
  { ...usual, kind: "videos", layout: "subfolders", repeatsFiles: false },
];

for (const setup of sampleCases(honestAgencies, 1))
  test(`thirty honest nights raise no alarm: ${describeSetup(setup)}`, async (t) => {
    useFakeClock(t);
    const world = await openWorld(t, setup);
    for (let round = 0; round < 10; round++) {
      await addRecords(world, 1, false);
      await correct(world, round * 2);
      await clearFlags(world);
    }
    assert.deepEqual(await world.officer.listAlarms(world.feed), []);
    await checkFeedPromises(world);
  });
