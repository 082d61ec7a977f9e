/**
 * The record of administrative actions, protected against editing: before an action is carried out, the hash of its
 * event is in the log, signed by the notary's own key. The events' bytes are in the access store.
 */

import { equalBytes } from "@attestry/core";
import type { StatedFact } from "@attestry/core/map";
import type { PossiblyIncomplete } from "../log/map/incomplete.ts";
import { padFacts } from "../log/map/notary-state.ts";
import type { NotaryEvent } from "../log/state/collection.ts";
import { createJournal, type JournalEntry } from "../log/state/journal.ts";
import type { AccessStore, StoredAction } from "./access-store.ts";
import {
  type ActionFacts,
  type ActionName,
  actionContentType,
  actionSubject,
  encodeAction,
  parseAction,
  type RecordedAction,
} from "./action-event.ts";
import type { NotaryIssuer } from "./notary-issuer.ts";
import type { MarkerCounts } from "./notary-marker.ts";
import type { Principal } from "./roles.ts";
import type { ActionHistory } from "./state/action-history.ts";
import { createRevocationFact, unsharedSubjectOfEvent } from "./state/revocation-facts.ts";

export interface ActionRequest {
  readonly action: ActionName;
  /** The details of the action that are shown in the list of administrative actions. */
  readonly facts: ActionFacts;
  /** Data that the list does not show, such as a token's hash. Stored rows are checked against it. */
  readonly details?: ActionFacts;
  /**
   * Facts for the log's map, each saying that a token, a session or the like has ended (see `createRevocationFact`). If the log
   * already has one of them, the action has no effect.
   */
  readonly statedFacts?: readonly StatedFact[];
  /** Whole seconds of Unix time; default: now. */
  readonly time?: number;
}

export interface ActionLog {
  /**
   * Records what the principal is about to do. When it resolves, the event is in the log: only then carry out the
   * action.
   * @throws as `NotaryIssuer.register`; UNAVAILABLE_STORAGE
   */
  record(actor: Principal, action: ActionName, facts: ActionFacts, details?: ActionFacts): Promise<void>;
  /**
   * Records an action, writes the rows that it changes in any collection, and then calls `apply`. If that is
   * interrupted, `recover` later completes or cancels the action.
   * @throws as `record`; CONFLICT_EXISTS if what it revokes or ends has already ended; MALFORMED_REQUEST if a value is
   *   wider than its column
   */
  perform<T = void>(actor: Principal, request: ActionRequest, apply?: () => Promise<T>): Promise<T>;
  /** Calls the listener for each action that this notary records from now on, once it is in the log. */
  onRecorded(listener: (action: RecordedAction) => void): void;
  /** How many actions there are. */
  count(): Promise<number>;
  /** Oldest first. Incomplete while the store lacks an action that the log has. */
  listAll(): Promise<PossiblyIncomplete<RecordedAction>>;
  /** Newest first, before the given sequence number. */
  list(before: number | undefined, limit: number): Promise<RecordedAction[]>;
}

/** What a crash leaves: actions whose rows may not be written yet. Such a difference from the log is not tampering. */
export interface PendingActions {
  /** The pending actions that are in the log. */
  listLoggedPending(): Promise<RecordedAction[]>;
  /**
   * Writes the rows of pending actions that are in the log, and drops the others.
   * @param isAbandoned tells interrupted actions from those that a running notary is still carrying out
   */
  recover(isAbandoned: (pending: StoredAction, isLogged: boolean) => boolean): Promise<void>;
}

export interface ActionLogDeps {
  readonly store: AccessStore;
  readonly issuer: NotaryIssuer;
  readonly getHistory: () => Promise<ActionHistory>;
  /** Throws if the action's rows could not be stored. It is called before the action has an entry. */
  readonly checkRows?: (action: NotaryEvent) => Promise<void>;
  /** Writes the rows that an action changes. */
  readonly writeRows?: (action: NotaryEvent) => Promise<void>;
  /** Called before the rows of an interrupted action are written. */
  readonly onInterrupted?: (action: RecordedAction) => Promise<void>;
  /** Whether the store is in a shared database. */
  readonly isShared: boolean;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
  /** Returns the counts of anchors, cosignatures and heads that each event includes. */
  readonly currentCounts: () => MarkerCounts;
}

