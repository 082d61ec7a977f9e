/** Audits the rows that detect duplicates: exactly one for each entry. */
import { encodeHex, equalBytes, leafHash } from "@attestry/core";
import type { AdmittedEntry, LogRows } from "../store/log-store.ts";
import type { AuditContext } from "./audit-context.ts";
import type { AuditFinding } from "./finding.ts";
import { reasonOf, scanPages } from "./scan-store.ts";

type SeenKey = Pick<AdmittedEntry, "issuedAt" | "leafHash">;

export interface SeenChecker {
  /** The indexes that the rows have for these statements; undefined when a row is missing or unreadable. */
  findIndexes(statements: readonly SeenKey[]): Promise<(number | undefined)[]>;
  /** Compares the result of `findIndexes` with the statement's actual index. */
  check(statement: SeenKey, index: number, foundIndex: number | undefined): void;
  /** Records that an entry is wrong, and the leaf hash that it should have. */
  addWrongEntry(index: number, leafHash: Uint8Array): void;
  /** The leaf hashes that the rows have for these indexes. Scans the whole table; empty after `maxTableScans` calls. */
  findLeafHashes(indexes: readonly number[]): Promise<Map<number, Uint8Array>>;
  /** To be called after every entry was checked: reports rows without an entry. */
  checkRows(size: number): AsyncGenerator<void>;
}

/**
 * The most calls of `findLeafHashes` that are answered, since each scans the whole table. In further changed batches, the
 * entries are reported as a range instead of one by one.
 */
const maxTableScans = 20;
/** How many wrong entries are remembered. */
const maxWrongEntries = 100_000;

export function createSeenChecker(context: AuditContext): SeenChecker {
  const { store, findings } = context;
  let matchingRowCount = 0;
  let tableScanCount = 0;
  let latestIssuedAt = Number.NEGATIVE_INFINITY; // the latest time of issue among the audited entries
  const expectedHashes = new Map<number, Uint8Array>(); // the rows of entries that are already reported
  const reportedRows = new Set<string>(); // rows that `check` has reported

  async function findOne(statement: SeenKey): Promise<number | undefined> {
    try {
      return (await store.findDuplicates([statement]))[0];
    } catch (error) {
      const at = { issuedAt: statement.issuedAt, leafHash: encodeHex(statement.leafHash) };
      findings.push({
        code: "trail-unreadable",
        record: "seen",
        problem: "unreadable",
        at,
        message: `A row cannot be read: ${reasonOf(error)}`,
      });
      return undefined;
    }
  }

  /** Whether the row matches the entry at its index. If that entry is wrong, the expected leaf hash is compared. */
  async function matchesEntry(row: LogRows["seen"]): Promise<boolean> {
    const expectedHash = expectedHashes.get(row.index);
    if (expectedHash !== undefined) return equalBytes(expectedHash, row.leafHash);
    try {
      const [entry = new Uint8Array()] = await store.readEntries(row.index, row.index + 1);
      return equalBytes(leafHash(entry), row.leafHash) && context.deriveEntry(entry).issuedAt === row.issuedAt;
    } catch {
      // harmless: reported; undecidable: the entry was reported as wrong but not remembered, or is not a statement
      return true;
    }
  }

  /**
   * Yields the table in pages. A log may grow faster than it is read, so the scan stops early: once it is past the
   * audited entries' rows, at the first page whose rows were all added since the scan began.
   */
  async function* scanRows(readFindings: AuditFinding[]): AsyncGenerator<LogRows["seen"][]> {
    const size = (await store.readHead())?.size ?? 0;
    for await (const page of scanPages({ store, findings: readFindings }, "seen", 1024)) {
      yield page;
      const isNew = page.every(({ index, issuedAt }) => index >= size && issuedAt > latestIssuedAt);
      if (isNew && (await context.hasGrownTo(Math.max(...page.map(({ index }) => index)) + 1))) return;
    }
  }

  function reportExtra(row: LogRows["seen"]): void {
    const at = { index: row.index, issuedAt: row.issuedAt, leafHash: encodeHex(row.leafHash) };
    const message = `A row says that a statement is entry ${row.index}, which is a different one.`;
    findings.push({ code: "index-wrong", params: { entry: row.index }, record: "seen", problem: "extra", at, message });
  }

  return {
    async findIndexes(statements: readonly SeenKey[]): Promise<(number | undefined)[]> {
      try {
        return await store.findDuplicates(statements);
      } catch {
        return Promise.all(statements.map(findOne)); // harmless: tried again
      }
    },
    check(statement: SeenKey, index: number, foundIndex: number | undefined): void {
      latestIssuedAt = Math.max(latestIssuedAt, statement.issuedAt);
      if (foundIndex === index) {
        matchingRowCount += 1;
        return;
      }
      const at = { index, issuedAt: statement.issuedAt, leafHash: encodeHex(statement.leafHash) };
      if (foundIndex === undefined) {
        const message = `The row that detects a duplicate of entry ${index} is missing.`;
        findings.push({
          code: "index-missing",
          params: { entry: index },
          record: "seen",
          problem: "missing",
          at,
          message,
        });
      } else {
        reportedRows.add(rowKey(statement));
        const message = `The row that detects a duplicate of entry ${index} names entry ${foundIndex}.`;
        const indexes = { expected: String(index), found: String(foundIndex) };
        findings.push({
          code: "index-wrong",
          params: { entry: foundIndex },
          record: "seen",
          problem: "changed",
          at,
          ...indexes,
          message,
        });
      }
    },
    addWrongEntry(index: number, leafHash: Uint8Array): void {
      if (expectedHashes.size < maxWrongEntries) expectedHashes.set(index, leafHash);
    },
    async findLeafHashes(indexes: readonly number[]): Promise<Map<number, Uint8Array>> {
      const leafHashes = new Map<number, Uint8Array>();
      if (indexes.length === 0 || tableScanCount >= maxTableScans) return leafHashes;
      tableScanCount += 1;
      const indexSet = new Set(indexes);
      for await (const page of scanPages({ store, findings: [] }, "seen", 1024)) {
        for (const { index, leafHash } of page) if (indexSet.has(index)) leafHashes.set(index, leafHash);
      }
      return leafHashes;
    },
    async *checkRows(size: number): AsyncGenerator<void> {
      let rowCount = 0;
      for await (const page of scanRows(findings)) {
        for (const row of page) {
          if (row.index < size) rowCount += 1;
          else if (!(await context.hasGrownTo(row.index + 1))) reportExtra(row);
        }
        yield;
      }
      if (rowCount === matchingRowCount) return;
      // There are surplus rows, so it is worth reading each row's entry.
      for await (const page of scanRows([])) {
        for (const row of page) {
          if (row.index < size && !reportedRows.has(rowKey(row)) && !(await matchesEntry(row))) reportExtra(row);
        }
        yield;
      }
    },
  };
}

function rowKey({ issuedAt, leafHash }: SeenKey): string {
  return `${issuedAt}/${encodeHex(leafHash)}`;
}
