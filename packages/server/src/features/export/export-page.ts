/** One page of an export while it is gathered: files, rows of tables, and their lines in the inventory (docs/format/export.md). */
import { createHash } from "node:crypto";
import { encodeCell } from "@attestry/core/internal/cell";

/** The columns of each table, by its name. */
const columnsByTable = {
  records: "register,record,version,state,closed,file,public",
  holders: "register,record,party,name,share,joint,public",
  entries: "register,record,entry,kind,party,name,text,rank,amount,currency,until,order,public",
  parcels: "register,record,parcel,area,stated_area,public",
  fields: "register,record,field,value,public",
  links: "register,record,kind,linked_record,indexed_in_error,public",
  versions:
    "register,record,version,step,application,lodged_at,registered_at,log_entry,closed_records,opened_records,public",
  changes: "register,record,version,verb,role,from,to,share,amount,currency,text,public",
  "field-history": "register,record,version,field,value,public",
  images: "register,record,version,kind,file_id,state,file,public",
  files:
    "file_id,subject,name,state,content_type,size,record_class,stored_at,retain_until,holds,part_of,redacted_copy_of,title,officer,notes,category,recorded_at,file",
  cases: "case_id,case,state,opened_at,title,officer,notes",
  "case-files": "case,file_id",
  custody: "file_or_case_id,sequence,time,action,who,purpose,order,log_entry",
  problems: "code,register,item,message",
} as const;

export type TableName = keyof typeof columnsByTable;
export type Row = readonly (string | number | undefined)[];

/** A file, or the next piece of a table. The client appends `line` to the inventory. */
export interface ExportPart {
  readonly line: string;
  /** In base64. */
  readonly content?: string;
  /** In place of `content`: the id of the vault's object to download. */
  readonly object?: string;
}

export interface StoredFileEntry {
  readonly path: string;
  readonly size: number;
  readonly sha256: string;
  /** In base64: the bytes that precede the file in the vault's object. The hash covers them too. */
  readonly head?: string;
}

export interface ExportProblem {
  readonly code: "damaged" | "missing" | "sealed" | "unavailable";
  readonly register?: string;
  readonly item?: string;
  readonly message: string;
}

export interface ExportPage {
  addFile(path: string, content: string | Uint8Array): void;
  addJson(path: string, value: object): void;
  addStoredFile(entry: StoredFileEntry, objectId: string): void;
  addRow(table: TableName, row: Row): void;
  /** Begins every table with its header. */
  addHeaders(): void;
  addProblem(problem: ExportProblem): void;
  isFull(): boolean;
  /** @param chain the inventory's hash before this page */
  finish(chain: string): { parts: ExportPart[]; problemCount: number; chain: string };
}

const maxPageParts = 200;
const maxPageBytes = 4 * 1024 * 1024;

const hashOf = (content: string | Uint8Array): string => createHash("sha256").update(content).digest("hex");

export function createExportPage(): ExportPage {
  const parts: ExportPart[] = [];
  const tableTexts = new Map<string, string>();
  let byteCount = 0;
  let problemCount = 0;
  const append = (table: string, text: string): void =>
    void tableTexts.set(table, (tableTexts.get(table) ?? "") + text);

  function addFile(path: string, content: string | Uint8Array): void {
    const bytes = Buffer.from(content);
    byteCount += bytes.length;
    const line = JSON.stringify({ path, size: bytes.length, sha256: hashOf(bytes) });
    parts.push({ line, content: bytes.toString("base64") });
  }

  function addRow(table: TableName, row: Row): void {
    append(table, `${row.map((cell) => encodeCell(String(cell ?? ""))).join(",")}\r\n`);
  }

  return {
    addFile,
    addRow,
    addJson: (path, value) => addFile(path, `${JSON.stringify(value, undefined, 1)}\n`),
    addStoredFile: (entry, objectId) => void parts.push({ line: JSON.stringify(entry), object: objectId }),
    addHeaders() {
      // The byte order mark lets spreadsheets detect UTF-8.
      for (const [table, columns] of Object.entries(columnsByTable)) append(table, `\ufeff${columns}\r\n`);
    },
    addProblem({ code, register, item, message }) {
      problemCount++;
      addRow("problems", [code, register, item, message]);
    },
    isFull: () => parts.length + problemCount >= maxPageParts || byteCount >= maxPageBytes,
    finish(chain) {
      for (const [table, text] of tableTexts) addFile(`tables/${table}.csv`, text);
      return { parts, problemCount, chain: parts.reduce((hash, { line }) => hashOf(`${hash}\n${line}\n`), chain) };
    },
  };
}

/**
 * Turns a user's text into a name that every file system accepts. The added hash keeps apart texts that differ only in
 * case or in the characters that are left out. It also keeps the name from being a device's name on Windows.
 */
export function toSafeName(text: string, hashLength: number): string {
  const readable = text
    .replace(/[^A-Za-z0-9]+/g, "-")
    .replace(/^-|-$/g, "")
    .slice(0, 40);
  return `${readable || "x"}-${hashOf(text).slice(0, hashLength)}`;
}
