/** Takes the dated sets of tables in one folder, oldest first, and each once. */
import { hash } from "node:crypto";
import { yieldToRequests } from "@attestry/platform/internal/system";
import { firstMatch } from "./model/first-match.ts";
import { findLastSet, isEarlierSet } from "./night/older-export.ts";
import type { NightDeps } from "./night/take-night.ts";
import type { ExportSource } from "./sources/export-source.ts";
import { findMissingFile, type Waiting } from "./sources/find-exports.ts";
import { type MappedFile, maxHoldMs, type TableSet } from "./sources/table-sets.ts";
import { listSignaturesToRepeat, precedesAcceptance } from "./store/accepted-groups.ts";
import { type FeedPast, readFeedPast } from "./store/feed-past.ts";
import type { StoredNight } from "./store/feed-store.ts";
import { listUnmerged, type RefusalEntry, readRefusalEntries } from "./store/refusal-list.ts";

/** What the feed had taken and refused before a look at its folder. */
export interface TakenExports {
  readonly past: FeedPast;
  readonly entries: readonly RefusalEntry[];
  /** The nights whose exports need not be read again. Other settings give refused rows and unreadable tables another try. */
  readonly settled: readonly StoredNight[];
  readonly signatures: ReadonlySet<string | undefined>;
  readonly toRepeat: ReadonlySet<string>;
}

export async function readTakenExports({ definition, store }: SetDeps): Promise<TakenExports> {
  const past = await readFeedPast(store, definition.name);
  const entries = await readRefusalEntries(store, past.nights);
  const openIds = new Set(entries.flatMap(({ refusal, isDismissed, night }) => (refusal && !isDismissed ? night : [])));
  const mayRetry = (night: StoredNight): boolean =>
    night.state === "unreadable" ||
    (night.counts.refused > 0 &&
      openIds.has(night.id) &&
      (definition.mapping.scope === "changes" || night === past.nights.at(-1)));
  const settled = past.nights.filter(
    (night) => night.state !== "running" && (night.definition === definition.hash || !mayRetry(night)),
  );
  const signatures = new Set(settled.map(({ signature }) => signature));
  return { past, entries, settled, signatures, toRepeat: listSignaturesToRepeat(past) };
}

/** An archive without a day may be overwritten each night, so its name does not say which night it is. */
export const placeOfSet = ({ key }: TableSet): string | undefined => (key === "" ? undefined : `set ${key}`);

const findLatest = (files: readonly MappedFile[], time: "modifiedAtMs" | "changedAtMs"): number =>
  Math.max(...files.map((file) => file[time]));

/**
 * A night without `set` has taken all of a folder's sets as one export. A set that lay there at the time is `taken`. One that
 * is as old, but was copied since, `may` have been.
 */
export function findMergedState(
  files: readonly MappedFile[],
  folderName: string,
  nights: readonly StoredNight[],
): "taken" | "may" | undefined {
  if (files.some(({ archive }) => archive !== undefined)) return undefined;
  const isBefore = (timeMs: number, time: string): boolean => timeMs < Date.parse(time) + 1000;
  const merged = nights.filter(
    ({ state, name, set, exportedAt }) =>
      (state === "taken" || state === "older") &&
      set === undefined &&
      name === folderName &&
      isBefore(findLatest(files, "modifiedAtMs"), exportedAt),
  );
  if (merged.length === 0) return undefined;
  const changedAtMs = findLatest(files, "changedAtMs");
  return changedAtMs > 0 && merged.some(({ startedAt }) => isBefore(changedAtMs, startedAt)) ? "taken" : "may";
}

export interface SetFolder {
  readonly name: string;
  readonly sets: readonly TableSet[];
  /** When its folders or archives last changed, in milliseconds of Unix time. */
  readonly changedAtMs: number;
  /** The signatures of sets that were written again without a change. This function adds to it. */
  readonly repeated: Set<string>;
  /** Whether the newest set is read although its tables look unchanged. */
  readonly readsAgain: boolean;
  open(set: TableSet): ExportSource;
}

