/** The work of a step: decides whether the stream is enough, reads the tables, applies the stream, and compares. */
import { AttestryError } from "@attestry/core";
import type { Scan } from "@attestry/core/row";
import { type Findings, finding } from "../catalogue/differences.ts";
import { presentNames } from "../catalogue/names.ts";
import type { Catalogue, Pinned } from "../catalogue/pinned.ts";
import { carry, type Survey, type Surveyed } from "../catalogue/survey.ts";
import type { Settings } from "../settings.ts";
import { isTableFault, type Snapshot, unreadable } from "../sources/source.ts";
import type { StoredScan } from "../state/scans.ts";
import type { Coverage, Covered } from "../stream/coverage.ts";
import type { Place, Stream } from "../stream/slot.ts";
import { type Followed, follower } from "./follow.ts";
import { type Finished, type Guarded, openGuarded } from "./guarded.ts";
import type { Sorter } from "./sorter.ts";
import type { Step } from "./table.ts";

interface Opened {
  readonly settings: Settings;
  readonly isSameSettings: boolean;
  readonly last: StoredScan | undefined;
  readonly catalogue: Catalogue;
  readonly snapshot: Snapshot;
  readonly surveyed: Survey;
  readonly stream: Stream | undefined;
  readonly wanted: Scan["kind"];
  readonly signal: AbortSignal | undefined;
  createSorter(): Sorter;
}

export interface Examined {
  readonly kind: Scan["kind"];
  /** The tables whose state this step knows. */
  readonly finished: readonly Finished[];
  readonly catalogue: Catalogue;
  /** Why tables could not be read, by their present names. */
  readonly faults: ReadonlyMap<string, string>;
  readonly read: { readonly place: Place; readonly gap: string | null } | undefined;
}

/** Closes the snapshot as soon as it can, and adds what it finds to the step's findings. */
export async function examine(step: Step, opened: Opened): Promise<Examined> {
  const { settings, snapshot, surveyed, stream } = opened;
  const faults = new Map<Surveyed, AttestryError>();
  const guarded = new Map<Surveyed, Guarded>();
  for (const one of surveyed.tables)
    if (one.reading instanceof AttestryError) faults.set(one, one.reading);
    else guarded.set(one, openGuarded(step, one, one.reading, opened));
  const { mark } = snapshot;
  const coverage = stream && mark && !stream.isWaiting ? await stream.cover(mark, surveyed.tables) : undefined;
  const kind = kindOf(opened, guarded, faults, coverage);
  for (const [one, table] of guarded) {
    if (kind === "scan") await table.read(snapshot, settings.rate).catch((error) => faults.set(one, faultOf(error)));
    if (faults.has(one) || (kind === "stream" && (one.pinned?.fault || !coverage?.tables.get(one)?.isFollowed)))
      guarded.delete(one);
  }
  await snapshot.close();

  const followed = new Map<Surveyed, Followed>();
  for (const [one, table] of guarded) {
    // Writes that were made while the table was not compared are lost, so the later ones would not fit its rows.
    const following = coverage?.tables.get(one)?.isContinuous && !one.pinned?.fault ? table.follow() : undefined;
    if (following !== undefined) followed.set(one, following);
  }
  const byId = new Map([...followed].map(([one, table]) => [Number(one.table?.id), table]));
  const read = coverage && (await stream?.read(coverage, follower(step, byId)));
  const gap =
    read?.gap ?? stream?.gap ?? (kind === "scan" && coverage?.fault !== undefined ? "publication" : undefined);
  if (gap !== undefined) step.alarms.push(finding(`gap-${gap}`, null));
  else if (stream?.isNew && opened.isSameSettings) step.alarms.push(finding("gap-slot-waiting", null));
  else if (stream?.isWaiting) step.notices.push(finding("gap-slot-waiting", null));
  if (stream?.isBounded === false) step.notices.push(finding("slot-unbounded", null));
  step.alarms.push(...surveyed.found.alarms);
  step.notices.push(...surveyed.found.notices);

  const [finished, pins]: [Finished[], Pinned[]] = [[], []];
  for (const one of surveyed.tables) {
    const [table, covered] = [guarded.get(one), coverage?.tables.get(one)];
    if (covered?.isFollowed === false) step.notices.push(finding("table-unfollowed", one.settings.name));
    if (table === undefined) {
      pins.push(...skip(step, opened, one, kind === "scan" ? faults.has(one) : undefined));
      continue;
    }
    const isLossy = followed.get(one)?.isLossy ?? true;
    const values = read?.isComplete === true && !isLossy;
    const done = await table.finish({ values, rows: values && covered?.partitions.length === 0 });
    if (covered !== undefined && gap === undefined && !done.isFirst) noteGaps(step, done, covered, isLossy);
    finished.push(done);
    pins.push(done.pinned);
  }
  const catalogue = {
    source: surveyed.source,
    definitions: surveyed.definitions,
    ignore: settings.ignore,
    tables: pins,
  };
  const nameOf = presentNames(catalogue);
  const firstGap = step.alarms.find(({ reason }) => reason.startsWith("gap-"))?.reason.slice(4) ?? null;
  return {
    kind,
    finished,
    catalogue,
    faults: new Map([...faults].map(([one, { message }]) => [nameOf(one.settings.name), message])),
    read: read && { place: read.place, gap: firstGap },
  };
}

