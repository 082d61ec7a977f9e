/** What access control needs in addition when several notaries share its tables. */
import { AttestryError, isAttestryError } from "@attestry/core";
import { createLock } from "@attestry/core/lock";
import type { OwnState } from "../log/map/own-state.ts";
import type { Notary } from "../notary/notary.ts";
import type { ActionLog } from "./record-action.ts";
import { startPrincipal } from "./recovery.ts";
import { type Ended, readEnding, sharedEnding, stateEnding } from "./state/endings.ts";
import { type History, readHistory } from "./state/history.ts";
import type { AccessStore, Action } from "./store.ts";

/**
 * Returns the history with every action that any notary has acknowledged so far.
 * @param own is read at each call, since the notary's list of its own keys may grow
 */
export function followHistory(
  store: AccessStore,
  own: { readonly state: OwnState },
  notary: Pick<Notary, "status" | "state">,
): () => Promise<History> {
  const lock = createLock();
  let history: History | undefined;
  let size = -1;
  return async () => {
    // Reading the head can cost a write to the standby, so it is read only if it has an action that is new here.
    if ((await store.newestActionEntry()) >= notary.status.head.size) await notary.state.refresh();
    if (history !== undefined && size === notary.status.head.size) return history;
    return lock.run(async () => {
      const { head } = notary.status;
      if (history === undefined || !(await history.catchUp())) history = await readHistory(store, own.state, true);
      size = head.size;
      return history;
    });
  };
}

/**
 * Returns a check that refuses tokens and sessions while the database may be an older copy, since their revocations may
 * be among the lost entries. A session that began after a start with `--serve-only` has no such past.
 * @param servingSince whole seconds of Unix time; undefined without `--serve-only`
 */
export function createBehindCheck(
  notary: Pick<Notary, "awaitAsked" | "behind" | "checkBehind">,
  servingSince: number | undefined,
): (sessionStart?: number) => Promise<void> {
  return async (sessionStart = Number.NEGATIVE_INFINITY) => {
    await notary.awaitAsked();
    const behind = notary.behind && (await notary.checkBehind());
    if (behind === undefined || sessionStart >= (servingSince ?? Number.POSITIVE_INFINITY)) return;
    throw new AttestryError("UNAVAILABLE_LOG", `${behind} Until that is mended, it accepts only admin.token.`);
  };
}

/** Each takes 64 bytes of a statement. */
const sharedAtOnce = 100;

/**
 * Records in the log that the database has the actions that came from a data folder. From then on, each notary can
 * tell that such an action was deleted, rather than left in a folder that has not started since its upgrade.
 * @throws as `ActionLog.record`
 */
export async function recordShared(history: History, own: OwnState, actions: ActionLog, now: number): Promise<void> {
  const unrecorded: Ended[] = [];
  for (const { event } of history.actions)
    if ((await readEnding(own, sharedEnding(event))) === undefined) unrecorded.push(sharedEnding(event));
  while (unrecorded.length > 0) {
    const states = unrecorded.splice(0, sharedAtOnce).map((what) => stateEnding(what, now));
    await actions
      .perform(startPrincipal, { action: "actions-shared", facts: { actions: states.length }, states }, async () => {})
      .catch((error: unknown) => {
        if (!isAttestryError(error) || error.code !== "CONFLICT_EXISTS") throw error; // another notary was first
      });
  }
}

/** Milliseconds after which an action counts as interrupted: one that is in the log, and one that is not. */
const patience = { logged: 20_000, unlogged: 3_600_000 };

/** Returns a test of whether a pending action has been pending for too long, measured from the first time it is asked. */
export function createAbandonedTest(): (action: Action, isLogged: boolean) => boolean {
  const since = new Map<number, number>();
  return ({ sequence }, isLogged) => {
    const first = since.get(sequence) ?? performance.now();
    const isAbandoned = performance.now() - first > patience[isLogged ? "logged" : "unlogged"];
    since.set(sequence, first);
    if (since.size > 1000) since.delete(since.keys().next().value as number);
    return isAbandoned;
  };
}