type SetDeps = Omit<NightDeps, "source">;

/** Undefined if the set is settled. */
function gatherSetFacts(deps: SetDeps, folder: SetFolder, taken: TakenExports, set: TableSet) {
  const { key, name, files, ownFiles } = set;
  const stats = ownFiles.map(({ path, size, modifiedAtMs }) => [path, size, modifiedAtMs]);
  const signature = hash("sha256", JSON.stringify(["set", name, stats.sort()]));
  const isKnown = taken.signatures.has(signature) || folder.repeated.has(deps.definition.hash + signature);
  const isDue = taken.toRepeat.has(signature);

  const lastSet = findLastSet(taken.past.nights);
  const isOvertaken = lastSet !== undefined && key !== "" && isEarlierSet(key, lastSet);
  const isNewestSet = set === folder.sets.at(-1) && !isOvertaken;
  if (isKnown && !isDue && !(isNewestSet && folder.readsAgain)) return undefined;

  const tablePaths = files.map(({ path }) => path);
  const restedMs = deps.now() * 1000 - Math.max(findLatest(files, "changedAtMs"), findLatest(files, "modifiedAtMs"));
  return {
    mergedState: findMergedState(ownFiles, folder.name, taken.past.nights),
    missing: findMissingFile(deps.definition.mapping, name, tablePaths),
    holdsLaterSets: restedMs <= maxHoldMs && !isOvertaken,
    // A set that is taken again for an accepted group was complete before.
    night: { signature, isNewestSet, tablePaths, quietSinceMs: isDue ? undefined : deps.quietSinceMs },
  };
}

/**
 * @param run takes a night, or plans it
 * @returns the set that must wait, unless later ones have passed it
 */
export async function takeSets(
  deps: SetDeps,
  folder: SetFolder,
  run: (deps: NightDeps) => Promise<StoredNight | Waiting | undefined>,
): Promise<Waiting | undefined> {
  const taken = await readTakenExports(deps);
  const { past, settled, entries } = taken;
  // Merging has refused each record that two sets have, and has held no row for its file.
  const hasUnmerged = listUnmerged(entries, past.nights).some(
    ({ refusal }) => refusal?.code === "twice" || refusal?.code === "file_missing",
  );
  const incomplete = [...(deps.incomplete ?? [])];

  function take(set: TableSet, night: Partial<NightDeps>, addsOnly: boolean): ReturnType<typeof run> {
    const place = placeOfSet(set);
    return run({
      ...deps,
      ...night,
      source: { ...folder.open(set), name: set.name },
      set: set.key,
      place,
      incomplete,
      isBacklog: !past.nights.some(({ state }) => state === "taken"),
      addsOnly,
      sameNights: settled.filter((other) => place && other.place === place && !precedesAcceptance(other, past)),
    });
  }

  let waiting: Waiting | undefined;
  for (const set of folder.sets) {
    await yieldToRequests();
    const facts = gatherSetFacts(deps, folder, taken, set);
    if (facts === undefined) continue;

    const { mergedState, missing, night } = facts;
    const obstacle = firstMatch<"merged" | Waiting | undefined>([
      [mergedState === "taken" && !hasUnmerged, "merged"],
      [missing !== undefined, missing],
      [folder.changedAtMs > (night.quietSinceMs ?? Number.POSITIVE_INFINITY), { name: set.name, code: "changing" }],
    ]);
    if (obstacle === "merged") continue;

    const result = obstacle ?? (await take(set, night, mergedState !== undefined));
    if (result === undefined) continue;
    if ("code" in result) {
      if (result.code === "changing" || facts.holdsLaterSets) return result;
      const place = placeOfSet(set) ?? night.signature;
      incomplete.push({ name: set.name, place, file: result.file });
      if (!entries.some(({ origins }) => origins.includes(place))) waiting = result;
    } else if (settled.some(({ id }) => id === result.id)) folder.repeated.add(deps.definition.hash + night.signature);
    else waiting = undefined;
  }
  return waiting;
}