function faultOf(error: unknown): AttestryError {
  if (isTableFault(error)) return error;
  throw error;
}

/** The stream is enough only if nothing but rows changed, and it has seen all of that. */
function kindOf(
  { wanted, last, isSameSettings, stream, surveyed }: Opened,
  guarded: ReadonlyMap<Surveyed, Guarded>,
  faults: ReadonlyMap<Surveyed, AttestryError>,
  coverage: Coverage | undefined,
): Scan["kind"] {
  if (wanted === "scan" || coverage === undefined) return "scan";
  const newFaults = [...faults].filter(([one]) => one.pinned?.fault === undefined);
  // Upkeep that locks a table is over soon. If it is not, the next scan raises the alarm.
  const [locked] = newFaults.find(([, { cause }]) => (cause as { code?: string })?.code === "55P03") ?? [];
  if (locked !== undefined) throw unreadable(`the table ${locked.settings.name} is locked. The guard will try again.`);
  const isQuiet = ({ alarms, notices }: Findings): boolean => alarms.length + notices.length === 0;
  const isAsBefore = ([one, { isRekeyed }]: [Surveyed, Guarded]): boolean => {
    const { isFollowed, wasFollowed, isAltered, partitions } = coverage.tables.get(one) ?? {};
    if (one.pinned?.fault === "table-unreadable") return true; // it is tried again by the next scan
    if (one.pinned?.fault || isRekeyed || isFollowed !== wasFollowed || isAltered || partitions?.length) return false;
    return !(one.reading instanceof AttestryError) && isQuiet(one.reading.found);
  };
  const isWhole = isSameSettings && last?.catalogue !== undefined && !stream?.isNew && !coverage.isRepublished;
  return isWhole && newFaults.length === 0 && isQuiet(surveyed.found) && [...guarded].every(isAsBefore)
    ? "stream"
    : "scan";
}

/**
 * Reports a table that a scan could not read, and returns what to pin of it.
 * @param isFaulty undefined if this step only follows the stream, which leaves the table to the next scan
 */
function skip(step: Step, opened: Opened, one: Surveyed, isFaulty: boolean | undefined): Pinned[] {
  const { settings, catalogue, snapshot, isSameSettings } = opened;
  const isSameSource = snapshot.id === catalogue.source;
  if (isFaulty === undefined) return [carry(one, one.pinned?.fault, isSameSource)];
  const reason = one.table === undefined ? "table-missing" : "table-unreadable";
  const { name, rules, isWithheld } = one.settings;
  // Of a whole database, a table that no rule names may be dropped for good.
  const isKnownGone = reason === "table-missing" && one.pinned?.fault === reason && settings.all && rules.length === 0;
  if (isKnownGone && !isSameSettings && !settings.tables.includes(one.settings)) return [];
  if (!isKnownGone) (isWithheld && one.before === undefined ? step.notices : step.alarms).push(finding(reason, name));
  return [carry(one, reason, isSameSource)];
}

/** @param isLossy whether the stream's writes were not all applied to the table */
function noteGaps(
  step: Step,
  { description: { name }, hasUnstreamedRows }: Finished,
  { wasFollowed, isAltered, partitions }: Covered,
  isLossy: boolean,
): void {
  if (!wasFollowed) return;
  // A partition that was made in its place, and has only rows that the stream showed, hides nothing.
  const gaps = partitions.filter(({ change }) =>
    change === "made" ? hasUnstreamedRows : change !== "rewritten" || !isAltered,
  );
  if (isAltered || (isLossy && gaps.length === 0)) step.alarms.push(finding("gap-table", name));
  for (const partition of gaps) {
    const told = step.notices.findIndex((one) => one.table === name && one.detail === partition.name);
    if (told >= 0) step.notices.splice(told, 1);
    step.alarms.push(finding("gap-partition", name, [], partition.name));
  }
}
