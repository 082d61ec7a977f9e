/** The records that an import would make, for a person to check. */
import type { OldRecord } from "@attestry/core/client";
import { type Output, plain } from "../terminal/output.ts";
import { count } from "../terminal/progress.ts";
import { moneyText } from "./money.ts";
import type { GatheredRecord } from "./records.ts";

/** How many are shown of each kind: from one row, from several, and with entries. */
const sample = 3;

export function printRecords(records: readonly GatheredRecord[], output: Output): void {
  const kinds = Map.groupBy(records, ({ rows, record }) => `${rows.length > 1} ${record.entries !== undefined}`);
  const shown = [...kinds.values()].flatMap((some) => some.slice(0, sample));
  if (shown.length === 0) return;
  const all = shown.length === records.length;
  output.line(all ? "The records:" : `${shown.length} of the ${count(records.length)} records; --json has all:`);
  for (const { rows, record } of shown.sort((a, b) => (a.rows[0] ?? 0) - (b.rows[0] ?? 0))) {
    output.line(`  ${plain(record.number)}, from ${rows.length === 1 ? "row" : "rows"} ${rows.join(", ")}`);
    for (const line of linesOf(record)) output.line(`    ${plain(line.slice(0, 160))}`);
  }
  output.line();
}

function linesOf({ holders, parcels = [], entries = [], fields = {} }: OldRecord): string[] {
  return [
    ...holders.map(
      ({ name, key, share, joint }) =>
        `${name ?? key} holds ${share.join("/")}${joint === undefined ? "" : ", jointly"}`,
    ),
    ...parcels.map(({ number, area }) => `parcel ${number}${area === undefined ? "" : `, ${count(area)} m²`}`),
    ...entries.map(({ kind, name, key, amount, currency, until, text }) =>
      [kind, name ?? key, amount !== undefined && moneyText({ amount, currency }), until && `until ${until}`, text]
        .filter(Boolean)
        .join(", "),
    ),
    ...Object.entries(fields).map(([name, value]) => `${name}: ${value}`),
  ];
}
