/**
 * Enrolls and revokes issuers as administrative actions. An issuer may register statements only if its row is proved
 * against the log.
 */

import { AttestryError, encodeBase64Url, isAttestryError, keyThumbprint, type PublicKey, sha256 } from "@attestry/core";
import { every } from "@attestry/core/internal/every";
import { createLock } from "@attestry/core/lock";
import type { Logger } from "pino";
import { type Issuer, notEnrolled } from "../log/issuers/issuer-store.ts";
import type { EnrolledIssuer, IssuerGuard, Issuers } from "../log/issuers/issuers.ts";
import type { Proved } from "../log/map/own-state.ts";
import { actionContentType, actionSubject } from "./action-event.ts";
import type { NotaryIssuer } from "./notary-issuer.ts";
import type { ActionLog } from "./record-action.ts";
import type { Principal } from "./roles.ts";
import { stateEnding } from "./state/endings.ts";
import type { History } from "./state/history.ts";
import { type IssuerProofParts, issuerContent, loggedRevocation, proveIssuer } from "./state/issuers.ts";

export type ListedIssuer = Omit<Issuer, "material">;

/** Its write methods throw the errors of `Issuers` and of `ActionLog.record`. */
export interface Enrollment {
  addKey(who: Principal, key: PublicKey, issuer?: string): Promise<EnrolledIssuer>;
  addRoot(who: Principal, certificate: Uint8Array, issuer?: string): Promise<EnrolledIssuer>;
  revoke(who: Principal, id: string, reason: string, since?: number): Promise<EnrolledIssuer>;
  /** All issuers, including revoked ones whose rows were deleted: verifiers learn of revocations from this list. */
  list(): Promise<readonly ListedIssuer[]>;
}

export interface GuardParts extends Omit<IssuerProofParts, "issuer" | "history" | "mark" | "ownIds"> {
  readonly issuers: Issuers;
  readonly issuer: NotaryIssuer;
  readonly history: () => Promise<History>;
  readonly readOwnIds: () => Promise<ReadonlySet<string>>;
  readonly mark: () => IssuerProofParts["mark"];
  /** Records in `notary.mark` when these issuers were enrolled. Their rows must be proved. */
  readonly noteEnrollments: (issuers: readonly Issuer[]) => Promise<void>;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
  readonly logger: Logger;
}

/**
 * On a shared database, the milliseconds between polls of the log. Polling finds a revocation by another notary even if
 * the issuer's row never changes.
 */
const interval = 1000;

/**
 * Makes the notary accept statements only from issuers that are proved against the log. While the log is too damaged to
 * prove anything, no issuer is accepted. Returns a function that stops the polling.
 * @param interrupted ids of issuers whose revocation is in the log but, because of a crash, not in their rows
 */
