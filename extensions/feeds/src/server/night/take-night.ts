/**
 * Takes one export. Its start is logged before any record changes, and its end after the last. A night that was cut off
 * runs again under the same id, and finds that what it had written needs no change.
 */
import type { FeedAlarm } from "@attestry/core/client";
import { toIsoTime } from "@attestry/platform/internal/system";
import type { Backlog } from "../model/feed-target.ts";
import type { Unread } from "../sources/export-source.ts";
import type { Waiting } from "../sources/find-exports.ts";
import { findLastDecidedSize, listRepeatedNights, precedesAcceptance } from "../store/accepted-groups.ts";
import { type FeedPast, readFeedPast } from "../store/feed-past.ts";
import type { StoredNight } from "../store/feed-store.ts";
import { entryIdOf, findRefusalNight, listUnmerged, readFlagged, readRefusalList } from "../store/refusal-list.ts";
import { applyCorrections, applyExport, type NightRun } from "./apply-export.ts";
import { type DifferingRow, isTooMany } from "./classify-difference.ts";
import { findGoneDifferences, listKnownAlarms, shortenGroups } from "./earlier-alarms.ts";
import { endNight, type IncompleteExport } from "./end-night.ts";
import { loadCache, saveCache } from "./fingerprint-cache.ts";
import { followFound, saveFound } from "./found-records.ts";
import { findGroupId, loadKnownMembers } from "./group-lists.ts";
import { completeRecords, type LateResult } from "./late-files.ts";
import type { Candidate, NightContext } from "./night-context.ts";
import { createRefusalCollector } from "./night-refusals.ts";
import { type NightScratch, openNightScratch } from "./night-scratch.ts";
import { createNightTally } from "./night-tally.ts";
import { isOlderExport, isSameExport } from "./older-export.ts";
import { createAlarmRaiser } from "./raise-alarms.ts";
import { type Survey, type SurveyRequest, surveyExport } from "./survey-export.ts";
import { findFormerReadings } from "./upgrade/former-readings.ts";
import { addUnlistedVanished } from "./upgrade/unlisted-vanished.ts";

export interface NightDeps
  extends Omit<NightContext, "scratch" | "tally" | "refusals" | "hashText">,
    Omit<SurveyRequest, "heldRows" | "flagged" | "unmerged" | "wasOwnFile">,
    Pick<StoredNight, "set" | "place"> {
  /** The export is not taken again if one of these nights had the same tables. */
  readonly sameNights?: readonly StoredNight[] | undefined;
  /** It is also taken again if only its files have changed. */
  readonly isNewestSet?: boolean;
  /** It lay in the folder together with the feed's first export. */
  readonly isBacklog?: boolean | undefined;
  /** What lies beside the export, and is not read. */
  readonly unread?: readonly Unread[] | undefined;
  readonly incomplete?: readonly IncompleteExport[] | undefined;
  readonly cachePath: string;
  /** Of an export in a folder. */
  readonly signature?: string | undefined;
  /** The export waits if a file has changed after this time, in milliseconds of Unix time. */
  readonly quietSinceMs?: number | undefined;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
  notify(kind: FeedAlarm["kind"], count: number): Promise<void>;
}

/** With at least this many new records, an export counts as the office's backlog, even after the feed's first night. */
const minBacklog = 20_000;

/** Notes the records that the feed follows. Returns how many there are. */
async function loadFollowed(context: NightContext, cachePath: string, past: FeedPast): Promise<number> {
  const { definition, target, store, scratch } = context;
  const last = past.nights.findLast(({ state }) => state !== "unreadable");
  // A night that was cut off has no cache, and may have written records that the cache before it lacks.
  let isCached = await loadCache(cachePath, last?.cache, context);
  for (const { id, kind, state, count, decidedSize = 0 } of isCached ? past.alarms : []) {
    if (state !== "accepted" || count !== undefined || decidedSize <= (last?.startSize ?? 0)) continue;
    const number = (await store.readAlarmDetails(id))?.number;
    if (number === undefined) isCached = false;
    else if (kind === "vanished") scratch.unfollow(number);
    else scratch.follow(number, "");
  }
  if (!isCached) scratch.unfollowAll();
  // No record vanishes from an export of changes, so such a feed needs only the number of the records that it has made.
  if (definition.mapping.scope === "changes") return past.nights.reduce((sum, { counts }) => sum + counts.added, 0);
  if (!isCached) for await (const number of target.listNumbers()) scratch.follow(number, "");
  if (!isCached) await followFound(context, past.nights);
  return Iterator.from(scratch.listFollowed()).reduce((count) => count + 1, 0);
}

