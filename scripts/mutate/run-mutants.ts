/**
 * Runs the tests once without a mutant, to learn which of them reach each mutant. Then runs those tests with each
 * mutant, until the first case fails.
 */

import { readFileSync, writeFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { stripVTControlCharacters } from "node:util";
import { mapConcurrently } from "@attestry/platform/internal/concurrency";
import { toBatches } from "../test/batches.ts";
import { createCostOf, readDurations } from "../test/durations.ts";
import { type FileResult, runFiles } from "../test/run-files.ts";
import { instrument } from "./instrument.ts";
import type { Mutant } from "./mutants.ts";

export interface MutantOutcome {
  readonly mutant: Mutant;
  /**
   * - `killed`: a test failed
   * - `hung`: a test neither failed nor ended
   * - `survived`: the mutant changed a value, and all tests passed
   * - `unreached`: it changes no value in any test
   * - `reachedMutantIds`: it does, but this is a dry run
   */
  readonly status: "killed" | "hung" | "survived" | "unreached" | "reached";
  /** The test that failed or hung. */
  readonly test?: string;
}

export interface MutationOptions {
  /** An empty folder for instrumented sources, and for what killed tests leave behind. */
  readonly folder: string;
  readonly env: NodeJS.ProcessEnv;
  readonly jobs: number;
  readonly isDryRun: boolean;
  /** A file hangs if it takes this much longer than four times its usual time. */
  readonly graceMs: number;
  readonly onOutcome: (outcome: MutantOutcome) => void;
}

/** A test file's run without a mutant. */
interface Baseline extends FileResult {
  readonly reachedMutantIds: ReadonlySet<number>;
}

/** @throws if a test fails without a mutant, since its failure would prove nothing */
export async function runMutants(
  mutants: readonly Mutant[],
  tests: readonly string[],
  options: MutationOptions,
): Promise<void> {
  const { folder, jobs, isDryRun, graceMs, onOutcome } = options;
  const preload = `--require ${JSON.stringify(join(import.meta.dirname, "preload.cjs"))}`;
  const env = {
    ...options.env,
    NODE_OPTIONS: `${options.env["NODE_OPTIONS"] ?? ""} ${preload}`.trim(),
    MUTATE_SOURCES: writeSources(mutants, folder),
    TMPDIR: folder,
  };
  const baselines: Baseline[] = [];
  await mapConcurrently(toBatches(tests, createCostOf(readDurations(), "quick")), jobs, async (batch, index) => {
    baselines.push(...(await runBaseline(batch, env, join(folder, `hits-${index}`))));
  });
  await mapConcurrently(mutants, jobs, async (mutant, id) => {
    const reachingTests = baselines.filter(({ reachedMutantIds }) => reachedMutantIds.has(id));
    if (reachingTests.length === 0) return onOutcome({ mutant, status: "unreached" });
    if (isDryRun) return onOutcome({ mutant, status: "reached" });
    const orderedTests = sortNearestFirst(reachingTests, mutant.file);
    onOutcome({ mutant, ...(await runMutant(orderedTests, { ...env, MUTATE_ACTIVE: String(id) }, graceMs)) });
  });
}

/** Returns the path of a table from each file's URL to its instrumented copy. A mutant's id is its index. */
function writeSources(mutants: readonly Mutant[], folder: string): string {
  const mutantsByFile = Map.groupBy(mutants.entries(), ([, { file }]) => file);
  const copies = [...mutantsByFile].map(([file, entries], index) => {
    const copy = join(folder, `source-${index}`);
    writeFileSync(copy, instrument(readFileSync(file, "utf8"), new Map(entries)));
    return [pathToFileURL(file).href, copy];
  });
  const tablePath = join(folder, "sources.json");
  writeFileSync(tablePath, JSON.stringify(Object.fromEntries(copies)));
  return tablePath;
}

async function runBaseline(batch: readonly string[], env: NodeJS.ProcessEnv, hitsFile: string): Promise<Baseline[]> {
  const results: FileResult[] = [];
  const failures: string[] = [];
  await runFiles(batch, {
    env: { ...env, MUTATE_HITS: hitsFile },
    onResult(result, output) {
      results.push(result);
      if (result.failed > 0) failures.push(`${output}\n${result.file} fails without a mutant. Mend that first.`);
    },
  });
  if (failures.length > 0) throw new Error(failures.join("\n"));
  const hits = new Map<string, Set<number>>();
  for (const section of readFileSync(hitsFile, "utf8").split(/^#/m)) {
    const [file = "", ...ids] = section.trimEnd().split("\n");
    hits.set(file, new Set(ids.map(Number)));
  }
  return results.map((result) => ({ ...result, reachedMutantIds: hits.get(resolve(result.file)) ?? new Set() }));
}

/** A test beside the code is the likeliest to fail. Of equally near ones, the cheapest comes first. */
function sortNearestFirst(tests: readonly Baseline[], source: string): Baseline[] {
  const folders = dirname(source).split("/");
  const nearnessOf = ({ file }: Baseline): number =>
    file === source.replace(/\.ts$/, ".test.ts")
      ? folders.length + 1
      : folders.findLastIndex((_, index) => file.startsWith(`${folders.slice(0, index + 1).join("/")}/`));
  return tests.toSorted((a, b) => nearnessOf(b) - nearnessOf(a) || a.processorSeconds - b.processorSeconds);
}

async function runMutant(
  tests: readonly Baseline[],
  env: NodeJS.ProcessEnv,
  graceMs: number,
): Promise<Omit<MutantOutcome, "mutant">> {
  for (const { file, seconds } of tests) {
    const timeoutMs = graceMs + 4000 * seconds;
    const { promise, resolve } = Promise.withResolvers<[FileResult, string]>();
    // Each file gets a new process, since a mutant could leave state behind that fails the next one.
    await runFiles([file], { env, timeoutMs, silenceAfterFailureMs: 0, onResult: (...args) => resolve(args) });
    const [result, output] = await promise;
    if (result.failed === 0) continue;
    const name = /✖ (.*) \(/.exec(stripVTControlCharacters(output))?.[1];
    if (name !== undefined) return { status: "killed", test: `${file}: ${name}` };
    return { status: result.seconds * 1000 >= timeoutMs ? "hung" : "killed", test: file };
  }
  return { status: "survived" };
}
