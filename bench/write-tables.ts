/** Writes a run's figures into the manual's page on performance, and into the README's headline figures. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Figure, formatFigure, formatQuantity } from "./figure.ts";

export interface BenchRun {
  readonly command: string;
  /** The processor, memory, Node version and commit. */
  readonly machine: string;
  readonly minutes: number;
  readonly figuresByPart: ReadonlyMap<string, readonly Figure[]>;
}

type Row = Figure & { readonly part: string; readonly row: string };

const pagePath = "docs/reference/performance.md";

/** Replaces the page's section "Figures", and the README's rows that name the same tasks. */
export function writeTables(root: string, run: BenchRun): void {
  const rows = listRows(run.figuresByPart);
  const page = replaceSection(readFileSync(join(root, pagePath), "utf8"), "## Figures", formatSection(run, rows));
  const readme = rows.reduce(replaceHeadlineFigure, readFileSync(join(root, "README.md"), "utf8"));

  writeFileSync(join(root, pagePath), page);
  writeFileSync(join(root, "README.md"), readme);
}

/** @throws if a part has no row, for example because its peer is not installed */
function listRows(figuresByPart: BenchRun["figuresByPart"]): Row[] {
  return [...figuresByPart].flatMap(([part, figures]) => {
    const rows = figures.flatMap((figure) => (figure.row === undefined ? [] : [{ ...figure, row: figure.row, part }]));
    if (rows.length === 0) throw new Error(`The part "${part}" has no figure for ${pagePath}, so nothing was written.`);
    return rows;
  });
}

function formatSection({ command, machine, minutes }: BenchRun, rows: readonly Row[]): string {
  const speedRows = rows.flatMap(({ row, value, unit, limit, part }) => {
    if (limit === undefined) return [];
    const comparison = `${limit.name}: ${formatQuantity(limit.value, unit)}`;
    return [[row, formatQuantity(value, unit), comparison, formatFigure(value / limit.value), `\`${part}\``]];
  });
  const sizeRows = rows
    .filter(({ limit }) => limit === undefined)
    .map(({ row, value, unit, part }) => [row, formatQuantity(value, unit), `\`${part}\``]);

  return [
    `All figures come from one run of \`${command}\`, which took ${Math.ceil(minutes)} minutes.\nMachine: ${machine}.`,
    "### Speed",
    formatTable(["task", "measured", "compared with", "ratio", "part"], speedRows),
    "### Sizes and costs",
    formatTable(["item", "measured", "part"], sizeRows),
  ].join("\n\n");
}

function formatTable(header: readonly string[], rows: readonly (readonly string[])[]): string {
  const formatRow = (cells: readonly string[]): string => `| ${cells.join(" | ")} |`;
  return [formatRow(header), `|${"---|".repeat(header.length)}`, ...rows.map(formatRow)].join("\n");
}

/** Replaces the text between a second-level heading and the next one. */
function replaceSection(page: string, heading: string, text: string): string {
  const start = page.indexOf(`\n${heading}\n`);
  const end = page.indexOf("\n## ", start + 1);
  if (start < 0 || end < 0) throw new Error(`${pagePath} needs the heading "${heading}", and another one after it.`);
  return `${page.slice(0, start)}\n${heading}\n\n${text}\n${page.slice(end)}`;
}

function replaceHeadlineFigure(readme: string, { row, value, unit }: Row): string {
  const update = (line: string): string =>
    line.startsWith(`| ${row} | **`) ? `| ${row} | **${formatQuantity(value, unit)}** |` : line;
  return readme.split("\n").map(update).join("\n");
}
