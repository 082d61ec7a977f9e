/** Takes the complete exports in a feed's folder that were not taken yet, in the order of their names or dates. */
import { hash } from "node:crypto";
import { readdirSync } from "node:fs";
import { basename } from "node:path";
import { yieldToRequests } from "@attestry/platform/internal/system";
import type { IncompleteExport } from "./night/end-night.ts";
import { type NightDeps, takeLateFiles, takeNight } from "./night/take-night.ts";
import { openExportFolder } from "./sources/export-folder.ts";
import type { ExportSource, Unread } from "./sources/export-source.ts";
import { type FoundExport, findExports, type Waiting } from "./sources/find-exports.ts";
import { withoutDigits } from "./sources/named-day.ts";
import { chooseArchivesOf, createMappedMatcher, type TableSet } from "./sources/table-sets.ts";
import { filterUnlisted, isUnread } from "./store/refusal-list.ts";
import { readTakenExports, type TakenExports, takeSets } from "./take-sets.ts";

/** An export without a last file counts as complete when none of its files has changed for this long. */
const quietMs = 10 * 60_000;

/** What the last look into a feed's folder has left. */
export interface FolderState {
  /** The last export that must wait. */
  readonly waiting?: Waiting | undefined;
  /** What is not read, and what no night has listed yet. */
  readonly unread?: readonly Unread[] | undefined;
}

export interface FolderLook {
  /** The notary's folder for feeds. */
  readonly root: string | undefined;
  /** A person says that the exports have stopped changing. The newest one is then read even if it looks unchanged. */
  readonly isComplete: boolean;
  /** Signatures that need no second look, although no night has them. It is only a cache. */
  readonly repeated: Set<string>;
}

/** Returns the export under another signature if an archive that its night ignored was mended, which changes no table. */
function createMendFinder({ past: { nights }, entries }: TakenExports): (item: FoundExport) => FoundExport {
  const ignored = entries
    .filter((entry) => isUnread(entry) && !entry.isDismissed)
    .map(({ file, night }) => ({ file, signature: nights.find(({ id }) => id === night)?.signature }));
  return (item) => {
    const mended = item.archives.filter(
      ({ path }) =>
        ignored.some(({ file, signature }) => file === path && signature === item.signature) &&
        !item.unread.some((unread) => unread.path === path),
    );
    return mended.length === 0
      ? item
      : { ...item, signature: hash("sha256", JSON.stringify([item.signature, mended])) };
  };
}

/**
 * A folder without any table may be a night whose tables were renamed. It is none if it is not named like a night, is empty, or was
 * cleared after its night. One with something unread is named for that.
 */
function isMeantAsExport({ folder, files, unread }: FoundExport, nightNames: ReadonlySet<string>): boolean {
  if (files.length > 0) return true;
  const name = basename(folder);
  if (unread.length > 0 || nightNames.has(name)) return false;
  return (
    nightNames.values().some((night) => withoutDigits(night) === withoutDigits(name)) && readdirSync(folder).length > 0
  );
}

