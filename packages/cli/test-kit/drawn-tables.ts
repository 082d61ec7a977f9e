/** Draws an office's table: what its cells show, how its file stores them, and what the office means by them. */
import * as fc from "fast-check";
import { workbookOf } from "../../intake/test-kit/workbook.ts";

/** A workbook may store another value than it shows. */
interface Cell {
  readonly shown: string;
  readonly stored?: { readonly value: number; readonly format: string };
}

/** What a column has. Most are members of a mapping, or fields of the register. */
export type Content = string;

export interface Truth {
  readonly number: string;
  readonly isRetired: boolean;
  /** Everything that the record and its extract must show, by content. */
  readonly values: Readonly<Record<Content, string>>;
  /** The lenders, by priority. */
  readonly lenders: readonly string[];
  readonly isSealed: boolean;
}

export interface DrawnTable {
  readonly register: "land" | "court-orders";
  readonly headings: Readonly<Record<Content, string>>;
  readonly file: Uint8Array;
  readonly text: string;
  readonly records: readonly Truth[];
  /** The office's codes for "in force" and "retired", and for "public" and "sealed". */
  readonly statusCodes: readonly [string, string];
  readonly sealCodes: readonly [string, string];
  readonly unit: string;
}

const usualHeadings: Readonly<Record<Content, readonly string[]>> = {
  number: ["number", "Record No"],
  holder: ["holder", "Owner"],
  state: ["state", "Status", "REC_STS"],
  parcel: ["parcel", "Parcel ID", "Tax Key"],
  area: ["Lot Size", "Extent"],
  entryHolder: ["Lender", "Secured Party"],
  rank: ["rank", "Lien Position"],
  judge: ["judge", "Heard By"],
  "last-day": ["last-day", "Good Through"],
  confidential: ["Sealed", "Public Access"],
  remark: ["Comment", "Clerk's Memo", "Zone"],
};

const anyHeading = fc.stringMatching(/^[QXZ][a-z]{2,5}[ _][QXZ][a-z]{2,5}$/);
const codePairs = (...pairs: (readonly [string, string])[]) =>
  fc.constantFrom(...pairs.flatMap(([a, b]) => [[a, b] as const, [b, a] as const]));

const choices = fc.record({
  isLand: fc.boolean(),
  isWorkbook: fc.boolean(),
  countsFrom1904: fc.boolean(),
  /** For each content: which of its usual headings it has, or else an arbitrary one. */
  headingChoices: fc.array(fc.nat(3), { minLength: 11, maxLength: 11 }),
  otherHeadings: fc.uniqueArray(anyHeading, { minLength: 11, maxLength: 11 }),
  absent: fc.subarray(["state", "parcel", "area", "rank", "last-day", "confidential", "remark"], { maxLength: 3 }),
  rotation: fc.nat(10),
  statusCodes: codePairs(["A", "I"], ["ACT", "RET"], ["1", "0"], ["Live", ""], ["Y", "N"]),
  sealCodes: codePairs(["N", "Y"], ["No", "Yes"], ["0", "1"], ["", "X"], ["Open", "Restricted"]),
  unit: fc.constantFrom("sq ft", "acres", "ha", "m2"),
  isUnitInCell: fc.boolean(),
  dateFormat: fc.constantFrom("yyyy-mm-dd", "m/d/yyyy", "d-mmm-yyyy"),
  rows: fc.array(
    fc.record({
      isRetired: fc.boolean(),
      isSealed: fc.boolean(),
      hasExpired: fc.boolean(),
      figure: fc.integer({ min: 1, max: 99_999 }),
      loans: fc.constantFrom([], [1], [1, 2], [2, 1], [3, 1, 2]),
    }),
    { minLength: 1, maxLength: 3 },
  ),
});
type Choices = typeof choices extends fc.Arbitrary<infer Value> ? Value : never;

let lastSerial = 0;

function areaCell(figure: number, { unit, isUnitInCell }: Choices): { cell: Cell; stated: string } {
  const hasDecimals = unit === "acres" || unit === "ha";
  const value = hasDecimals ? figure / 100 : figure;
  const digits = hasDecimals ? value.toFixed(2) : String(value);
  const format = `${hasDecimals ? "0.00" : "0"}${isUnitInCell ? `" ${unit}"` : ""}`;
  const cell = { shown: isUnitInCell ? `${digits} ${unit}` : digits, stored: { value, format } };
  return { cell, stated: `${digits.replace(/\B(?=\d{3}$)/, ",")} ${unit.replace("m2", "m²")}` };
}

