/**
 * Checks the stored rows of issuers, and returns the issuers that admission may use. An enrollment is proved by its
 * action, by the row's seal or, for a row of the first releases, by `notary.mark` or a key file. A revocation in the
 * log overrides all of them.
 */
import { encodeBase64Url, keyThumbprint, parseCoseKey, sha256 } from "@attestry/core";
import type { SealedContent } from "../../keys/seal.ts";
import type { Issuer, Revocation } from "../../log/issuers/issuer-store.ts";
import type { Proved } from "../../log/map/own-state.ts";
import type { NotaryIssuer } from "../notary-issuer.ts";
import type { NotaryMark } from "../notary-mark.ts";
import { readEnding } from "./endings.ts";
import { nameOfKey } from "./expected.ts";
import type { History } from "./history.ts";

export interface IssuerProofParts {
  readonly issuer: Pick<NotaryIssuer, "state" | "isSealed">;
  readonly history: History;
  readonly mark: NotaryMark | undefined;
  /** Ids of the keys in the notary's own folder. `ownName` is the issuer name of the local user's key. */
  readonly ownIds: ReadonlySet<string>;
  readonly ownName: string;
  readonly isShared: boolean;
}

export interface IssuerProof {
  /** The correct content of the row; undefined if nothing proves the enrollment. */
  readonly proved: Proved<Issuer> | undefined;
  /**
   * The state of the stored row. `unsealed`: a correct row from the first releases, which had no seals. `believed`:
   * such a row with a revocation that only the row records. `behind`: the row lacks a revocation that may be in
   * progress.
   */
  readonly row: "sealed" | "unsealed" | "believed" | "behind" | "edited";
}

/** The maximum number of seconds between an action and the change to its row. */
const actionDelay = 60;
const unknownReason = "unknown";

/**
 * @param now whole seconds of Unix time
 * @throws as `LogState.read`
 */
export async function proveIssuer(parts: IssuerProofParts, row: Issuer, now: number): Promise<IssuerProof> {
  const { issuer, history, mark, ownIds, ownName, isShared } = parts;
  const { id } = row;
  const isSealed = await issuer.isSealed(issuerContent(row), row.seal);
  const act = history.expected.issuers.get(id);
  const marked = mark?.issuers.get(id);
  const own = ownIds.has(id) ? { issuer: row.issuer === ownName ? ownName : nameOfKey(id) } : undefined;
  const enrolled = act?.addedBy !== undefined ? act : isSealed ? row : (marked ?? own);
  if (enrolled === undefined || idOf(row) !== id) return { proved: undefined, row: "edited" };

  const logged = await loggedRevocation(parts, id, row.revoked);
  const isComplete = act?.isSealed === true || (!isShared && history.unknownAt < 0 && mark?.isWhole === true);
  const isBelieved = !isSealed && logged === undefined && !isComplete && row.revoked !== undefined;
  const stored = isSealed || isBelieved || marked?.isRevoked ? row.revoked : undefined;
  const revoked = logged ?? stored ?? (marked?.isRevoked ? { at: row.addedAt, reason: unknownReason } : undefined);
  const mayBeRevoked = !isSealed && own === undefined && (act?.addedBy ?? -1) < history.unknownAt;
  if (mayBeRevoked && revoked === undefined) return { proved: undefined, row: "edited" };

  const loggedTime = row.seal || act?.isSealed ? (act?.addedAt ?? row.addedAt) : near(row.addedAt, act?.addedAt);
  const addedAt = isSealed ? row.addedAt : (mark?.enrolledAt.get(id) ?? loggedTime);
  const proved = { ...row, issuer: enrolled.issuer, addedAt, revoked } as Proved<Issuer>;
  const isSame =
    row.issuer === proved.issuer &&
    row.addedAt === addedAt &&
    row.revoked?.at === revoked?.at &&
    row.revoked?.reason === revoked?.reason;
  if (isSame && (isSealed || !row.seal))
    return { proved, row: isSealed ? "sealed" : isBelieved ? "believed" : "unsealed" };
  const isBehind = isShared && isSealed && row.revoked === undefined && (await isRecent(parts, id, now));
  return { proved, row: isBehind ? "behind" : "edited" };
}

/**
 * An issuer's revocation as the log has it: from this notary's own action, or from a fact that another notary's action
 * states.
 * @param stored the row's revocation, which may add details
 */
export async function loggedRevocation(
  { issuer, history }: Pick<IssuerProofParts, "issuer" | "history">,
  id: string,
  stored?: Revocation,
): Promise<Revocation | undefined> {
  const act = history.expected.issuers.get(id)?.revoked;
  const ending = await readEnding(issuer.state, `issuer ${id}`);
  if (ending !== undefined) {
    const reason = [act?.reason, stored?.reason].find((one) => one !== undefined && ending.hasReason(one));
    return { at: ending.at, reason: reason ?? unknownReason };
  }
  if (act?.at === undefined) return undefined;
  return { at: near(stored?.at ?? act.at, act.at), reason: act.reason ?? unknownReason };
}

async function isRecent({ issuer }: IssuerProofParts, id: string, now: number): Promise<boolean> {
  const ending = await readEnding(issuer.state, `issuer ${id}`);
  if (ending === undefined) return false;
  const { issuedAt = 0 } = (await issuer.state.log.entry(ending.index)).statement;
  return now - issuedAt <= actionDelay;
}

/**
 * Prefers the row's time if it is close to the action's, because the first releases read the clock once for the action
 * and again for the row.
 */
export function near(stored: number, logged: number | undefined): number {
  return logged === undefined || Math.abs(stored - logged) <= actionDelay ? stored : logged;
}

/** What an issuer's seal covers. */
export function issuerContent({ id, kind, issuer, material, addedAt, revoked }: Issuer): SealedContent {
  return ["issuer", id, kind, issuer, material, addedAt, revoked?.at, revoked?.reason];
}

/** The id that the stored key or certificate must have. */
export function idOf({ kind, material }: Issuer): string | undefined {
  try {
    // A key's id and a certificate's id are both hashes of the stored bytes, so the id would not reveal a key that was
    // relabeled as a root. Its encoding does: a key is a CBOR map.
    if (kind === "root" && (material[0] ?? 0) >> 5 === 5) return undefined;
    return encodeBase64Url(kind === "key" ? keyThumbprint(parseCoseKey(material)) : sha256(material));
  } catch {
    return undefined; // harmless: probe
  }
}
