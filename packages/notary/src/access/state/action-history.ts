/**
 * The administrative actions according to the log. The map lists all their statements; the access store only supplies
 * the events, which are checked against the statements' hashes. Each event is read once.
 */

import { encodeHex, sha256 } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import type { HeadRange } from "../../log/head-range.ts";
import type { NotaryState, Proved } from "../../log/map/notary-state.ts";
import { addWrites, type WritesByTable } from "../../log/state/derived-collection.ts";
import type { AccessStore, StoredAction } from "../access-store.ts";
import { actionContentType, actionSubject, parseAction, type RecordedAction } from "../action-event.ts";
import { applyAction, createExpectedSettings, type ExpectedSettings } from "./expected-settings.ts";
import { readRevocationFact, unsharedSubject } from "./revocation-facts.ts";

export interface ActionHistory {
  /** Oldest first. */
  readonly actions: readonly Proved<RecordedAction>[];
  /** The settings that result from these actions. */
  readonly expectedSettings: ExpectedSettings;
  /** The rows that they carry. */
  readonly writtenRows: WritesByTable;
  /** The entries whose events are missing from the store. */
  readonly lostEntries: readonly number[];
  /**
   * The index of the newest missing action that states no facts; -1 if there is none.
   * It may have been a revocation. So every earlier token is refused, and every earlier issuer whose row has no seal.
   * Its content is unknown, so it may have revoked anything that was added before it. An action counts as missing here
   * even if it may still be in another notary's folder.
   */
  readonly newestUnknownIndex: number;
  /** Adds an action that this process has registered, unless it is known. */
  add(action: StoredAction): void;
  /**
   * Adds the actions that were logged since the last read. Resolves to false if the whole history must be read again.
   */
  catchUp(): Promise<boolean>;
}

export type ActionRows = Pick<AccessStore, "listActions" | "listPendingActions">;

const pageSize = 500;
/** Extra rows that `catchUp` reads, since other notaries may have stored newer actions meanwhile. */
const catchUpExtraRows = 20;

/**
 * @param isShared whether actions from before the database was shared may still be in the data folders of other
 *   notaries
 * @param signedHeads the range of heads that this notary has signed, according to its `notary.mark`
 * @throws as `LogState.read`
 */
export async function readActionHistory(
  store: ActionRows,
  notaryState: NotaryState,
  isShared: boolean,
  signedHeads?: HeadRange,
): Promise<ActionHistory> {
  // The entries are listed before the rows are read, since an action's row is written before its entry.
  const indexes = await notaryState.listEventIndexes(actionContentType, actionSubject);
  const rows = indexByDigest([
    ...(await store.listPendingActions()),
    ...(await Array.fromAsync(iterateActions(store))),
  ]);
  let lastReadIndex = indexes.at(-1);
  const actions: Proved<RecordedAction>[] = [];
  const expectedSettings = createExpectedSettings();
  const writtenRows: WritesByTable = new Map();
  const lostEntries: number[] = [];
  const unsharedEntries: number[] = [];
  let newestUnknownIndex = -1;

  function add(row: StoredAction): void {
    const action = parseAction(row) as Proved<RecordedAction>;
    const position = actions.findLastIndex(({ entryIndex }) => entryIndex < action.entryIndex) + 1;
    if (actions[position]?.entryIndex === action.entryIndex) return;
    actions.splice(position, 0, action);
    applyAction(expectedSettings, action);
    addWrites(writtenRows, action);
  }

  async function catchUp(): Promise<boolean> {
    const newIndexes = await notaryState.listEventIndexes(actionContentType, actionSubject, lastReadIndex);
    if (newIndexes.length === 0) return true;
    const pending = await store.listPendingActions();
    const recentRows = indexByDigest([
      ...pending,
      ...(await store.listActions(undefined, newIndexes.length + catchUpExtraRows)),
    ]);
    for (const entryIndex of newIndexes) {
      const row = recentRows.get(encodeHex((await notaryState.log.readEntry(entryIndex)).statement.digest));
      // Actions that have just come from a data folder belong earlier in the history.
      if (row === undefined || parseAction({ ...row, entryIndex }).action === "actions-shared") return false;
      add({ ...row, entryIndex });
      lastReadIndex = entryIndex;
    }
    return true;
  }

  for (const entryIndex of indexes) {
    const { digest, facts } =
      (await notaryState.log.readEntry(entryIndex).catch(fallbackIf(hasCode("FATAL_CORRUPT"), undefined)))?.statement ??
      {};
    const row = digest && rows.get(encodeHex(digest));
    if (row !== undefined) add({ ...row, entryIndex });
    if (row !== undefined) continue;
    if (facts === undefined) newestUnknownIndex = entryIndex;
    const isUnshared =
      isShared &&
      digest !== undefined &&
      (await readRevocationFact(notaryState, unsharedSubject(digest))) === undefined;
    (isUnshared ? unsharedEntries : lostEntries).push(entryIndex);
  }
  lostEntries.push(...unsharedEntries.filter((entry) => wasRecordedByKnownNotary(actions, signedHeads, entry)));
  return { actions, expectedSettings, writtenRows, lostEntries, newestUnknownIndex, add, catchUp };
}

/**
 * Whether the action at that entry was recorded by a notary whose data we have: the notary of one of `actions`, or the
 * one whose `notary.mark` gave `signedHeads`. A notary signs the head that contains each of its own actions, and both
 * sources list the heads that it has signed. If such an action is missing, it was deleted: it cannot be waiting in the
 * folder of another notary.
 */
export function wasRecordedByKnownNotary(
  actions: readonly RecordedAction[],
  signedHeads: HeadRange | undefined,
  entryIndex: number,
): boolean {
  const covers = (range: HeadRange | undefined): boolean =>
    range !== undefined && range.from <= entryIndex && entryIndex < range.size;
  return covers(signedHeads) || actions.some(({ markerCounts }) => covers(markerCounts?.heads));
}

/** The rows, by the SHA-256 of their events in hexadecimal. */
function indexByDigest(rows: readonly StoredAction[]): Map<string, StoredAction> {
  return new Map(rows.map((row) => [encodeHex(sha256(row.event)), row]));
}

/** Yields the rows that name a log entry, newest first. */
export async function* iterateActions(store: Pick<AccessStore, "listActions">): AsyncGenerator<StoredAction> {
  for (let before: number | undefined; ;) {
    const page = await store.listActions(before, pageSize);
    yield* page;
    if (page.length < pageSize) return;
    before = page.at(-1)?.sequence;
  }
}
