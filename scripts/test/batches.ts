/**
 * Decides which test files share a process. Loading and warming up the program costs more than most files' tests, so
 * neighbouring files run one after another in one process. The batches depend only on the list of files and on their
 * stored durations, so a failure can be reproduced.
 */
import { readFileSync } from "node:fs";
import type { CostOf } from "./durations.ts";
import { tierOf } from "./tiers.ts";

/** A test file with a line that starts with this text, followed by the reason, gets a process of its own. */
const ownProcessMarker = /^\/\/ Needs a process of its own: /m;

/** A batch of several files takes at most this many processor seconds. */
const maxBatchCostSeconds = 45;

/** The tests of these packages load the whole server, so they share processes as if they were one package. */
const serverPartPattern = /^packages[\\/](platform|notary|vault|registers|evidence|server)[\\/]/;

function packageOf(file: string): string {
  return serverPartPattern.test(file) ? "the server" : file.split(/[\\/]/, 2).join("/");
}

function totalCostOf(files: readonly string[], costOf: CostOf): number {
  return files.reduce((sum, file) => sum + costOf(file), 0);
}

function splitByCost(files: readonly string[], costOf: CostOf): string[][] {
  const batches: string[][] = [];
  for (const file of files) {
    const lastBatch = batches.at(-1);
    if (lastBatch !== undefined && totalCostOf([...lastBatch, file], costOf) <= maxBatchCostSeconds)
      lastBatch.push(file);
    else batches.push([file]);
  }
  return batches;
}

/**
 * Each batch has files of one package and tier, in the given order. The costliest batches come first, so that all jobs
 * end together.
 */
export function toBatches(files: readonly string[], costOf: CostOf): string[][] {
  const groupKeyOf = (file: string): string =>
    costOf(file) > maxBatchCostSeconds || ownProcessMarker.test(readFileSync(file, "utf8"))
      ? file
      : `${packageOf(file)} ${tierOf(file)}`;
  return [...Map.groupBy(files, groupKeyOf).values()]
    .flatMap((group) => splitByCost(group, costOf))
    .sort((a, b) => totalCostOf(b, costOf) - totalCostOf(a, costOf));
}

/** Splits the files into `count` parts of about equal cost: each batch goes to the part that has the least so far. */
export function toShards(files: readonly string[], count: number, costOf: CostOf): string[][] {
  const shards = Array.from({ length: count }, (): string[] => []);
  for (const batch of toBatches(files, costOf))
    shards.reduce((a, b) => (totalCostOf(b, costOf) < totalCostOf(a, costOf) ? b : a)).push(...batch);
  return shards.map((shard) => shard.sort());
}
