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
import { readFeedPast } from "./store/feed-past.ts";
import type { StoredNight } from "./store/feed-store.ts";
import { countOpenRefusals, listUnmerged, readRefusalEntries } from "./store/refusal-list.ts";

/** The nights whose exports need not be read again. Other settings give refused rows and unreadable tables another try. */
export async function listSettledNights({
  definition,
  store,
}: Pick<NightDeps, "definition" | "store">): Promise<StoredNight[]> {
  const nights = await store.listNights(definition.name);
  const hasOtherSettings = (night: StoredNight): boolean => night.definition !== definition.hash;
  const mayRetry = (night: StoredNight): boolean =>
    hasOtherSettings(night) &&
    night.counts.refused > 0 &&
    (definition.mapping.scope === "changes" || night === nights.at(-1));
  const entries = nights.some(mayRetry) && countOpenRefusals(nights) > 0 ? await readRefusalEntries(store, nights) : [];
  const openIds = new Set(entries.flatMap(({ refusal, isDismissed, night }) => (refusal && !isDismissed ? night : [])));
  return nights.filter((night) => {
    if (night.state === "unreadable") return !hasOtherSettings(night);
    return night.state !== "running" && !(mayRetry(night) && openIds.has(night.id));
  });
}

/** An archive without a day may be overwritten each night, so its name does not say which night it is. */
export const placeOfSet = ({ key }: TableSet): string | undefined => (key === "" ? undefined : `set ${key}`);

const findLatest = (files: readonly MappedFile[], time: "modifiedAtMs" | "changedAtMs"): number =>
  Math.max(...files.map((file) => file[time]));

/**
 * Version 0.5.0 took all of a folder's sets as one export. A set that lay there at the time is `taken`. One that is as old,
 * but was copied since, `may` have been.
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

/** What the feed had taken and refused before this look at its sets. */
async function readSetHistory(deps: SetDeps) {
  const past = await readFeedPast(deps.store, deps.definition.name);
  const settled = await listSettledNights(deps);
  const entries = await readRefusalEntries(deps.store, past.nights);
  return {
    past,
    settled,
    entries,
    signatures: new Set(settled.map(({ signature }) => signature)),
    toRepeat: listSignaturesToRepeat(past),
    lastSet: findLastSet(past.nights),
    // Merging has refused each record that two sets have, and has held no row for its file.
    hasUnmerged: listUnmerged(entries, past.nights).some(
      ({ refusal }) => refusal?.code === "twice" || refusal?.code === "file_missing",
    ),
  };
}

type SetHistory = Awaited<ReturnType<typeof readSetHistory>>;

function gatherSetFacts(deps: SetDeps, folder: SetFolder, history: SetHistory, set: TableSet) {
  const { key, name, files, ownFiles } = set;
  const stats = ownFiles.map(({ path, size, modifiedAtMs }) => [path, size, modifiedAtMs]);
  const signature = hash("sha256", JSON.stringify(["set", name, stats.sort()]));
  const isKnown = history.signatures.has(signature) || folder.repeated.has(deps.definition.hash + signature);
  const isDue = history.toRepeat.has(signature);
  const isOvertaken = history.lastSet !== undefined && key !== "" && isEarlierSet(key, history.lastSet);
  const isNewestSet = set === folder.sets.at(-1) && !isOvertaken;
  const isSettled = isKnown && !isDue && !(isNewestSet && folder.readsAgain);
  const tablePaths = files.map(({ path }) => path);
  const restedMs = deps.now() * 1000 - Math.max(findLatest(files, "changedAtMs"), findLatest(files, "modifiedAtMs"));
  return {
    isSettled,
    // A folder may keep years of settled sets, so these two are not worked out for them.
    mergedState: isSettled ? undefined : findMergedState(ownFiles, folder.name, history.past.nights),
    missing: isSettled ? undefined : findMissingFile(deps.definition.mapping, name, tablePaths),
    holdsLaterSets: restedMs <= maxHoldMs && !isOvertaken,
    // A set that is taken again for an accepted group was complete before.
    night: { signature, isNewestSet, tablePaths, quietSinceMs: isDue ? undefined : deps.quietSinceMs },
  };
}

type SetFacts = ReturnType<typeof gatherSetFacts>;

function decideSet(facts: SetFacts, folder: SetFolder, history: SetHistory, name: string): "skip" | "take" | Waiting {
  const decision = firstMatch<"skip" | Waiting | undefined>([
    [facts.isSettled, "skip"],
    [facts.mergedState === "taken" && !history.hasUnmerged, "skip"],
    [facts.missing !== undefined, facts.missing],
    [folder.changedAtMs > (facts.night.quietSinceMs ?? Number.POSITIVE_INFINITY), { name, code: "changing" }],
  ]);
  return decision ?? "take";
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
  const history = await readSetHistory(deps);
  const { past, settled, entries } = history;
  const incomplete = [...(deps.incomplete ?? [])];

  function take(set: TableSet, { night, mergedState }: SetFacts): ReturnType<typeof run> {
    const place = placeOfSet(set);
    return run({
      ...deps,
      ...night,
      source: { ...folder.open(set), name: set.name },
      set: set.key,
      place,
      incomplete,
      isBacklog: !past.nights.some(({ state }) => state === "taken"),
      addsOnly: mergedState !== undefined,
      sameNights: settled.filter((other) => place && other.place === place && !precedesAcceptance(other, past)),
    });
  }

  let waiting: Waiting | undefined;
  for (const set of folder.sets) {
    await yieldToRequests();
    const facts = gatherSetFacts(deps, folder, history, set);
    const decision = decideSet(facts, folder, history, set.name);
    if (decision === "skip") continue;

    const { signature } = facts.night;
    const result = decision === "take" ? await take(set, facts) : decision;
    if (result === undefined) continue;
    if ("code" in result) {
      if (result.code === "changing" || facts.holdsLaterSets) return result;
      const place = placeOfSet(set) ?? signature;
      incomplete.push({ name: set.name, place, file: result.file });
      if (!entries.some(({ origins }) => origins.includes(place))) waiting = result;
    } else if (settled.some(({ id }) => id === result.id)) folder.repeated.add(deps.definition.hash + signature);
    else waiting = undefined;
  }
  return waiting;
}
