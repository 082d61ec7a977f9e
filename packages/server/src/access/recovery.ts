/**
 * Completes the administrative actions that were logged but, because of a crash, not applied to their rows, and those
 * that an earlier version recorded only in part. Such a difference between log and rows is not tampering.
 */
import { equalBytes, isAttestryError } from "@attestry/core";
import type { OwnState } from "../log/map/own-state.ts";
import { type RecordedAction, startName } from "./action-event.ts";
import type { ActionLog } from "./record-action.ts";
import type { Principal } from "./roles.ts";
import { readEnding, stateEnding } from "./state/endings.ts";
import type { ExpectedToken } from "./state/expected.ts";
import type { History } from "./state/history.ts";
import type { AccessStore, Action, Credential } from "./store.ts";

export interface RecoveryParts {
  readonly store: AccessStore;
  readonly history: History;
  readonly actions: ActionLog;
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

/**
 * Carries out an interrupted action. The rows of issuers are not changed here, but by `guardIssuers`.
 * @throws as `ActionLog.record`
 */
export async function completeAction(parts: RecoveryParts, interrupted: RecordedAction): Promise<void> {
  const { store, history, actions, now } = parts;
  const { action, facts, time, sequence, entryIndex } = interrupted;
  const { kind = null, name = null } = facts;
  const id = String(facts["id"]);
  if (action === "token-revoked") await store.revokeCredential(id, time).catch(unlessGone);
  if (action === "token-added" && history.expected.tokens.get(id)?.revokedBy === undefined) {
    // A token that was recorded but not stored was never returned to anybody, so it is revoked.
    const isLost = !(await store.listCredentials()).some((token) => token.id === id);
    const states = [stateEnding(`token ${id}`, now())];
    if (isLost)
      await actions.perform(
        startPrincipal,
        { action: "token-revoked", facts: { id, kind, name }, states },
        async () => {},
      );
  }
  await store.setActionEntry(sequence, entryIndex);
}

/**
 * The first release logged no hash of a token's secret. This logs the hash that is in each such token's row ("adopts"
 * the token), so that nobody can replace the hash from now on.
 * @param moved the rows that have just come from the data folder. The database's copies of them may have been edited.
 * @throws as `ActionLog.record`
 */
export async function adoptTokens(
  { store, history, actions, now }: RecoveryParts,
  own: OwnState,
  moved: readonly Credential[],
): Promise<void> {
  for (const [id, { kind, name }] of await findUnadopted(history, own)) {
    const key = [...moved, ...(await store.listCredentials())].find((row) => row.id === id)?.key ?? "";
    const states = [stateEnding(`unrecorded ${id}`, now(), key)];
    const action = { action: "token-adopted", facts: { id, kind, name }, details: { key }, states } as const;
    await actions.perform(startPrincipal, action, async () => {});
  }
}

/** The tokens that `adoptTokens` has yet to record. @throws as `LogState.read` */
export async function findUnadopted({ expected }: History, own: OwnState): Promise<[string, ExpectedToken][]> {
  const found: [string, ExpectedToken][] = [];
  for (const [id, token] of expected.tokens)
    if (token.key === undefined && token.revokedBy === undefined && !(await readEnding(own, `unrecorded ${id}`)))
      found.push([id, token]);
  return found;
}

/** Ignores NOT_FOUND, which means that the row is gone or already revoked. The log has the revocation either way. */
export function unlessGone(error: unknown): void {
  if (!isAttestryError(error) || error.code !== "NOT_FOUND") throw error;
}
