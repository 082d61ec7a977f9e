/**
 * Completes the administrative actions that were logged but, because of a crash, not applied to their rows. Such a
 * difference between log and rows is not tampering.
 */
import { equalBytes } from "@attestry/core";
import { type RecordedAction, startName } from "./action-event.ts";
import type { ActionLog } from "./record-action.ts";
import type { Principal } from "./roles.ts";
import { stateEnding } from "./state/endings.ts";
import type { History } from "./state/history.ts";
import type { AccessStore, Action } from "./store.ts";

export interface RecoveryParts {
  readonly store: AccessStore;
  readonly history: History;
  readonly actions: ActionLog;
  readonly writeRows: (action: RecordedAction) => Promise<void>;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
}

export const startPrincipal: Principal = { name: startName, kind: "local", roles: new Set(["administrator"]) };

/**
 * The actions that are in the log, but may not have been carried out. Pending actions that never reached the log are
 * dropped.
 * @param isAbandoned distinguishes interrupted actions from those that a running notary is still carrying out
 */
export async function findInterrupted(
  store: AccessStore,
  readHistory: () => Promise<History>,
  isAbandoned: (pending: Action, isLogged: boolean) => boolean,
): Promise<RecordedAction[]> {
  const interrupted: RecordedAction[] = [];
  for (const pending of await store.listPendingActions()) {
    const { sequence, event } = pending;
    const logged = (await readHistory()).actions.findLast((action) => equalBytes(action.event, event));
    if (!isAbandoned(pending, logged !== undefined)) continue;
    if (logged === undefined) await store.removeAction(sequence);
    else interrupted.push({ ...logged, sequence });
  }
  return interrupted;
}

/** The actions that are in the log, and still pending. */
export async function findUnderWay(store: AccessStore, readHistory: () => Promise<History>): Promise<RecordedAction[]> {
  const [pending, { actions }] = [await store.listPendingActions(), await readHistory()];
  return pending.flatMap(({ event }) => actions.findLast((action) => equalBytes(action.event, event)) ?? []);
}

/**
 * Carries out an interrupted action. The rows of issuers are not changed here, but by `guardIssuers`.
 * @throws as `ActionLog.record`
 */
export async function completeAction(parts: RecoveryParts, interrupted: RecordedAction): Promise<void> {
  const { store, history, actions, now } = parts;
  const { action, facts, sequence, entryIndex } = interrupted;
  const { kind = null, name = null } = facts;
  const id = String(facts["id"]);
  if (action === "token-added" && history.expected.tokens.get(id)?.revokedBy === undefined) {
    // A token that was recorded but not stored was never returned to anybody, so it is revoked.
    const isLost = !(await store.listCredentials()).some((token) => token.id === id);
    const states = [stateEnding(`token ${id}`, now())];
    if (isLost) await actions.perform(startPrincipal, { action: "token-revoked", facts: { id, kind, name }, states });
  }
  await parts.writeRows(interrupted);
  await store.setActionEntry(sequence, entryIndex);
}
