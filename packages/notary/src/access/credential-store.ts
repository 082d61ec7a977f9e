/**
 * API tokens and client certificates: adds, lists and revokes them, and finds the principal that each belongs to. A
 * token is returned only when it is created; only its hash is stored.
 */

import { setImmediate as nextTurn } from "node:timers/promises";
import { AttestryError } from "@attestry/core";
import { certificateName, isOfForm, tokenName } from "@attestry/core/client";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { skeletonOf } from "@attestry/core/internal/proofs";
import { createLock } from "@attestry/core/lock";
import { retry } from "@attestry/core/retry";
import { type Fact, nextFactVersion, type Proved } from "../log/map/notary-state.ts";
import { createCollectionStore } from "../log/state/collection-store.ts";
import { findRows } from "../log/state/stored-rows.ts";
import type { AccessRow } from "./access-schema.ts";
import { type AccessStore, type Credential, type Invitation, lastUseIntervalSeconds } from "./access-store.ts";
import type { ActionLog } from "./action-log.ts";
import { credentialRows, readLoggedCredential } from "./collections/credential-rows.ts";
import type { HistorySources } from "./collections/recorded-actions.ts";
import { isSamePrincipal } from "./principal.ts";
import { type PrincipalCheck, refusalOf } from "./principal-check.ts";
import { isRole, localPrincipal, type Principal, type Role } from "./roles.ts";
import { generateSecret, hashSecret } from "./secrets.ts";
import { toCredential } from "./sql-access-store.ts";
import type { ExpectedToken } from "./state/expected-settings.ts";
import { createRevocationFact } from "./state/revocation-facts.ts";
import { listOwnerChain, type NamedPrincipal, readTokenGrants } from "./state/token-grants.ts";
import type { TokenRightsReader } from "./token-rights.ts";

export interface NewCredential {
  /** 1 to 64 letters, digits, dots, dashes, underscores and inner spaces. */
  readonly name: string;
  /** At least one. */
  readonly roles: readonly Role[];
  /** Whole seconds of Unix time. */
  readonly expiresAt?: number;
  /** Enrolls this subject (RFC 4514) or alternative name (`DNS:`, `URI:`, `email:`) instead of creating a token. */
  readonly certificate?: string;
}

export interface CredentialStore {
  /**
   * Adds a credential. `token` is the secret, which is not returned again. In the log and durable when it resolves.
   * @param invitation The enrollment code that this call uses up.
   * @throws MALFORMED_REQUEST, CONFLICT_EXISTS when the name or certificate is in use; as `ActionLog.record`
   */
  add(
    actor: Principal,
    request: NewCredential,
    invitation?: Proved<Invitation>,
  ): Promise<{ readonly credential: Credential; readonly token: string | undefined }>;
  /** All, including revoked ones, in the order they were added. */
  list(): Promise<Credential[]>;
  /** One of those that `list` gives; undefined if none has that id. */
  read(id: string): Promise<Credential | undefined>;
  /** The unrevoked ones that have this name, or one that a reader could take for it. */
  findLookAlikes(name: string): Promise<Credential[]>;
  /**
   * Revokes a credential, which is refused from the next request on. In the log and durable when it resolves.
   * @throws NOT_FOUND when it does not exist or is already revoked; as `ActionLog.record`
   */
  revoke(actor: Principal, id: string): Promise<Credential>;
  /**
   * Makes the actor the credential's owner, whose rights limit it from now on. Safe to repeat.
   * @param owner one of the actor's own owners, who gets it in the actor's place
   * @throws NOT_FOUND as `revoke`; POLICY_FORBIDDEN if the actor is that token, or gets its rights from it
   */
  takeOver(actor: Principal, id: string, owner?: NamedPrincipal): Promise<Credential>;
  /** The roles that a credential has now, which its owner's rights limit. */
  readonly readRights: TokenRightsReader;
  /** The token's principal. @throws POLICY_UNAUTHORISED, with the reason in `data.why` for the server's log */
  findToken(token: string): Promise<Principal>;
  /** The principal enrolled by one of the certificate's names; undefined if there is none. @throws as `findToken` */
  findCertificate(names: readonly string[]): Promise<Principal | undefined>;
}

const tokenPattern = /^atk_[A-Za-z0-9_-]{43}$/;
const noSecret = new Uint8Array();
const maxAttempts = 10;

export interface CredentialStoreDeps {
  readonly store: AccessStore;
  readonly sources: HistorySources;
  readonly principals: PrincipalCheck;
  readonly readTokenRights: TokenRightsReader;
  readonly actions: ActionLog;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
}

/**
 * Refuses a name that a reader could take for that of a credential in use. Punctuation counts, so that "car 1-12" and
 * "car 11-2" can coexist.
 * @throws CONFLICT_EXISTS
 */
export function checkNoLookAlike(name: string, credentials: readonly Credential[]): void {
  const skeleton = skeletonOf(name);
  const lookAlike = credentials.find((other) => other.revokedAt === undefined && skeletonOf(other.name) === skeleton);
  if (lookAlike === undefined) return;
  const message = `"${name}" looks like "${lookAlike.name}", which is in use. Choose another name, or revoke that one first.`;
  throw new AttestryError("CONFLICT_EXISTS", message);
}

