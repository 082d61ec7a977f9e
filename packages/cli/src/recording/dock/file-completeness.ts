/** Tells a finished file in a watched folder from a copy that has stalled. */
import { endsWithBlankSamples, isTruncated } from "@attestry/agent";
import { containerOf } from "@attestry/core/frames";
import { type FileState, readFileState } from "@attestry/files/internal/state";
import { withFileErrors } from "../../file-errors.ts";
import { withContent } from "../../files/file-content.ts";

/**
 * `cut`: the file is shorter than its container declares, or its end is still blank. `unknown`: it is a transport
 * stream, which declares no length and may end after any packet, and nothing else shows that its copy was finished.
 */
export type Completeness = "whole" | "cut" | "unknown";

/** Milliseconds without a write until a file counts as finished. */
export const finishedAfterMs = 5000;
/**
 * Milliseconds without a write after which a file counts as finished, even if its content does not show that it is
 * complete.
 */
export const stalledAfterMs = 120_000;
/** Milliseconds by which a file's mtime and ctime may differ after one write. */
const timeToleranceMs = 100;

/**
 * @param idleMs how long the file was seen without a write
 * @param hasGrown whether it was seen growing. If not, its ctime may show that it has been idle for longer.
 * @throws USAGE_FILE
 */
export async function isFinished(path: string, idleMs: number, hasGrown: boolean): Promise<boolean> {
  if (idleMs < finishedAfterMs || idleMs >= stalledAfterMs) return idleMs >= stalledAfterMs;
  const completeness = await readCompleteness(path);
  if (completeness !== "unknown") return completeness === "whole";
  const times = readFileTimes(path);
  return !hasGrown && times !== undefined && Date.now() - times.ctimeMs >= stalledAfterMs;
}

/** @throws USAGE_FILE */
export async function readCompleteness(path: string): Promise<Completeness> {
  const times = readFileTimes(path);
  // A write sets both mtime and ctime. They differ once the copy has ended by restoring the file's date, or by renaming
  // it.
  const isClosed = times !== undefined && Math.abs(times.ctimeMs - times.mtimeMs) > timeToleranceMs;
  return withContent(path, async (content) => {
    if ((await isTruncated(content)) || (!isClosed && (await endsWithBlankSamples(content)))) return "cut";
    const isStream = containerOf(await content.read(0, Math.min(content.size, 1024))) === "transport";
    return isStream && !isClosed ? "unknown" : "whole";
  });
}

function readFileTimes(path: string): FileState["times"] {
  return withFileErrors(path, "read", () => readFileState(path)).times;
}
