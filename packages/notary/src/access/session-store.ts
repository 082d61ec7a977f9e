/**
 * Sessions of users at the portal: a random id in a cookie, stored as its hash; they end after inactivity, at a maximum
 * age, and by signing out.
 *
 * A passkey's session holds no roles. They are looked up on each request, so a person who leaves loses access at once.
 * A session from OpenID Connect has the roles that it started with, less those that a later sign-in no longer brought.
 * A session from a one-time link keeps its roles.
 */

import { AttestryError } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { createSealedStore } from "../log/state/sealed-collection.ts";
import { type AccessStore, lastUseIntervalSeconds, type StoredSession } from "./access-store.ts";
import type { ActionLog } from "./action-log.ts";
import type { RunningSources } from "./collections/recorded-actions.ts";
import { sessionRows } from "./collections/sealed-rows.ts";
import type { PendingRevocation, PendingRevocations } from "./pending-revocations.ts";
import { type Person, principalOfPerson, providerPersonIdOf } from "./people/person.ts";
import type { StaffDirectory } from "./people/staff-directory.ts";
import { signInMethodOf } from "./principal.ts";
import type { PrincipalCheck } from "./principal-check.ts";
import type { Principal, Role } from "./roles.ts";
import { decryptWithSecret, deriveSecret, encryptWithSecret, generateSecret, hashSecret } from "./secrets.ts";
import { toSession } from "./sql-access-store.ts";
import { createRevocationFact, readRevocationFact } from "./state/revocation-facts.ts";

/** The idle time-out and the maximum age, in seconds. */
const sessionLimits: { readonly idleSeconds: number; readonly maxAgeSeconds: number } = {
  idleSeconds: 30 * 60,
  maxAgeSeconds: 12 * 60 * 60,
};

export interface ActiveSession {
  readonly principal: Principal;
  /** The token that state-changing requests must send in `x-attestry-csrf`. */
  readonly csrf: string;
  /** The OpenID provider, and the ID token that it wants back when the user signs out. */
  readonly provider: string | undefined;
  idToken(): string | undefined;
  /** Set for a member of staff. */
  readonly person: Person | undefined;
  /** When the session ends even if it is in use; seconds of Unix time. */
  readonly endsAt: number;
  /** When the session ends unless its user does something; seconds of Unix time. */
  readonly idleEndsAt: number;
  /** Starts the idle time-out anew. Call it only for what the user did, and not for what a page asks by itself. */
  noteActivity(): Promise<void>;
}

export interface SessionUser {
  readonly name: string;
  readonly roles: readonly Role[];
  readonly provider?: string;
  readonly idToken?: string | undefined;
}

export interface Sessions {
  /** Starts a session under a new id, and returns the id. */
  start(user: SessionUser): Promise<string>;
  /**
   * Starts a session that has the person's present roles, for as long as they have this passkey. It reads registers as
   * that key, so call this only after the passkey has signed a challenge.
   * @throws POLICY_SIGN_IN if there is or was a session with that id
   */
  startForPerson(person: Person, id: string): Promise<void>;
  /** The session with that id, if it has not ended. */
  find(id: string): Promise<ActiveSession | undefined>;
  /** Signs out. If the log refuses entries, the end is recorded later. */
  end(id: string): Promise<void>;
  /** The active sessions, oldest first. Their `key` is not a credential. */
  list(): Promise<StoredSession[]>;
  /** Ends another user's session, by its key. In the log when it resolves. @throws NOT_FOUND; as `ActionLog.record` */
  endByKey(actor: Principal, key: string): Promise<void>;
  /** Ends the sessions of a provider's user for good, so that none works again if they are readmitted. */
  endProviderSessions(actor: Principal, personId: string): Promise<void>;
}

export interface SessionsDeps {
  readonly store: AccessStore;
  readonly sources: RunningSources;
  readonly principals: PrincipalCheck;
  readonly actions: ActionLog;
  readonly pendingRevocations: PendingRevocations;
  readonly people: Pick<StaffDirectory, "read" | "recordSignIn">;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
}

/** The principal of a session that keeps its roles. */
function principalOfSession({ name, roles, provider }: Pick<StoredSession, "name" | "roles" | "provider">): Principal {
  return { kind: provider === undefined ? "operator" : "sso", id: name, name, roles: new Set(roles) };
}

/** The action that ends a session. @param time whole seconds of Unix time */
export function createSessionRevocation(
  actor: Pick<Principal, "name" | "kind">,
  { key, name, startedAt }: StoredSession,
  time: number,
): PendingRevocation {
  const facts = { name, startedAt };
  return {
    what: `session ${key}`,
    action: "session-ended",
    who: { name: actor.name, kind: signInMethodOf(actor.kind) },
    facts,
    time,
  };
}

/** The `provider` of a passkey's session. It cannot collide with an OpenID provider's id, which never has a space. */
const passkeyProviderOf = ({ id, party }: Person): string => `passkey ${id} ${party}`;

