/**
 * Three nights each in the layouts of real offices, rebuilt from their public descriptions. All values are invented.
 * The first night has records 1 and 2. The second adds record 3. The third changes a value of record 1 without a mark.
 */
import type { FeedMapping, FeedTable } from "@attestry/intake/feed";
import { zipSync } from "fflate";
import { workbookOf } from "../../../../packages/intake/test-kit/workbook.ts";
import { type ExportFiles, tiffOf } from "./feeds.ts";

export interface OfficeLayout {
  readonly name: string;
  /** A register, or `cases`. */
  readonly feed: string;
  readonly mapping: FeedMapping;
  readonly nights: readonly ExportFiles[];
  /** The office puts all nights into one folder. */
  readonly hasOneFolder?: boolean;
  /** The first record's number, and some of its fields and names. */
  readonly first: { readonly number: string; readonly values: readonly string[] };
}

interface NightRow {
  readonly id: number;
  readonly isChanged: boolean;
}

function nightsOf(scope: FeedMapping["scope"], write: (rows: NightRow[], day: string) => ExportFiles): ExportFiles[] {
  const ids = scope === "full" ? [[1, 2], [1, 2, 3], [1, 2, 3]] : [[1, 2], [3], [1]]; // biome-ignore format: a table
  return ids.map((list, night) =>
    write(
      list.map((id) => ({ id, isChanged: night === 2 && id === 1 })),
      `0${night + 1}`,
    ),
  );
}

const toLines = (lines: readonly string[]): string => lines.map((line) => `${line}\r\n`).join("");
const grantorOf = ({ isChanged }: NightRow): string => (isChanged ? "FORGER FAY" : "OAK BEN");
const imagesOf = (numbers: readonly (string | number)[]): Record<string, Uint8Array> =>
  Object.fromEntries(numbers.map((number) => [`images/${number}.tif`, tiffOf(String(number))]));
const kindOf = (from: string, deedCode: string) => ({ from, codes: { [deedCode]: "deed" }, otherwise: "other" });

const miamiDadeFamily: OfficeLayout = {
  name: "Miami-Dade's family cases",
  feed: "court-orders",
  mapping: {
    seal: "none",
    scope: "full",
    tables: [
      {
        file: "family_*.txt",
        separator: "^",
        hasHeader: false,
        width: 7,
        number: "{1}",
        fields: { court: "Heron County Court", "case-number": "{1}", judge: "{3}", petitioner: "{4} {5}" },
      },
    ],
  },
  nights: nightsOf("full", (rows, day) => ({
    [`family_202612${day}.txt`]: toLines(
      rows.map(
        ({ id, isChanged }) => `2026-00000${id}-FC-04^12/01/2026^A. Lamb^Chris^${isChanged ? "Fay" : "Null"}^OPEN^`,
      ),
    ),
  })),
  first: { number: "2026-000001-FC-04", values: ["Chris Null"] },
};

const axonHeader = ["evidence_id", "id_external", "title", "owner_first_name", "owner_last_name", "date_record_start"];
const axonTable: Omit<FeedTable, "file"> = {
  number: "{evidence_id}",
  fields: {
    case: "{id_external}",
    title: "{title}",
    officer: "{owner_first_name} {owner_last_name}",
    recorded: "{date_record_start}",
  },
  files: ["videos/{evidence_id}.mp4"],
};

function toAxonRows(prefix: string, rows: readonly NightRow[]): string[][] {
  return rows.map(({ id, isChanged }) => [
    `${prefix}${id}`,
    "26-004711",
    isChanged ? "Nothing" : "Stop",
    "Min",
    "NA",
    "2026-12-01 15:05:00",
  ]);
}

const videosOf = (prefix: string, rows: readonly NightRow[]): ExportFiles =>
  Object.fromEntries(rows.map(({ id }) => [`videos/${prefix}${id}.mp4`, `the recording ${prefix}${id}`]));

