/**
 * Runs a model-based test: random stories of ordinary events, with the promises checked after each event. fast-check
 * shrinks a story that breaks a promise to its shortest form. contributing/testing.md says how to write such a test.
 */
import * as fc from "fast-check";
import { isFullDepth, runs } from "./runs.ts";

/** Does something as a user would, and updates the model. It returns what it did, or undefined if it does not apply. */
type Act<World, Choices> = (world: World, choices: Choices) => Promise<string | undefined> | string | undefined;

export interface StoryEvent<World> {
  /** How often the event occurs, compared with the others. */
  readonly weight: number;
  readonly acts: fc.Arbitrary<(world: World) => ReturnType<Act<World, never>>>;
}

export interface PromiseTest<World> {
  readonly events: readonly StoryEvent<World>[];
  /** Returns an empty model with its surroundings, such as a new folder. */
  startStory(): World | Promise<World>;
  /** @throws if the product disagrees with the model */
  checkPromises(world: World): Promise<void>;
  /** The number of stories in the tier for releases. The other tiers run a part of them, always the same. */
  readonly stories: number;
  readonly maxEvents: number;
}

/** In the tier for releases, no story starts after this time. The runner would end the test, and its failure would be lost. */
const maxMinutes = 25;

/** Chooses one of the things that exist when the event occurs. Use it with `pick`. */
export const anyOne = fc.nat({ max: 63 });

/** Counts from the newest item, so that a shrunk story acts on what it has just created. */
export function pick<Item>(items: Iterable<Item>, choice: number): Item | undefined {
  const list = [...items];
  return list[list.length - 1 - (choice % list.length)];
}

/** True once in `times` times. It shrinks to false. */
export const oneIn = (times: number) => fc.nat({ max: times - 1 }).map((value) => value === times - 1);

/** @param choices the random choices of the event, such as a file and an option */
export function defineEvent<World, Choices>(
  weight: number,
  choices: { [Name in keyof Choices]: fc.Arbitrary<Choices[Name]> },
  act: Act<World, Choices>,
): StoryEvent<World> {
  return { weight, acts: fc.record(choices).map((chosen) => (world: World) => act(world, chosen as Choices)) };
}

/** @throws an error that tells the shortest story that broke a promise, and the seed that repeats it */
export async function testPromises<World extends object>(test: PromiseTest<World>): Promise<void> {
  const acts = fc.oneof(...test.events.map(({ weight, acts }) => ({ weight, arbitrary: acts })));
  const commands = acts.map(
    (act): fc.AsyncCommand<string[], World> => ({
      check: () => true,
      async run(story, world) {
        const description = await act(world);
        if (description === undefined) return;
        story.push(description);
        await test.checkPromises(world);
      },
      toString: () => "event",
    }),
  );

  // Some stories mock `Date` and `performance.now`.
  const endsAtSeconds = isFullDepth() ? process.uptime() + runs(maxMinutes) * 60 : Number.POSITIVE_INFINITY;
  let untoldCount = 0;

  async function tellStory(events: Iterable<fc.AsyncCommand<string[], World>>): Promise<void> {
    if (process.uptime() > endsAtSeconds) {
      untoldCount++;
      return;
    }

    const story: string[] = [];
    const world = await test.startStory();
    await fc
      .asyncModelRun(() => ({ model: story, real: world }), events)
      .catch((cause: Error) => {
        throw new Error(`${cause.message}\n\nThe story until then:\n  ${story.join("\n  ")}`, { cause });
      });
  }

  const stories = fc.commands([commands], { maxCommands: test.maxEvents, size: "max" });
  const seed = Number(process.env["ATTESTRY_TEST_SEED"] ?? (isFullDepth() ? Date.now() : 1));
  const numRuns = runs(test.stories);
  await fc.assert(fc.property(stories, tellStory), { seed, numRuns }).catch((report: Error) => {
    const failure = report.cause instanceof Error ? report.cause : report;
    throw new Error(`${failure.message}\n\nTo repeat it: ATTESTRY_TEST_SEED=${seed}`, { cause: failure.cause });
  });

  // This is how Node prints a skipped test, so the runner shows the line and counts one skip.
  if (untoldCount > 0) console.log(`﹣ ${untoldCount} of ${numRuns} stories # Time ran out.`);
}