export function createCredentialStore({
  store,
  sources,
  principals,
  readTokenRights,
  actions,
  now,
}: CredentialStoreDeps): CredentialStore {
  const lock = createLock();
  const rows = createCollectionStore(credentialRows, sources);

  /** The newest credential with that lookup key, revoked or not. @throws UNAVAILABLE_MISMATCH */
  async function findProvedCredential(kind: Credential["kind"], key: string): Promise<Proved<Credential> | undefined> {
    const stored = await store.findCredential(kind, key);
    if (stored === undefined) return undefined;
    const { row, refusal } = await rows.check(stored);
    const credential = row && (toCredential(row) as Proved<Credential>);
    if (refusal !== undefined && credential?.revokedAt === undefined) throw refusal;
    return credential?.kind === kind && credential.key === key ? credential : undefined;
  }

  async function list(): Promise<Credential[]> {
    const storedById = new Map((await store.listCredentials()).map((credential) => [credential.id, credential]));
    return Array.fromAsync((await sources.readHistory()).expectedSettings.tokens, async ([id, token]) => {
      const { key, lastUsedAt = null } = storedById.get(id) ?? {};
      return toCredential({
        ...(await readLoggedCredential(sources.notaryState, id, token, key)),
        last_used_at: lastUsedAt,
      });
    });
  }

  async function read(id: string): Promise<Credential | undefined> {
    const token = (await sources.readHistory()).expectedSettings.tokens.get(id);
    if (token === undefined) return undefined;
    const [stored] = await findRows(await sources.tablesOf(credentialRows.schema), credentialRows, { id });
    const { key, last_used_at = null } = (stored ?? {}) as Partial<AccessRow<"credentials">>;
    return toCredential({ ...(await readLoggedCredential(sources.notaryState, id, token, key)), last_used_at });
  }

  /** The log's actions choose the candidates, so that no edited row can hide one. */
  async function findUnrevoked(isCandidate: (token: ExpectedToken) => boolean): Promise<Credential[]> {
    const found: Credential[] = [];
    for (const [id, token] of (await sources.readHistory()).expectedSettings.tokens) {
      const credential = token.revokedAt === undefined && isCandidate(token) ? await read(id) : undefined;
      if (credential !== undefined && credential.revokedAt === undefined) found.push(credential);
    }
    return found;
  }

  function findLookAlikes(name: string): Promise<Credential[]> {
    const skeleton = skeletonOf(name);
    return findUnrevoked(({ nameSkeleton }) => nameSkeleton === skeleton);
  }

  /** An action may lack the lookup key. Its credential's key is then known only from the row. */
  async function isKeyInUse({ kind, key }: Credential): Promise<boolean> {
    const candidates = await findUnrevoked((token) => token.kind === kind && (token.key ?? key) === key);
    return candidates.some((candidate) => candidate.key === key);
  }

  async function principalOf(credential: Proved<Credential>): Promise<Principal> {
    const { id, name, kind, lastUsedAt, revokedAt } = credential;
    await principals.checkMayAct({ kind, id });
    // A revoked row was not checked to the end, so it admits nobody, whatever the log says.
    if (revokedAt !== undefined) throw refusalOf(kind, `${kind} ${name} was revoked`);
    const time = now();
    // A failure to store the time of use is ignored, so that a full disk does not lock users out.
    if (lastUsedAt === undefined || time >= lastUsedAt + lastUseIntervalSeconds)
      // harmless: optional
      await store.touchCredential(id, time).catch(() => {});
    return { kind, id, name, roles: new Set((await readTokenRights(id)).roles) };
  }

  /** @throws NOT_FOUND */
  async function requireUnrevoked(id: string): Promise<Credential> {
    const target = await read(id);
    if (target === undefined) throw new AttestryError("NOT_FOUND", "No token has this id.");
    if (target.revokedAt !== undefined) throw new AttestryError("NOT_FOUND", "This token is already revoked.");
    return target;
  }

  const readVersion = async (): Promise<Fact> =>
    (await sources.notaryState.factStore(noSecret).read(["tokens"]))[0] as Fact;

  /**
   * Each addition states the next version of the fact `tokens`, so two notaries cannot both give out one name.
   * @throws CONFLICT_SIZE if another addition came first
   */
  async function add(
    ...[actor, request, invitation]: Parameters<CredentialStore["add"]>
  ): ReturnType<CredentialStore["add"]> {
    const time = now();
    checkNewCredential(request, time);
    const token = request.certificate === undefined ? `atk_${generateSecret()}` : undefined;
    const credential = buildCredential(request, token, time);
    const { id, kind, key, name, roles, expiresAt } = credential;
    await sources.notaryState.log.refresh();
    const previousVersion = await readVersion();
    const lookAlikes = await findLookAlikes(name);
    if (lookAlikes.some((existing) => existing.name === name) || (await isKeyInUse(credential)))
      throw new AttestryError("CONFLICT_EXISTS", "The name or certificate is in use. Revoke that one first.");
    checkNoLookAlike(name, lookAlikes);
    const certificate = request.certificate ?? null;
    const facts = { id, kind, name, roles: [...roles], expiresAt: expiresAt ?? null, certificate };
    const invitationFacts = invitation === undefined ? [] : [createRevocationFact(`code ${invitation.key}`, time)];
    const statedFacts = [...invitationFacts, nextFactVersion(noSecret, previousVersion, new Uint8Array(32))];
    // A device that enrolls receives its secret directly. So its token has no owner, and outlasts whoever made the
    // enrollment code.
    const details = { key, ...(invitation === undefined && { owned: true }) };
    try {
      await actions.perform(actor, { action: "token-added", facts, details, statedFacts, time });
    } catch (cause) {
      if (!hasCode("CONFLICT_EXISTS")(cause) || (await readVersion()).version === previousVersion.version) throw cause;
      throw new AttestryError("CONFLICT_SIZE", "Another token was added at the same time. Try again.", { cause });
    }
    return { credential, token };
  }

  /**
   * Requests that arrive with one token in one turn of the event loop share a look-up. It begins after the last of them,
   * so it sees every revocation that came before.
   */
  const pendingLookups = new Map<string, Promise<Principal>>();

  async function lookUpToken(token: string): Promise<Principal> {
    await nextTurn();
    pendingLookups.delete(token);
    // The token is looked up by its hash, so the timing of comparisons reveals nothing about it.
    const credential = tokenPattern.test(token) ? await findProvedCredential("token", hashSecret(token)) : undefined;
    if (credential === undefined) throw refusalOf("token", "unknown token");
    return principalOf(credential);
  }

  return {
    add: (actor, request, invitation) =>
      lock.run(() =>
        retry(
          () => add(actor, request, invitation),
          (error, failures) => (failures < maxAttempts && hasCode("CONFLICT_SIZE")(error) ? 0 : undefined),
        ),
      ),

    list,
    read,
    findLookAlikes,

    revoke: (actor, id) =>
      lock.run(async () => {
        const target = await requireUnrevoked(id);
        const time = now();
        const facts = { id, kind: target.kind, name: target.name };
        const action = {
          action: "token-revoked",
          facts,
          statedFacts: [createRevocationFact(`token ${id}`, time)],
          time,
        } as const;
        // An edited row must not prevent a revocation, but it raises the alarm before it is overwritten.
        await rows.read({ id }).catch(fallbackIf(hasCode("UNAVAILABLE_MISMATCH"), undefined));
        await actions.perform(actor, action);
        return { ...target, revokedAt: time };
      }),

    takeOver: (actor, id, owner) =>
      lock.run(async () => {
        const target = await requireUnrevoked(id);
        const grants = readTokenGrants((await sources.readHistory()).actions);
        if (listOwnerChain(actor, grants).some((principal) => isSamePrincipal(principal, target))) {
          const message = "A token cannot take over itself, or the token that made it. Ask an administrator.";
          throw new AttestryError("POLICY_FORBIDDEN", message);
        }
        const facts = { id, kind: target.kind, name: target.name, roles: [...target.roles] };
        if (owner === undefined) await actions.record(actor, "token-taken-over", facts);
        else await actions.record(actor, "token-taken-over", { ...facts, owner: owner.name }, { "owner-id": owner.id });
        return target;
      }),

    readRights: readTokenRights,

    findToken(token: string): Promise<Principal> {
      const lookup = pendingLookups.get(token) ?? lookUpToken(token);
      pendingLookups.set(token, lookup);
      return lookup;
    },

    async findCertificate(names: readonly string[]): Promise<Principal | undefined> {
      for (const name of names) {
        const credential = await findProvedCredential("certificate", name);
        if (credential !== undefined) return principalOf(credential);
      }
      return undefined;
    },
  };
}

