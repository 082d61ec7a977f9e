/**
 * One step of a guard: a full scan, or a read of the replication stream since the last step. The rows, the list of
 * changes, the catalogue, the position in the stream and the signed statement are stored in one transaction. Actions
 * that cannot be undone (deleting used vouchers, advancing the replication slot) come after its commit.
 */
import { encodeScan, encodeScanReport, encodeTableDescription, hashDocument, type Scan } from "@attestry/core/row";
import { createFinding } from "../catalogue/catalogue-differences.ts";
import { compareCatalogue } from "../catalogue/compare-catalogue.ts";
import { type KnownCatalogue, readCatalogue, storeCatalogue } from "../catalogue/known-catalogue.ts";
import { listUnguardedLinks, openTableSnapshot } from "../catalogue/locate-tables.ts";
import { createNameResolver } from "../catalogue/table-names.ts";
import { withCurrentColumnNames } from "../command-options.ts";
import { tableSettingsOf } from "../default-rules.ts";
import { type GuardSettings, hashSettings } from "../guard-settings.ts";
import { type Drivers, dialectOf } from "../sources/open-snapshot.ts";
import { createKeyHasher } from "../state/cells.ts";
import { createChangeWriter } from "../state/change-list.ts";
import { type GuardState, setJournalMode } from "../state/guard-state.ts";
import { type StoredScan, storeScan } from "../state/stored-scans.ts";
import { pruneUncheckedCells } from "../state/unchecked-cells.ts";
import { hasSettingsOf } from "../state/upgrade-state.ts";
import { openReplicationStream, type StreamPosition } from "../stream/replication-slot.ts";
import { openVoucherMatcher } from "../vouch/voucher-matcher.ts";
import { createBucketSorter, openScratchFile } from "./bucket-sorter.ts";
import { createReport } from "./create-scan-report.ts";
import { inspectTables } from "./inspect-tables.ts";
import type { ScanStep } from "./table-step.ts";
import { type Acceptance, acceptUncheckedRows, findWaitingRows } from "./unchecked-rows.ts";

export interface StepOptions {
  /** `stream` falls back to a full scan if the stream's changes are not enough to compute the new state. */
  readonly kind: Scan["kind"];
  /** The seconds between scans. A source that is older than that raises an alarm. */
  readonly every?: number | undefined;
  readonly signal?: AbortSignal | undefined;
  /** Makes the rows that earlier scans could not check the baseline. It takes effect only with this scan. */
  readonly accept?: Acceptance | undefined;
}

interface StepContext {
  readonly state: GuardState;
  readonly drivers: Drivers;
  /** The previous scan, already checked against the log. */
  readonly lastScan: StoredScan | undefined;
  /** Signs a statement about a scan's hash. */
  signScanHash(hash: string): Promise<Uint8Array>;
}

/**
 * Runs a step and stores it as a scan, unless it only read the stream and found no changes. The caller holds the
 * guard's lock.
 */
