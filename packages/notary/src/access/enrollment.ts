/**
 * Enrolls and revokes issuers as administrative actions. An issuer may register statements only if its row is proved
 * against the log.
 */

import { isAttestryError, type PublicKey } from "@attestry/core";
import { runEvery } from "@attestry/core/internal/every";
import { createLock } from "@attestry/core/lock";
import type { Logger } from "pino";
import { type Issuer, notEnrolledError } from "../log/issuers/issuer-store.ts";
import type { EnrolledIssuer, IssuerProver, Issuers } from "../log/issuers/issuers.ts";
import { parseIssuerRow, toIssuerRow } from "../log/issuers/sql-issuer-store.ts";
import type { Proved } from "../log/map/notary-state.ts";
import { createCollectionStore } from "../log/state/collection-store.ts";
import { actionContentType, actionSubject } from "./action-event.ts";
import type { ActionLog } from "./action-log.ts";
import { issuerRows } from "./collections/issuer-rows.ts";
import type { RunningSources } from "./collections/recorded-actions.ts";
import type { Principal } from "./roles.ts";
import { readLoggedRevocation, sealedContentOfIssuer, unknownReason } from "./state/prove-issuer.ts";
import { createRevocationFact } from "./state/revocation-facts.ts";

export type ListedIssuer = Omit<Issuer, "material">;

/** Its write methods throw the errors of `Issuers` and of `ActionLog.record`. */
export interface Enrollment {
  /**
   * @param holder the name of a member of staff; the key is withdrawn when that person leaves. The name is recorded
   *   only in the action.
   */
  addKey(actor: Principal, key: PublicKey, issuer?: string, holder?: string): Promise<EnrolledIssuer>;
  addRoot(actor: Principal, certificate: Uint8Array, issuer?: string): Promise<EnrolledIssuer>;
  revoke(actor: Principal, id: string, reason: string, revokedSince?: number): Promise<EnrolledIssuer>;
  /** All issuers, including revoked ones whose rows were deleted: verifiers learn of revocations from this list. */
  list(): Promise<readonly ListedIssuer[]>;
}

export interface IssuerGuardDeps {
  readonly issuers: Issuers;
  readonly sources: RunningSources;
  /** Records in `notary.mark` when these issuers were enrolled. Their rows must be proved. */
  readonly recordEnrollments: (issuers: readonly Issuer[]) => Promise<void>;
  readonly logger: Logger;
}

/**
 * On a shared database, the milliseconds between polls of the log. Polling finds a revocation by another notary even if
 * the issuer's row never changes.
 */
const pollIntervalMs = 1000;
/** With embedded storage, the other issuers' rows are checked within this many milliseconds after one has changed. */
const recheckIntervalMs = 60_000;

/**
 * Makes the notary accept statements only from issuers that are proved against the log. While the log is too damaged to
 * prove anything, no issuer is accepted. Returns a function that stops the polling.
 */