const axonCsv: OfficeLayout = {
  name: "Axon's report as CSV",
  feed: "cases",
  mapping: { scope: "full", tables: [{ file: "Evidence_Created_*.csv", ...axonTable }] },
  nights: nightsOf("full", (rows, day) => ({
    [`Evidence_Created_2026-12-${day}.csv`]: `\ufeff${toLines(
      [axonHeader, ...toAxonRows("c", rows)].map((cells) => cells.map((cell) => `"${cell}"`).join()),
    )}`,
    ...videosOf("c", rows),
  })),
  first: { number: "c1", values: [] },
};

const axonWorkbook: OfficeLayout = {
  name: "Axon's report as a workbook",
  feed: "cases",
  mapping: { scope: "full", tables: [{ file: "Evidence_Created_*.xlsx", ...axonTable }] },
  nights: nightsOf("full", (rows, day) => ({
    [`Evidence_Created_2026-12-${day}.xlsx`]: workbookOf([
      { name: "Summary", rows: [["Recordings", rows.length]] },
      {
        name: "Evidence",
        rows: [
          ["Evidence Created Report"],
          [`Heron Police, December ${day}, 2026`],
          [],
          axonHeader,
          ...toAxonRows("w", rows).map((cells) => [...cells.slice(0, -1), ['s="1"', "<v>46357.625</v>"] as const]),
        ],
      },
    ]),
    ...videosOf("w", rows),
  })),
  first: { number: "w1", values: [] },
};

const hillsborough: OfficeLayout = {
  name: "Hillsborough's dated sets",
  feed: "instruments",
  hasOneFolder: true,
  mapping: {
    scope: "changes",
    tables: [
      {
        file: "D*id.29",
        separator: "|",
        hasHeader: false,
        width: 15,
        number: "{3}",
        correction: { from: "{1}", codes: { DUP: "yes" }, otherwise: "" },
        fields: { kind: kindOf("{4}", "D"), recorded: "{12|date}", "legal-description": "{6}" },
        files: ["images/{3}.tif"],
      },
      {
        file: "P*id.29",
        separator: "|",
        hasHeader: false,
        width: 7,
        id: "{3}",
        entries: [{ kind: { from: "{5}", codes: { FRM: "grantor", TO: "grantee" } }, name: "{6}" }],
      },
    ],
  },
  nights: nightsOf("changes", (rows, day) => ({
    [`D202612${day}01id.29`]: toLines(
      rows.map(({ id }) => `DDA|29|300${id}|D|DEED|L 0${id} B 2 OAK GLEN|||||1|12/01/2026|07:52|10.00|`),
    ),
    [`P202612${day}01id.29`]: toLines(
      rows.flatMap((row) => [
        `DPA|29|300${row.id}|1|FRM|${grantorOf(row)}|`,
        `DPA|29|300${row.id}|1|TO|COLE AL ET AL|`,
      ]),
    ),
    ...imagesOf(rows.map(({ id }) => `300${id}`)),
  })),
  first: { number: "3001", values: ["2026-12-01", "OAK BEN", "COLE AL ET AL"] },
};

const hernando: OfficeLayout = {
  name: "Hernando's years of two digits",
  feed: "instruments",
  mapping: {
    scope: "changes",
    datePattern: "MM/DD/YY",
    firstYear: 1950,
    tables: [
      {
        file: "*.csv",
        hasHeader: false,
        width: 8,
        number: "{3}",
        fields: { kind: kindOf("{6}", "DEED"), book: "{4}/{5}", recorded: "{8|date}", "legal-description": "{7}" },
        entries: [
          { kind: "grantor", name: "{1}" },
          { kind: "grantee", name: "{2}" },
        ],
      },
    ],
  },
  nights: nightsOf("changes", (rows, day) => ({
    [`12-${day}-2026.csv`]: toLines(
      rows.map((row) => `${grantorOf(row)},ELM LLC,400${row.id},4502,42${row.id},DEED,L1,12/16/24 10:51:32 AM`),
    ),
  })),
  first: { number: "4001", values: ["2024-12-16", "OAK BEN", "ELM LLC"] },
};

