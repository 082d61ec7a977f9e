// `npm test`, `npm run test:full` and `npm run test:release`: runs the test files, and prints each one's result and
// processor time as soon as it ends. contributing/testing.md explains the tiers.
//
// Tests run on Node's own runner, which needs no dependency and transforms no code, though it starts a few seconds
// slower than others.
import { existsSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join, relative, sep } from "node:path";
import { type ParseArgsConfig, parseArgs } from "node:util";
import { findAffectedTests } from "./affected-tests.ts";
import { toBatches, toShards } from "./batches.ts";
import { bundleLibraries } from "./bundle-libraries.ts";
import { bundlePrograms } from "./bundle-programs.ts";
import { describeFile, describeRun } from "./describe-results.ts";
import { createCostOf, readDurations, saveDurations } from "./durations.ts";
import { listChangedFiles, withChangedDefault } from "./git-changes.ts";
import { createMemoryFolder } from "./memory-folder.ts";
import { findReusableResults, type Report } from "./reports.ts";
import { type FileResult, runFiles, stopAllTestProcesses } from "./run-files.ts";
import { buildTestEnvironment, isInTier, listTestFiles, tiers } from "./tiers.ts";

const usage = `Usage: npm test -- [FILE | FOLDER]… [OPTION…]

  --changed [REF]              only the files that can reach what differs from a branch or commit (default: HEAD)
  --shard K/N                  only the Kth of N parts, from 1/N to N/N
  --test-name-pattern PATTERN  only the cases with such a name
  --jobs COUNT                 test processes at once
  --bundle                     test the bundled command, even for a few files
  --on-disk                    keep temporary files on the disk, even if there is room in memory
  --save-durations             store how long each file took, which orders later runs`;

function exitWith(message: string): never {
  console.error(message);
  process.exit(2);
}

process.chdir(join(import.meta.dirname, "../.."));
const config = {
  args: withChangedDefault(process.argv.slice(2)),
  allowPositionals: true,
  options: {
    tier: { type: "string", default: "quick" },
    // The tier whose depth the files get. The gate gives the quick files the full tier's, so that they run only once.
    depth: { type: "string" },
    help: { type: "boolean", default: false },
    changed: { type: "string" },
    shard: { type: "string", default: "1/1" },
    "test-name-pattern": { type: "string", multiple: true, default: [] },
    "test-skip-pattern": { type: "string", multiple: true, default: [] },
    // Bundles the command even for a few test files. A whole tier always does. Stack traces then show the
    // bundle instead of the sources.
    bundle: { type: "boolean", default: false },
    "on-disk": { type: "boolean", default: false },
    // Writes each file's result to a JSON file, also the results that `--after` took over.
    report: { type: "string" },
    // Takes the `--report` of an earlier tier: files that would try no further case are not run again, and their
    // results are counted.
    after: { type: "string" },
    "save-durations": { type: "boolean", default: false },
    // More files at once than cores: many tests spend half of their time waiting for a disk, a block or a timer.
    jobs: { type: "string", default: String(availableParallelism() + 2) },
  },
} satisfies ParseArgsConfig;

function parseOptions(): ReturnType<typeof parseArgs<typeof config>> {
  try {
    return parseArgs(config);
  } catch (error) {
    exitWith(`${(error as Error).message}\n\n${usage}`);
  }
}

const { values: options, positionals: paths } = parseOptions();
if (options.help) {
  console.log(usage);
  process.exit(0);
}

for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) {
  process.on(signal, () => {
    stopAllTestProcesses();
    process.exit(130);
  });
}

const missingPaths = paths.filter((file) => !existsSync(file));
for (const file of missingPaths) {
  const movedFile = ["", ".full", ".release"]
    .map((suffix) => file.replace(/(\.full|\.release)?\.test\.ts$/, `${suffix}.test.ts`))
    .find(existsSync);
  const hint = movedFile === undefined ? "Name a path from the repository's root." : `Did you mean ${movedFile}?`;
  console.error(`There is no ${file}. ${hint}`);
}
const [shard = 0, shardCount = 0] = /^(\d+)\/(\d+)$/.exec(options.shard)?.slice(1).map(Number) ?? [];
if (missingPaths.length > 0 || !(Number(options.jobs) >= 1) || shard < 1 || shard > shardCount) exitWith(usage);
const tier = tiers.find((name) => name === options.tier) ?? exitWith(usage);
const depthTier = tiers.find((name) => name === (options.depth ?? tier)) ?? exitWith(usage);
const testEnvironment = buildTestEnvironment(depthTier);
const depth = Number(testEnvironment["ATTESTRY_TEST_RUNS"] || 1);
const costOf = createCostOf(readDurations(), tier);