/** An action's statement is deliberately not stored, because an action that has failed must not take effect later. */
interface PendingAction extends JournalEntry {
  readonly sequence: number;
  /** Carries out the rest of the action. Undefined if it was interrupted. */
  readonly finish?: () => Promise<void>;
}

export function createActionLog(deps: ActionLogDeps): ActionLog & PendingActions {
  const { store, issuer, getHistory, isShared, now, currentCounts } = deps;
  const findLogged = async (body: Uint8Array) =>
    (await getHistory()).actions.findLast(({ event }) => equalBytes(event, body));
  const toUnsignedPending = ({ sequence, event }: StoredAction): PendingAction => ({
    sequence,
    body: event,
    statement: new Uint8Array(),
  });
  const listeners: ((action: RecordedAction) => void)[] = [];
  const journal = createJournal<PendingAction>({
    issuer,
    findEntryIndex: async ({ body }) => (await findLogged(body))?.entryIndex,
    async withdraw(rejected) {
      for (const { sequence } of rejected) await store.removeAction(sequence);
    },
    async apply(accepted, indexes) {
      for (const [position, { sequence, body: event, finish }] of accepted.entries()) {
        const row = { sequence, event, entryIndex: indexes[position] as number };
        const currentHistory = await getHistory();
        const action = parseAction(row);
        // On a shared database the action is not added here. The history reads it from the log, in the log's order,
        // since other notaries register actions too.
        if (finish === undefined) await deps.onInterrupted?.(action);
        else if (!isShared) currentHistory.add(row);
        for (const listener of listeners) listener(action);
        await deps.writeRows?.(action);
        await finish?.();
        await store.setActionEntry(sequence, row.entryIndex);
      }
    },
  });

  async function perform<T>(actor: Principal, request: ActionRequest, apply?: () => Promise<T>): Promise<T> {
    const { action, facts, details = {}, statedFacts = [], time = now() } = request;
    await getHistory(); // nothing is recorded in a log that cannot be read
    await deps.checkRows?.({ action, facts, details, entryIndex: -1 });
    const body = encodeAction({ action, principal: actor, time, facts, details, markerCounts: currentCounts() });
    const allStatedFacts = isShared
      ? [...statedFacts, createRevocationFact(unsharedSubjectOfEvent(body), time)]
      : statedFacts;
    // Every entry states at least one fact, a random one if need be. So an entry shows all its revocations even if its
    // event is lost.
    const eventKind = { contentType: actionContentType, subject: actionSubject, facts: padFacts(allStatedFacts, 1) };
    const statement = await issuer.sign(body, eventKind);
    let result: T | undefined;
    const finish = async (): Promise<void> => {
      result = await apply?.();
    };
    await journal.record({ sequence: await store.addAction(body), body, statement, facts: eventKind.facts, finish });
    return result as T;
  }

  return {
    perform,
    onRecorded: (listener) => void listeners.push(listener),
    async listLoggedPending() {
      const loggedActions = await Array.fromAsync(await store.listPendingActions(), ({ event }) => findLogged(event));
      return loggedActions.filter((action) => action !== undefined);
    },
    async recover(isAbandoned) {
      for (const row of await store.listPendingActions())
        if (isAbandoned(row, (await findLogged(row.event)) !== undefined)) await journal.resume(toUnsignedPending(row));
    },
    record: (actor, action, facts, details = {}) => perform(actor, { action, facts, details }),
    count: async () => (await getHistory()).actions.length,
    async listAll() {
      const { actions, lostEntries } = await getHistory();
      return lostEntries.length === 0 ? actions : { knownItems: actions };
    },
    list: async (before = Number.POSITIVE_INFINITY, limit) =>
      (await getHistory()).actions
        .filter(({ sequence }) => sequence < before)
        .sort((a, b) => b.sequence - a.sequence)
        .slice(0, limit),
  };
}
