/**
 * Checks the rows of the access store against the log. All credentials, sessions and enrollment codes that the server acts
 * on are read through this module.
 */
import type { AttestryError } from "@attestry/core";
import { createSealCheck } from "../../keys/seal.ts";
import type { Proved } from "../../log/map/own-state.ts";
import type { NotaryIssuer } from "../notary-issuer.ts";
import { isRole } from "../roles.ts";
import type { AccessStore, Credential, Invitation, Session } from "../store.ts";
import { readEnding } from "./endings.ts";
import type { ExpectedToken } from "./expected.ts";
import type { History } from "./history.ts";
import { invitationContent, sessionContent } from "./sealed.ts";

/** The store without the methods that return unchecked rows. The rest of access control gets only this. */
export type AccessWriter = Omit<AccessStore, `${"find" | "list"}${string}`>;

/** Each method throws as `LogState.read`. */
export interface AccessReader {
  /**
   * The newest credential with that lookup key, revoked or not.
   * @throws UNAVAILABLE_MISMATCH when its row was edited
   */
  credential(kind: Credential["kind"], key: string): Promise<Proved<Credential> | undefined>;
  /** All credentials as the log describes them, in the order they were added. */
  credentials(): Promise<Proved<Credential>[]>;
  /** Undefined if there is no such session, the notary did not write its row, or the session was ended. */
  session(key: string): Promise<Proved<Session> | undefined>;
  sessions(): Promise<Proved<Session>[]>;
  /** Undefined if there is no such invitation, the notary did not write its row, or its code was used. */
  invitation(key: string): Promise<Proved<Invitation> | undefined>;
}

export interface AccessReaderParts {
  readonly store: AccessStore;
  readonly issuer: Pick<NotaryIssuer, "state" | "isSealed" | "publicKey">;
  readonly history: () => Promise<History>;
  /**
   * On a shared database: rejects if the database may be an older copy that lacks the revocation of a credential, or of
   * a session that began at that time.
   */
  readonly checkCurrent?: ((sessionStart?: number) => Promise<void>) | undefined;
}

export function createAccessReader({ store, issuer, history, checkCurrent }: AccessReaderParts): AccessReader {
  const report = (kind: string, id?: string): AttestryError =>
    issuer.state.log.mismatches.report({ part: "access", kind, id });
  // Only the current key's seals count for sessions and codes, since a replaced key may have been stolen.
  const isSealedNow = createSealCheck([issuer.publicKey]);

  async function logged(id: string, token: ExpectedToken, row: Credential | undefined): Promise<Proved<Credential>> {
    const revokedAt = token.revokedAt ?? (await readEnding(issuer.state, `token ${id}`))?.at;
    return { ...credentialOf(id, token, row), revokedAt } as Proved<Credential>;
  }

  /**
   * Whether the row lacks a revocation although no action is in progress. Pending actions are checked before the row is
   * read again, because an action stays pending until its row is written.
   */
  async function lacksRevocation({ kind, key, revokedAt }: Credential): Promise<boolean> {
    if (revokedAt !== undefined || (await store.listPendingActions()).length > 0) return false;
    return (await store.findCredential(kind, key))?.revokedAt === undefined;
  }

  async function session(row: Session | undefined): Promise<Proved<Session> | undefined> {
    if (row === undefined) return undefined;
    const content = sessionContent(row);
    if (!(await isSealedNow(content, row.seal)))
      return (await issuer.isSealed(content, row.seal)) ? undefined : void report("session");
    return (await readEnding(issuer.state, `session ${row.key}`)) === undefined ? (row as Proved<Session>) : undefined;
  }

  return {
    async credential(kind, key) {
      const row = await store.findCredential(kind, key);
      if (row === undefined) return undefined;
      await checkCurrent?.();
      const { expected, unknownAt } = await history();
      const token = expected.tokens.get(row.id);
      if (token === undefined) throw report("token");
      const proved = await logged(row.id, token, row);
      if (token.revokedBy !== undefined && (await lacksRevocation(row))) report(token.kind, token.name);
      if (proved.revokedAt !== undefined) return proved;
      if (token.addedBy < unknownAt || !isSameCredential(row, proved)) throw report(token.kind, token.name);
      // The action that adopted the token (logged the hash of its secret) may be lost. Its fact in the log cannot be,
      // so the row is compared with that fact.
      const adopted = token.key === undefined ? await readEnding(issuer.state, `unrecorded ${row.id}`) : undefined;
      if (adopted?.hasReason(row.key) === false) throw report(token.kind, token.name);
      issuer.state.log.mismatches.clear({ part: "access", kind: token.kind, id: token.name });
      return proved;
    },

    async credentials() {
      const rows = new Map((await store.listCredentials()).map((row) => [row.id, row]));
      const tokens = [...(await history()).expected.tokens];
      return Promise.all(tokens.map(([id, token]) => logged(id, token, rows.get(id))));
    },

    async session(key) {
      const row = await store.findSession(key);
      if (row !== undefined && checkCurrent !== undefined) await checkCurrent(row.startedAt).then(history);
      return session(row);
    },
    sessions: async () =>
      (await Promise.all((await store.listSessions()).map(session))).filter((one) => one !== undefined),

    async invitation(key) {
      const row = await store.findInvitation(key);
      if (row === undefined) return undefined;
      if (checkCurrent !== undefined) await history();
      const isSealed = await isSealedNow(invitationContent(row), row.seal);
      if (!isSealed && (await issuer.isSealed(invitationContent(row), row.seal))) return undefined;
      if (isSealed && (await readEnding(issuer.state, `code ${key}`)) === undefined) return row as Proved<Invitation>;
      // Another request may have used the code since its row was read.
      if ((await store.findInvitation(key)) !== undefined) report("code");
      return undefined;
    },
  };
}

/**
 * The credential as the logged administrative actions describe it. The first release logged no hash of a token's
 * secret: until such a token is adopted, the hash in the row is used.
 */
export function credentialOf(id: string, token: ExpectedToken, row: Credential | undefined): Credential {
  const { kind, name, addedAt, expiresAt, revokedAt } = token;
  const key = token.key ?? row?.key ?? "";
  return {
    id,
    kind,
    key,
    name,
    roles: token.roles.filter(isRole),
    addedAt,
    expiresAt,
    lastUsedAt: row?.lastUsedAt,
    revokedAt,
  };
}

/** Whether two credentials give the same rights to the same holder. */
export function isSameCredential(one: Credential, other: Credential): boolean {
  const textOf = ({ kind, key, name, roles, expiresAt, revokedAt }: Credential): string =>
    JSON.stringify([kind, key, name, roles.toSorted(), expiresAt, revokedAt === undefined]);
  return textOf(one) === textOf(other);
}
