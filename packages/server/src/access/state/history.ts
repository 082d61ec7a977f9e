/**
 * The administrative actions according to the log. The map lists all their statements; `access.db` only supplies the
 * events, which are checked against the statements' hashes. They are read once: from then on only this process adds to
 * that file.
 */
import { encodeHex, isAttestryError, sha256 } from "@attestry/core";
import type { OwnState, Proved } from "../../log/map/own-state.ts";
import { actionContentType, actionSubject, parseAction, type RecordedAction } from "../action-event.ts";
import type { AccessStore, Action } from "../store.ts";
import { applyAction, type Expected, emptyExpected } from "./expected.ts";

export interface History {
  /** Oldest first. */
  readonly actions: readonly Proved<RecordedAction>[];
  /** The settings that result from these actions. */
  readonly expected: Expected;
  /** The entries whose events are missing from `access.db`. */
  readonly lost: readonly number[];
  /**
   * The index of the newest lost action that states no facts, as actions of the first releases do; -1 if there is none.
   * That action may have revoked anything that was added before it.
   */
  readonly unknownAt: number;
  /** Adds an action that this process has registered. */
  add(action: Action): void;
}

export type ActionRows = Pick<AccessStore, "listActions" | "listPendingActions">;

const pageSize = 500;

/**
 * @param isShared whether other notaries of the log keep their actions in their own data folders
 * @throws as `LogState.read`
 */
export async function readHistory(store: ActionRows, own: OwnState, isShared: boolean): Promise<History> {
  const rows = await actionsByDigest(store);
  const actions: Proved<RecordedAction>[] = [];
  const expected = emptyExpected();
  const lost: number[] = [];
  let unknownAt = -1;

  function add(row: Action): void {
    const action = parseAction(row) as Proved<RecordedAction>;
    actions.splice(actions.findLastIndex(({ entryIndex }) => entryIndex < action.entryIndex) + 1, 0, action);
    applyAction(expected, action);
  }

  for (const entryIndex of await own.indexesOf(actionContentType, actionSubject)) {
    const { digest, facts } = (await own.log.entry(entryIndex).catch(unlessDamaged))?.statement ?? {};
    const row = digest && rows.get(encodeHex(digest));
    if (row !== undefined) add({ ...row, entryIndex });
    if (row !== undefined || (isShared && digest !== undefined)) continue;
    lost.push(entryIndex);
    if (facts === undefined) unknownAt = entryIndex;
  }
  return { actions, expected, lost, unknownAt, add };
}

function unlessDamaged(error: unknown): undefined {
  if (isAttestryError(error) && error.code === "FATAL_CORRUPT") return undefined;
  throw error;
}

/** All rows, by the SHA-256 of their events in hexadecimal. */
export async function actionsByDigest(store: ActionRows): Promise<Map<string, Action>> {
  const rows = [...(await store.listPendingActions()), ...(await Array.fromAsync(allActions(store)))];
  return new Map(rows.map((row) => [encodeHex(sha256(row.event)), row]));
}

/** Yields the rows that name a log entry, newest first. */
export async function* allActions(store: Pick<AccessStore, "listActions">): AsyncGenerator<Action> {
  for (let before: number | undefined; ; ) {
    const page = await store.listActions(before, pageSize);
    yield* page;
    if (page.length < pageSize) return;
    before = page.at(-1)?.sequence;
  }
}
