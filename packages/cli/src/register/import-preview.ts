/** Prints how an import reads a table, and the records that it would create, for a person to check. */
import type { OldRecord } from "@attestry/core/client";
import { formatParcelArea } from "@attestry/core/internal/area";
import { type GatheredRecord, sampleOf, type Table } from "@attestry/intake";
import { type Output, sanitize } from "../terminal/output.ts";
import { formatCount, formatNumber } from "../terminal/progress.ts";
import { formatAmount } from "./format-money.ts";

/** Says which rows name the columns, and which rows above them are not read. */
export function printHeader({ header }: Table, output: Output): void {
  if (header === undefined) return;
  const { rows, skipped: skippedRows } = header;
  const formatRows = (numbers: readonly number[]): string =>
    `${numbers.length === 1 ? "row" : "rows"} ${numbers.join(", ")}`;
  const headerText =
    rows.length === 0 ? "No header: the columns are named by their letters." : `Header: ${formatRows(rows)}.`;
  const skippedText =
    skippedRows.length === 0 ? "" : ` Skipped${rows.length === 0 ? "" : " above it"}: ${formatRows(skippedRows)}.`;
  const hint = `If that is wrong, pass --header-rows with the header's rows${rows.length === 0 ? "" : ", or with none"}.`;
  output.line(`${headerText}${skippedText} ${header.mayBeData ? doubtfulHeaderHint : hint}`);
}

const doubtfulHeaderHint = "The header looks like data. If the table has no header, pass --header-rows none.";

export function toTableJson({ columns, header, rows, encoding, separator }: Table): object {
  return { encoding, separator, header, columns, rows: rows.slice(0, 3).map(({ cells }) => cells) };
}

export function printTable(table: Table, output: Output): void {
  const { columns, rows, encoding, separator, format = encoding } = table;
  const separatorText =
    separator === undefined ? "" : `, separated by ${separator === "\t" ? "tabs" : `"${separator}"`}`;
  output.line(`${formatCount(rows.length, "row")} in ${sanitize(format)}${separatorText}. The first rows, as read:`);
  for (const { row, cells } of rows.slice(0, 3)) {
    output.line(`  row ${row}`);
    for (const [index, cell] of cells.entries())
      if (cell !== "") output.line(`    ${sanitize(columns[index] ?? "")}: ${sanitize(cell.slice(0, 100))}`);
  }
  output.line();
}

export function printRecords(records: readonly GatheredRecord[], output: Output): void {
  const sample = sampleOf(records);
  if (sample.length === 0) return;
  const isComplete = sample.length === records.length;
  output.line(
    isComplete ? "The records:" : `${sample.length} of the ${formatNumber(records.length)} records; --json has all:`,
  );
  for (const { rows, record } of sample) {
    output.line(`  ${sanitize(record.number)}, from ${rows.length === 1 ? "row" : "rows"} ${rows.join(", ")}`);
    for (const line of formatRecordLines(record)) output.line(`    ${sanitize(line.slice(0, 160))}`);
  }
  output.line();
}

function formatRecordLines({ state, holders, parcels = [], entries = [], fields = {} }: OldRecord): string[] {
  return [
    ...(state === undefined ? [] : [`state: ${state}`]),
    ...holders.map(
      ({ name, key, share, joint }) =>
        `${name ?? key} holds ${share.join("/")}${joint === undefined ? "" : ", jointly"}`,
    ),
    ...parcels.map((parcel) => [`parcel ${parcel.number}`, formatParcelArea(parcel, "en")].filter(Boolean).join(", ")),
    ...entries.map(({ kind, name, key, amount, currency, until, text }) =>
      [kind, name ?? key, amount !== undefined && formatAmount({ amount, currency }), until && `until ${until}`, text]
        .filter(Boolean)
        .join(", "),
    ),
    ...Object.entries(fields).map(([name, value]) => `${name}: ${value}`),
  ];
}
