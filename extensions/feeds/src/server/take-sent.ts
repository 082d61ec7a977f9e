/** Takes what a command has sent: one export, or the dated sets of a feed of changes. */
import { AttestryError } from "@attestry/core";
import type { FeedNight } from "@attestry/core/client";
import { toNight } from "./describe-feed.ts";
import { type NightDeps, planNight, takeLateFiles, takeNight } from "./night/take-night.ts";
import type { Unread } from "./sources/export-source.ts";
import type { Waiting } from "./sources/find-exports.ts";
import { countTableLevels, createMappedMatcher, findTableSets, type MappedFile } from "./sources/table-sets.ts";
import type { StoredNight } from "./store/feed-store.ts";
import { countOpenRefusals, filterUnlisted, listUnread } from "./store/refusal-list.ts";
import { placeOfSet, takeSets } from "./take-sets.ts";

export interface SentResult {
  /** The last one that was taken, now or before. */
  readonly night: FeedNight;
  /** Those that this request has taken before it. */
  readonly earlierNights: readonly FeedNight[];
  readonly openRefusals: number;
  /** The first folders and archives among them, and then those that may hold a set and that no night has listed yet. */
  readonly unread: readonly Unread[];
}

export interface SentPlan {
  readonly neededFiles: readonly string[];
  /** Set if every dated set of the export was taken before. */
  readonly isTaken?: true;
}

function incompleteError({ name, file = "the content of a table" }: Waiting, isSet: boolean): AttestryError {
  const message = isSet
    ? `The export ${name} is not complete: it lacks ${file}. Neither it nor a later one was taken.`
    : `The export is not complete: it lacks ${file}. Nothing was taken.`;
  return new AttestryError("USAGE_FILE", message);
}

async function findSets({ definition: { mapping }, source, now }: NightDeps) {
  if (mapping.scope !== "changes") return undefined;
  const files: MappedFile[] = [];
  for (const path of [...Iterator.from(source.listFiles()).filter(createMappedMatcher(mapping))]) {
    const file = await source.describe(path);
    if (file !== undefined) files.push({ ...file, archive: source.findArchive(path) });
  }
  return findTableSets(mapping, files, now() * 1000);
}

/** @param isPlan take nothing, and say which files' content is needed @throws USAGE_FILE if the export is not complete */
export async function takeSent(deps: NightDeps, isPlan: boolean): Promise<SentResult | SentPlan> {
  const { source, store, definition } = deps;
  const neededFiles = new Set<string>();
  const nights: StoredNight[] = [];
  /** An old set stays in the folder, and its night is no news. */
  const endedIds = new Set<string>();
  async function run(nightDeps: NightDeps, take: typeof takeLateFiles = takeNight) {
    const result = await (isPlan ? planNight : take)(nightDeps);
    if (Array.isArray(result)) {
      for (const path of result) neededFiles.add(path);
      return undefined;
    }
    if (result !== undefined && !("code" in result) && !endedIds.has(result.id)) nights.push(result);
    return result;
  }

  const sets = await findSets(deps);
  // One set of ordinary tables is an export like any other, which is compared again when its files have changed.
  const [onlySet] = sets?.length === 1 ? sets.filter(({ files }) => files.every(({ archive }) => !archive)) : [];
  let isTaken = false;
  if (sets === undefined || onlySet !== undefined) {
    const place = onlySet && placeOfSet(onlySet);
    const result = await run({ ...deps, set: onlySet?.key, place });
    if (result !== undefined && "code" in result) throw incompleteError(result, false);
  } else {
    const folder = {
      name: source.name,
      sets,
      changedAtMs: 0,
      repeated: new Set<string>(),
      readsAgain: sets.length > 1,
      open: () => source,
    };
    const earlierNights = await store.listNights(definition.name);
    for (const { id, state } of earlierNights) if (state !== "running") endedIds.add(id);
    let runCount = 0;
    const waiting = await takeSets(deps, folder, (nightDeps) => {
      runCount += 1;
      return run(nightDeps);
    });
    isTaken = runCount === 0 && waiting === undefined;
    // The sets before an incomplete one are taken, so the plan must name their files.
    if (waiting !== undefined && !isPlan) throw incompleteError(waiting, true);
    await run({ ...deps, tablePaths: [] }, takeLateFiles);
  }
  if (isPlan) return { neededFiles: [...neededFiles], ...(isTaken && { isTaken }) };
  const allNights = await store.listNights(definition.name);
  const night = nights.at(-1) ?? allNights.at(-1);
  if (night === undefined) throw incompleteError({ name: source.name, code: "no_table" }, false);
  // A set in a damaged archive gets no night that could name it.
  const levels = sets === undefined ? 0 : countTableLevels(definition.mapping);
  const besideTables = source.listUnread().filter(({ path }) => path.split("/").length <= levels);
  return {
    night: toNight(night),
    earlierNights: nights.slice(0, -1).map(toNight),
    openRefusals: countOpenRefusals(allNights),
    unread: [...(await listUnread(store, allNights)), ...(await filterUnlisted(store, definition.name, besideTables))],
  };
}
