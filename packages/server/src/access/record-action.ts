/**
 * The record of administrative actions, protected against editing: before an action is carried out, the hash of its
 * event is in the log, signed by the notary's own key. The events' bytes are in the access store.
 */
import { sha256 } from "@attestry/core";
import { findNewest } from "../log/search.ts";
import type { Notary } from "../notary/notary.ts";
import {
  type ActionName,
  actionContentType,
  actionSubject,
  encodeAction,
  type Facts,
  parseAction,
  type RecordedAction,
} from "./action-event.ts";
import type { NotaryIssuer } from "./notary-issuer.ts";
import type { KeptMark } from "./notary-mark.ts";
import type { Principal } from "./roles.ts";
import type { AccessStore, Action } from "./store.ts";

export interface ActionLog {
  /**
   * Records what the principal is about to do. When it resolves, the event is in the log: only then carry out the
   * action.
   * @param facts for readers of the record
   * @param details for the audit only
   * @throws as `NotaryIssuer.register`; UNAVAILABLE_STORAGE
   */
  record(who: Principal, action: ActionName, facts: Facts, details?: Facts): Promise<void>;
  /** Newest first, before the given sequence number. */
  list(before: number | undefined, limit: number): Promise<RecordedAction[]>;
}

export interface ActionLogParts {
  readonly store: AccessStore;
  readonly issuer: NotaryIssuer;
  readonly notary: Pick<Notary, "find">;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
  /** What the notary stores beside its log, to include in each event. */
  readonly kept: () => KeptMark;
}

/** The principal that completes what a crash interrupted. No token can have this name. */
const start: Principal = { name: "notary (start)", kind: "local", roles: new Set(["administrator"]) };

/** First completes what a crash interrupted. @throws as `NotaryIssuer.register`; UNAVAILABLE_STORAGE, FATAL_CORRUPT */
export async function openActionLog({ store, issuer, notary, now, kept }: ActionLogParts): Promise<ActionLog> {
  async function record(who: Principal, action: ActionName, facts: Facts, details: Facts = {}): Promise<void> {
    const event = encodeAction({ action, who, time: now(), facts, details, kept: kept() });
    const sequence = await store.addAction(event);
    const { index } = await issuer.register(event, { contentType: actionContentType, subject: actionSubject });
    await store.setActionEntry(sequence, index);
  }

  /** An action is carried out after its event is in the log: without the event, it never was. */
  async function settle({ sequence, event }: Action): Promise<void> {
    const entry = await findNewest(notary, { digest: sha256(event), issuer: issuer.name });
    if (entry === undefined) return store.removeAction(sequence);
    await store.setActionEntry(sequence, entry.index);
    const { action, facts } = parseAction({ sequence, event, entryIndex: entry.index });
    const { id = null, kind = null, name = null } = facts;
    // A token that was recorded but not stored was never returned to anybody, and never will be.
    const isLost = action === "token-added" && !(await store.listCredentials()).some((token) => token.id === id);
    if (isLost) await record(start, "token-revoked", { id, kind, name });
  }

  for (const action of await store.listPendingActions()) await settle(action);
  return { record, list: async (before, limit) => (await store.listActions(before, limit)).map(parseAction) };
}