function buildCredential(request: NewCredential, token: string | undefined, time: number): Credential {
  return {
    id: generateSecret().slice(0, 16),
    kind: token === undefined ? "certificate" : "token",
    key: token === undefined ? (request.certificate ?? "") : hashSecret(token),
    name: request.name,
    roles: [...new Set(request.roles)],
    addedAt: time,
    expiresAt: request.expiresAt,
    lastUsedAt: undefined,
    revokedAt: undefined,
  };
}

function checkNewCredential({ name, roles, expiresAt, certificate }: NewCredential, time: number): void {
  const malformedError = (text: string): AttestryError => new AttestryError("MALFORMED_REQUEST", text);
  if (!isOfForm(name, tokenName) || name === localPrincipal.name) {
    throw malformedError(`A name has ${tokenName.description}, and is not "${localPrincipal.name}".`);
  }
  if (roles.length === 0 || !roles.every(isRole))
    throw malformedError("Give at least one role, and only existing ones.");
  if (expiresAt !== undefined && expiresAt <= time) throw malformedError("The time of expiry is in the past.");
  if (certificate !== undefined && !isOfForm(certificate, certificateName)) {
    throw malformedError("Identify a certificate by its subject (CN=…,O=…), or by DNS:…, URI:… or email:….");
  }
}
