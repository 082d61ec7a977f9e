/** An agency's own system: its rows and files, and the job that exports them each night. It uses no code of the feeds. */
import { mkdirSync, rmSync, utimesSync } from "node:fs";
import { join } from "node:path";
import type { FeedMapping, FeedTable } from "@attestry/intake/feed";
import { zipSync } from "fflate";
import { tiffOf, writeExport } from "../feeds.ts";

export interface Row {
  /** The value that clerks correct, such as a deed's price. */
  readonly value: number;
  /** In the table of names. Only deeds have that table. */
  readonly party: string;
  /** What its file is made from. Undefined if the file is deleted. */
  readonly file: string | undefined;
  readonly isFlagged: boolean;
}

interface RecordKind {
  readonly feed: string;
  readonly fields: NonNullable<FeedTable["fields"]>;
  readonly extension: string;
  encodeFile(text: string): Uint8Array;
}

const pdf = { extension: "pdf", encodeFile: (text: string) => Buffer.from(`%PDF-1.4 ${text}`) };

export const recordKinds: Readonly<Record<"deeds" | "births" | "orders" | "videos", RecordKind>> = {
  deeds: { feed: "instruments", fields: { kind: "deed", price: "{value}" }, extension: "tif", encodeFile: tiffOf },
  births: { feed: "births", fields: { name: "Ana Reed", "place-of-birth": "Ward {value}" }, ...pdf },
  orders: { feed: "court-orders", fields: { judge: "Judge {value}" }, ...pdf },
  videos: { feed: "cases", fields: { case: "26-1", title: "Stop {value}" }, extension: "mp4", encodeFile: Buffer.from },
};

export interface Setup {
  readonly kind: keyof typeof recordKinds;
  readonly scope: FeedMapping["scope"];
  /** `dated` tables and archives have the day in their names, and stay in the folder. */
  readonly layout: "overwritten" | "subfolders" | "zip" | "dated" | "dated zip";
  readonly isSent: boolean;
  /** Otherwise a file is exported only when it is new or has changed. */
  readonly repeatsFiles: boolean;
}

export interface Agency {
  readonly setup: Setup;
  readonly folder: string;
  readonly rows: Map<string, Row>;
  /** The rows as they were at the last export. */
  lastRows: ReadonlyMap<string, Row>;
  /** What the last export has. A row that is marked as deleted is undefined. */
  exported: Map<string, Row | undefined>;
  exportFolder: string;
  /** The table of names, and when it was written. */
  names?: ExportedFile;
}

type ExportedFile = readonly [content: Uint8Array, writtenAt: Date];

export const describeSetup = ({ kind, scope, layout, isSent, repeatsFiles }: Setup): string =>
  `${kind}, ${scope}, ${layout}, ${isSent ? "sent" : "in a folder"}, ${repeatsFiles ? "all files" : "new files"}`;

export function mappingOf({ kind, scope }: Setup): FeedMapping {
  const { fields, extension } = recordKinds[kind];
  const files = [`files/{no}.${extension}`];
  const records = { file: "rows*.csv", number: "{no}", correction: "{flag}", deleted: "{deleted}", fields, files };
  const names = { file: "names*.csv", id: "{no}", entries: [{ kind: "grantee", name: "{party}" }] };
  return { scope, ...(kind === "orders" && { seal: "none" }), tables: kind === "deeds" ? [records, names] : [records] };
}

export const pathOfFile = ({ setup }: Agency, number: string): string =>
  `files/${number}.${recordKinds[setup.kind].extension}`;

/** A row's `file` is undefined unless the export has the file. */
function selectRows({ setup, rows, lastRows }: Agency): Agency["exported"] {
  const selected: Agency["exported"] = new Map();
  for (const [number, row] of rows) {
    const last = lastRows.get(number);
    const hasFile = setup.repeatsFiles || row.file !== last?.file;
    if (setup.scope === "full" || row !== last) selected.set(number, hasFile ? row : { ...row, file: undefined });
  }
  if (setup.scope === "changes")
    for (const number of lastRows.keys()) if (!rows.has(number)) selected.set(number, undefined);
  return selected;
}

function encodeExport(agency: Agency, suffix: string, namesJobFails: boolean): Record<string, ExportedFile> {
  const { kind } = agency.setup;
  const now = new Date();
  const encodeTable = (header: string, lines: string[]): ExportedFile => [
    Buffer.from([header, ...lines].join("\r\n")),
    now,
  ];
  const rows = [...agency.exported];
  const lines = rows.map(([no, row]) => [no, row?.value, row?.isFlagged ? "Y" : "", row ? "" : "Y"].join());
  const files = { [`rows${suffix}.csv`]: encodeTable("no,value,flag,deleted", lines) };

  const parties = rows.flatMap(([no, row]) => (row ? `${no},${row.party}` : []));
  if (!namesJobFails) agency.names = encodeTable("no,party", parties);
  if (kind === "deeds" && agency.names) files[`names${suffix}.csv`] = agency.names;

  for (const [number, row] of rows)
    if (row?.file !== undefined) files[pathOfFile(agency, number)] = [recordKinds[kind].encodeFile(row.file), now];
  return files;
}

function zip(files: Record<string, ExportedFile>): ExportedFile {
  const entries = Object.entries(files).map(([path, [content, mtime]]) => [path, [content, { mtime }]]);
  return [zipSync(Object.fromEntries(entries)), new Date()];
}

/** Writes tonight's export. Its files get the time of the test's clock. */
export function runExportJob(agency: Agency, namesJobFails = false): void {
  const { layout } = agency.setup;
  const day = new Date().toISOString().slice(0, 10);
  agency.exported = selectRows(agency);
  agency.lastRows = new Map(agency.rows);
  agency.exportFolder = layout === "subfolders" ? join(agency.folder, day) : agency.folder;

  let files = encodeExport(agency, layout === "dated" ? `-${day}` : "", namesJobFails);
  if (layout === "zip") files = { "export.zip": zip(files) };
  if (layout === "dated zip") files = { [`export-${day}.zip`]: zip(files) };

  if (layout === "overwritten") rmSync(agency.folder, { recursive: true, force: true });
  if (layout === "dated")
    for (const number of agency.exported.keys())
      rmSync(join(agency.folder, pathOfFile(agency, number)), { force: true });
  mkdirSync(agency.exportFolder, { recursive: true });
  for (const [path, [content, writtenAt]] of Object.entries(files)) {
    writeExport(agency.exportFolder, { [path]: content });
    utimesSync(join(agency.exportFolder, path), writtenAt, writtenAt);
  }
}
