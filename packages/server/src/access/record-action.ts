/**
 * The record of administrative actions, protected against editing: before an action is carried out, the hash of its
 * event is in the log, signed by the notary's own key. The events' bytes are in the access store.
 */

import { AttestryError } from "@attestry/core";
import type { StatedFact } from "@attestry/core/map";
import type { Listing } from "../log/map/incomplete.ts";
import { padFacts } from "../log/map/own-state.ts";
import type { OwnEvent } from "../log/state/collection.ts";
import {
  type ActionName,
  actionContentType,
  actionSubject,
  encodeAction,
  type Facts,
  type RecordedAction,
} from "./action-event.ts";
import type { NotaryIssuer } from "./notary-issuer.ts";
import type { MarkCounts } from "./notary-mark.ts";
import type { Principal } from "./roles.ts";
import { sharedEnding, stateEnding } from "./state/endings.ts";
import type { History } from "./state/history.ts";
import type { AccessStore } from "./store.ts";

export interface WantedAction {
  readonly action: ActionName;
  /** The details of the action that are shown in the list of administrative actions. */
  readonly facts: Facts;
  /** Data that the list does not show, such as a token's hash. Stored rows are checked against it. */
  readonly details?: Facts;
  /**
   * Facts for the log's map, each saying that a token, a session or the like has ended (see `stateEnding`). If the log
   * already has one of them, the action has no effect.
   */
  readonly states?: readonly StatedFact[];
  /** Whole seconds of Unix time; default: now. */
  readonly time?: number;
}

export interface ActionLog {
  /**
   * Records what the principal is about to do. When it resolves, the event is in the log: only then carry out the
   * action.
   * @throws as `NotaryIssuer.register`; UNAVAILABLE_STORAGE
   */
  record(who: Principal, action: ActionName, facts: Facts, details?: Facts): Promise<void>;
  /**
   * Records an action, writes the rows that it changes in any collection, and then calls `apply`. If that is
   * interrupted, `recovery.ts` later completes or cancels the action.
   * @throws as `record`; CONFLICT_EXISTS if what it revokes or ends has already ended
   */
  perform<T = void>(who: Principal, wanted: WantedAction, apply?: () => Promise<T>): Promise<T>;
  /** How many actions there are. */
  count(): Promise<number>;
  /** Oldest first. Incomplete while the store lacks an action that the log has. */
  all(): Promise<Listing<RecordedAction>>;
  /** Newest first, before the given sequence number. */
  list(before: number | undefined, limit: number): Promise<RecordedAction[]>;
}

export interface ActionLogParts {
  readonly store: AccessStore;
  readonly issuer: NotaryIssuer;
  readonly history: () => Promise<History>;
  /** Writes the rows that an action changes. */
  readonly writeRows?: (action: OwnEvent) => Promise<void>;
  /** Whether the store is in a shared database. */
  readonly isShared: boolean;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
  /** Returns the counts of anchors, cosignatures and heads that each event includes. */
  readonly kept: () => MarkCounts;
}

export function createActionLog({ store, issuer, history, writeRows, isShared, now, kept }: ActionLogParts): ActionLog {
  async function perform<T>(who: Principal, wanted: WantedAction, apply?: () => Promise<T>): Promise<T> {
    const { action, facts, details = {}, states = [], time = now() } = wanted;
    const known = await history();
    const event = encodeAction({ action, who, time, facts, details, kept: kept() });
    const sequence = await store.addAction(event);
    const stated = isShared ? [...states, stateEnding(sharedEnding(event), time)] : states;
    // State at least one fact, a random one if need be. The first releases stated none, so an entry without facts may
    // have revoked anything. An entry with facts shows all its revocations, even if its event is lost.
    const about = { contentType: actionContentType, subject: actionSubject, facts: padFacts(stated, 1) };
    const { index } = await issuer.register(event, about);
    if (states.length > 0 && !(await issuer.state.indexesOf(actionContentType, actionSubject)).includes(index)) {
      await store.setActionEntry(sequence, index);
      throw new AttestryError("CONFLICT_EXISTS", "Another request did this at the same time.");
    }
    // Other notaries may have registered actions meanwhile, and actions must be applied in the order of the log.
    if (isShared) await history();
    else known.add({ sequence, event, entryIndex: index });
    await writeRows?.({ action, facts, details, entryIndex: index });
    const result = (await apply?.()) as T;
    await store.setActionEntry(sequence, index);
    return result;
  }

  return {
    perform,
    record: (who, action, facts, details = {}) => perform(who, { action, facts, details }),
    count: async () => (await history()).actions.length,
    async all() {
      const { actions, lost } = await history();
      return lost.length === 0 ? actions : { atLeast: actions };
    },
    list: async (before = Number.POSITIVE_INFINITY, limit) =>
      (await history()).actions
        .filter(({ sequence }) => sequence < before)
        .sort((one, other) => other.sequence - one.sequence)
        .slice(0, limit),
  };
}