function filterAffected(candidates: readonly string[], ref: string): string[] {
  try {
    const changed = listChangedFiles(".", ref);
    const laterFiles = paths.length > 0 ? [] : listTestFiles("release").filter((file) => !isInTier(file, tier));
    const allAffected = findAffectedTests(".", [...candidates, ...laterFiles], changed);
    const affected = allAffected.filter((file) => candidates.includes(file));
    console.log(`Files that differ from ${ref}: ${changed.length}. Test files that reach them: ${affected.length}.`);
    const laterCount = allAffected.length - affected.length;
    if (laterCount > 0) console.log(`Later tiers have ${laterCount} more: npm run test:release -- --changed ${ref}`);
    return affected;
  } catch (error) {
    exitWith((error as Error).message);
  }
}

const tierFiles = listTestFiles(tier);
const requestedFiles = paths.flatMap((path) =>
  statSync(path).isDirectory() ? tierFiles.filter((file) => file.startsWith(relative(".", path) + sep)) : [path],
);
if (paths.length > 0 && requestedFiles.length === 0) exitWith(`This tier has no test file in ${paths.join(" or ")}.`);
const candidates = paths.length > 0 ? [...new Set(requestedFiles)] : tierFiles;
const selectedFiles = options.changed === undefined ? candidates : filterAffected(candidates, options.changed);
const files = shardCount === 1 ? selectedFiles : (toShards(selectedFiles, shardCount, costOf)[shard - 1] ?? []);
if (files.length === 0 && selectedFiles.length > 0)
  exitWith(`Shard ${options.shard} has no test file. Use fewer shards.`);
const earlierReport: Report =
  options.after === undefined ? { depth, results: [] } : JSON.parse(readFileSync(options.after, "utf8"));
const reusedResults = findReusableResults(earlierReport, depth).filter(({ file }) => files.includes(file));
const pendingFiles = files.filter((file) => !reusedResults.some((result) => result.file === file));
const pendingBatches = toBatches(pendingFiles, costOf);
const patterns = (["test-name-pattern", "test-skip-pattern"] as const).flatMap((name) =>
  options[name].map((pattern) => `--${name}=${pattern}`),
);
const isLongRun = requestedFiles.length === 0 && files.length > 20; // bundling takes as long as a few files
const env = {
  ...testEnvironment,
  ...(!options["on-disk"] && createMemoryFolder()),
  ...((isLongRun || options.bundle) && (await bundlePrograms())),
};
// On a slow machine, one case can take 25 minutes in full depth, and a file can have several such cases.
const releaseLimits = {
  nodeOptions: [...patterns, `--test-timeout=${45 * 60_000}`],
  silenceAfterFailureMs: 45 * 60_000,
  timeoutMs: 60 * 60_000,
};
const fileOptions = tier === "release" ? releaseLimits : { nodeOptions: patterns };
const showsCases = requestedFiles.length === 1;
const results: FileResult[] = [];

function onResult(result: FileResult, output: string): void {
  results.push(result);
  console.log(describeFile(result, showsCases ? "" : output));
}

async function runPendingBatches(): Promise<void> {
  const onOutput = (text: string): void => void (showsCases && process.stdout.write(text));
  for (let batch = pendingBatches.shift(); batch !== undefined; batch = pendingBatches.shift())
    await runFiles(batch, { ...fileOptions, env, onOutput, onResult });
}

await bundleLibraries();
await Promise.all(Array.from({ length: Number(options.jobs) }, runPendingBatches));
const allResults = [...reusedResults, ...results];
const report: Report = { depth, results: allResults };
if (options.report !== undefined) writeFileSync(options.report, JSON.stringify(report, undefined, 1));
if (options["save-durations"]) saveDurations(tier, results);
console.log(describeRun(results, reusedResults, performance.now() / 1000));
process.exitCode = allResults.some(({ failed }) => failed > 0) ? 1 : 0;