export async function runStep(
  { state, drivers, lastScan, signScanHash }: StepContext,
  options: StepOptions,
): Promise<void> {
  const { every: intervalSeconds = null, signal } = options;
  const settings = state.settings();
  const accepted = acceptUncheckedRows(readCatalogue(state, lastScan), options.accept);
  const baseline = {
    settings,
    lastScan,
    catalogue: accepted.catalogue,
    isSameSettings: hasSettingsOf(state, lastScan),
  };
  const { publication } = settings;
  await using resources = new AsyncDisposableStack();
  const stream =
    publication === undefined
      ? undefined
      : await openReplicationStream({ ...settings, publication }, drivers, state.read<StreamPosition>("place"));
  resources.defer(async () => stream?.close());
  if (stream?.isSlotPending && options.kind === "stream") return;
  const startMs = Date.now();
  const { snapshot, locatedTables, sourceRelations } = await openTableSnapshot(
    settings,
    baseline.catalogue,
    drivers,
    state.scratch,
  );
  resources.defer(snapshot.close);
  const matcher = settings.vouchToken === undefined ? undefined : openVoucherMatcher(state);
  resources.defer(() => matcher?.close());
  const tempFile = resources.adopt(openScratchFile(state.scratch), (scratchFile) => scratchFile.close());
  // A first scan uses a rollback journal, which writes each page only once but locks readers out. That does no harm,
  // since there is nothing to read yet.
  setJournalMode(state, lastScan === undefined ? "DELETE" : "WAL");
  state.db.exec("BEGIN IMMEDIATE");
  resources.defer(() => void (state.db.isTransaction && state.db.exec("ROLLBACK")));

  const step: ScanStep = {
    state,
    matcher,
    scanNumber: (lastScan?.number ?? 0) + 1,
    storesValues: settings.keep === true,
    dialect: dialectOf(settings.source),
    alarms: [...accepted.findings],
    notices: listUnguardedLinks(settings, sourceRelations, locatedTables).map((name) =>
      createFinding("table-linked", name),
    ),
    changeWriter: createChangeWriter(state),
    hasherOf: (table) => createKeyHasher(settings.secret, table),
  };
  if (lastScan === undefined && settings.follows !== undefined) step.alarms.push(createFinding("restarted", null));
  if (lastScan !== undefined && !baseline.isSameSettings) step.alarms.push(createFinding("settings-changed", null));
  if (lastScan !== undefined && settings.accepted?.after === lastScan.number)
    step.alarms.push(...settings.accepted.findings);
  const ageSeconds = Math.floor((startMs - snapshot.time) / 1000);
  if (intervalSeconds !== null && ageSeconds > intervalSeconds)
    step.alarms.push(createFinding("source-stale", null, [], new Date(snapshot.time).toISOString()));
  const { kind, finishedTables, catalogue, faults, streamRead } = await inspectTables(step, {
    ...baseline,
    snapshot,
    stream,
    signal,
    requestedKind: options.kind,
    comparison: compareCatalogue(baseline, snapshot, locatedTables),
    createSorter: () => createBucketSorter(tempFile),
  });

  if (kind === "scan") step.alarms.push(...findWaitingRows(baseline.catalogue, catalogue));
  pruneUncheckedCells(
    state,
    catalogue.tables.flatMap(({ name, unchecked }) => (unchecked ? name : [])),
  );

  const descriptions = finishedTables.map(({ description }) => description);
  const firstScanTables = new Set(
    finishedTables.flatMap(({ description, isFirstScan }) => (isFirstScan ? description.name : [])),
  );
  const report = {
    ...createReport(step, descriptions, firstScanTables, intervalSeconds, createNameResolver(catalogue)),
    ...(ageSeconds > 0 && { age: ageSeconds }),
    hasRules: hasRules(settings, catalogue),
  };
  const hasChanges = report.tables.some(({ added, changed, removed }) => added + changed + removed > 0);
  if (kind === "scan" || hasChanges || report.alarms.length > 0) {
    const texts = { report: encodeScanReport(report), tables: descriptions.map(encodeTableDescription) };
    const document = encodeScan({
      guard: settings.name,
      number: step.scanNumber,
      kind,
      previous: lastScan?.hash ?? settings.follows ?? null,
      time: new Date(snapshot.time).toISOString(),
      settings: hashSettings(settings),
      catalogue: storeCatalogue(state, catalogue),
      tables: texts.tables.map(hashDocument),
      stream: streamRead === undefined ? null : { position: streamRead.position.done, gap: streamRead.gap },
      report: hashDocument(texts.report),
    });
    storeScan(state, step.scanNumber, { ...texts, document }, await signScanHash(hashDocument(document)));
    // The source's messages may quote a row, so they stay out of the report. Nothing is decided by them.
    if (kind === "scan") state.write("faults", [...faults]);
  }
  state.write("place", streamRead?.position);
  state.db.exec("COMMIT");
  setJournalMode(state, "WAL");
  matcher?.deleteUsed(snapshot.time);
  // After a failure, the next step skips the transactions already applied.
  if (streamRead !== undefined) await stream?.advance(streamRead.position).catch(() => {}); // harmless: tried again
}

/** Vouchers count as a rule. A rule for files or for a column counts only in a table that has them. */
function hasRules(settings: GuardSettings, { tables }: KnownCatalogue): boolean {
  const rules = tables.flatMap(({ name, columns }) =>
    tableSettingsOf(settings, name).rules.flatMap((rule) => withCurrentColumnNames(rule, columns)),
  );
  return rules.length > 0 || settings.vouchToken !== undefined;
}
