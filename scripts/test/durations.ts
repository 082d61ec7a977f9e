/**
 * The processor seconds that each test file took when it was last measured, which decide batches, shards and their
 * order. `--save-durations` writes them. Only their proportions matter, so a stale figure costs time, and never a test.
 */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { FileResult } from "./run-files.ts";
import { type Tier, tierOf, tiers } from "./tiers.ts";

/** A file has a figure for each tier in which it was measured, since a later tier may try more of its cases. */
export type Durations = Readonly<Record<Tier, Readonly<Record<string, number>>>>;

/** The processor seconds that a file is expected to take. */
export type CostOf = (file: string) => number;

const durationsPath = join(import.meta.dirname, "durations.json");

/** The guess for a file that was never measured, by its tier. */
const newFileSeconds: Readonly<Record<Tier, number>> = { quick: 1, full: 10, release: 60 };

function toKey(file: string): string {
  return file.replaceAll("\\", "/");
}

export function readDurations(): Durations {
  return JSON.parse(readFileSync(durationsPath, "utf8")) as Durations;
}

/** A file without a figure for this tier takes that of the nearest earlier tier. */
export function createCostOf(durations: Durations, tier: Tier): CostOf {
  const nearestFirst = tiers.slice(0, tiers.indexOf(tier) + 1).reverse();
  return (file) =>
    nearestFirst.map((name) => durations[name][toKey(file)]).find((seconds) => seconds !== undefined) ??
    newFileSeconds[tierOf(file)];
}

/** Takes the figures of the files that passed, and drops those of files that are gone. */
export function mergeDurations(durations: Durations, tier: Tier, results: readonly FileResult[]): Durations {
  const measured = results
    .filter(({ failed }) => failed === 0)
    .map(({ file, processorSeconds }) => [toKey(file), Math.max(Math.round(processorSeconds * 10) / 10, 0.1)] as const);
  const entries = Object.entries({ ...durations[tier], ...Object.fromEntries(measured) })
    .filter(([file]) => existsSync(file))
    .sort(([a], [b]) => (a < b ? -1 : 1));
  return { ...durations, [tier]: Object.fromEntries(entries) };
}

export function saveDurations(tier: Tier, results: readonly FileResult[]): void {
  writeFileSync(durationsPath, `${JSON.stringify(mergeDurations(readDurations(), tier, results), undefined, 2)}\n`);
}
