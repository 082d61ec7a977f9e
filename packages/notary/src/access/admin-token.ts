/**
 * Checks a token against the `admin.token` of this data folder, and against the admin tokens of the other running
 * notaries on its database. The log records when an admin token is replaced, so that a copy of the old token in another
 * folder or in a join file stops working too.
 *
 * The token has every role. Whoever can read the data folder also has the notary's key files, so restricting the token
 * would protect nothing.
 */

import { isAttestryError } from "@attestry/core";
import { fallbackIf } from "@attestry/core/internal/fallback";
import { writeAdminToken } from "@attestry/platform/internal/data-folder";
import type { Logger } from "pino";
import type { NotaryState } from "../log/map/notary-state.ts";
import type { Peers } from "../notary/peers/peers.ts";
import type { PendingRevocation, PendingRevocations } from "./pending-revocations.ts";
import { localName } from "./principal.ts";
import { createSecretMatcher, hashSecret } from "./secrets.ts";
import { type RevocationSubject, readRevocationFact } from "./state/revocation-facts.ts";

export interface AdminTokenDeps {
  readonly path: string;
  /** The content of the folder's `admin.token` file. */
  readonly token: string;
  readonly issuer: { readonly notaryState: NotaryState };
  readonly pendingRevocations: Pick<PendingRevocations, "has">;
  /** Reads the actions that other notaries have recorded. */
  readonly catchUp: () => Promise<unknown>;
  readonly peers: Pick<Peers, "publish" | "readPublished" | "onHeartbeat"> | undefined;
  readonly logger: Pick<Logger, "warn">;
}

export interface AdminTokens {
  accepts(token: string): Promise<boolean>;
  /** Warnings for the operator about this start. */
  readonly warnings: readonly string[];
}

const peerTopic = "admin token";
const revocationKeyOf = (token: string): RevocationSubject => `admin ${hashSecret(token)}`;

/** The action that revokes an admin token. @param time whole seconds of Unix time */
export function createAdminTokenRevocation(token: string, time: number): PendingRevocation {
  const who = { name: localName, kind: "local" } as const;
  return { what: revocationKeyOf(token), action: "admin-token-replaced", who, facts: {}, time };
}

/**
 * If the folder's token was replaced through another copy of it, writes a new token into the folder. This is checked
 * now and at each heartbeat.
 * @throws UNAVAILABLE_STORAGE
 */
export async function loadAdminTokens(deps: AdminTokenDeps): Promise<AdminTokens> {
  const { path, issuer, pendingRevocations, catchUp, peers, logger } = deps;
  const warning = `The token in ${path} had been replaced, so the file has a new one.`;
  let ownToken = deps.token;

  /** If the log cannot be read, the token stays valid: that is when the operator needs it most. */
  async function isRevoked(token: string): Promise<boolean> {
    if (pendingRevocations.has(revocationKeyOf(token))) return true;
    return (
      (await readRevocationFact(issuer.notaryState, revocationKeyOf(token)).catch(
        fallbackIf(isAttestryError, undefined),
      )) !== undefined
    );
  }

  async function replaceIfRevoked(): Promise<boolean> {
    if (!(await isRevoked(ownToken))) return false;
    ownToken = await writeAdminToken(path);
    return true;
  }

  const warnings = (await replaceIfRevoked()) ? [warning] : [];
  peers?.publish(peerTopic, () => hashSecret(ownToken));
  peers?.onHeartbeat(async () => (await replaceIfRevoked()) && logger.warn(warning));
  return {
    warnings,
    async accepts(token) {
      // A load balancer may send a request with one notary's token to any other notary.
      if (!createSecretMatcher(ownToken)(token) && peers?.readPublished(peerTopic).includes(hashSecret(token)) !== true)
        return false;
      if (peers === undefined) return true;
      await catchUp().catch(() => {}); // harmless: tried again
      return !(await isRevoked(token));
    },
  };
}
