// `npm run bench`: measures Attestry as a ratio to a limit or a peer, both in the same run. Prints a table and writes
// bench/out/bench.json. `npm run bench -- hashing verify` runs only those parts, and `--quick` shortens each part.
// `--write` runs all parts and writes their figures into the manual.
// `--keep=DIR` works in that folder and leaves it, so that `register-search` need not import its records again.
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { cpus, tmpdir, totalmem } from "node:os";
import { join } from "node:path";
import { feedParts } from "../extensions/feeds/bench/feed-parts.ts";
import { guardParts } from "../extensions/guard/bench/guard-parts.ts";
import { type BenchParts, type Figure, formatFigure, formatQuantity } from "./figure.ts";
import { writeTables } from "./write-tables.ts";

const extensionParts: readonly BenchParts[] = [feedParts, guardParts];

/**
 * In the order of the manual's rows. Each part is loaded only when it runs, to keep the heap small. A larger heap costs
 * this process more processor time, which it takes from the program that it measures.
 */
const benchmarks: BenchParts = {
  registration: async () => (await import("./registration.ts")).benchRegistration,
  postgres: async () => (await import("./postgres.ts")).benchPostgres,
  anchoring: async () => (await import("./anchoring.ts")).benchAnchoring,
  backup: async () => (await import("./backup.ts")).benchBackup,
  growth: async () => (await import("./growth.ts")).benchGrowth,
  hashing: async () => (await import("./hashing.ts")).benchHashing,
  verify: async () => (await import("./verify.ts")).benchVerify,
  portal: async () => (await import("./portal.ts")).benchPortal,
  vault: async () => (await import("./vault.ts")).benchVault,
  "small-files": async () => (await import("./small-files.ts")).benchSmallFiles,
  cases: async () => (await import("./office-size.ts")).benchCases,
  video: async () => (await import("./video.ts")).benchVideo,
  recordings: async () => (await import("./recordings.ts")).benchRecordings,
  registers: async () => (await import("./registers.ts")).benchRegisters,
  "undo-import": async () => (await import("./undo-import.ts")).benchUndoImport,
  alerts: async () => (await import("./office-size.ts")).benchAlerts,
  counter: async () => (await import("./counter.ts")).benchCounter,
  "register-search": async () => (await import("./register-search.ts")).benchRegisterSearch,
  busy: async () => (await import("./busy.ts")).benchBusy,
  ...Object.fromEntries(extensionParts.flatMap((parts) => Object.entries(parts))),
  sizes: async () => (await import("./sizes.ts")).benchSizes,
  status: async () => (await import("./status.ts")).benchStatus,
  start: async () => (await import("./start.ts")).benchStart,
  network: async () => (await import("./network.ts")).benchNetwork,
};

const root = join(import.meta.dirname, "..");
const args = process.argv.slice(2);
const quick = args.includes("--quick");
const writesManual = args.includes("--write");
const keepFolder = args.find((arg) => arg.startsWith("--keep="))?.slice("--keep=".length);

const figuresByPart = await runParts(selectParts());
const figures = [...figuresByPart.values()].flat();
const machine = describeMachine();

mkdirSync(join(root, "bench/out"), { recursive: true });
const result = { machine, date: new Date().toISOString(), quick, figures };
writeFileSync(join(root, "bench/out/bench.json"), `${JSON.stringify(result, null, 2)}\n`);
console.log(machine);
console.table(figures.map(toTableRow));

if (writesManual) {
  const command = `npm run bench -- ${args.join(" ")}`;
  writeTables(root, { command, machine, minutes: performance.now() / 60_000, figuresByPart });
}

function selectParts(): string[] {
  const names = args.filter((arg) => !arg.startsWith("--"));
  const unknownName = names.find((name) => benchmarks[name] === undefined);
  if (unknownName !== undefined)
    fail(`there is no part "${unknownName}"; the parts are ${Object.keys(benchmarks).join(", ")}`);
  if (writesManual && names.length > 0) fail("--write takes no parts, since the manual's figures come from one run");
  return names.length > 0 ? names : Object.keys(benchmarks);
}

async function runParts(names: readonly string[]): Promise<Map<string, Figure[]>> {
  const folder = keepFolder ?? mkdtempSync(join(tmpdir(), "attestry-bench-"));
  mkdirSync(folder, { recursive: true });

  const results = new Map<string, Figure[]>();
  for (const name of names) results.set(name, await runPart(name, folder));

  if (keepFolder === undefined) rmSync(folder, { recursive: true, force: true });
  return results;
}

/** A part that fails has no figures and sets the exit code. The other parts still run, since they take long to repeat. */
async function runPart(name: string, folder: string): Promise<Figure[]> {
  console.error(`bench: ${name} (at ${Math.round(performance.now() / 1000)} s) …`);
  try {
    const bench = await benchmarks[name]?.();
    return (await bench?.({ folder, quick })) ?? [];
  } catch (error) {
    console.error(`bench: ${name} failed:`, error);
    process.exitCode = 1;
    return [];
  }
}

function describeMachine(): string {
  const commit = execFileSync("git", ["-C", root, "describe", "--always", "--dirty"], { encoding: "utf8" }).trim();
  const memory = `${Math.round(totalmem() / 2 ** 30)} GiB`;
  return `${cpus()[0]?.model}, ${cpus().length} cores, ${memory}, Node ${process.versions.node}, commit ${commit}`;
}

function toTableRow(figure: Figure): Record<string, string> {
  const { name, value, unit, limit } = figure;
  return {
    figure: name,
    measured: formatQuantity(value, unit),
    "limit, same run": limit === undefined ? "" : `${formatQuantity(limit.value, unit)} (${limit.name})`,
    ratio: limit === undefined ? "" : formatFigure(value / limit.value),
    target: formatTarget(figure),
    met: formatTargetMet(figure),
  };
}

function formatTarget({ target, unit }: Figure): string {
  if (target === undefined) return "";
  const bound = target.atLeast === undefined ? `≤ ${target.atMost}` : `≥ ${target.atLeast}`;
  return target.of === "value" ? `${bound} ${unit}` : bound;
}

function formatTargetMet({ value, limit, target }: Figure): string {
  if (target === undefined) return "";
  const subject = target.of === "value" ? value : value / (limit?.value ?? Number.NaN);
  const isMet = target.atLeast !== undefined ? subject >= target.atLeast : subject <= (target.atMost ?? Number.NaN);
  return isMet ? "yes" : "NO";
}

function fail(message: string): never {
  console.error(`bench: ${message}`);
  process.exit(2);
}