function toMiamiDadeFile(rows: readonly NightRow[]): string {
  const lines = rows.flatMap((row) =>
    [`${grantorOf(row)}^D`, "ELM LLC^R"].map(
      (party) => `2026^${row.id}^1^12012026^^^^^^^DEE^^^${party}^^^^^^^^^LOT 1^^^^^^^^^^^^^^^^I^^`,
    ),
  );
  return toLines([String(lines.length).padStart(20, "0"), ...lines]);
}

const miamiDadeRecords: OfficeLayout = {
  name: "Miami-Dade's records in a ZIP file",
  feed: "instruments",
  mapping: {
    scope: "changes",
    datePattern: "MMDDYYYY",
    tables: [
      {
        file: "dly_records_*.exp",
        separator: "^",
        hasHeader: false,
        skipLines: 1,
        width: 42,
        number: "{1}R{2|pad6}",
        fields: { kind: kindOf("{11}", "DEE"), recorded: "{4|date}", "legal-description": "{24}" },
        entries: [{ kind: { from: "{15}", codes: { D: "grantor", R: "grantee" } }, name: "{14}" }],
      },
    ],
  },
  nights: nightsOf("changes", (rows, day) => ({
    [`dly_records_12${day}2026.zip`]: zipSync({ [`dly_records_12${day}2026.exp`]: Buffer.from(toMiamiDadeFile(rows)) }),
  })),
  first: { number: "2026R000001", values: ["2026-12-01", "OAK BEN", "ELM LLC"] },
};

const ijeLength = 4000;
const ijePositions = {
  IDOB_YR: [1, 4],
  BSTATE: [5, 2],
  FILENO: [7, 6],
  ISEX: [30, 1],
  IDOB_MO: [31, 2],
  IDOB_DY: [33, 2],
  KIDFNAME: [1001, 50],
  KIDMNAME: [1051, 50],
  KIDLNAME: [1101, 50],
} as const;

function toIjeLine({ id, isChanged }: NightRow): string {
  const cells = ["2026", "FL", `00000${id}`, "F", "01", isChanged ? "06" : "05", "MIN", "JI", id === 1 ? "NA" : "KIM"];
  const line = Buffer.alloc(ijeLength, " ");
  for (const [index, [start]] of Object.values(ijePositions).entries()) line.write(cells[index] ?? "", start - 1);
  return line.toString();
}

const ijeBirths: OfficeLayout = {
  name: "births in IJE's fixed widths",
  feed: "births",
  mapping: {
    scope: "full",
    tables: [
      {
        file: "*.NAT",
        positions: ijePositions,
        width: ijeLength,
        number: "{IDOB_YR}-{FILENO}",
        fields: {
          name: "{KIDFNAME} {KIDMNAME} {KIDLNAME}",
          "date-of-birth": "{IDOB_YR}-{IDOB_MO}-{IDOB_DY}",
          sex: { from: "{ISEX}", codes: { F: "female", M: "male" } },
        },
      },
    ],
  },
  nights: nightsOf("full", (rows, day) => ({ [`FL2612${day}.NAT`]: toLines(rows.map(toIjeLine)) })),
  first: { number: "2026-000001", values: ["MIN JI NA", "2026-01-05"] },
};

export const officeLayouts: readonly OfficeLayout[] = [
  miamiDadeFamily,
  axonCsv,
  axonWorkbook,
  hillsborough,
  hernando,
  miamiDadeRecords,
  ijeBirths,
];

/** It is XML, which no feed reads. */
export const judici: Omit<OfficeLayout, "first"> = {
  name: "Judici's XML",
  feed: "court-orders",
  mapping: {
    scope: "full",
    tables: [
      {
        file: "cases.xml",
        number: "{CaseNumber}",
        fields: { court: "Heron County Court", "case-number": "{CaseNumber}" },
      },
    ],
  },
  nights: nightsOf("full", (rows) => ({
    "cases.xml": toLines([
      '<?xml version="1.0"?>',
      "<Cases>",
      ...rows.map(({ id }) => `  <Case><CaseNumber>2026OP${id}</CaseNumber></Case>`),
      "</Cases>",
    ]),
  })),
};