export function createSessions({
  store,
  sources,
  principals,
  actions,
  pendingRevocations,
  people,
  now,
}: SessionsDeps): Sessions {
  const rows = createSealedStore(sessionRows, sources);
  const toSessionRow = ({ key, name, roles, provider, idToken, startedAt, seenAt }: StoredSession) => {
    const times = { started_at: startedAt, seen_at: seenAt };
    return { key, name, roles: roles.join(" "), provider: provider ?? null, id_token: idToken ?? null, ...times };
  };

  async function add(id: string, { name, roles, provider, idToken }: SessionUser): Promise<void> {
    const time = now();
    await store.removeOldSessions(time - sessionLimits.idleSeconds, time - sessionLimits.maxAgeSeconds);
    const session = { key: hashSecret(id), name, roles, provider, startedAt: time, seenAt: time };
    await rows.add(
      toSessionRow({ ...session, ...(idToken !== undefined && { idToken: encryptWithSecret(id, idToken) }) }),
    );
  }

  /** Who uses the session; undefined if it has ended. */
  async function resolveUser(session: StoredSession): Promise<{ principal: Principal; person?: Person } | undefined> {
    if (!isLive(session)) return undefined;
    if (session.provider === undefined) return { principal: principalOfSession(session) };
    const [, personId] = session.provider.split(" ");
    if (personId === undefined) {
      const listedRoles = (await people.read(providerPersonIdOf(session.name)))?.roles ?? [];
      const roles = session.roles.filter((role) => listedRoles.includes(role));
      return roles.length === 0 ? undefined : { principal: principalOfSession({ ...session, roles }) };
    }
    const person = await people.read(personId);
    if (person === undefined || passkeyProviderOf(person) !== session.provider) return undefined;
    return { principal: { ...principalOfPerson(person), sessionParty: person.party }, person };
  }

  async function read(key: string): Promise<StoredSession | undefined> {
    if (sources.storage.isShared) await sources.readHistory(); // another notary may have recorded the session's end
    const [row] = await rows.find({ key });
    return row && toSession(row);
  }

  const isLive = ({ key, startedAt, seenAt }: StoredSession): boolean =>
    !pendingRevocations.has(`session ${key}`) &&
    now() < startedAt + sessionLimits.maxAgeSeconds &&
    now() < seenAt + sessionLimits.idleSeconds;

  async function endByKey(actor: Principal, key: string): Promise<void> {
    const session = await read(key);
    if (session === undefined) throw new AttestryError("NOT_FOUND");
    const { what: target, action, facts, time } = createSessionRevocation(actor, session, now());
    await actions.perform(actor, { action, facts, statedFacts: [createRevocationFact(target, time)] }, () =>
      store.removeSession(key),
    );
  }

  return {
    async start(user): Promise<string> {
      const principal = principalOfSession({ ...user, provider: user.provider });
      if (principal.kind === "sso") await people.recordSignIn(principal);
      await principals.checkMayAct({ ...principal, sessionStart: now() });
      const id = generateSecret();
      await add(id, user);
      return id;
    },

    async startForPerson(person, id): Promise<void> {
      await principals.checkMayAct({ kind: "person", id: person.id });
      const reuseError = new AttestryError("POLICY_SIGN_IN", undefined, {
        data: { why: "the challenge was used before" },
      });
      const target = `session ${hashSecret(id)}` as const;
      if (pendingRevocations.has(target) || (await readRevocationFact(sources.notaryState, target)) !== undefined)
        throw reuseError;
      // The row has no roles, since a session gets them from its person.
      const wasAdded = add(id, { name: person.name, roles: [], provider: passkeyProviderOf(person) }).then(() => true);
      if (!(await wasAdded.catch(fallbackIf(hasCode("CONFLICT_EXISTS"), false)))) throw reuseError;
    },

    async find(id: string): Promise<ActiveSession | undefined> {
      const key = hashSecret(id);
      const session = await read(key);
      const { principal, person } = (session && (await resolveUser(session))) ?? {};
      if (session === undefined || principal === undefined) return undefined;
      const { provider: sessionProvider, idToken, startedAt, seenAt } = session;
      await principals.checkMayAct({ ...principal, sessionStart: startedAt });
      return {
        async noteActivity() {
          const time = now();
          // A failure to store the time of use is ignored, so that a full disk does not end sessions early.
          if (time >= seenAt + lastUseIntervalSeconds)
            await rows.update(toSessionRow({ ...session, seenAt: time })).catch(() => {}); // harmless: optional
        },
        principal,
        person,
        csrf: deriveSecret(id, "csrf"),
        endsAt: startedAt + sessionLimits.maxAgeSeconds,
        idleEndsAt: seenAt + sessionLimits.idleSeconds,
        provider: person === undefined ? sessionProvider : undefined,
        idToken: () => idToken && decryptWithSecret(id, idToken),
      };
    },

    async end(id: string): Promise<void> {
      const key = hashSecret(id);
      const session = await read(key);
      if (session !== undefined && isLive(session))
        await pendingRevocations.revoke(createSessionRevocation(principalOfSession(session), session, now()));
      await store.removeSession(key);
    },

    async list(): Promise<StoredSession[]> {
      const liveSessions: StoredSession[] = [];
      for (const session of (await rows.find({})).map(toSession)) {
        const { principal, person } = (await resolveUser(session)) ?? {};
        if (principal !== undefined)
          liveSessions.push({ ...session, roles: [...principal.roles], ...(person && { provider: "passkey" }) });
      }
      return liveSessions.sort((a, b) => a.startedAt - b.startedAt || (a.key < b.key ? -1 : 1));
    },

    endByKey,

    async endProviderSessions(actor, personId) {
      for (const session of (await rows.find({})).map(toSession))
        if (isLive(session) && providerPersonIdOf(session.name) === personId)
          await endByKey(actor, session.key).catch(fallbackIf(hasCode("NOT_FOUND"), undefined));
    },
  };
}
