/** Reads an export's tables as records. The rows pass through a spool, which may be on a disk, to be joined. */
import { AttestryError } from "@attestry/core";
import { isSameName } from "../table/column-names.ts";
import { findCommonWidth } from "../table/table-layout.ts";
import type { FeedMapping, FeedTable } from "./feed-mapping.ts";
import { createFileMatcher, sortNaturally } from "./file-patterns.ts";
import { type BadRow, createPartReader, type ExportedRecord, joinParts, type RowPart } from "./row-parts.ts";
import { type StreamedRow, streamRows } from "./stream-rows.ts";

/** Gathers texts by an id. */
export interface RowSpool {
  add(id: string, text: string): void;
  /** The texts of each id, in the order in which they were added. */
  listGroups(): Iterable<readonly string[]>;
}

export function createMemorySpool(): RowSpool {
  const groups = new Map<string, string[]>();
  return {
    add: (id, text) => void (groups.get(id)?.push(text) ?? groups.set(id, [text])),
    listGroups: () => groups.values(),
  };
}

export interface ExportTables {
  /** For each table of the mapping, its files. */
  readonly files: readonly (readonly string[])[];
  read(file: string): AsyncIterable<Uint8Array>;
}

/** For each table of the mapping, those of these files that it names. A table may come in several. */
export function findTableFiles({ tables }: FeedMapping, paths: Iterable<string>): string[][] {
  const found = tables.map(({ file }) => ({ isMatch: createFileMatcher(file), files: [] as string[] }));
  for (const path of paths) for (const { isMatch, files } of found) if (isMatch(path)) files.push(path);
  return found.map(({ files }) => sortNaturally(files));
}

/** How many rows show a table's width. */
const sampleSize = 200;

function describeColumns(table: FeedTable, file: string, header: StreamedRow | undefined, rows: StreamedRow[]) {
  const commonWidth = findCommonWidth(rows).width;
  const headerWidth = header?.cells.length ?? commonWidth;
  // Some programs end every row but the header with a separator.
  const hasEndSeparator = commonWidth === headerWidth + 1 && rows.every(({ cells }) => !cells[headerWidth]);
  const width = table.width ?? (hasEndSeparator && rows.length > 1 ? commonWidth : headerWidth);
  function positionOf(column: string): number {
    const position = header?.cells.findIndex((name) => isSameName(name, column)) ?? Number(column) - 1;
    if (position >= 0 && position < width) return position;
    const message = `The table ${file} has no column "${column}". Correct the export, or the feed's mapping.`;
    throw new AttestryError("USAGE_FILE", message, { data: { file, column } });
  }
  return { width, positionOf };
}

/** Yields at least `sampleSize` rows first, unless the table is shorter. */
async function* withSampleFirst(batches: AsyncIterable<StreamedRow[]>): AsyncGenerator<StreamedRow[]> {
  let sample: StreamedRow[] | undefined = [];
  for await (const batch of batches) {
    const rows: StreamedRow[] = sample?.concat(batch) ?? batch;
    sample = sample !== undefined && rows.length < sampleSize ? rows : undefined;
    if (sample === undefined) yield rows;
  }
  if (sample !== undefined) yield sample;
}

/**
 * Yields each record of the export, or the row that keeps it from being read.
 * @throws USAGE_FILE if a table lacks a column that the mapping names, before any record is yielded
 */
export async function* readExport(
  mapping: FeedMapping,
  tables: ExportTables,
  spool: RowSpool,
): AsyncGenerator<ExportedRecord | BadRow> {
  const dayOrder = mapping.dates ?? "month-day-year";
  for (const [index, table] of mapping.tables.entries())
    for (const file of tables.files[index] ?? []) {
      let readPart: ReturnType<typeof createPartReader> | undefined;
      for await (const rows of withSampleFirst(streamRows(tables.read(file), table, mapping.encoding))) {
        if (rows.length === 0) continue;
        if (readPart === undefined) {
          const header = table.hasHeader === false ? undefined : rows.shift();
          readPart = createPartReader(table, index, { ...describeColumns(table, file, header, rows), dayOrder });
        }
        for (const row of rows) {
          const { id, part } = readPart(row);
          if (id === "") yield joinParts([part]);
          else spool.add(id, JSON.stringify(part));
        }
      }
    }
  for (const texts of spool.listGroups()) yield joinParts(texts.map((text) => JSON.parse(text) as RowPart));
}
