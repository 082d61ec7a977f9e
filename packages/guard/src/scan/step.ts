/**
 * One step of a guard: a full scan, or a read of the replication stream since the last step. The rows, the list of
 * changes, the position in the stream and the signed statement are stored in one transaction. Actions that cannot be
 * undone (deleting used vouchers, advancing the replication slot) come after its commit.
 */
import { encodeScan, encodeScanReport, encodeTableDescription, hashDocument, type Scan } from "@attestry/core/row";
import { type Layout, openNamed, type NamedSnapshot as Snapshot } from "../catalogue/named.ts";
import type { Settings } from "../settings.ts";
import type { Drivers } from "../sources/open.ts";
import { changeWriter } from "../state/changes.ts";
import { type StoredScan, storeScan } from "../state/scans.ts";
import { type State, useJournal } from "../state/state.ts";
import { openStream, type Place, type Stream, type StreamResult } from "../stream/slot.ts";
import { openMatcher } from "../vouch/match.ts";
import { compareTable } from "./compare.ts";
import { follower } from "./follow.ts";
import { makeReport } from "./report.ts";
import { createSorter, type Sorter } from "./sorter.ts";
import { spillTable } from "./spill.ts";
import { openTableStep, type Step, type TableStep } from "./table.ts";

export interface StepOptions {
  /** `stream` falls back to a full scan if the stream's changes are not enough to compute the new state. */
  readonly kind: Scan["kind"];
  /** For a service: the seconds between its scans. It is only written into the report. */
  readonly every?: number | undefined;
  readonly signal?: AbortSignal | undefined;
}

interface StepContext {
  readonly state: State;
  readonly drivers: Drivers;
  /** The previous scan, already checked against the log. */
  readonly last: StoredScan | undefined;
  /** Signs a statement about a scan's hash. */
  sign(hash: string): Promise<Uint8Array>;
}

/**
 * Runs a step and stores it as a scan, unless it only read the stream and found no changes. The caller holds the
 * guard's lock.
 */
export async function takeStep(context: StepContext, options: StepOptions): Promise<void> {
  const { state, drivers, last } = context;
  const settings = state.settings();
  const { publication } = settings;
  const opened = new AsyncDisposableStack();
  try {
    const stream =
      publication === undefined
        ? undefined
        : await openStream({ ...settings, publication }, drivers, state.read<Place>("place"));
    opened.defer(async () => stream?.close());
    const snapshot = await openNamed(settings, drivers, state.scratch);
    opened.defer(snapshot.close);
    const matcher = settings.vouchToken === undefined ? undefined : openMatcher(state);
    opened.defer(() => matcher?.close());
    // A first scan uses a rollback journal, which writes each page only once but locks readers out. That does no harm,
    // since there is nothing to read yet.
    useJournal(state, last === undefined ? "DELETE" : "WAL");
    state.db.exec("BEGIN IMMEDIATE");
    opened.defer(() => void (state.db.isTransaction && state.db.exec("ROLLBACK")));
    const [number, keep] = [(last?.number ?? 0) + 1, settings.keep === true];
    const step: Step = { state, number, keep, matcher, write: changeWriter(state), alarms: [], notices: [] };
    const place = await examine(context, step, { settings, snapshot, stream, opened }, options);
    state.write("place", place);
    state.db.exec("COMMIT");
    useJournal(state, "WAL");
    matcher?.forgetUsed(snapshot.time);
    // A failure is harmless: the next step skips the transactions already applied, and advances the slot.
    if (place !== undefined) await stream?.advance(place).catch(() => {}); // harmless: tried again
  } finally {
    await opened.disposeAsync();
  }
}

interface Opened {
  readonly settings: Settings;
  readonly snapshot: Snapshot;
  readonly stream: Stream | undefined;
  /** Further resources that must be closed are added to this stack. */
  readonly opened: AsyncDisposableStack;
}

async function examine(
  { state, last, sign }: StepContext,
  step: Step,
  { settings, snapshot, stream, opened }: Opened,
  { kind: wanted, every, signal }: StepOptions,
): Promise<Place | undefined> {
  const { layouts, mark } = snapshot;
  const settingsHash = hashDocument(JSON.stringify(settings));
  const note = (list: Step["alarms"], reason: string): void =>
    void list.push({ reason, table: null, columns: [], rows: 0 });
  if (last === undefined && settings.follows !== undefined) note(step.alarms, "restarted");
  if (last !== undefined && last.settings !== settingsHash) note(step.alarms, "settings-changed");
  const isAsBefore = last?.settings === settingsHash && definitionOf(last.tables) === definitionOf(layouts);
  const kind = isAsBefore && stream !== undefined && stream.gap === undefined ? wanted : "scan";
  const tables = layouts.map((layout, at) => {
    const before = last?.tables.find(({ name }) => name === layout.name);
    return openTableStep(step, layout, settings.tables[at]?.rules ?? [], before);
  });
  const spilled = new Map<TableStep, Sorter>();
  for (const table of kind === "scan" ? tables : []) {
    const sorter = opened.adopt(createSorter(state.scratch), (one) => one.close());
    await spillTable(snapshot, table, sorter, { rate: settings.rate, signal });
    spilled.set(table, sorter);
  }
  await snapshot.close();

  let read: StreamResult | undefined;
  if (stream !== undefined && mark !== undefined)
    read = await stream.read(
      mark,
      follower(step, new Map(tables.map((table, at) => [Number(snapshot.tables[at]?.id), table]))),
    );
  const gap = read?.gap ?? (kind === "scan" && stream?.publication.fault !== undefined ? "publication" : null);
  if (gap !== null) note(step.alarms, `gap-${gap}`);
  if (stream?.isBounded === false) note(step.notices, "slot-unbounded");
  for (const [table, sorter] of spilled)
    await compareTable(step, table, sorter, { by: read?.isComplete ? "missed" : "scan", signal });

  const described = tables.map((table) => table.finish());
  const first = new Set(tables.flatMap(({ layout, columns }) => (columns === undefined ? layout.name : [])));
  const report = makeReport(step, described, first, every ?? null);
  const isQuiet = gap === null && report.tables.every(({ added, changed, removed }) => added + changed + removed === 0);
  if (kind === "stream" && isQuiet) return read?.place;
  const texts = { report: encodeScanReport(report), tables: described.map(encodeTableDescription) };
  const document = encodeScan({
    guard: settings.name,
    number: step.number,
    kind,
    previous: last?.hash ?? settings.follows ?? null,
    time: new Date(snapshot.time).toISOString(),
    settings: settingsHash,
    tables: texts.tables.map(hashDocument),
    stream: read === undefined ? null : { position: read.place.done, gap },
    report: hashDocument(texts.report),
  });
  storeScan(state, step.number, { ...texts, document }, await sign(hashDocument(document)));
  return read?.place;
}

function definitionOf(layouts: readonly Layout[]): string {
  return JSON.stringify(
    layouts.map(({ name, key, columns }) => [name, key, columns.map((one) => [one.name, one.type])]),
  );
}