export async function guardIssuers({
  issuers,
  sources,
  recordEnrollments,
  logger,
}: IssuerGuardDeps): Promise<() => void> {
  const { check } = createCollectionStore(issuerRows, sources);
  const logCheckFailure = (err: unknown): void =>
    logger.error({ err }, "the issuers could not be checked against the log");

  const prove: IssuerProver["prove"] = async (rows, replace, onlyId) => {
    await sources.notaryState.log.refresh(); // read after the rows, since an action is in the log before its row changes
    const provedIssuers: Proved<Issuer>[] = [];
    const intactIssuers: Issuer[] = [];
    for (const stored of rows) {
      const { row, refusal } = await check(toIssuerRow(stored));
      if (row === undefined) continue;
      const proved = parseIssuerRow(row) as Proved<Issuer>;
      provedIssuers.push(proved);
      if (refusal !== undefined) continue;
      intactIssuers.push(proved);
      // Other notaries of the database can prove some enrollments only by their seals. A failed write is only logged: a
      // full disk must not prevent the start.
      if (proved.seal !== stored.seal) await replace(proved).catch(logCheckFailure);
    }
    await recordEnrollments(intactIssuers);
    const markedIssuers = sources.marker?.issuers;
    const storedIds = new Set(rows.map(({ id }) => id));
    for (const id of onlyId === undefined ? (markedIssuers?.keys() ?? []) : [onlyId])
      if (markedIssuers?.has(id) && !storedIds.has(id))
        sources.notaryState.log.mismatches.report({ part: "access", kind: "issuer", id });
    return provedIssuers;
  };
  const seal: IssuerProver["seal"] = (row) => sources.seal(sealedContentOfIssuer(row));
  const revocationOf: IssuerProver["revocationOf"] = async (id) =>
    (await readLoggedRevocation(sources, id)) ??
    (sources.marker?.issuers.get(id)?.isRevoked ? { at: 0, reason: unknownReason } : undefined);
  await issuers.setProver({ prove, seal, revocationOf }).catch((error: unknown) => {
    if (!isAttestryError(error) || error.code !== "FATAL_CORRUPT") throw error;
    logCheckFailure(error);
  });
  if (!sources.storage.isShared) return recheckAfterChanges(issuers, logger);
  let lastActionCount: number | undefined;
  const reloadIfChanged = async (): Promise<void> => {
    const { length } = await sources.notaryState.readEventList(actionContentType, actionSubject);
    if (length !== lastActionCount) await issuers.reload();
    lastActionCount = length;
  };
  const poller = runEvery("following the enrollments in the log", pollIntervalMs, reloadIfChanged, { logger });
  return () => void poller.stop();
}

/** Raises the alarm about edited rows, without making an enrollment wait for that. Returns a function that stops it. */
export function recheckAfterChanges(issuers: Pick<Issuers, "onChange" | "reload">, logger: Logger): () => void {
  let changeCount = 0;
  let checkedCount = 0;
  issuers.onChange(async () => void changeCount++);
  async function recheck(): Promise<void> {
    const count = changeCount;
    if (count !== checkedCount) await issuers.reload();
    checkedCount = count;
  }
  const job = runEvery("checking the issuers' rows", recheckIntervalMs, recheck, { logger });
  return () => void job.stop();
}

export interface EnrollmentDeps extends Pick<IssuerGuardDeps, "issuers" | "sources"> {
  readonly actions: ActionLog;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
}

export function createEnrollment({ issuers, sources, actions, now }: EnrollmentDeps): Enrollment {
  const { readHistory, storage } = sources;
  const lock = createLock();
  const recordAddition = (actor: Principal, issuer: string | undefined, row: Issuer, holder?: string) => {
    const { id, kind, material, addedAt: time } = row;
    const facts = { id, kind, ...(issuer !== undefined && { issuer }), ...(holder !== undefined && { holder }) };
    return actions.perform(actor, { action: "issuer-added", facts, details: { sealed: true, material }, time });
  };

  return {
    addKey: (actor, key, issuer, holder) =>
      lock.run(() => issuers.addKey(key, issuer, (row) => recordAddition(actor, issuer, row, holder))),
    addRoot: (actor, root, issuer) =>
      lock.run(() => issuers.addRoot(root, issuer, (row) => recordAddition(actor, issuer, row))),

    revoke: (actor, id, reason, since) =>
      lock.run(async () => {
        if (storage.isShared) await issuers.reload();
        const existing = issuers.find(id);
        if (existing === undefined || existing.revoked !== undefined) throw notEnrolledError();
        const nameFact = existing.issuer === undefined ? {} : { issuer: existing.issuer };
        const facts = { id, reason, ...nameFact, ...(since !== undefined && { since }) };
        const time = now();
        const statedFacts = [createRevocationFact(`issuer ${id}`, since ?? time, reason)];
        await actions.perform(actor, { action: "issuer-revoked", facts, statedFacts, time });
        return { ...existing, revoked: { at: since ?? time, reason } };
      }),

    async list() {
      await issuers.catchUp();
      const deletedIssuers = [...(await readHistory()).expectedSettings.issuers].flatMap(
        ([id, { kind = "key", issuer, addedAt, revoked }]) => {
          if (revoked?.at === undefined || issuers.find(id) !== undefined) return [];
          const { at, reason = "" } = revoked;
          return [{ id, kind, issuer, addedAt: addedAt ?? at, revoked: { at, reason } }];
        },
      );
      return [...issuers.list(), ...deletedIssuers];
    },
  };
}
