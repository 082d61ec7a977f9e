/** The work of a step: decides whether the stream is enough, reads the tables, applies the stream, and compares. */
import { AttestryError } from "@attestry/core";
import type { Scan } from "@attestry/core/row";
import { type CatalogueFindings, createFinding } from "../catalogue/catalogue-differences.ts";
import { type ComparedTable, carryKnownTableForward } from "../catalogue/compare-catalogue.ts";
import type { KnownCatalogue, KnownTable } from "../catalogue/known-catalogue.ts";
import { createNameResolver } from "../catalogue/table-names.ts";
import { isTableFault, unreadableSourceError } from "../sources/snapshot.ts";
import type { StreamCoverage, TableCoverage } from "../stream/coverage.ts";
import type { ReplicationStream, StreamPosition } from "../stream/replication-slot.ts";
import type { BucketSorter } from "./bucket-sorter.ts";
import { followMigrations, type MigrationContext } from "./follow-migrations.ts";
import { createStreamHandler, type FollowedTable } from "./follow-stream.ts";
import { createTableRun, type FinishedTable, type TableRun } from "./table-run.ts";
import type { ScanStep } from "./table-step.ts";

interface InspectionContext extends MigrationContext {
  readonly stream: ReplicationStream | undefined;
  readonly requestedKind: Scan["kind"];
  createSorter(): BucketSorter;
}

export interface InspectionResult {
  readonly kind: Scan["kind"];
  /** The tables whose state this step knows. */
  readonly finishedTables: readonly FinishedTable[];
  readonly catalogue: KnownCatalogue;
  /** Why tables could not be read, by their present names. */
  readonly faults: ReadonlyMap<string, string>;
  readonly streamRead: { readonly position: StreamPosition; readonly gap: string | null } | undefined;
}

/** Closes the snapshot as soon as it can, and adds what it finds to the step's findings. */
export async function inspectTables(step: ScanStep, input: InspectionContext): Promise<InspectionResult> {
  const context = { ...input, comparison: await followMigrations(step, input) };
  const { settings, snapshot, comparison, stream } = context;
  const faults = new Map<ComparedTable, AttestryError>();
  const tableRuns = new Map<ComparedTable, TableRun>();
  for (const comparedTable of comparison.tables)
    if (comparedTable.readPlan instanceof AttestryError) faults.set(comparedTable, comparedTable.readPlan);
    else tableRuns.set(comparedTable, createTableRun(step, comparedTable, comparedTable.readPlan, context));
  const { streamPosition } = snapshot;
  const coverage =
    stream && streamPosition && !stream.isSlotPending
      ? await stream.readCoverage(streamPosition, comparison.tables)
      : undefined;
  const kind = chooseScanKind(context, tableRuns, faults, coverage);
  for (const [comparedTable, table] of tableRuns) {
    try {
      await table.readKeyEquality(snapshot);
      if (kind === "scan") await table.read(snapshot, settings.rate);
    } catch (error) {
      if (!isTableFault(error) || kind !== "scan") throw error;
      faults.set(comparedTable, error);
    }
    if (
      faults.has(comparedTable) ||
      (kind === "stream" && (comparedTable.knownTable?.fault || !coverage?.tables.get(comparedTable)?.isFollowed))
    )
      tableRuns.delete(comparedTable);
  }
  await snapshot.close();

  const followedTables = new Map<ComparedTable, FollowedTable>();
  for (const [comparedTable, table] of tableRuns) {
    // Writes that were made while the table was not compared are lost, so the later ones would not fit its rows.
    const followedTable =
      coverage?.tables.get(comparedTable)?.isContinuous && !comparedTable.knownTable?.fault
        ? table.toFollowedTable()
        : undefined;
    if (followedTable !== undefined) followedTables.set(comparedTable, followedTable);
  }
  const byId = new Map([...followedTables].map(([comparedTable, table]) => [Number(comparedTable.table?.id), table]));
  const streamResult = coverage && (await stream?.read(coverage, createStreamHandler(step, byId)));
  const gap =
    streamResult?.gap ?? stream?.gap ?? (kind === "scan" && coverage?.fault !== undefined ? "publication" : undefined);
  if (gap !== undefined) step.alarms.push(createFinding(`gap-${gap}`, null));
  else if (stream?.isNewSlot && context.isSameSettings) step.alarms.push(createFinding("gap-slot-waiting", null));
  else if (stream?.isSlotPending) step.notices.push(createFinding("gap-slot-waiting", null));
  if (stream?.isWalRetentionBounded === false) step.notices.push(createFinding("slot-unbounded", null));
  step.alarms.push(...comparison.findings.alarms);
  step.notices.push(...comparison.findings.notices);

  const finishedTables: FinishedTable[] = [];
  const knownTables: KnownTable[] = [];
  for (const comparedTable of comparison.tables) {
    const table = tableRuns.get(comparedTable);
    const tableCoverage = coverage?.tables.get(comparedTable);
    if (tableCoverage?.isFollowed === false)
      step.notices.push(createFinding("table-unfollowed", comparedTable.settings.name));
    if (table === undefined) {
      knownTables.push(
        ...skipTable(step, context, comparedTable, kind === "scan" ? faults.has(comparedTable) : undefined),
      );
      continue;
    }
    const isLossy = followedTables.get(comparedTable)?.isLossy ?? true;
    const areValuesStreamed = streamResult?.isComplete === true && !isLossy;
    const finishedTable = await table.finish({
      values: areValuesStreamed,
      rows: areValuesStreamed && tableCoverage?.partitions.length === 0,
    });
    if (tableCoverage !== undefined && gap === undefined && !finishedTable.isFirstScan)
      reportGaps(step, finishedTable, tableCoverage, isLossy);
    finishedTables.push(finishedTable);
    knownTables.push(finishedTable.knownTable);
  }
  const catalogue = {
    source: comparison.source,
    definitions: comparison.definitions,
    ignore: settings.ignore,
    tables: knownTables,
  };
  const nameOf = createNameResolver(catalogue);
  const firstGap = step.alarms.find(({ reason }) => reason.startsWith("gap-"))?.reason.slice(4) ?? null;
  return {
    kind,
    finishedTables,
    catalogue,
    faults: new Map([...faults].map(([comparedTable, { message }]) => [nameOf(comparedTable.settings.name), message])),
    streamRead: streamResult && { position: streamResult.position, gap: firstGap },
  };
}

