/** `attestry register import`: an office's table becomes records of a register. */
import { AttestryError, encodeHex, sha256 } from "@attestry/core";
import { createRegisterClient, type RegisterClient } from "@attestry/core/client";
import { parseRules } from "@attestry/core/register";
import type { ExitCode } from "../command.ts";
import { bearerToken } from "../settings/administrator.ts";
import { readBytes, readText, serverUrl } from "../settings/settings.ts";
import { isSameName, readTable, type Table } from "../table/table.ts";
import { type Output, plain, quoted } from "../terminal/output.ts";
import { count, createProgress } from "../terminal/progress.ts";
import { columnsOf, type Mapping, mappingJson, parseMapping, usual } from "./mapping.ts";
import type { DecimalMark } from "./numbers.ts";
import type { GridUnit } from "./outlines.ts";
import { ownMapping } from "./own-table.ts";
import { printRecords } from "./preview.ts";
import { proposeMapping, usualMapping } from "./propose-mapping.ts";
import { type GatheredRecord, gatherRecords, type RefusedRow } from "./records.ts";

export interface ImportOptions {
  readonly dryRun?: boolean;
  readonly mapping?: string;
  readonly encoding?: string;
  readonly separator?: string;
  readonly decimal?: string;
  readonly grid?: string;
  readonly server?: string;
  readonly data?: string;
  readonly tokenFile?: string;
}

/** Records in one request, and how many characters of them. */
const batchLength = 2000;
const batchSize = 4_000_000;

function* batchesOf(records: readonly GatheredRecord[]): Generator<readonly GatheredRecord[]> {
  let [batch, size]: [GatheredRecord[], number] = [[], 0];
  for (const one of records) {
    const length = JSON.stringify(one.record).length;
    if (batch.length === batchLength || (size + length > batchSize && batch.length > 0)) {
      yield batch;
      [batch, size] = [[], 0];
    }
    batch.push(one);
    size += length;
  }
  if (batch.length > 0) yield batch;
}

interface Done {
  imported: number;
  unchanged: number;
  readonly refused: RefusedRow[];
}

export async function importTable(
  register: string,
  path: string,
  options: ImportOptions,
  output: Output,
): Promise<ExitCode> {
  const bytes = readBytes(path);
  const named = options.mapping === undefined ? undefined : parseMapping(readText(options.mapping), options.mapping);
  const separator = options.separator === "tab" ? "\t" : options.separator;
  const wanted = named === undefined ? columnsOf(usual) : columnsOf(named);
  const table = readTable(bytes, { encoding: options.encoding, separator, wanted });
  const token = bearerToken(options, "a token with the role registrar");
  const client = createRegisterClient({ url: serverUrl(options.server), token, timeout: 120_000 });
  const hasHolders = parseRules((await client.rules(register)).text).held.length > 0;
  const { mapping, isProposed } = mappingFor(table, named, [register, path], { ...options, hasHolders });
  const { records, refused } = gatherRecords(table, mapping, {
    hasHolders,
    decimal: decimalMark(options.decimal),
    grid: gridUnit(options.grid),
  });
  const done: Done = { imported: 0, unchanged: 0, refused: [...refused] };
  await send(
    client,
    register,
    { records, source: encodeHex(sha256(bytes)), dryRun: options.dryRun === true },
    done,
    output,
  );
  done.refused.sort((a, b) => a.row - b.row);
  const taken = columnsOf(mapping);
  const leftOut = table.columns.filter((column) => column !== "" && !taken.some((name) => isSameName(name, column)));
  const refusedRows = new Set(done.refused.map(({ row }) => row));
  const accepted = options.dryRun ? records.filter(({ rows }) => !rows.some((row) => refusedRows.has(row))) : [];
  const seen = options.dryRun && {
    dryRun: true,
    table: describe(table),
    mapping: mappingJson(mapping),
    records: accepted,
  };
  output.value({ ...done, ...(leftOut.length > 0 && { leftOut }), ...seen });
  if (options.dryRun) printTable(table, mapping, isProposed, output);
  printRecords(accepted, output);
  print(done, options.dryRun === true, output);
  if (leftOut.length > 0) output.note(plain(`Unmapped columns were left out: ${leftOut.join(", ")}.`));
  return done.refused.length === 0 ? 0 : 1;
}