export async function guardIssuers(parts: GuardParts, interrupted: Set<string>): Promise<() => void> {
  const { issuers, issuer, now, logger } = parts;
  const proofParts = async (): Promise<IssuerProofParts> => ({
    ...parts,
    history: await parts.history(),
    mark: parts.mark(),
    ownIds: await parts.readOwnIds(),
  });
  const seal: IssuerGuard["seal"] = (row) => issuer.seal(issuerContent(row));

  async function prove(rows: readonly Issuer[], replace: (row: Issuer) => Promise<void>): Promise<Proved<Issuer>[]> {
    const { mismatches } = issuer.state.log;
    await issuer.state.log.refresh(); // read after the rows, since an action is in the log before its row changes
    const known = await proofParts();
    const all: Proved<Issuer>[] = [];
    const intact: Issuer[] = [];
    for (const stored of rows) {
      const proof = await proveIssuer(known, stored, now());
      const { proved } = proof;
      const row = proof.row === "edited" && interrupted.delete(stored.id) ? "unsealed" : proof.row;
      if (row === "edited") mismatches.report({ part: "access", kind: "issuer", id: stored.id });
      else mismatches.clear({ part: "access", kind: "issuer", id: stored.id });
      if (proved === undefined) continue;
      all.push(proved);
      if (row !== "edited") intact.push(proved);
      // Adds a missing seal, since other notaries of the database can prove this enrollment only by its seal. A failed
      // write is only logged: a full disk must not prevent the start.
      if (row === "unsealed") await replace({ ...proved, seal: await seal(proved) }).catch(warn);
    }
    await parts.noteEnrollments(intact);
    const ids = new Set(rows.map(({ id }) => id));
    for (const id of known.mark?.issuers.keys() ?? [])
      if (!ids.has(id)) mismatches.report({ part: "access", kind: "issuer", id });
    return all;
  }

  const warn = (err: unknown): void => logger.error({ err }, "the issuers could not be checked against the log");
  const isRevoked: IssuerGuard["isRevoked"] = async (id) =>
    parts.mark()?.issuers.get(id)?.isRevoked === true || (await loggedRevocation(await proofParts(), id)) !== undefined;
  await issuers.guardWith({ prove, seal, isRevoked }).catch((error: unknown) => {
    if (!isAttestryError(error) || error.code !== "FATAL_CORRUPT") throw error;
    warn(error);
  });
  if (!parts.isShared) return () => {};
  let seen: number | undefined;
  const follow = async (): Promise<void> => {
    const { length } = await issuer.state.indexesOf(actionContentType, actionSubject);
    if (length !== seen) await issuers.reload();
    seen = length;
  };
  const following = every("following the enrollments in the log", interval, follow, { logger });
  return () => void following.stop();
}

export function createEnrollment(parts: GuardParts, actions: ActionLog): Enrollment {
  const { issuers, history, now } = parts;
  const lock = createLock();

  function add(who: Principal, wanted: Pick<Issuer, "id" | "kind" | "issuer">, apply: () => Promise<EnrolledIssuer>) {
    const { id, kind, issuer } = wanted;
    return lock.run(async () => {
      // An issuer that is already enrolled needs no new action in the log: `apply` returns it or throws.
      if (issuers.find(id) !== undefined) return apply();
      if ((await loggedRevocation({ ...parts, history: await history() }, id)) !== undefined)
        throw new AttestryError("CONFLICT_EXISTS", "This issuer was revoked; use a new key or certificate.");
      const facts = { id, kind, ...(issuer === undefined ? {} : { issuer }) };
      return actions.perform(who, { action: "issuer-added", facts, details: { sealed: true } }, apply);
    });
  }

  return {
    addKey: (who, key, issuer) =>
      add(who, { id: encodeBase64Url(keyThumbprint(key)), kind: "key", issuer }, () => issuers.addKey(key, issuer)),
    addRoot: (who, root, issuer) =>
      add(who, { id: encodeBase64Url(sha256(root)), kind: "root", issuer }, () => issuers.addRoot(root, issuer)),

    revoke: (who, id, reason, since) =>
      lock.run(async () => {
        if (parts.isShared) await issuers.reload();
        const known = issuers.find(id);
        if (known === undefined || known.revoked !== undefined) throw notEnrolled();
        const named = known.issuer === undefined ? {} : { issuer: known.issuer };
        const facts = { id, reason, ...named, ...(since !== undefined && { since }) };
        const time = now();
        const states = [stateEnding(`issuer ${id}`, since ?? time, reason)];
        const revoke = (): Promise<EnrolledIssuer> => issuers.revoke(id, reason, since ?? time);
        return actions.perform(who, { action: "issuer-revoked", facts, states, time }, revoke);
      }),

    async list() {
      await issuers.catchUp();
      const gone = [...(await history()).expected.issuers].flatMap(
        ([id, { kind = "key", issuer, addedAt, revoked }]) => {
          if (revoked?.at === undefined || issuers.find(id) !== undefined) return [];
          const { at, reason = "" } = revoked;
          return [{ id, kind, issuer, addedAt: addedAt ?? at, revoked: { at, reason } }];
        },
      );
      return [...issuers.list(), ...gone];
    },
  };
}
