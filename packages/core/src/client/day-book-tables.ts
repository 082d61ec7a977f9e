/** A register's day book and counts as tables (RFC 4180), for the command and the portal alike. */

import { writeMoney } from "../register/money.ts";
import { encodeCell } from "../text/csv-cell.ts";
import { formatLocalTime } from "../text/time-zone.ts";
import type { DayBook, DayBookLine, DayBookQuery, RegisterRecord, StepChange, StepCounts } from "./api-types.ts";
import { withinRate } from "./batched-notary.ts";
import type { RegisterClient } from "./register-client.ts";

/** All pages. @throws as `RegisterClient.dayBook` */
export async function readDayBook(client: RegisterClient, register: string, query: DayBookQuery): Promise<DayBook> {
  const { next, ...firstPage } = await withinRate(() => client.dayBook(register, query));
  const lines: DayBookLine[] = [...firstPage.lines];
  const { from, to }: DayBook = firstPage;
  let { incomplete } = firstPage;
  for (let after = next; after !== undefined && !incomplete;) {
    const pageQuery = { from, to, after };
    const page = await withinRate(() => client.dayBook(register, pageQuery));
    lines.push(...page.lines);
    after = page.next;
    incomplete = page.incomplete;
  }
  return { ...firstPage, lines, ...(incomplete && { incomplete }) };
}

/** An amount is our own digits. Escaped like text, a negative one would be left out of a spreadsheet's sum. */
type Cell = string | number | undefined | { readonly digits: string };

const encodeTableCell = (cell: Cell): string =>
  typeof cell === "object" ? cell.digits : encodeCell(String(cell ?? ""));

/** With a byte order mark, so that spreadsheets detect UTF-8. */
function encodeTable(rows: readonly (readonly Cell[])[]): string {
  return `\ufeff${rows.map((row) => `${row.map(encodeTableCell).join(",")}\r\n`).join("")}`;
}

type RowChange = Partial<Omit<StepChange, "verb">> & { readonly verb?: string };

/** One row for each change and each line of a bill, so that names and amounts have columns. A step without any has one row too. */
export function formatDayBookTable({ lines, timeZone }: DayBook): string {
  const rows = lines.flatMap(({ day, registeredAt, application, record, name, kind, changes, bill, previousBill }) => {
    const stepCells = [
      day,
      formatLocalTime(Date.parse(registeredAt) / 1000, timeZone).slice(11),
      application,
      record,
      name,
      kind,
    ];
    const fees = (bill?.lines ?? []).map(({ label, amount, exemption }) => ({
      verb: "fee",
      role: label.en,
      amount,
      currency: bill?.currency ?? "",
      ...(exemption && { text: `${exemption.label.en}: ${exemption.reason}` }),
    }));
    // A correction takes back the earlier bill, so that the column of amounts adds up.
    const reversals = (previousBill?.lines ?? []).map(({ label, amount }) => ({
      verb: "fee",
      role: label.en,
      amount: -amount,
      currency: previousBill?.currency ?? "",
      text: "Charged before the correction",
    }));
    const rowChanges: readonly RowChange[] = changes.length === 0 ? [{}] : [...changes, ...reversals, ...fees];
    // A spreadsheet would read "1/2" as a date.
    return rowChanges.map((change) => [
      ...stepCells,
      change.verb,
      change.role,
      change.from,
      change.to,
      change.share?.replace("/", " of "),
      formatAmount(change),
      change.currency,
      change.text,
    ]);
  });
  return encodeTable([
    "day,time,application,record,step,kind,change,role,from,to,share,amount,currency,text".split(","),
    ...rows,
  ]);
}

function formatAmount({ amount, currency }: RowChange): Cell {
  if (amount === undefined) return undefined;
  const [digits] = writeMoney({ amount: Math.abs(amount), currency }).split(" ");
  return { digits: `${amount < 0 ? "-" : ""}${digits}` };
}

export function formatCountsTable({ counts }: StepCounts): string {
  return encodeTable([["period", "kind", "count"], ...counts.map(({ period, kind, count }) => [period, kind, count])]);
}

/** False for a value that a record began with and still has: its history need not repeat that. */
export function isNotableChange(
  { verb, role, text = "" }: StepChange,
  version: number,
  { fields }: RegisterRecord,
): boolean {
  return verb !== "set" || version > 1 || !fields.some(({ name, value }) => name === role && value?.startsWith(text));
}