async function startSurvey(deps: NightDeps, scratch: NightScratch) {
  const { store, definition } = deps;
  const past = await readFeedPast(store, definition.name);
  const earlier = { ...(await readRefusalList(store, past.nights)), flagged: await readFlagged(store, past.nights) };
  const hashText = await store.loadHasher();
  const refusals = createRefusalCollector(earlier.entries, hashText);
  const context: NightContext = { ...deps, scratch, tally: createNightTally(), refusals, hashText };
  const followedCount = await loadFollowed(context, deps.cachePath, past);
  const unmerged = new Set(
    deps.addsOnly ? listUnmerged(earlier.entries, past.nights).flatMap(({ number }) => number ?? []) : [],
  );
  const ownFiles = new Map(
    earlier.entries.flatMap(({ id, fingerprint, isOwnFile }) => (isOwnFile ? [[id, fingerprint]] : [])),
  );
  const wasOwnFile = ({ code, path, size }: Unread): boolean =>
    ownFiles.get(entryIdOf(hashText, code, path)) === entryIdOf(hashText, size);
  const survey = await surveyExport(context, { ...deps, ...earlier, unmerged, wasOwnFile });
  const isChanging = !("code" in survey) && survey.changedAtMs > (deps.quietSinceMs ?? Number.POSITIVE_INFINITY);
  const changing: Waiting = { name: deps.source.name, code: "changing" };
  return { context, past, earlier, unmerged, followedCount, survey: isChanging ? changing : survey };
}

/** The paths of the files whose content a night may need. It changes nothing. */
export async function planNight(deps: NightDeps): Promise<string[] | Waiting> {
  using scratch = openNightScratch(deps.definition.mapping);
  const { survey } = await startSurvey(deps, scratch);
  if ("code" in survey) return survey;
  const paths = survey.lateRows.flatMap(({ files }) => files.map(({ path }) => path));
  for (const page of scratch.readPages<Candidate>("candidates")) {
    const items = page.flatMap(({ item }) => (item.files.length > 0 ? item : []));
    for (const [index, { kind }] of (await deps.target.compare(items)).entries())
      if (kind === "absent" || kind === "different") paths.push(...(items[index]?.files ?? []).map(({ path }) => path));
  }
  return paths;
}

export async function hasManyNewRecords({ target, scratch }: NightContext, { unknownCount }: Survey): Promise<boolean> {
  if (unknownCount < minBacklog) return false;
  let newCount = 0;
  for (const page of scratch.readPages<Candidate>("candidates")) {
    const comparisons = await target.compare(page.flatMap(({ item }) => (item.isRemoved ? [] : item)));
    newCount += comparisons.filter(({ kind }) => kind === "absent").length;
    if (newCount >= minBacklog) return true;
  }
  return false;
}

function describeNight(deps: NightDeps, { hashText }: NightContext, survey: Survey, past: FeedPast): StoredNight {
  const { definition, source, store, signature, now } = deps;
  const { digest, exportedAtMs } = survey;
  const idOf = (...facts: unknown[]): string => hashText(JSON.stringify(facts)).slice(0, 32);
  // A date in the future must not make every later export look older.
  const toPastTime = (timeMs: number): string => toIsoTime(Math.min(Math.floor(timeMs / 1000), now()));
  const isSuperseded = (night: StoredNight): boolean =>
    past.nights.findLast((other) => isSameExport(other, night))?.digest !== night.digest;
  let id = idOf("night", definition.hash, source.name, signature, exportedAtMs, digest);
  const nightsById = new Map(past.nights.map((night) => [night.id, night]));
  for (let night = nightsById.get(id); night !== undefined; night = nightsById.get(id)) {
    const nextId = idOf("again", id);
    if (!nightsById.has(nextId) && !precedesAcceptance(night, past) && !isSuperseded(night)) break;
    id = nextId;
  }
  return (
    nightsById.get(id) ?? {
      id,
      name: source.name,
      state: "running",
      exportedAt: toPastTime(exportedAtMs),
      completeAt: toPastTime(survey.completeAtMs),
      startedAt: toIsoTime(now()),
      counts: createNightTally().counts,
      startSize: store.readLogSize(),
      definition: definition.hash,
      signature,
      digest,
      tablesDigest: survey.tablesDigest,
      writtenAtMs: exportedAtMs,
      set: deps.set,
      place: deps.place,
    }
  );
}

/**
 * Completes the records whose files have come since the last night, if there are any. That is a night of its own, which
 * stands for the same export as the one before it.
 */
export async function takeLateFiles(deps: NightDeps): Promise<StoredNight | Waiting | undefined> {
  const { definition, store, now } = deps;
  const nights = await store.listNights(definition.name);
  const last = nights.findLast(({ state }) => state === "taken");
  if (last === undefined || findRefusalNight(nights)?.refusals?.heldRows === undefined) return undefined;
  using scratch = openNightScratch(deps.definition.mapping);
  const { context, past, earlier, survey } = await startSurvey({ ...deps, tablePaths: [] }, scratch);
  if ("code" in survey) return survey;
  if (survey.lateRows.length === 0) return undefined;
  const { exportedAt, completeAt, digest = "", set } = last;
  const own = describeNight(deps, context, survey, past);
  if (own.state !== "running") return undefined;
  const night = { ...own, exportedAt, completeAt, digest, set };
  if (!past.nights.includes(own)) await store.putNight(definition.name, night);
  const late = await completeRecords(context, survey.lateRows);
  return await endNight(context, {
    night: { ...night, state: "taken", endedAt: toIsoTime(now()), counts: context.tally.counts },
    earlierNights: past.nights,
    earlier,
    survey: { ...survey, unread: [] },
    late,
    isLateOnly: true,
    unread: [],
    incomplete: [],
  });
}

