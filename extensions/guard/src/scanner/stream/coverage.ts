/**
 * Which tables the stream has covered since the last step, and what happened to them that it cannot show.
 *
 * A table has a gap if it was altered, even temporarily. That includes its columns, enum labels, policies and views, and
 * the functions that these call. `CREATE TABLE … PARTITION OF` is not a gap. Nor is `VACUUM FULL`, if the partition has
 * rows from before the previous scan.
 */
import { AttestryError } from "@attestry/core";
import type { ComparedTable } from "../catalogue/compare-catalogue.ts";
import type { SnapshotPosition } from "../sources/snapshot.ts";
import { inspectPublication, type PublicationSettings } from "./publication.ts";
import {
  findPartitionChanges,
  isAltered,
  type PartitionChange,
  readTableStamps,
  type TableStamps,
} from "./table-stamps.ts";

/** What a step remembers of the stream's coverage. */
export interface CoverageRecord {
  readonly snapshot: string;
  /** The publication's version. `isWhole` says whether it published every kind of change. */
  readonly version: string;
  readonly isWhole: boolean;
  /** The followed tables, by the guard's names. If it is absent, all tables were followed. */
  readonly tables?: readonly (readonly [string, TableStamps])[];
}

export interface TableCoverage {
  readonly isFollowed: boolean;
  readonly wasFollowed: boolean;
  /** Whether it is the same table as at the last step, and was followed then and is now. */
  readonly isContinuous: boolean;
  readonly isAltered: boolean;
  readonly partitions: readonly PartitionChange[];
}

export interface StreamCoverage {
  readonly position: SnapshotPosition;
  readonly record: CoverageRecord;
  /** Whether the publication was changed since the last step. */
  readonly isRepublished: boolean;
  /** As `Publication.fault`. */
  readonly fault: string | undefined;
  /** The tables that can be read. */
  readonly tables: ReadonlyMap<ComparedTable, TableCoverage>;
}

/** Call it while the snapshot is open. */
export async function readCoverage(
  settings: PublicationSettings,
  position: SnapshotPosition,
  surveyedTables: readonly ComparedTable[],
  previousRecord: CoverageRecord | undefined,
): Promise<StreamCoverage> {
  const layouts = new Map(
    surveyedTables.flatMap((table) =>
      table.readPlan instanceof AttestryError ? [] : [[table, table.readPlan.layout]],
    ),
  );
  const { followedTableIds, versionOf, isWhole, fault } = await inspectPublication(position.query, settings, [
    ...layouts.values(),
  ]);
  const stamps = await readTableStamps(position, [...followedTableIds]);
  const previousStamps = previousRecord?.tables && new Map(previousRecord.tables);
  const tables: Map<ComparedTable, TableCoverage> = new Map();
  const recordedStamps: [string, TableStamps][] = [];
  for (const table of surveyedTables) {
    const { name } = table.settings;
    const source = layouts.get(table)?.sourceTable;
    const oldStamps = previousStamps?.get(name);
    const newStamps = stamps.get(source?.id ?? "");
    const stampsToRecord = source === undefined ? oldStamps : newStamps;
    if (stampsToRecord !== undefined) recordedStamps.push([name, stampsToRecord]);
    if (source === undefined) continue;
    const wasFollowed =
      previousStamps === undefined
        ? previousRecord?.isWhole === true && table.lastStored !== undefined
        : oldStamps !== undefined;
    const isContinuous = wasFollowed && newStamps !== undefined && (oldStamps ?? newStamps).id === newStamps.id;
    tables.set(table, {
      wasFollowed,
      isContinuous,
      isFollowed: newStamps !== undefined,
      isAltered: oldStamps !== undefined && (newStamps === undefined || isAltered(oldStamps, newStamps)),
      partitions:
        previousRecord && oldStamps && newStamps && isContinuous
          ? await findPartitionChanges(position, source, oldStamps, newStamps, previousRecord.snapshot)
          : [],
    });
  }
  const idsOf = (stampEntries: NonNullable<CoverageRecord["tables"]>): Set<string> =>
    new Set(stampEntries.map(([, { id }]) => id));
  const isRepublished =
    previousRecord !== undefined &&
    previousRecord.version !== versionOf(idsOf(previousRecord.tables ?? recordedStamps));
  const record = {
    snapshot: position.xidSnapshot,
    version: versionOf(idsOf(recordedStamps)),
    isWhole,
    tables: recordedStamps,
  };
  return { position, record, isRepublished, fault, tables };
}