function dayCell(year: number, { dateFormat: format, countsFrom1904 }: Choices): Cell {
  const texts = { "yyyy-mm-dd": `${year}-03-25`, "m/d/yyyy": `3/25/${year}`, "d-mmm-yyyy": `25-Mar-${year}` };
  const shown = texts[format];
  return { shown, stored: { value: Date.UTC(year, 2, 25) / 86_400_000 + (countsFrom1904 ? 24_107 : 25_569), format } };
}

function drawRecord(row: Choices["rows"][number], given: Choices, has: (content: Content) => boolean) {
  const serial = ++lastSerial;
  const number = `B-${String(serial).padStart(5, "0")}`;
  const isRetired = has("state") && row.isRetired;
  const isSealed = has("confidential") && row.isSealed;
  const year = row.hasExpired ? 2019 : 2091;
  const area = areaCell(row.figure, given);

  const cells: Record<Content, Cell> = {
    number: { shown: number, stored: { value: serial, format: '"B-"00000' } },
    holder: { shown: "Ana Moreau" },
    judge: { shown: "Ruth Okafor" },
    state: { shown: given.statusCodes[Number(isRetired)] as string },
    confidential: { shown: given.sealCodes[Number(isSealed)] as string },
    parcel: { shown: `${serial}.10`, stored: { value: serial + 0.1, format: "0.00" } },
    area: area.cell,
    "last-day": dayCell(year, given),
    remark: { shown: row === given.rows[0] ? "" : `box ${serial}` },
  };
  const loans = has("entryHolder") ? row.loans : [];
  const lenderOf = (rank: number): string => `${["Alder", "Birch", "Cedar"][rank - 1]} Bank`;
  const rows = loans.map((rank) => ({ ...cells, entryHolder: { shown: lenderOf(rank) }, rank: { shown: `${rank}` } }));

  const values = { ...Object.fromEntries(Object.entries(cells).map(([name, { shown }]) => [name, shown])) };
  Object.assign(values, { area: area.stated, "last-day": `${year}-03-25` });
  const truth: Truth = {
    number,
    isRetired,
    isSealed,
    values: Object.fromEntries(Object.entries(values).filter(([content]) => has(content))),
    lenders: (has("rank") ? loans.toSorted() : loans).map(lenderOf),
  };
  return { truth, rows: (rows.length > 0 ? rows : [cells]) as Record<Content, Cell>[] };
}

function drawTable(given: Choices): DrawnTable {
  const possible = given.isLand
    ? ["number", "holder", "state", "parcel", "area", "entryHolder", "rank", "remark"]
    : ["number", "judge", "state", "last-day", "confidential", "remark"];
  const present = possible.filter((content) => !given.absent.includes(content));
  const contents = present.map((_, index) => present[(index + given.rotation) % present.length] as string);
  const headingOf = (content: Content, index: number): string =>
    usualHeadings[content]?.[given.headingChoices[index] as number] ?? (given.otherHeadings[index] as string);
  const headings = contents.map(headingOf);

  const drawn = given.rows.map((row) => drawRecord(row, given, (content) => present.includes(content)));
  const rows = drawn.flatMap(({ rows }) => rows.map((cells) => contents.map((name) => cells[name] ?? { shown: "" })));
  const text = [headings, ...rows.map((cells) => cells.map(({ shown }) => shown))].join("\n");
  const sheet = { rows: [headings, ...rows.map((cells) => cells.map(({ shown, stored }) => stored ?? shown))] };
  return {
    ...given,
    register: given.isLand ? "land" : "court-orders",
    headings: Object.fromEntries(contents.map((content, index) => [content, headings[index] as string])),
    file: given.isWorkbook
      ? workbookOf([sheet], `date1904="${Number(given.countsFrom1904)}"`)
      : new TextEncoder().encode(text),
    text: `${given.isWorkbook ? "a workbook" : "CSV"}\n${text}`,
    records: drawn.map(({ truth }) => truth),
  };
}

// A bias toward small values would give the gate's few tables the same choices.
/** Call the function for each use, since each table needs numbers that the register does not have yet. */
export const anyTable: fc.Arbitrary<() => DrawnTable> = fc
  .noBias(choices)
  // An empty column says nothing, so a code that is empty needs the other code beside it.
  .map((given) => {
    const [first] = given.rows as [Choices["rows"][number]];
    const opposite = { ...first, isRetired: !first.isRetired, isSealed: !first.isSealed };
    return { ...given, rows: [...given.rows, opposite] };
  })
  .map((given) => () => drawTable(given));