export async function takeNight(deps: NightDeps): Promise<StoredNight | Waiting> {
  const { definition, store, now, unread = [], incomplete = [] } = deps;
  using scratch = openNightScratch(deps.definition.mapping);
  const { context, past, earlier, unmerged, followedCount, survey } = await startSurvey(deps, scratch);
  const { tally, hashText } = context;
  if ("code" in survey) return survey;
  const sameNight = deps.sameNights?.findLast(({ tablesDigest }) => tablesDigest === survey.tablesDigest);
  const hasOtherFiles = deps.isNewestSet && sameNight?.digest !== survey.digest;
  const night = sameNight !== undefined && !hasOtherFiles ? sameNight : describeNight(deps, context, survey, past);
  if (night.state !== "running") return night;

  const repeatedNights = listRepeatedNights(night, past);
  const end = (result: Partial<StoredNight>, late: LateResult): Promise<StoredNight> =>
    endNight(context, {
      night: {
        ...night,
        endedAt: toIsoTime(now()),
        lastDecidedSize: findLastDecidedSize(past) || undefined,
        ...result,
      },
      earlierNights: past.nights,
      earlier,
      survey,
      late,
      isLateOnly: false,
      isRepeat: repeatedNights.length > 0,
      unmerged,
      unread,
      incomplete,
    });

  const { missingColumn, unreadableTable } = survey;
  const fault = (missingColumn && { missingColumn }) ?? (unreadableTable && { unreadableTable });
  if (fault !== undefined) return await end({ state: "unreadable", ...fault }, await completeRecords(context, []));
  if (!past.nights.includes(night)) await store.putNight(definition.name, night);
  const lastTaken = past.nights.findLast(({ state }) => state === "taken");
  const isFull = definition.mapping.scope === "full";
  const isOlder =
    deps.addsOnly || isOlderExport(night, past.nights, { isFull, hasOwnFolder: deps.place !== undefined });
  // Once a person has dismissed a folder or an archive, it no longer excuses what the export lacks.
  const isDismissed = ({ code, path }: Unread): boolean =>
    earlier.entries.some(({ id, isDismissed }) => isDismissed && id === entryIdOf(hashText, code, path));
  const isPartial = !survey.hiding.every(isDismissed);
  let backlog: Backlog | undefined;
  if (lastTaken === undefined || deps.isBacklog) backlog = "first-night";
  else if (await hasManyNewRecords(context, survey)) backlog = "large-night";
  const knownAlarms = new Map(listKnownAlarms(past).map((alarm) => [alarm.difference, alarm]));
  const isReplay = isOlder && repeatedNights.some(({ digest }) => digest === night.digest);
  const raiser = createAlarmRaiser(context, { ...deps, night, past, knownAlarms, followedCount, isReplay });
  const isRewritten = isFull && past.nights.every(({ exportedAt }) => exportedAt <= night.exportedAt);
  const run: NightRun = {
    night,
    isOlder,
    unmerged,
    isPartial,
    repeatsFiles: survey.repeatsFiles && !isOlder && !isPartial,
    isRewritten,
    backlog,
    knownAlarms,
    onKnownAlarm: raiser.repeat,
    ...findFormerReadings(definition, past.nights),
  };
  await applyExport(context, run);
  if (!isOlder && !isPartial) await addUnlistedVanished(context, night, lastTaken);
  // If a table of names is cut short, rows that are marked as corrections change too. So when there are too many
  // new changes, marked rows are treated like all other changes.
  await loadKnownMembers(context, past);
  const isNew = (row: DifferingRow): boolean => findGroupId(context, row) === undefined;
  const newCount = scratch.readAll<DifferingRow>("changed").reduce((sum, row) => sum + Number(isNew(row)), 0);
  const isDamaged = isTooMany(newCount, followedCount);
  await applyCorrections(context, (row) => isDamaged || !isNew(row));
  for (const kind of ["file", "changed", "vanished"] as const) await raiser.raiseAll(kind);
  // The night's own row of a record replaces the one that was held.
  const isReplaced = (number: string): boolean => (!isOlder || unmerged.has(number)) && scratch.isSeen(number);
  const lateRows = survey.lateRows.filter(({ held }) => !isReplaced(held.item.record.number));
  const late = await completeRecords(context, lateRows);
  return await end(
    {
      state: isOlder ? "older" : "taken",
      counts: tally.counts,
      foundPages: await saveFound(context, night.id),
      groupIds: raiser.listGroupIds(),
      memberCounts: await shortenGroups(context, run, past),
      goneByAlarm: await findGoneDifferences(context, run, past),
      cache: await saveCache(deps.cachePath, context),
    },
    late,
  );
}
