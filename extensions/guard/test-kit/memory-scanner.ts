/**
 * Steps whose `Snapshot` and `ReplicationStream` are given as values. It stands in for no server: it lets a test state what a
 * driver has found (identities, generated columns, streamed writes), and see what the guard concludes from that.
 */
import type { TestContext } from "node:test";
import { encodeScan, encodeScanReport, encodeTableDescription, hashDocument, type Scan } from "@attestry/core/row";
import { compareCatalogue } from "../src/scanner/catalogue/compare-catalogue.ts";
import { type KnownCatalogue, storeCatalogue } from "../src/scanner/catalogue/known-catalogue.ts";
import type { GuardSettings } from "../src/scanner/guard-settings.ts";
import { createBucketSorter, openScratchFile } from "../src/scanner/scan/bucket-sorter.ts";
import { createReport } from "../src/scanner/scan/create-scan-report.ts";
import { type InspectionResult, inspectTables } from "../src/scanner/scan/inspect-tables.ts";
import type { ScanStep } from "../src/scanner/scan/table-step.ts";
import { dialectOf } from "../src/scanner/sources/open-snapshot.ts";
import type { Snapshot, SourceColumn, SourceTable } from "../src/scanner/sources/snapshot.ts";
import { createKeyHasher } from "../src/scanner/state/cells.ts";
import { createChangeWriter } from "../src/scanner/state/change-list.ts";
import type { GuardState } from "../src/scanner/state/guard-state.ts";
import { type StoredScan, storeScan } from "../src/scanner/state/stored-scans.ts";
import type { StreamCoverage, TableCoverage } from "../src/scanner/stream/coverage.ts";
import type { ChangeMessage, ReplicationStream, StreamResult } from "../src/scanner/stream/replication-slot.ts";
import { openVoucherMatcher } from "../src/scanner/vouch/voucher-matcher.ts";
import { createScanState, type Outcome, readOutcome, signScanHash } from "./scan-outcome.ts";

export interface MemoryTable extends SourceTable {
  /** Each has a value for each of `columns`. */
  readonly rows: readonly (readonly (string | null)[])[];
  /** What reading its rows throws. */
  readonly readError?: Error;
}

/**
 * The table `deeds` with the id 1, whose key is its first column.
 * @param columns a text is `NAME` or `NAME:TYPE`
 */
export function memoryTable(
  columns: readonly (string | SourceColumn)[],
  rows: MemoryTable["rows"],
  overrides: Partial<MemoryTable> = {},
): MemoryTable {
  const described = columns.map((column) => {
    if (typeof column !== "string") return column;
    const [name = "", type = "text"] = column.split(":");
    return { name, type };
  });
  const key = described.slice(0, 1).map(({ name }) => name);
  return { name: "deeds", id: "1", isView: false, key, columns: described, definitions: [], rows, ...overrides };
}

/** By default the stream is complete, and has followed every table since the last step. */
export interface StreamInput
  extends Partial<Pick<ReplicationStream, "gap" | "isNewSlot" | "isSlotPending" | "isWalRetentionBounded">> {
  /** They follow a `relation` message for each table, which lacks its generated columns and contents. */
  readonly messages?: readonly ChangeMessage[];
  /** For the table `deeds`. */
  readonly covered?: Partial<TableCoverage>;
  readonly coverage?: Partial<Pick<StreamCoverage, "isRepublished" | "fault">>;
  readonly result?: Partial<Omit<StreamResult, "position">>;
}

export interface StepInput {
  readonly kind?: Scan["kind"];
  readonly stream?: StreamInput;
  /** Changes of the settings, which last. */
  readonly settings?: Partial<GuardSettings>;
  readonly snapshot?: Partial<Snapshot>;
  readonly signal?: AbortSignal;
  /** Whether the last scan is of a version that pinned no catalogue. */
  readonly isUpgraded?: boolean;
}

export interface MemoryScanner {
  readonly state: GuardState;
  step(tables: MemoryTable | readonly MemoryTable[], input?: StepInput): Promise<Outcome & InspectionResult>;
}

