// `npm run bench`: measures Attestry as a ratio to the machine's limits, both in the same run. Prints a table and
// writes bench/out/bench.json. `npm run bench -- hashing verify` runs only those parts; `--quick` shortens each.
// `--keep=DIR` works in that folder and leaves it, so that `register-size` need not import its records again.
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { cpus, tmpdir, totalmem } from "node:os";
import { join } from "node:path";
import { feedParts } from "../extensions/feeds/bench/feed-parts.ts";
import { guardParts } from "../extensions/guard/bench/guard-parts.ts";
import { type BenchParts, type Figure, formatFigure } from "./figure.ts";

const extensionParts: readonly BenchParts[] = [feedParts, guardParts];

/**
 * Each part is loaded only when it runs, to keep the heap small. A larger heap costs this process more processor time,
 * which it takes from the program that it measures.
 */
const benchmarks: BenchParts = {
  programs: async () => (await import("./programs.ts")).benchPrograms,
  registration: async () => (await import("./registration.ts")).benchRegistration,
  start: async () => (await import("./start.ts")).benchStart,
  hashing: async () => (await import("./hashing.ts")).benchHashing,
  verify: async () => (await import("./verify.ts")).benchVerify,
  "verify-many": async () => (await import("./verify-many.ts")).benchVerifyMany,
  seal: async () => (await import("./seal.ts")).benchSeal,
  anchoring: async () => (await import("./anchoring.ts")).benchAnchoring,
  fabric: async () => (await import("./ledgers.ts")).benchFabric,
  corda: async () => (await import("./ledgers.ts")).benchCorda,
  network: async () => (await import("./network.ts")).benchNetwork,
  vault: async () => (await import("./vault.ts")).benchVault,
  package: async () => (await import("./package.ts")).benchPackage,
  registers: async () => (await import("./registers.ts")).benchRegisters,
  "register-ledger": async () => (await import("./register-ledger.ts")).benchRegisterLedger,
  papers: async () => (await import("./papers.ts")).benchPapers,
  counter: async () => (await import("./counter.ts")).benchCounter,
  cases: async () => (await import("./office-size.ts")).benchCases,
  alerts: async () => (await import("./office-size.ts")).benchAlerts,
  waits: async () => (await import("./waits.ts")).benchWaits,
  busy: async () => (await import("./busy.ts")).benchBusy,
  county: async () => (await import("./county.ts")).benchCounty,
  "register-search": async () => (await import("./register-search.ts")).benchRegisterSearch,
  "register-size": async () => (await import("./register-size.ts")).benchRegisterSize,
  "register-size-postgres": async () => (await import("./register-size.ts")).benchRegisterSizeOnPostgres,
  recordings: async () => (await import("./recordings.ts")).benchRecordings,
  video: async () => (await import("./video.ts")).benchVideo,
  backup: async () => (await import("./backup.ts")).benchBackup,
  postgres: async () => (await import("./postgres.ts")).benchPostgres,
  growth: async () => (await import("./growth.ts")).benchGrowth,
  status: async () => (await import("./status.ts")).benchStatus,
  queries: async () => (await import("./queries.ts")).benchQueries,
  audit: async () => (await import("./queries.ts")).benchAudit,
  portal: async () => (await import("./portal.ts")).benchPortal,
  ...Object.fromEntries(extensionParts.flatMap((parts) => Object.entries(parts))),
};

const quick = process.argv.includes("--quick");
const selectedNames = process.argv.slice(2).filter((arg) => !arg.startsWith("--"));
const unknownName = selectedNames.find((arg) => benchmarks[arg] === undefined);
if (unknownName !== undefined) {
  console.error(`bench: there is no part "${unknownName}"; the parts are ${Object.keys(benchmarks).join(", ")}`);
  process.exit(2);
}

const root = join(import.meta.dirname, "..");
const keepFolder = process.argv.find((arg) => arg.startsWith("--keep="))?.slice("--keep=".length);
const folder = keepFolder ?? mkdtempSync(join(tmpdir(), "attestry-bench-"));
mkdirSync(folder, { recursive: true });
const figures: Figure[] = [];
try {
  for (const name of selectedNames.length > 0 ? selectedNames : Object.keys(benchmarks)) {
    console.error(`bench: ${name} …`);
    try {
      const bench = await benchmarks[name]?.();
      figures.push(...((await bench?.({ folder, quick })) ?? []));
    } catch (error) {
      // Continue after a failure, so that the other parts' figures, which take long to measure, are still printed.
      console.error(`bench: ${name} failed:`, error);
      process.exitCode = 1;
    }
  }
} finally {
  if (keepFolder === undefined) rmSync(folder, { recursive: true, force: true });
}

const machine = {
  cpu: cpus()[0]?.model,
  cores: cpus().length,
  memoryGiB: Math.round(totalmem() / 2 ** 30),
  node: process.version,
  commit: execFileSync("git", ["-C", root, "rev-parse", "--short", "HEAD"], { encoding: "utf8" }).trim(),
  date: new Date().toISOString(),
  quick,
};
mkdirSync(join(root, "bench/out"), { recursive: true });
writeFileSync(join(root, "bench/out/bench.json"), `${JSON.stringify({ machine, figures }, null, 2)}\n`);

console.log(
  `${machine.cpu}, ${machine.cores} cores, ${machine.memoryGiB} GiB, Node ${machine.node}, commit ${machine.commit}`,
);
console.table(
  figures.map(({ name, value, unit, limit, target }) => ({
    figure: name,
    measured: `${formatFigure(value)} ${unit}`,
    "limit, same run": limit === undefined ? "" : `${formatFigure(limit.value)} ${unit} (${limit.name})`,
    ratio: limit === undefined ? "" : formatFigure(value / limit.value),
    target:
      target === undefined
        ? ""
        : `${target.atLeast === undefined ? "≤" : "≥"} ${target.atLeast ?? target.atMost}${target.of === "value" ? ` ${unit}` : ""}`,
    met: formatTargetMet({ name, value, unit, ...(limit && { limit }), ...(target && { target }) }),
  })),
);

function formatTargetMet({ value, limit, target }: Figure): string {
  if (target === undefined) return "";
  const subject = target.of === "value" ? value : value / (limit?.value ?? Number.NaN);
  const isMet = target.atLeast !== undefined ? subject >= target.atLeast : subject <= (target.atMost ?? Number.NaN);
  return isMet ? "yes" : "NO";
}
