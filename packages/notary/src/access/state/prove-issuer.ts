/**
 * Checks the stored rows of issuers, and returns the issuers that admission may use. An enrollment is proved by its
 * action, by the row's seal or, for a row without either, by `notary.mark` or a key file. A revocation in the
 * log overrides all of them.
 */
import { encodeBase64Url, keyThumbprint, parseCoseKey, sha256 } from "@attestry/core";
import type { Storage } from "@attestry/platform/internal/db";
import { readSelfEnrolledKeyIds, type SealedContent } from "@attestry/platform/internal/keys";
import type { Issuer, Revocation } from "../../log/issuers/issuer-store.ts";
import { localUserName } from "../../log/issuers/issuers.ts";
import type { Proved } from "../../log/map/notary-state.ts";
import type { CollectionSources } from "../../log/state/collection.ts";
import type { NotaryMarker } from "../notary-marker.ts";
import type { ActionHistory } from "./action-history.ts";
import { defaultKeyName } from "./expected-settings.ts";
import { readRevocationFact } from "./revocation-facts.ts";

export interface IssuerSources extends CollectionSources {
  readHistory(): Promise<ActionHistory>;
  readonly storage: Storage;
  /** The log's origin. */
  readonly origin: string;
  readonly marker: NotaryMarker | undefined;
}

export interface IssuerProof {
  /** The correct content of the row; undefined if nothing proves the enrollment. */
  readonly provedIssuer: Proved<Issuer> | undefined;
  /**
   * `unsealed`: the row is right, but has no seal. `believed`: the row is unsealed, and has a revocation that only the
   * row records.
   */
  readonly rowStatus: "sealed" | "unsealed" | "believed" | "edited";
}

/** The maximum number of seconds between an action and the change to its row. */
const maxActionDelaySeconds = 60;
export const unknownReason = "unknown";

/** @throws as `LogState.read` */
export async function proveIssuer(sources: IssuerSources, row: Issuer): Promise<IssuerProof> {
  const { marker, storage, origin } = sources;
  const history = await sources.readHistory();
  const { id } = row;
  const isSealed = await sources.hasValidSeal(sealedContentOfIssuer(row), row.seal);
  const expectedIssuer = history.expectedSettings.issuers.get(id);
  const markerIssuer = marker?.issuers.get(id);
  const hasLocalKey = !isSealed && (await readSelfEnrolledKeyIds(storage.folder)).has(id);
  const localEnrollment = hasLocalKey
    ? { issuer: row.issuer === localUserName(origin) ? row.issuer : defaultKeyName(id) }
    : undefined;
  let enrollment: { readonly issuer: string | undefined } | undefined = markerIssuer ?? localEnrollment;
  if (expectedIssuer?.addedAtEntry !== undefined) enrollment = expectedIssuer;
  else if (isSealed) enrollment = row;
  if (enrollment === undefined || computeIssuerId(row) !== id) return { provedIssuer: undefined, rowStatus: "edited" };

  const revocationInLog = await readLoggedRevocation(sources, id, row.revoked);
  const areRevocationsComplete =
    expectedIssuer?.isSealed === true ||
    (!storage.isShared && history.newestUnknownIndex < 0 && marker?.hasAllIssuers === true);
  const isRowOnlyRevocation =
    !isSealed && revocationInLog === undefined && !areRevocationsComplete && row.revoked !== undefined;
  const storedRevocation = isSealed || isRowOnlyRevocation || markerIssuer?.isRevoked ? row.revoked : undefined;
  const revoked =
    revocationInLog ??
    storedRevocation ??
    (markerIssuer?.isRevoked ? { at: row.addedAt, reason: unknownReason } : undefined);
  const mayBeRevoked =
    !isSealed && localEnrollment === undefined && (expectedIssuer?.addedAtEntry ?? -1) < history.newestUnknownIndex;
  if (mayBeRevoked && revoked === undefined) return { provedIssuer: undefined, rowStatus: "edited" };

  const loggedTime =
    row.seal || expectedIssuer?.isSealed
      ? (expectedIssuer?.addedAt ?? row.addedAt)
      : reconcileTime(row.addedAt, expectedIssuer?.addedAt);
  const addedAt = isSealed ? row.addedAt : (marker?.enrolledAt.get(id) ?? loggedTime);
  const provedIssuer = { ...row, issuer: enrollment.issuer, addedAt, revoked } as Proved<Issuer>;
  const isSame =
    row.issuer === provedIssuer.issuer &&
    row.addedAt === addedAt &&
    row.revoked?.at === revoked?.at &&
    row.revoked?.reason === revoked?.reason;
  if (!isSame || (!isSealed && row.seal)) return { provedIssuer, rowStatus: "edited" };
  if (isSealed) return { provedIssuer, rowStatus: "sealed" };
  return { provedIssuer, rowStatus: isRowOnlyRevocation ? "believed" : "unsealed" };
}

/**
 * An issuer's revocation as the log has it: from this notary's own action, or from a fact that another notary's action
 * states.
 * @param storedRevocation the row's revocation, which may add details
 */
export async function readLoggedRevocation(
  { notaryState, readHistory }: IssuerSources,
  id: string,
  storedRevocation?: Revocation,
): Promise<Revocation | undefined> {
  const expectedRevocation = (await readHistory()).expectedSettings.issuers.get(id)?.revoked;
  const revocationFact = await readRevocationFact(notaryState, `issuer ${id}`);
  if (revocationFact !== undefined) {
    const reason = [expectedRevocation?.reason, storedRevocation?.reason].find(
      (candidate) => candidate !== undefined && revocationFact.hasReason(candidate),
    );
    return { at: revocationFact.effectiveAt, reason: reason ?? unknownReason };
  }
  if (expectedRevocation?.at === undefined) return undefined;
  return {
    at: reconcileTime(storedRevocation?.at ?? expectedRevocation.at, expectedRevocation.at),
    reason: expectedRevocation.reason ?? unknownReason,
  };
}

/**
 * Prefers the row's time if it is close to the action's, because the clock may have been read once for the action and
 * again for the row.
 */
export function reconcileTime(storedTime: number, loggedTime: number | undefined): number {
  return loggedTime === undefined || Math.abs(storedTime - loggedTime) <= maxActionDelaySeconds
    ? storedTime
    : loggedTime;
}

/** What an issuer's seal covers. */
export function sealedContentOfIssuer({ id, kind, issuer, material, addedAt, revoked }: Issuer): SealedContent {
  return ["issuer", id, kind, issuer, material, addedAt, revoked?.at, revoked?.reason];
}

/** The id that the stored key or certificate must have. */
export function computeIssuerId({ kind, material }: Issuer): string | undefined {
  try {
    // A key's id and a certificate's id are both hashes of the stored bytes, so the id would not reveal a key that was
    // relabeled as a root. Its encoding does: a key is a CBOR map.
    if (kind === "root" && (material[0] ?? 0) >> 5 === 5) return undefined;
    return encodeBase64Url(kind === "key" ? keyThumbprint(parseCoseKey(material)) : sha256(material));
  } catch {
    return undefined; // harmless: probe
  }
}
