// `npm run bench:compare -- CLONE PART… [--pairs 7] [--quick] [--notary-only]`: runs parts of the benchmark alternately
// in another clone and in this one. Prints each figure's medians, and for each pair of runs this clone's figure divided
// by the other's. With `--notary-only`, this clone's benchmark measures both clones' notaries.
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { type Figure, formatFigure, median } from "./figure.ts";

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    pairs: { type: "string", default: "7" },
    quick: { type: "boolean", default: false },
    "notary-only": { type: "boolean", default: false },
  },
});
const [otherClone, ...parts] = positionals;
const pairs = Number(options.pairs);
if (otherClone === undefined || parts.length === 0 || !Number.isInteger(pairs))
  fail("usage: npm run bench:compare -- CLONE PART… [--pairs 7] [--quick] [--notary-only]");
if (pairs % 2 !== 1) fail("--pairs takes an odd number, so that one pair is the median.");
const clones = { other: resolve(process.env.INIT_CWD ?? ".", otherClone), this: join(import.meta.dirname, "..") };
if (!existsSync(join(clones.other, "bench/main.ts"))) fail(`${clones.other} is not a clone of Attestry.`);
/** The parts that only send requests to a notary. Others would measure this clone's code on both sides. */
const notaryParts = ["counter", "registration"];
if (options["notary-only"] && !parts.every((part) => notaryParts.includes(part)))
  fail(`--notary-only works for these parts: ${notaryParts.join(", ")}.`);

for (const part of parts) {
  const runs = { other: [] as Figure[][], this: [] as Figure[][] };
  for (let pair = 0; pair < pairs; pair++) {
    console.error(`bench: ${part}, pair ${pair + 1} of ${pairs} …`);
    // The order alternates, since each run leaves warm caches and unflushed disk writes that affect the next run.
    for (const side of pair % 2 === 0 ? (["other", "this"] as const) : (["this", "other"] as const))
      runs[side].push(measure(clones[side], part));
  }
  console.table((runs.this[0] ?? []).map((figure) => toTableRow(figure, runs.other, runs.this)));
}

function measure(clone: string, part: string): Figure[] {
  const args = ["scripts/run.mjs", "bench/main.ts", part, ...(options.quick ? ["--quick"] : [])];
  const cwd = options["notary-only"] ? clones.this : clone;
  const env = { ...process.env, ATTESTRY_BENCH_CLONE: clone };
  const { status, stderr } = spawnSync(process.execPath, args, { cwd, env, encoding: "utf8" });
  if (status !== 0) fail(`"${part}" failed in ${clone}:\n${stderr}`);
  return JSON.parse(readFileSync(join(cwd, "bench/out/bench.json"), "utf8")).figures;
}

function toTableRow(
  figure: Figure,
  otherRuns: readonly Figure[][],
  ownRuns: readonly Figure[][],
): Record<string, string> {
  const findIn = (run: readonly Figure[]) => run.find((candidate) => candidate.name === figure.name);
  const valueIn = (run: readonly Figure[]): number => findIn(run)?.value ?? Number.NaN;
  const formatToLimit = (runs: readonly Figure[][]): string =>
    formatFigure(median(runs.map((run) => valueIn(run) / (findIn(run)?.limit?.value ?? Number.NaN))));
  const before = otherRuns.map(valueIn);
  const after = ownRuns.map(valueIn);
  const ratios = after.map((value, pair) => value / (before[pair] ?? Number.NaN));
  return {
    figure: `${figure.name} (${figure.unit})`,
    other: formatFigure(median(before)),
    this: formatFigure(median(after)),
    ratio: median(ratios).toFixed(2),
    "all pairs": `${Math.min(...ratios).toFixed(2)} to ${Math.max(...ratios).toFixed(2)}`,
    "to its limit": figure.limit === undefined ? "" : `${formatToLimit(otherRuns)} → ${formatToLimit(ownRuns)}`,
  };
}

function fail(message: string): never {
  console.error(`bench: ${message}`);
  process.exit(2);
}