/** The stream is enough only if nothing but rows changed, and it has seen all of that. */
function chooseScanKind(
  { requestedKind, lastScan, isSameSettings, stream, comparison }: InspectionContext,
  tableRuns: ReadonlyMap<ComparedTable, TableRun>,
  faults: ReadonlyMap<ComparedTable, AttestryError>,
  coverage: StreamCoverage | undefined,
): Scan["kind"] {
  if (requestedKind === "scan" || coverage === undefined) return "scan";
  const newFaults = [...faults].filter(([comparedTable]) => comparedTable.knownTable?.fault === undefined);
  // Upkeep that locks a table is over soon. If it is not, the next scan raises the alarm.
  const [lockedTable] = newFaults.find(([, { cause }]) => (cause as { code?: string })?.code === "55P03") ?? [];
  if (lockedTable !== undefined)
    throw unreadableSourceError(`the table ${lockedTable.settings.name} is locked. The guard will try again.`);
  const hasNoFindings = ({ alarms, notices }: CatalogueFindings): boolean => alarms.length + notices.length === 0;
  const isUnchanged = ([comparedTable, { isRekeyed }]: [ComparedTable, TableRun]): boolean => {
    const { isFollowed, wasFollowed, isAltered, partitions } = coverage.tables.get(comparedTable) ?? {};
    if (comparedTable.knownTable?.fault === "table-unreadable") return true; // it is tried again by the next scan
    if (comparedTable.knownTable?.fault || isRekeyed || isFollowed !== wasFollowed || isAltered || partitions?.length)
      return false;
    return !(comparedTable.readPlan instanceof AttestryError) && hasNoFindings(comparedTable.readPlan.findings);
  };
  const isStreamComplete =
    isSameSettings && lastScan?.catalogue !== undefined && !stream?.isNewSlot && !coverage.isRepublished;
  const isStreamEnough =
    isStreamComplete &&
    newFaults.length === 0 &&
    hasNoFindings(comparison.findings) &&
    [...tableRuns].every(isUnchanged);
  return isStreamEnough ? "stream" : "scan";
}

/**
 * Reports a table that a scan could not read, and returns what to store about it.
 * @param isFaulty undefined if this step only follows the stream, which leaves the table to the next scan
 */
function skipTable(
  step: ScanStep,
  context: InspectionContext,
  comparedTable: ComparedTable,
  isFaulty: boolean | undefined,
): KnownTable[] {
  const { settings, catalogue, snapshot, isSameSettings } = context;
  const isSameSource = snapshot.id === catalogue.source;
  if (isFaulty === undefined)
    return [carryKnownTableForward(comparedTable, comparedTable.knownTable?.fault, isSameSource)];
  const reason = comparedTable.table === undefined ? "table-missing" : "table-unreadable";
  const { name, rules, isWithheld } = comparedTable.settings;
  // Of a whole database, a table may be dropped for good. Once that has raised an alarm, new settings can leave it out.
  const isKnownGone = reason === "table-missing" && comparedTable.knownTable?.fault === reason && settings.all;
  if (isKnownGone && !isSameSettings && !settings.tables.includes(comparedTable.settings)) return [];
  // With a kind, the finding counts as a broken rule, so acknowledging a migration does not clear it.
  const breaksRule = reason === "table-missing" && rules.length > 0;
  const isNotice = (isKnownGone && !breaksRule) || (isWithheld && comparedTable.lastStored === undefined);
  (isNotice ? step.notices : step.alarms).push({
    ...createFinding(reason, name),
    ...(breaksRule && { kind: "removed" }),
  });
  return [carryKnownTableForward(comparedTable, reason, isSameSource)];
}

/** @param isLossy whether the stream's writes were not all applied to the table */
function reportGaps(
  step: ScanStep,
  { description: { name }, hasUnstreamedRows }: FinishedTable,
  { wasFollowed, isAltered, partitions }: TableCoverage,
  isLossy: boolean,
): void {
  if (!wasFollowed) return;
  // A partition that was made in its place, and has only rows that the stream showed, hides nothing.
  const gaps = partitions.filter(({ change }) =>
    change === "made" ? hasUnstreamedRows : change !== "rewritten" || !isAltered,
  );
  if (isAltered || (isLossy && gaps.length === 0)) step.alarms.push(createFinding("gap-table", name));
  for (const partition of gaps) {
    const noticeIndex = step.notices.findIndex((notice) => notice.table === name && notice.detail === partition.name);
    if (noticeIndex >= 0) step.notices.splice(noticeIndex, 1);
    step.alarms.push(createFinding("gap-partition", name, [], partition.name));
  }
}
