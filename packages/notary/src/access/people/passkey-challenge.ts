/**
 * Proof that a browser has a passkey (Web Authentication Level 3, §7.2). The challenge is not stored: the notary signs
 * it, so any notary of the log can check the response. It works in one browser, for ten minutes.
 */

import { AttestryError, isAttestryError } from "@attestry/core";
import { signInHash } from "@attestry/core/internal/staff-client";
import { checkApprovals, type RegisterParty, readApproval, type WrittenApproval } from "@attestry/core/register";
import type { TArray, TString } from "typebox";
import { Type } from "typebox";
import type { NotaryIssuer } from "../notary-issuer.ts";
import { hashSecret } from "../secrets.ts";

export interface ChallengeResponse {
  readonly challenge: string;
  /**
   * There are two signatures if the browser does not know which of the keys that fit the signature is the passkey's.
   */
  readonly signatures: readonly WrittenApproval[];
}

const stringSchema = (maxLength: number): TString => Type.String({ maxLength });
const signatureSchema = Type.Object(
  {
    key: stringSchema(256),
    signature: stringSchema(256),
    authenticator: stringSchema(2048),
    client: stringSchema(5500),
  },
  { additionalProperties: false },
);

/** The schema properties of a `ChallengeResponse` with at most `maxItems` signatures. */
export function challengeResponseProperties(maxItems: number): {
  challenge: TString;
  signatures: TArray<typeof signatureSchema>;
} {
  return { challenge: stringSchema(200), signatures: Type.Array(signatureSchema, { minItems: 1, maxItems }) };
}

export interface PasskeyChallenges {
  /** @param browserSecret a new secret, in a cookie that must return with the response */
  create(browserSecret: string): Promise<string>;
  /** The keys that have signed on that page, after verifying their user. @throws POLICY_SIGN_IN */
  check(response: ChallengeResponse, browserSecret: string, passkeyOrigin: string): Promise<RegisterParty[]>;
}

const ttlSeconds = 10 * 60;

/** @param now whole seconds of Unix time */
export function createChallenges(
  issuer: Pick<NotaryIssuer, "seal" | "isSealed">,
  now: () => number,
): PasskeyChallenges {
  return {
    async create(browserSecret) {
      const expiresAt = String(now() + ttlSeconds);
      return `${expiresAt}.${await issuer.seal(["challenge", hashSecret(browserSecret), expiresAt])}`;
    },
    async check({ challenge, signatures }, browserSecret, passkeyOrigin) {
      const [expiresAt = "", seal] = challenge.split(".");
      if (!(await issuer.isSealed(["challenge", hashSecret(browserSecret), expiresAt], seal)))
        throw signInError("the challenge is not this browser's");
      if (now() >= Number(expiresAt)) throw signInError("the challenge has expired");
      try {
        const approvals = signatures.map(readApproval);
        if (approvals.every(({ kind }) => kind === "passkey"))
          return await checkApprovals(signInHash(challenge), approvals, passkeyOrigin);
      } catch (error) {
        if (!isAttestryError(error)) throw error;
      }
      throw signInError(`no passkey has signed the challenge at ${passkeyOrigin}`);
    },
  };
}

function signInError(reason: string): AttestryError {
  return new AttestryError("POLICY_SIGN_IN", undefined, { data: { why: reason } });
}
