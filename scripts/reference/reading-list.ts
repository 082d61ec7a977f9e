/** Counts the lines of the code tour's section "What an auditor must read". */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";

const root = join(import.meta.dirname, "../..");
export const codeTourPath: string = join(root, "contributing/code-tour.md");

/** The files of each row of the section's table, below `packages/`. */
const filesByRow: readonly (readonly string[])[] = [
  ["core/src/{crypto,cose,merkle,note}/**/*.ts"],
  ["core/src/{statement,log-keys,trust,verify}/**/*.ts"],
  ["core/src/client/judge/**/*.ts"],
  [
    "platform/src/keys/**/*.ts",
    "notary/src/log/{issuers,signatures,status,store/sqlite}/**/*.ts",
    "notary/src/{log,log/store}/*.ts",
  ],
  ["core/src/map/**/*.ts", "notary/src/log/{map,state,audit,repair}/**/*.ts"],
  ["platform/src/http/**/*.ts", "notary/src/notary/routes/**/*.ts", "notary/src/notary/*.ts"],
  ["notary/src/access/*.ts", "notary/src/access/!(notices)/**/*.ts"],
];
const registerFiles = ["core/src/register/**/*.ts", "registers/src/**/*.ts"];

function countLines(patterns: readonly string[]): number {
  const cwd = join(root, "packages");
  const files = globSync(patterns, { cwd }).filter((file) => !file.endsWith(".test.ts"));
  return files.reduce((sum, file) => sum + readFileSync(join(cwd, file), "utf8").split("\n").length - 1, 0);
}

const formatRounded = (count: number, unit: number): string =>
  (Math.round(count / unit) * unit).toLocaleString("en-US");

/** The page's text with today's counts. */
export function updateLineCounts(page: string): string {
  const counts = filesByRow.map(countLines);
  const total = counts.reduce((sum, count) => sum + count);
  return page
    .replace(/(?<=^\| (\d) \|.*\| )[\d,]+(?= \|$)/gm, (_, row) => formatRounded(counts[Number(row) - 1] ?? 0, 100))
    .replace(/(?<=rests on about )[\d,]+/, formatRounded(total, 1000))
    .replace(/(?<=Registers add )[\d,]+/, formatRounded(countLines(registerFiles), 1000));
}
