/** Runs test files in other processes, in which each notary is three. */
import { runFiles } from "../../../../scripts/test/run-files.ts";
import { type ClusterSettings, toClusterEnvironment } from "./cluster-settings.ts";
import type { Story } from "./find-stories.ts";

export interface StoryResult {
  readonly hasPassed: boolean;
  readonly processorSeconds: number;
  readonly output: string;
}

/** Files share a process, since loading the server costs as much as a story. A few processes end sooner than one. */
const maxFilesPerProcess = 18;

const toPatterns = (option: string, beginnings: readonly string[]): string[] =>
  beginnings.map((beginning) => `--${option}=^${beginning.replaceAll(/[^\w ]/g, "\\$&")}`);

/** A pattern of names applies to a whole process, so whole files do not share one with chosen cases. */
function toBatches(stories: readonly Story[]): Story[][] {
  return [...Map.groupBy(stories, ({ cases }) => cases === undefined).values()].flatMap((group) => {
    const count = Math.ceil(group.length / maxFilesPerProcess);
    return [...Map.groupBy(group, (_, index) => index % count).values()];
  });
}

/** @param onResult is called once for each story, as soon as it has ended */
export async function runStories(
  stories: readonly Story[],
  settings: ClusterSettings,
  onResult: (path: string, result: StoryResult) => void,
): Promise<void> {
  const { NODE_TEST_CONTEXT: _, ...ownEnvironment } = process.env;
  // A story's own random cases run as in `npm test`.
  const env = { ...ownEnvironment, ...toClusterEnvironment(settings), ATTESTRY_TEST_RUNS: "0.05" };
  const runBatch = (batch: readonly Story[]): Promise<void> =>
    runFiles(
      batch.map(({ path }) => path),
      {
        env,
        nodeOptions: batch.flatMap(({ cases = [], leftOutCases }) => [
          ...toPatterns("test-name-pattern", cases),
          ...toPatterns("test-skip-pattern", leftOutCases),
        ]),
        // A story that waits for something that another notary never learns would wait for ever. It is ended
        // before the runner ends the test of all stories, so that its output is shown.
        timeoutMs: 600_000,
        onResult: ({ file, passed, failed, processorSeconds }, output) =>
          onResult(file, { hasPassed: failed === 0 && passed > 0, processorSeconds, output }),
      },
    );
  await Promise.all(toBatches(stories).map(runBatch));
}
