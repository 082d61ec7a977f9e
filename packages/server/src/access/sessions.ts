/**
 * Sessions of users at the portal: a random id in a cookie, stored as its hash; they end after inactivity, at a maximum
 * age, and by signing out.
 */

import { AttestryError } from "@attestry/core";
import { openSealed } from "../log/state/sealed.ts";
import type { RunningSources } from "./collections/recorded.ts";
import { sessionRows } from "./collections/sealed.ts";
import type { LateEnding, LateEndings } from "./late-endings.ts";
import type { ActionLog } from "./record-action.ts";
import type { Principal, Role } from "./roles.ts";
import { deriveSecret, hashSecret, newSecret } from "./secrets.ts";
import { toSession } from "./sql-store.ts";
import { stateEnding } from "./state/endings.ts";
import type { AccessStore, Session } from "./store.ts";

/** The idle time-out and the maximum age, in seconds. */
const sessionLimits: { readonly idle: number; readonly absolute: number } = {
  idle: 30 * 60,
  absolute: 12 * 60 * 60,
};

/** The minimum number of seconds between two updates of a session's or token's last use. */
export const useInterval = 60;

export interface LiveSession {
  readonly principal: Principal;
  /** The token that state-changing requests must send in `x-attestry-csrf`. */
  readonly csrf: string;
  readonly provider: string | undefined;
  /** When the session ends even if it is in use; seconds of Unix time. */
  readonly endsAt: number;
}

export interface Sessions {
  /** Starts a session under a new id, and returns the id. */
  start(who: { readonly name: string; readonly roles: readonly Role[]; readonly provider?: string }): Promise<string>;
  /** The session with that id, if it has not ended; resets its inactivity. */
  find(id: string): Promise<LiveSession | undefined>;
  /** Signs out. If the log refuses entries, the end is recorded later. */
  end(id: string): Promise<void>;
  /** The active sessions, oldest first. Their `key` is not a credential. */
  list(): Promise<Session[]>;
  /** Ends another user's session, by its key. In the log when it resolves. @throws NOT_FOUND; as `ActionLog.record` */
  endFor(who: Principal, key: string): Promise<void>;
}

export interface SessionsParts {
  readonly store: AccessStore;
  readonly sources: RunningSources;
  /** On a shared database: rejects if that may be an older copy, without the end of a session that began then. */
  readonly checkCurrent: ((sessionStart: number) => Promise<void>) | undefined;
  readonly actions: ActionLog;
  readonly late: LateEndings;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
}

const principalOf = ({ name, roles }: Session): Principal => ({ name, kind: "session", roles: new Set(roles) });

/** The action that ends a session. @param time whole seconds of Unix time */
export function sessionEnding(who: LateEnding["who"], { key, name, startedAt }: Session, time: number): LateEnding {
  const facts = { name, startedAt };
  return { what: `session ${key}`, action: "session-ended", who: { name: who.name, kind: who.kind }, facts, time };
}

export function createSessions({ store, sources, checkCurrent, actions, late, now }: SessionsParts): Sessions {
  const rows = openSealed(sessionRows, sources);
  const rowOf = ({ key, name, roles, provider, startedAt, seenAt }: Session) => {
    return { key, name, roles: roles.join(" "), provider: provider ?? null, started_at: startedAt, seen_at: seenAt };
  };

  async function read(key: string): Promise<Session | undefined> {
    if (checkCurrent !== undefined) await sources.history(); // another notary may have recorded the session's end
    const [row] = await rows.find({ key });
    if (row !== undefined) await checkCurrent?.(row.started_at);
    return row && toSession(row);
  }

  const isLive = ({ key, startedAt, seenAt }: Session): boolean =>
    !late.has(`session ${key}`) && now() < startedAt + sessionLimits.absolute && now() < seenAt + sessionLimits.idle;

  return {
    async start({ name, roles, provider }): Promise<string> {
      const at = now();
      await store.removeOldSessions(at - sessionLimits.idle, at - sessionLimits.absolute);
      const id = newSecret();
      await rows.add(rowOf({ key: hashSecret(id), name, roles, provider, startedAt: at, seenAt: at }));
      return id;
    },

    async find(id: string): Promise<LiveSession | undefined> {
      const key = hashSecret(id);
      const session = await read(key);
      if (session === undefined || !isLive(session)) return undefined;
      const { provider, startedAt, seenAt } = session;
      const at = now();
      // A failure to store the time of use is ignored, so that a full disk does not end sessions early.
      if (at >= seenAt + useInterval) await rows.update(rowOf({ ...session, seenAt: at })).catch(() => {}); // harmless: optional
      const principal = principalOf(session);
      return { principal, csrf: deriveSecret(id, "csrf"), provider, endsAt: startedAt + sessionLimits.absolute };
    },

    async end(id: string): Promise<void> {
      const key = hashSecret(id);
      const session = await read(key);
      if (session !== undefined && isLive(session)) await late.end(sessionEnding(principalOf(session), session, now()));
      await store.removeSession(key);
    },

    list: async () =>
      (await rows.find({}))
        .map(toSession)
        .filter(isLive)
        .sort((a, b) => a.startedAt - b.startedAt || (a.key < b.key ? -1 : 1)),

    async endFor(who: Principal, key: string): Promise<void> {
      const session = await read(key);
      if (session === undefined) throw new AttestryError("NOT_FOUND");
      const { what, action, facts, time } = sessionEnding(who, session, now());
      await actions.perform(who, { action, facts, states: [stateEnding(what, time)] }, () => store.removeSession(key));
    },
  };
}
