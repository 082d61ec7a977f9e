/** The second part of a night: adds the new records, and sorts the differences into corrections and alarms. */
import type { FeedAlarm, FeedDifference } from "@attestry/core/client";
import { type Backlog, type Comparison, type ItemToWrite, isWithheld } from "../model/feed-target.ts";
import type { StoredAlarm, StoredNight } from "../store/feed-store.ts";
import { markImageless } from "./fingerprint-cache.ts";
import {
  type Candidate,
  createRemoval,
  listChangedParts,
  type NightContext,
  refuse,
  storeFiles,
} from "./night-context.ts";
import { compareRows, type FormerReadings } from "./upgrade/former-readings.ts";

export type Different = Extract<Comparison, { kind: "different" }>;

export interface ComparedCandidate extends Candidate {
  readonly comparison: Different;
}

export interface NightRun extends FormerReadings {
  readonly night: StoredNight;
  /** A later export was taken before. */
  readonly isOlder: boolean;
  /** As in `SurveyRequest`. No later export has had these records, so their marks count. */
  readonly unmerged?: ReadonlySet<string>;
  /** A folder or an archive of the export was not read, so what the export lacks may lie there. */
  readonly isPartial: boolean;
  /** A row that comes without its record's file has lost that file. */
  readonly repeatsFiles: boolean;
  /** It is a full export, and no other was written after it. */
  readonly isRewritten: boolean;
  readonly backlog: Backlog | undefined;
  /** From `listKnownAlarms`, by their differences. */
  readonly knownAlarms: ReadonlyMap<string, StoredAlarm>;
  onKnownAlarm(alarm: StoredAlarm, candidate: ComparedCandidate): Promise<void>;
}

const maxStoringFiles = 128;
const maxStoringBytes = 64 * 1024 * 1024;

export const hasFileDifference = (differences: readonly FeedDifference[]): boolean =>
  differences.some(({ part }) => part === "file");

export function alarmKindOf({ item, comparison }: ComparedCandidate): FeedAlarm["kind"] {
  if (item.isRemoved) return "vanished";
  return hasFileDifference(comparison.differences) ? "file" : "changed";
}

/**
 * The fingerprint that identifies a difference. An export may leave out a file that has not changed, so files are part
 * of the fingerprint only if one of them has changed.
 */
export const differenceOf = ({ item, fingerprint, comparison }: ComparedCandidate): string =>
  hasFileDifference(comparison.differences) ? fingerprint : item.fingerprint;

/** A mark in the export excuses changed values only. It cannot hide a record, undo a later version, or end an alarm. */
export function mayPassAsCorrection(candidate: ComparedCandidate, isOlder: boolean, alarm?: StoredAlarm): boolean {
  const { isCorrection = false, comparison } = candidate;
  if (comparison.adoption !== undefined) return false;
  if (candidate.doubt === "holder" && comparison.differences.some(({ part }) => part === "holder")) return false;
  const isPlain =
    alarmKindOf(candidate) === "changed" &&
    comparison.obstacle === undefined &&
    !comparison.mayDisclose &&
    !comparison.mayConceal;
  const isReturn = comparison.differences.some(({ part }) => part === "record");
  return isCorrection && isPlain && !isReturn && !isOlder && !comparison.isEarlierVersion && alarm === undefined;
}

export const toCached = ({ fingerprint }: Candidate, { lacksImage }: Pick<Different, "lacksImage">): string =>
  lacksImage ? markImageless(fingerprint) : fingerprint;

function* groupForStoring(candidates: readonly Candidate[]): Generator<Candidate[]> {
  let group: Candidate[] = [];
  let bytes = 0;
  for (const candidate of candidates) {
    group.push(candidate);
    for (const { size } of candidate.item.files) bytes += size;
    if (group.length < maxStoringFiles && bytes < maxStoringBytes) continue;
    yield group;
    group = [];
    bytes = 0;
  }
  if (group.length > 0) yield group;
}

async function addRecords(
  context: NightContext,
  candidates: readonly Candidate[],
  backlog: Backlog | undefined,
): Promise<void> {
  const { target, scratch, tally, progress, signal } = context;
  const ready: (Candidate & { readonly item: ItemToWrite })[] = [];
  for (const group of groupForStoring(candidates)) {
    signal.throwIfAborted();
    // All are awaited, so that none still runs when the night has ended with another's error.
    const results = await Promise.allSettled(group.map(({ item }) => storeFiles(context, item)));
    for (const [index, result] of results.entries()) {
      const candidate = group[index] as Candidate;
      if (result.status === "rejected") throw result.reason;
      const { storedFiles, refusal } = result.value;
      if (refusal !== undefined) refuse(context, candidate, refusal);
      else ready.push({ ...candidate, item: { ...candidate.item, storedFiles } });
    }
    progress?.addStored(group.length);
  }
  if (ready.length === 0) return;
  const refusals = await target.add(
    ready.map(({ item }) => item),
    backlog,
  );
  for (const [index, candidate] of ready.entries()) {
    const refusal = refusals[index];
    const { number } = candidate.item.record;
    if (refusal !== undefined) refuse(context, candidate, refusal);
    else {
      scratch.follow(number, candidate.fingerprint);
      tally.add({ outcome: "added", number });
    }
  }
}

/** Changes a record without a person. Returns false if that was refused. */
async function changeRecord(context: NightContext, candidate: ComparedCandidate): Promise<boolean> {
  const { item, comparison } = candidate;
  context.signal.throwIfAborted();
  const stored = comparison.refusal === undefined && comparison.isFirstFile ? await storeFiles(context, item) : {};
  const change = { item: { ...item, storedFiles: stored.storedFiles }, version: comparison.version };
  const refusal = comparison.refusal ?? stored.refusal ?? (await context.target.change(change));
  if (refusal === undefined) context.scratch.follow(item.record.number, toCached(candidate, comparison));
  else refuse(context, candidate, refusal);
  return refusal === undefined;
}

