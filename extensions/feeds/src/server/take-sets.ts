/** Takes the dated sets of tables in one folder, oldest first, and each once. */
import { hash } from "node:crypto";
import { yieldToRequests } from "@attestry/platform/internal/system";
import type { IncompleteExport } from "./night/end-night.ts";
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
  open(set: TableSet): ExportSource;
}

/**
 * @param run takes a night, or plans it
 * @returns the set that must wait, unless later ones have passed it
 */
export async function takeSets(
  deps: Omit<NightDeps, "source">,
  folder: SetFolder,
  run: (deps: NightDeps) => Promise<StoredNight | Waiting | undefined>,
): Promise<Waiting | undefined> {
  const { mapping, name: feed, hash: definition } = deps.definition;
  const past = await readFeedPast(deps.store, feed);
  const { nights } = past;
  const toRepeat = listSignaturesToRepeat(past);
  const settled = await listSettledNights(deps);
  const signatures = new Set(settled.map(({ signature }) => signature));
  const lastSet = findLastSet(nights);
  const isBacklog = !nights.some(({ state }) => state === "taken");
  const incomplete: IncompleteExport[] = [...(deps.incomplete ?? [])];
  let hasUnmerged: boolean | undefined;
  let waiting: Waiting | undefined;
  for (const set of folder.sets) {
    await yieldToRequests();
    const { key, name, files, ownFiles } = set;
    const facts = ownFiles.map(({ path, size, modifiedAtMs }) => [path, size, modifiedAtMs]);
    const signature = hash("sha256", JSON.stringify(["set", name, facts.sort()]));
    // A set that is taken again for an accepted group was complete before.
    const isDue = toRepeat.has(signature);
    if (!isDue && (signatures.has(signature) || folder.repeated.has(definition + signature))) continue;
    const quietSinceMs = isDue ? undefined : deps.quietSinceMs;
    const mergedState = findMergedState(ownFiles, folder.name, nights);
    if (mergedState === "taken") {
      // Merging has refused each record that two sets have, and has held no row for its file.
      hasUnmerged ??= listUnmerged(await readRefusalEntries(deps.store, nights), nights).some(
        ({ refusal }) => refusal?.code === "twice" || refusal?.code === "file_missing",
      );
      if (!hasUnmerged) continue;
    }
    const place = placeOfSet(set);
    const tablePaths = files.map(({ path }) => path);
    const isChanging = folder.changedAtMs > (quietSinceMs ?? Number.POSITIVE_INFINITY);
    const result =
      findMissingFile(mapping, name, tablePaths) ??
      (isChanging
        ? ({ name, code: "changing" } as const)
        : await run({
            ...deps,
            source: { ...folder.open(set), name },
            signature,
            quietSinceMs,
            set: key,
            place,
            tablePaths,
            incomplete,
            isBacklog,
            addsOnly: mergedState !== undefined,
            sameNights: settled.filter(
              (night) => place !== undefined && night.place === place && !precedesAcceptance(night, past),
            ),
          }));
    if (result === undefined) continue;
    if (!("code" in result)) {
      if (result.signature !== signature) folder.repeated.add(definition + signature);
      else waiting = undefined;
      continue;
    }
    const restedMs = deps.now() * 1000 - Math.max(findLatest(files, "changedAtMs"), findLatest(files, "modifiedAtMs"));
    const isPassed = restedMs > maxHoldMs || (lastSet !== undefined && key !== "" && isEarlierSet(key, lastSet));
    if (result.code === "changing" || !isPassed) return result;
    const origin = place ?? signature;
    incomplete.push({ name, place: origin, file: result.file });
    const entries = await readRefusalEntries(deps.store, nights);
    if (!entries.some(({ origins }) => origins.includes(origin))) waiting = result;
  }
  return waiting;
}
