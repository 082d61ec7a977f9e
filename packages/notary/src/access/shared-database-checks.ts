/** The extra checks that access control needs when several notaries share its tables. */

import { AttestryError, type PublicKey } from "@attestry/core";
import { createLock } from "@attestry/core/lock";
import { thumbprintUrisOf } from "@attestry/platform/internal/keys";
import { LRUCache } from "lru-cache";
import type { HeadRange } from "../log/head-range.ts";
import type { NotaryState } from "../log/map/notary-state.ts";
import type { Notary } from "../notary/notary.ts";
import type { SealedNotes } from "../notary/peers/sealed-notes.ts";
import type { AccessStore, StoredAction } from "./access-store.ts";
import { type ActionHistory, readActionHistory } from "./state/action-history.ts";

/**
 * Returns a function that reads the history, with every action that any notary has acknowledged so far.
 * @param stateHolder is read at each call, since the notary's list of its own keys may grow
 * @param signedHeads as for `readActionHistory`
 */
export function createHistoryReader(
  store: AccessStore,
  stateHolder: { readonly notaryState: NotaryState },
  notary: Pick<Notary, "status" | "state">,
  signedHeads: HeadRange | undefined,
): () => Promise<ActionHistory> {
  const lock = createLock();
  let history: ActionHistory | undefined;
  let lastHeadSize = -1;
  return async () => {
    // Refreshing the log's head can cost a write that waits for the standby database, so do it only if the store has
    // an action that lies beyond the head that this notary knows.
    if ((await store.newestActionEntryIndex()) >= notary.status.head.size) await notary.state.refresh();
    if (history !== undefined && lastHeadSize === notary.status.head.size) return history;
    return lock.run(async () => {
      const { head } = notary.status;
      if (history === undefined || !(await history.catchUp()))
        history = await readActionHistory(store, stateHolder.notaryState, true, signedHeads);
      lastHeadSize = head.size;
      return history;
    });
  };
}

const keyNoteName = "own key";

/**
 * Throws if another notary of the database has replaced this folder's own key (`custody.pem`), and the shared keys
 * lack the new one. This notary would not see what the new key records, revocations included.
 * @param keys the folder's own keys, including earlier ones
 * @throws USAGE, UNAVAILABLE_STORAGE
 */
export async function checkNotaryKeyCurrent(
  notes: SealedNotes,
  { name }: { readonly name: string },
  keys: readonly PublicKey[],
): Promise<void> {
  const keyNames = thumbprintUrisOf(keys);
  const note = await notes.read<{ current: string; known: string[] }>(keyNoteName);
  if (note?.known.includes(name) && !keyNames.includes(note.current)) {
    const message =
      "Another notary of this database has replaced keys/custody.pem. Start that notary first: it shares the new key with the others (docs/reference/deployment.md#shared-keys).";
    throw new AttestryError("USAGE", message);
  }
  if (note?.current !== name) await notes.write(keyNoteName, { current: name, known: keyNames });
}

/** Milliseconds after which a pending action counts as interrupted: `logged` if it is in the log, `unlogged` if not. */
const abandonAfterMs = { logged: 20_000, unlogged: 3_600_000 };

/** Returns a test of whether a pending action has been pending for too long, measured from the first time it is asked. */
export function createAbandonedPredicate(): (action: StoredAction, isLogged: boolean) => boolean {
  const firstSeenAt = new LRUCache<number, number>({ max: 1000 });
  return ({ sequence }, isLogged) => {
    const firstSeen = firstSeenAt.get(sequence) ?? performance.now();
    const isAbandoned = performance.now() - firstSeen > abandonAfterMs[isLogged ? "logged" : "unlogged"];
    firstSeenAt.set(sequence, firstSeen);
    return isAbandoned;
  };
}
