/** Prints the records that an import would create, for a person to check. */
import type { OldRecord } from "@attestry/core/client";
import { type GatheredRecord, sampleOf } from "@attestry/intake";
import { type Output, plain } from "../terminal/output.ts";
import { count } from "../terminal/progress.ts";
import { moneyText } from "./money.ts";

export function printRecords(records: readonly GatheredRecord[], output: Output): void {
  const shown = sampleOf(records);
  if (shown.length === 0) return;
  const all = shown.length === records.length;
  output.line(all ? "The records:" : `${shown.length} of the ${count(records.length)} records; --json has all:`);
  for (const { rows, record } of shown) {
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