async function addFirstFile(context: NightContext, candidate: ComparedCandidate): Promise<void> {
  if (candidate.comparison.obstacle === "pending")
    refuse(context, candidate, { code: "rules", detail: "An application on this record is pending." });
  else if (await changeRecord(context, candidate))
    context.tally.add({ outcome: "added", number: candidate.item.record.number });
}

/** Whether an earlier alarm with the row's difference spares it a new one. */
export function standsFor({ state, isLoss, isLossGuessed, recordKey }: StoredAlarm, row: ComparedCandidate): boolean {
  if (state !== "rejected") return true;
  // Whoever rejects a missing row has not decided about one that is marked as deleted.
  if (isLoss && !isLossGuessed && row.item.isRemoved && row.row !== undefined) return false;
  // A rejection without `recordKey` withholds no image, so a withheld difference needs an alarm of its own.
  return recordKey !== undefined || !isWithheld(row.comparison);
}

async function sortDifference(context: NightContext, run: NightRun, candidate: ComparedCandidate): Promise<void> {
  const { scratch, tally } = context;
  const { item, comparison } = candidate;
  const { number } = item.record;
  const known = run.knownAlarms.get(differenceOf(candidate));
  const alarm = known !== undefined && standsFor(known, candidate) ? known : undefined;
  scratch.follow(number, "");
  if (run.isOlder && comparison.isEarlierVersion) return tally.add({ outcome: "outdated", number });
  if (comparison.isFirstFile && hasFileDifference(comparison.differences) && alarm?.state !== "rejected")
    return addFirstFile(context, candidate);
  const hasLaterRow = run.isOlder && !run.unmerged?.has(number);
  if (candidate.restoresName || mayPassAsCorrection(candidate, hasLaterRow, alarm))
    scratch.push("corrections", candidate);
  else if (alarm !== undefined) await run.onKnownAlarm(alarm, candidate);
  else scratch.push(alarmKindOf(candidate), candidate);
}

const withLostFile = (candidate: Candidate): Candidate =>
  candidate.item.files.length > 0 ? candidate : { ...candidate, item: { ...candidate.item, isImageWithheld: true } };

async function applyPage(context: NightContext, run: NightRun, page: readonly Candidate[]): Promise<void> {
  const { definition, target, scratch, tally } = context;
  const { single = [], twice = [] } = Object.groupBy(page, ({ item }) =>
    scratch.isRepeated(item.record.number) ? "twice" : "single",
  );
  for (const candidate of twice) refuse(context, candidate, { code: "twice" });
  const rows = await compareRows(
    target,
    run.repeatsFiles ? single.map(withLostFile) : single,
    run,
    ({ candidate, comparison }) =>
      comparison.kind === "different" && run.knownAlarms.has(differenceOf({ ...candidate, comparison })),
  );
  const absent: Candidate[] = [];
  for (const { candidate, comparison } of rows) {
    const { number } = candidate.item.record;
    const isWatched = comparison.kind === "different" || (comparison.kind === "same" && comparison.isFollowed);
    if (isWatched && scratch.readFingerprint(number) === undefined) scratch.push("found", number);
    if (comparison.kind === "different") await sortDifference(context, run, { ...candidate, comparison });
    else if (comparison.kind === "refused")
      refuse(context, candidate, candidate.doubt === undefined ? comparison.refusal : { code: candidate.doubt });
    else if (comparison.kind === "same") {
      const { isFollowed, written } = comparison;
      if (isFollowed) scratch.follow(number, toCached(candidate, comparison));
      else scratch.unfollow(number);
      if (written !== undefined && written.entryIndex >= run.night.startSize)
        tally.add({ outcome: written.as, number });
      else tally.counts.unchanged += 1;
    } else if (candidate.item.isRemoved) tally.counts.unchanged += 1;
    else if (candidate.doubt !== undefined) refuse(context, candidate, { code: candidate.doubt });
    else if (candidate.lacksFile && !definition.mapping.isFileOptional)
      refuse(context, candidate, { code: "file_missing" });
    else absent.push(candidate);
  }
  context.progress?.addCompared(page.length - absent.length);
  await addRecords(context, absent, run.backlog);
}

/**
 * Adds the new records, and fills the scratch's lists of corrections and of each kind of alarm. Vanished records are
 * not compared yet.
 */
export async function applyExport(context: NightContext, run: NightRun): Promise<void> {
  const { definition, scratch, signal } = context;
  if (definition.mapping.scope === "full" && !run.isOlder && !run.isPartial)
    for (const number of scratch.listUnseen()) {
      const removal = createRemoval(context, number);
      scratch.push(run.knownAlarms.has(removal.fingerprint) ? "candidates" : "vanished", removal);
    }
  context.progress?.startTaking(scratch.countOf("candidates"));
  for (const page of scratch.readPages<Candidate>("candidates")) {
    signal.throwIfAborted();
    await applyPage(context, run, page);
  }
  context.progress?.startFinishing();
}

/** @param mustWait whether a marked row is treated like an unmarked one */
export async function applyCorrections(
  context: NightContext,
  mustWait: (candidate: ComparedCandidate) => boolean,
): Promise<void> {
  const { scratch, tally } = context;
  for (const candidate of scratch.readAll<ComparedCandidate>("corrections")) {
    const { item, comparison } = candidate;
    if (!candidate.restoresName && mustWait(candidate)) scratch.push("changed", candidate);
    else if (await changeRecord(context, candidate))
      tally.add({
        outcome: "corrected",
        number: item.record.number,
        changed: listChangedParts(comparison.differences),
      });
  }
}