/** By default it guards the table `deeds`, without rules. */
export function createMemoryScanner(t: TestContext, initial: Partial<GuardSettings> = {}): MemoryScanner {
  const state = createScanState(t);
  const scratch = openScratchFile(state.scratch);
  t.after(scratch.close);
  const tables = [{ name: "deeds", rules: [] }];
  let settings: GuardSettings = { name: "county", secret: "ab".repeat(32), source: "memory", tables, ...initial };
  let catalogue: KnownCatalogue = { tables: [] };
  let last: StoredScan | undefined;
  state.db.exec("BEGIN");

  async function step(
    given: MemoryTable | readonly MemoryTable[],
    input: StepInput = {},
  ): Promise<Outcome & InspectionResult> {
    const present = [given].flat();
    settings = { ...settings, ...input.settings };
    state.write("settings", settings);
    const snapshot = { ...createSnapshot(present), ...input.snapshot };
    const names = new Set([settings.tables, settings.all ? [...catalogue.tables, ...present] : []].flat().map(nameOf));
    const located = Array.from(names, (name) => ({
      settings: settings.tables.find((table) => table.name === name) ?? { name, rules: [] },
      knownTable: catalogue.tables.find((table) => table.name === name),
      table: present.find((table) => table.name === name),
      namesakes: [],
    }));
    const { catalogue: _, ...unpinned } = last ?? {};
    const isSameSettings = last !== undefined && input.settings === undefined;
    const known = { settings, catalogue, lastScan: input.isUpgraded ? (unpinned as StoredScan) : last, isSameSettings };
    const matcher = settings.vouchToken === undefined ? undefined : openVoucherMatcher(state);
    using _closing = { [Symbol.dispose]: () => matcher?.close() };
    const current: ScanStep = {
      state,
      matcher,
      scanNumber: (last?.number ?? 0) + 1,
      storesValues: settings.keep === true,
      alarms: [],
      notices: [],
      dialect: dialectOf(settings.source),
      changeWriter: createChangeWriter(state),
      hasherOf: (table) => createKeyHasher(settings.secret, table),
    };
    const examined = await inspectTables(current, {
      ...known,
      snapshot,
      signal: input.signal,
      requestedKind: input.kind ?? "scan",
      stream: input.stream && createStream(input.stream, present),
      comparison: compareCatalogue(known, snapshot, located),
      createSorter: () => createBucketSorter(scratch),
    });
    await store(current, examined);
    const outcome = readOutcome(state);
    [last, catalogue] = [outcome.scan, JSON.parse(JSON.stringify(examined.catalogue))];
    return { ...outcome, ...examined };
  }

  return { state, step };
}

const nameOf = ({ name }: { readonly name: string }): string => name;

async function store(step: ScanStep, { kind, finishedTables, catalogue }: InspectionResult): Promise<void> {
  const described = finishedTables.map(({ description }) => description);
  const report = encodeScanReport(createReport(step, described, new Set(), null, String));
  const tables = described.map(encodeTableDescription);
  const document = encodeScan({
    guard: "county",
    number: step.scanNumber,
    kind,
    time: new Date().toISOString(),
    stream: null,
    previous: step.scanNumber === 1 ? null : hashDocument(""),
    settings: hashDocument(""),
    catalogue: storeCatalogue(step.state, catalogue),
    tables: tables.map(hashDocument),
    report: hashDocument(report),
  });
  storeScan(step.state, step.scanNumber, { report, tables, document }, await signScanHash(hashDocument(document)));
}

function createSnapshot(tables: readonly MemoryTable[]): Snapshot {
  const unused = (): never => {
    throw new Error("A scan does not call this.");
  };
  return {
    time: Date.now(),
    tables,
    definitions: [],
    findRows: unused,
    countRows: unused,
    streamPosition: { xidSnapshot: "", walPosition: "", query: unused },
    async *readRows({ name, columns }) {
      const table = tables.find((candidate) => candidate.name === name) as MemoryTable;
      if (table.readError !== undefined) throw table.readError;
      const indexes = columns.map((column) => table.columns.map(nameOf).indexOf(column.name));
      yield table.rows.map((row) => indexes.map((index) => row[index] ?? null));
    },
    countMatchingValues: async () => [],
    close: async () => {},
  };
}

function createStream(input: StreamInput, tables: readonly MemoryTable[]): ReplicationStream {
  const { messages = [], covered, coverage, result, ...flags } = input;
  const position = { snapshot: "", version: "", isWhole: true, read: "0/0", done: "0/0" };
  const followed = { isFollowed: true, wasFollowed: true, isContinuous: true, isAltered: false, partitions: [] };
  return {
    gap: undefined,
    isNewSlot: false,
    isSlotPending: false,
    isWalRetentionBounded: true,
    ...flags,
    async readCoverage(mark, surveyed) {
      const readable = surveyed.filter(({ readPlan }) => !(readPlan instanceof Error));
      const entries = readable.map(
        (table) => [table, { ...followed, ...(table.settings.name === "deeds" && covered) }] as const,
      );
      return {
        position: mark,
        record: position,
        isRepublished: false,
        fault: undefined,
        tables: new Map(entries),
        ...coverage,
      };
    },
    async read(_, take) {
      for (const { id, columns } of tables) {
        const sent = columns.filter(({ isGenerated, contentOf }) => !isGenerated && contentOf === undefined);
        take({ kind: "relation", relationId: Number(id), columns: sent.map(nameOf) }, 700);
      }
      for (const [index, message] of messages.entries()) take(message, 700 + index);
      return { position, gap: undefined, isComplete: true, ...result };
    },
    advance: async () => {},
    close: async () => {},
  };
}