export async function takeFolder(
  nightDeps: Omit<NightDeps, "source">,
  { root, isComplete, repeated }: FolderLook,
): Promise<FolderState> {
  const { store, definition, now } = nightDeps;
  const { folder, mapping, repeatsFiles } = definition;
  if (folder === undefined) return {};
  const nowMs = now() * 1000;
  const found = root === undefined ? undefined : findExports(root, folder, mapping, nowMs);
  if (found === undefined) return { waiting: { name: folder, code: "no_folder" } };
  const taken = await readTakenExports(nightDeps);
  const { past, signatures, toRepeat } = taken;
  const quietSinceMs = isComplete || mapping.doneFile !== undefined ? undefined : nowMs - quietMs;
  const incomplete: IncompleteExport[] = [];
  const nightNames = new Set(past.nights.map(({ name }) => name));
  /** What is not read in the folders that lack a table, and so get no night of their own. */
  const passedOver: Unread[] = [];
  const isTable = createMappedMatcher(mapping);
  const open = ({ folder: path }: FoundExport, set?: TableSet, seesLater = false): ExportSource =>
    openExportFolder(path, {
      isTable,
      ...(set && { chooseArchives: chooseArchivesOf(mapping, set, nowMs, { seesLater, repeatsFiles }) }),
    });

  async function take(item: FoundExport): Promise<Waiting | undefined> {
    const { signature, sets, changedAtMs } = item;
    const name = basename(item.folder);
    const unused = item.unread.filter(({ code }) => code === "archive_unused");
    // An export that is taken again for an accepted group was complete before.
    const isDue = toRepeat.has(signature);
    const deps = {
      ...nightDeps,
      quietSinceMs: isDue ? undefined : quietSinceMs,
      incomplete,
      unread: [...(found?.unread ?? []), ...passedOver, ...unused],
    };
    const isChanging = changedAtMs > (deps.quietSinceMs ?? Number.POSITIVE_INFINITY);
    if (sets !== undefined && ((found?.isWhole && !isDue) || sets.length > 1)) {
      const waiting = await takeSets(
        deps,
        { name, sets, changedAtMs, repeated, readsAgain: isComplete, open: (set) => open(item, set) },
        takeNight,
      );
      // The signature does not show a file that arrives deeper down, so a person's request always looks.
      if (isChanging || (repeated.has(signature) && !isComplete)) return waiting;
      // A last file vouches only for its own set.
      const lateQuietSinceMs = isComplete ? undefined : nowMs - quietMs;
      const lateDeps = { ...deps, source: open(item, sets.at(-1), true), quietSinceMs: lateQuietSinceMs };
      const late = waiting === undefined ? await takeLateFiles(lateDeps) : waiting;
      if (late === undefined || !("code" in late)) repeated.add(signature);
      return waiting;
    }
    const place = found?.isWhole ? undefined : `folder ${name}`;
    if (
      item.waiting !== undefined &&
      place !== undefined &&
      mapping.scope === "changes" &&
      isMeantAsExport(item, nightNames)
    )
      incomplete.push({ name, place, file: item.waiting.file });
    if (item.waiting !== undefined) return item.waiting;
    if (isChanging) return { name, code: "changing" };
    nightNames.add(name);
    const result = await takeNight({ ...deps, source: open(item), signature, place, set: sets?.[0]?.key });
    return "code" in result ? result : undefined;
  }

  let waiting: Waiting | undefined;
  // An archive that is still arriving looks damaged.
  const isQuiet = ({ changedAtMs }: Pick<FoundExport, "changedAtMs">): boolean =>
    isComplete || changedAtMs <= nowMs - quietMs;
  const unread = isQuiet(found) ? [...found.unread] : [];
  let settledNewest: FoundExport | undefined;
  for (const item of Iterator.from(found.exports).map(createMendFinder(taken))) {
    await yieldToRequests();
    const isSettled = signatures.has(item.signature) && !toRepeat.has(item.signature);
    if (item.waiting === undefined) settledNewest = isSettled ? item : undefined;
    if (isSettled) continue;
    const itemWaiting = await take(item);
    waiting = itemWaiting ?? waiting;
    // Only a night can tell whether an archive is a record's own file.
    const isJudged = itemWaiting === undefined && item.sets === undefined;
    if (isJudged || !isQuiet(item)) continue;
    if (found.isWhole || item.waiting === undefined) unread.push(...item.unread);
    else passedOver.push(...item.unread.map((own) => ({ ...own, path: `${basename(item.folder)}/${own.path}` })));
  }
  // A signature does not show a file that was overwritten in place.
  if (isComplete && settledNewest !== undefined) waiting = (await take(settledNewest)) ?? waiting;
  const unlisted = await filterUnlisted(store, definition.name, [...unread, ...passedOver]);
  return { waiting, unread: unlisted.length === 0 ? undefined : unlisted };
}
