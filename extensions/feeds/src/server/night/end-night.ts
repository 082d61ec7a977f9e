/** Ends a night: logs its result together with what is still refused after it. */
import type { Unread } from "../sources/export-source.ts";
import type { StoredNight } from "../store/feed-store.ts";
import { findRefusalNight, type RefusalEntry, type RefusalList, saveRefusalList } from "../store/refusal-list.ts";
import { type LateResult, updateHeldRows } from "./late-files.ts";
import type { NightContext } from "./night-context.ts";
import { settleRefusals } from "./night-refusals.ts";
import type { Survey, SurveyRequest } from "./survey-export.ts";

/** An export that lacks a table, and that later ones have passed. */
export interface IncompleteExport {
  readonly name: string;
  /** As in `StoredNight`. */
  readonly place: string;
  readonly file: string | undefined;
}

export interface NightEnd {
  /** With its result. */
  readonly night: StoredNight;
  readonly earlierNights: readonly StoredNight[];
  readonly earlier: RefusalList & Pick<SurveyRequest, "flagged">;
  readonly survey: Survey;
  readonly late: LateResult;
  /** Whether it had no tables of its own. */
  readonly isLateOnly: boolean;
  /** Whether its tables are read again for an accepted group. */
  readonly isRepeat?: boolean;
  /** As in `SurveyRequest`. */
  readonly unmerged?: ReadonlySet<string>;
  /** What lies beside the export, and is not read. */
  readonly unread: readonly Unread[];
  readonly incomplete: readonly IncompleteExport[];
}

/** An export is known again by its tables, or by its place: its own folder, or its date. */
const listOrigins = ({ id, tablesDigest, place }: StoredNight): string[] =>
  [id, tablesDigest, place].filter((origin) => origin !== undefined);

/** The nights that were cut off since the last one ended, and that this one does not repeat. */
function listUnfinished({ night, earlierNights }: NightEnd): StoredNight[] {
  const sinceSize = findRefusalNight(earlierNights)?.startSize ?? 0;
  const origins = night.state === "unreadable" ? [] : listOrigins(night);
  return earlierNights.filter(
    (other) =>
      other.state === "running" &&
      other.startSize >= sinceSize &&
      !listOrigins(other).some((origin) => origins.includes(origin)),
  );
}

/** Each night's folder may have an archive of that name, with other content. */
function liesInOtherFolder(path: string, { night, earlier, earlierNights }: NightEnd): boolean {
  const entry = earlier.entries.find(({ file }) => file === path);
  const place = earlierNights.find(({ id }) => id === entry?.night)?.place;
  return place?.startsWith("folder ") === true && place !== night.place;
}

/** A full export makes up for the lost ones. Otherwise the first night that begins after the note opens the refusal. */
async function addLostExports(
  { definition, store, refusals }: NightContext,
  { earlierNights }: NightEnd,
): Promise<void> {
  if (definition.mapping.scope === "full") return;
  const noteEntry = await store.findDeferredRestoreNote(definition.name);
  if (noteEntry === undefined) return;
  if (earlierNights.some(({ state, startSize }) => state !== "running" && startSize > noteEntry)) return;
  refusals.addProblem("export_lost", String(noteEntry), { origins: [], content: noteEntry });
}

export async function endNight(context: NightContext, end: NightEnd): Promise<StoredNight> {
  const { definition, target, store, scratch, tally, refusals } = context;
  const { night, earlier, survey, late, isLateOnly } = end;
  const isFull = definition.mapping.scope === "full";
  const isRead = night.state !== "unreadable" && !isLateOnly;
  const isNewest = isRead && night.state === "taken";
  const origins = listOrigins(night);
  for (const { path, code, size } of [...survey.unread, ...end.unread])
    refusals.addProblem(code, path, { file: path, content: size, origins: [`folder ${path.split("/")[0]}`] });
  // A later export of changes may still have that file, without the row that names it.
  for (const { path, code, size } of isFull ? [] : survey.ownArchives)
    refusals.addProblem(code, path, { content: size, origins: [], isDismissed: true, isOwnFile: true });
  for (const { name, place, file } of end.incomplete)
    refusals.addProblem("export_incomplete", place, { name, origins: [place], ...(file && { file }) });
  for (const other of isFull && isNewest ? [] : listUnfinished(end))
    refusals.addProblem("export_unfinished", other.id, {
      name: other.name,
      night: other.id,
      origins: listOrigins(other),
    });
  await addLostExports(context, end);
  const unreadableFile = (night.missingColumn ?? night.unreadableTable)?.file;
  if (unreadableFile !== undefined)
    refusals.addProblem("export_unreadable", isFull ? "" : survey.tablesDigest, {
      file: unreadableFile,
      content: survey.tablesDigest,
      origins,
    });
  // A row that is no longer listed was taken from a later export.
  const listedIds = end.isRepeat && night.state === "older" ? new Set(earlier.entries.map(({ id }) => id)) : undefined;
  const refused = refusals.list().filter(({ id, number }) => number === undefined || (listedIds?.has(id) ?? true));
  const refusedIds = new Set(refused.map(({ id }) => id));
  const hasUnmergedRow = (number = ""): boolean =>
    isRead && end.unmerged?.has(number) === true && scratch.isSeen(number);
  // Such a refusal ends, but its entry stays: the next of the merged sets may have that record too.
  const earlierEntries = earlier.entries.map(
    (entry): RefusalEntry =>
      hasUnmergedRow(entry.number) && !refusedIds.has(entry.id) ? { ...entry, isDismissed: true } : entry,
  );
  const isReplaced = (number: string): boolean => (isNewest && scratch.isSeen(number)) || hasUnmergedRow(number);
  const entries = settleRefusals(earlierEntries, refused, {
    night: night.id,
    name: night.name,
    since: night.startedAt,
    origins: isRead ? origins : [],
    dayPlace: isRead && night.set ? `set ${night.set.slice(0, 10)}` : undefined,
    isNewest,
    isComplete: isFull,
    hasRow: (number) => isRead && scratch.isSeen(number),
    isCompleted: (number) => late.completed.has(number),
    hasRead: (path) => context.source.hasRead(path) && (isFull || !liesInOtherFolder(path, end)),
  });
  const heldRows = await updateHeldRows(
    target,
    {
      ...late,
      entries,
      earlier: isFull ? [] : earlier.heldRows.filter(({ item }) => !isReplaced(item.record.number)),
      own: survey.rowsWithoutFiles.map((row) => ({ ...row, since: night.startedAt })),
    },
    Date.parse(night.startedAt),
  );
  // The flag of a refused row has excused nothing yet.
  const refusedNumbers = new Set(refused.map(({ number }) => number));
  const isSpent = (number: string): boolean => !refusedNumbers.has(number) || earlier.flagged?.has(number) !== false;
  const flagged = isNewest ? [...survey.flagged].filter(isSpent) : undefined;
  return saveRefusalList(store, definition.name, { entries, heldRows, flagged }, async (summary) => {
    const ended = { ...night, refusals: summary };
    await store.putNight(definition.name, ended, night.state === "unreadable" ? [] : tally.lines);
    return ended;
  });
}