function decimalMark(given: string | undefined): DecimalMark | undefined {
  if (given === undefined || given === "." || given === ",") return given;
  throw new AttestryError("USAGE", `--decimal takes "." or ",", not "${given}".`);
}

function gridUnit(given: string | undefined): GridUnit | undefined {
  if (given === undefined || given === "m" || given === "ft") return given;
  throw new AttestryError("USAGE", `--grid takes m or ft, not "${given}".`);
}

/** @throws USAGE when the columns have no mapping */
function mappingFor(
  table: Table,
  named: Mapping | undefined,
  [register, path]: readonly [string, string],
  { dryRun, hasHolders }: ImportOptions & { readonly hasHolders: boolean },
): { mapping: Mapping; isProposed: boolean } {
  const known = named ?? ownMapping(table) ?? usualMapping(table, hasHolders);
  if (known !== undefined) return { mapping: known, isProposed: false };
  if (dryRun) return { mapping: proposeMapping(table, hasHolders), isProposed: true };
  const columns = table.columns.join(", ");
  const wanted = hasHolders ? "not number, holder and share" : "and none called number";
  const message = `The table has the columns ${columns}, ${wanted}. For a proposed mapping, run: attestry register import ${register} ${quoted(path)} --dry-run`;
  throw new AttestryError("USAGE", message);
}

async function send(
  client: RegisterClient,
  register: string,
  given: { readonly records: readonly GatheredRecord[]; readonly source: string; readonly dryRun: boolean },
  done: Done,
  output: Output,
): Promise<void> {
  const progress = createProgress(given.dryRun ? "Looking" : "Importing", !output.json, "records");
  progress.setTotal(given.records.length, 0);
  try {
    for (const batch of batchesOf(given.records)) {
      const answer = await client.importRecords(register, { ...given, records: batch.map(({ record }) => record) });
      done.imported += answer.imported;
      done.unchanged += answer.unchanged;
      for (const { at: position, number, why } of answer.refused)
        for (const row of batch[position]?.rows ?? []) done.refused.push({ row, number, why });
      progress.addFiles(batch.length);
    }
  } finally {
    progress.end();
  }
}

function describe({ columns, rows, encoding, separator }: Table): object {
  return { encoding, separator, columns, rows: rows.slice(0, 3).map(({ cells }) => cells) };
}

function printTable(table: Table, mapping: Mapping, isProposed: boolean, output: Output): void {
  const { columns, rows, encoding, separator } = table;
  const cut = separator === undefined ? "" : `, separated by ${separator === "\t" ? "tabs" : `"${separator}"`}`;
  output.line(`${counted(rows.length, "row")} in ${encoding}${cut}. The first rows, as read:`);
  for (const { row, cells } of rows.slice(0, 3)) {
    output.line(`  row ${row}`);
    for (const [at, cell] of cells.entries())
      if (cell !== "") output.line(`    ${plain(columns[at] ?? "")}: ${plain(cell.slice(0, 100))}`);
  }
  output.line();
  if (!isProposed) return;
  if (mapping.jointHolders !== undefined)
    output.line("Holders in one row are taken as joint holders. If they have separate shares, give each a row.");
  output.line("Proposed column mapping. Correct it, save it, and pass it with --mapping FILE:");
  output.line(plain(JSON.stringify(mappingJson(mapping), undefined, 2)).replaceAll("\ufffd", "\n"));
  output.line();
}

function counted(value: number, what: "record" | "row"): string {
  return `${count(value)} ${what}${value === 1 ? "" : "s"}`;
}

/** Reasons that are shown to a person; `--json` has them all. */
const maxShown = 50;

function print({ imported, unchanged, refused }: Done, isDry: boolean, output: Output): void {
  for (const { row, number, why } of refused.slice(0, maxShown))
    output.line(
      `${output.style("red", "✗")} row ${row}${number === undefined ? "" : plain(`, ${number}`)}: ${plain(why)}`,
    );
  if (refused.length > maxShown)
    output.line(`  … and ${count(refused.length - maxShown)} more rows; --json lists all.`);
  const parts = [
    `${counted(imported, "record")} ${isDry ? "could be imported" : "imported"}`,
    ...(unchanged > 0 ? [`${counted(unchanged, "record")} already there`] : []),
    ...(refused.length > 0 ? [`${counted(refused.length, "row")} refused`] : []),
  ];
  output.line(`${parts.join(", ")}.${isDry ? " Nothing was changed." : ""}`);
}
