/**
 * Holds a new row to the fixed columns of the last row that had its key. Without this check, deleting a row and
 * inserting it again would evade the rule, and so would spelling its key differently.
 */
import { fallbackIf } from "@attestry/core/internal/fallback";
import { hasNameOrAlias, type KnownColumn } from "../catalogue/known-catalogue.ts";
import type { GuardedColumn, TableLayout } from "../catalogue/table-layout.ts";
import { isTableFault } from "../sources/snapshot.ts";
import { cellsByteLength, formatRowKey, isCellKnown } from "../state/cells.ts";
import type { GuardState } from "../state/guard-state.ts";
import { readScan } from "../state/stored-scans.ts";
import type { RowVersion, TableWriter } from "../state/table-writer.ts";
import { type Comparison, type Conversion, createConversion } from "../values/conversion.ts";
import { type Dialect, parseValueType } from "../values/value-type.ts";
import { createValueComparer } from "./compare-cell.ts";
import { listEarlierKeys } from "./earlier-keys.ts";
import { findEqualKeys, type KeyLabelers, keyChunkLength } from "./equal-keys.ts";
import { createSpool } from "./spool.ts";

type NewValues = ReadonlyMap<string, string | null>;

export interface ReinsertionCheck {
  /** Compares a new row's fixed columns with those of the removed row whose key has the same text, or had it. */
  check(text: string, values: NewValues): Comparison;
  /** Remembers a row that passed, with its place in the list of changes, for `checkEqualKeys`. */
  defer(seq: number, text: string, values: NewValues): void;
  /** After the last change: yields the deferred rows that fail beside a key which the source finds equal. */
  checkEqualKeys(): AsyncGenerator<{ seq: number; text: string; comparison: Exclude<Comparison, "same"> }>;
}

export interface ReinsertionDeps {
  readonly state: GuardState;
  readonly scanNumber: number;
  readonly dialect: Dialect;
  readonly layout: TableLayout;
  readonly storedColumns: readonly KnownColumn[];
  readonly fixedColumns: ReadonlySet<string>;
  readonly rowWriter: TableWriter;
  /** The columns that continue those of the stored rows' key. */
  readonly keyColumns: readonly GuardedColumn[];
  readonly keyLabelers: KeyLabelers;
  /** Whether the source itself refuses a second row with an equal key. */
  readonly isKeyUnique: boolean;
}

/** `since` is that of the removed row which it was compared with already. */
type DeferredRow = [seq: number, text: string, spellings: string[], since: number, values: [string, string | null][]];

export function createReinsertionCheck(deps: ReinsertionDeps): ReinsertionCheck {
  const { state, scanNumber, dialect, layout, rowWriter, keyColumns, keyLabelers } = deps;
  const fixedColumns = layout.columns.filter(({ name }) => deps.fixedColumns.has(name));
  const compareValue = createValueComparer(dialect);
  const listKeyConversions = (isWanted: (type: string) => boolean): Conversion[][] =>
    keyColumns.map((column) =>
      (column.earlierTypes ?? []).filter(isWanted).flatMap((type) => createConversion({ type }, column, dialect) ?? []),
    );
  const keyConversions = listKeyConversions(() => true);
  // The source finds a key of an earlier type equal by itself, unless that type had filled it with spaces.
  const paddingConversions = listKeyConversions((type) => parseValueType(type, dialect).family === "text");
  const deferredRows = createSpool<DeferredRow>(state.scratch, keyChunkLength);
  const columnsByScan = new Map<number, readonly KnownColumn[]>();

  function columnsAt(scan: number): readonly KnownColumn[] {
    if (scan === scanNumber) return layout.columns;
    if (!columnsByScan.has(scan))
      columnsByScan.set(scan, readScan(state, scan).tables.find(({ name }) => name === layout.name)?.columns ?? []);
    return columnsByScan.get(scan) as readonly KnownColumn[];
  }

  function columnsOf({ cells, since }: RowVersion): readonly KnownColumn[] {
    // The stream writes a row with the columns of the scan before.
    if (since === 1 || cells.length === cellsByteLength(columnsAt(since).length)) return columnsAt(since);
    return since === scanNumber ? deps.storedColumns : columnsAt(since - 1);
  }

  function compareWith(version: RowVersion | undefined, values: NewValues): Comparison {
    if (version === undefined) return "same";
    const { cells } = version;
    const columns = columnsOf(version);
    const comparisons = fixedColumns.map((column): Comparison => {
      const exactIndex = columns.findIndex(({ name }) => name === column.name);
      const index = exactIndex >= 0 ? exactIndex : columns.findIndex(({ name }) => hasNameOrAlias(column, name));
      const value = values.get(column.name);
      if (index < 0 || !isCellKnown(cells, index)) return "same";
      if (value === undefined) return "changed";
      return compareValue({ cells, index, type: columns[index] as KnownColumn }, value, column);
    });
    return (["changed", "not-checked"] as const).find((comparison) => comparisons.includes(comparison)) ?? "same";
  }

  const findLatest = (versions: readonly (RowVersion | undefined)[]): RowVersion | undefined =>
    versions.reduce((latest, version) => ((version?.since ?? 0) > (latest?.since ?? 0) ? version : latest), undefined);

  function listKeyTexts(values: NewValues, conversions: readonly Conversion[][]): string[] {
    const keyValues = keyColumns.map(({ name }) => values.get(name) ?? null);
    return listEarlierKeys(keyValues, conversions).map((key) => formatRowKey(key.map(String)));
  }

  function findRemoved(text: string, values: NewValues): RowVersion | undefined {
    const earlierTexts = listKeyTexts(values, keyConversions);
    return findLatest(
      [...new Set([text, ...earlierTexts])].map((key) => rowWriter.findRemoved(rowWriter.hashKey(key))),
    );
  }

  function* listKnownKeys(): Generator<string[]> {
    for (const which of deps.isKeyUnique ? (["removed"] as const) : (["removed", "present"] as const))
      for (const keys of rowWriter.listKeys(which, keyChunkLength)) yield keys.map(({ text }) => text);
  }

  return {
    check: (text, values) => (fixedColumns.length === 0 ? "same" : compareWith(findRemoved(text, values), values)),
    defer(seq, text, values) {
      if (fixedColumns.length === 0 || keyLabelers.every((labeler) => labeler === undefined)) return;
      const fixedValues = [...values].filter(([name]) => deps.fixedColumns.has(name));
      deferredRows.add([
        seq,
        text,
        listKeyTexts(values, paddingConversions),
        findRemoved(text, values)?.since ?? 0,
        fixedValues,
      ]);
    },
    async *checkEqualKeys() {
      for (const rows of deferredRows.drain()) {
        const texts = rows.flatMap(([, , spellings]) => spellings);
        const equalKeys = await findEqualKeys(keyLabelers, texts, listKnownKeys()).catch(
          fallbackIf(isTableFault, undefined),
        );
        for (const [seq, text, spellings, since, values] of rows) {
          const hashes = spellings.flatMap((spelling) => equalKeys?.get(spelling) ?? []).map(rowWriter.hashKey);
          const present = hashes.map(rowWriter.get).filter((version) => version !== undefined);
          const removed = findLatest(hashes.map(rowWriter.findRemoved));
          const versions = removed !== undefined && removed.since >= since ? [removed, ...present] : present;
          const comparison = equalKeys
            ? versions.map((version) => compareWith(version, new Map(values))).find((result) => result !== "same")
            : "not-checked";
          if (comparison !== undefined) yield { seq, text, comparison };
        }
      }
    },
  };
}
