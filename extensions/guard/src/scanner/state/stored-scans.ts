/** The stored scans. Each is checked against its signed statement as it is read. */
import { encodeHex, isAttestryError, parseStatement } from "@attestry/core";
import {
  hashDocument,
  parseScan,
  parseScanReport,
  parseTableDescription,
  type Scan,
  type ScanReport,
  type TableDescription,
} from "@attestry/core/row";
import { type GuardState, stateMismatchError } from "./guard-state.ts";

/** The documents of a scan, as they were hashed. */
export interface ScanTexts {
  readonly document: string;
  readonly report: string;
  readonly tables: readonly string[];
}

export interface StoredScan extends Omit<Scan, "report" | "tables"> {
  /** The hash of the scan's document, which is the digest in its statement. */
  readonly hash: string;
  readonly report: ScanReport;
  readonly tables: readonly TableDescription[];
  readonly texts: ScanTexts;
  readonly statement: Uint8Array;
  readonly issuer: string;
  /** The index of its entry; undefined until it is registered. */
  readonly entry: number | undefined;
}

export function storeScan({ db }: GuardState, number: number, texts: ScanTexts, statement: Uint8Array): void {
  const insert = db.prepare("INSERT INTO scans VALUES (?, ?, ?, ?, ?, NULL)");
  insert.run(number, texts.document, texts.report, JSON.stringify(texts.tables), statement);
}

export function storeScanEntryIndex({ db }: GuardState, number: number, index: number): void {
  db.prepare("UPDATE scans SET entry = ? WHERE number = ?").run(index, number);
}

/** 0 before the first scan. */
export function readLastScanNumber({ db }: GuardState): number {
  return db.prepare("SELECT coalesce(max(number), 0) AS number FROM scans").get()?.["number"] as number;
}

export function readLastScan(state: GuardState): StoredScan | undefined {
  const number = readLastScanNumber(state);
  return number === 0 ? undefined : readScan(state, number);
}

/** @throws VERIFY_AUDIT */
export function readScan({ db }: GuardState, number: number): StoredScan {
  const row = db.prepare("SELECT * FROM scans WHERE number = ?").get(number) as
    | { document: string; report: string; tables: string; statement: Uint8Array; entry: number | null }
    | undefined;
  if (row === undefined) throw stateMismatchError(`scan ${number} is missing`);
  try {
    const texts: ScanTexts = { document: row.document, report: row.report, tables: JSON.parse(row.tables) };
    const scan = parseScan(texts.document);
    const hash = hashDocument(texts.document);
    const { digest, issuer } = parseStatement(row.statement);
    const isIntact =
      scan.report === hashDocument(texts.report) && scan.tables.join() === texts.tables.map(hashDocument).join();
    if (isIntact && scan.number === number && encodeHex(digest) === hash) {
      const documents = { report: parseScanReport(texts.report), tables: texts.tables.map(parseTableDescription) };
      return { ...scan, ...documents, hash, texts, statement: row.statement, issuer, entry: row.entry ?? undefined };
    }
  } catch (error) {
    if (!(isAttestryError(error) || error instanceof SyntaxError || error instanceof TypeError)) throw error;
  }
  throw stateMismatchError(`scan ${number} is not what was signed`);
}
