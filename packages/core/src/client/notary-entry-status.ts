/** What a notary knows about an entry beyond its proof, and whether the entry's issuer is still enrolled. */
import { encodeBase64Url } from "../bytes.ts";
import { sha256 } from "../crypto/index.ts";
import type { ProofFile } from "../statement/proof-file.ts";
import type { PostRegistrationOption, VerifyOptions } from "../verify/verify-options.ts";
import type { EnrolledIssuer, LogGap } from "./api-types.ts";
import type { IssuersBasis, ResponseBasis } from "./unsigned-answers.ts";

/**
 * The result of contacting the notary. `another_log`: the proof is of a log that the notary does not serve. `behind`:
 * the notary may lack entries that concern the answer.
 */
export type NotaryContact = "reached" | "unreachable" | "behind" | "another_log" | "other_keys" | "not_asked";

/** Since when (ISO 8601) and why an issuer is revoked. The reason is the one that the administrator gave. */
export interface Withdrawal {
  readonly at: string;
  readonly reason: string;
}

export interface NotaryEntryStatus {
  readonly contact: NotaryContact;
  /** Why the notary could not answer some queries, as a sentence. */
  readonly failureReason?: string | undefined;
  /** The notary's current proof of the entry. */
  readonly proof?: Uint8Array | undefined;
  /** The later statements and the status proof, as options for `verify`. */
  readonly laterOptions?: Pick<VerifyOptions, PostRegistrationOption> | undefined;
  /** Another log's proof of the same statement. */
  readonly successorProof?: Uint8Array | undefined;
  /** Index of the proven entry, if the notary has no entry or a different one at that index. */
  readonly lostIndex?: number | undefined;
  /** The newest gap in the notary's log, if the entry is from before it. */
  readonly gap?: LogGap | undefined;
  readonly issuerRevocation?: Withdrawal | undefined;
  /** What vouches for the list of revoked issuers from which `issuerRevocation` was taken. */
  readonly issuersBasis?: IssuersBasis | undefined;
}

export const signedResponseBasis: ResponseBasis = { issuersBasis: "notary" };

type Enrollment = Pick<EnrolledIssuer, "thumbprint" | "revokedAt" | "reason">;

/** Whether the notary has withdrawn the enrollment of the issuer's key, or of a certificate in its chain. */
export function findRevocation(
  { statement, evidence }: ProofFile,
  issuers: readonly Enrollment[],
): Withdrawal | undefined {
  const signerThumbprints = [statement.key.thumbprint, ...(evidence.chain ?? []).map(sha256)].map(encodeBase64Url);
  const revokedIssuer = issuers.find(
    ({ revokedAt, thumbprint }) => revokedAt !== undefined && signerThumbprints.includes(thumbprint),
  );
  return revokedIssuer?.revokedAt === undefined
    ? undefined
    : { at: revokedIssuer.revokedAt, reason: revokedIssuer.reason ?? "" };
}

/** What the notary would answer about a proof that it has just made, which carries its later statements. */
export function statusFromLocalIssuers(proof: ProofFile, issuers: readonly Enrollment[]): NotaryEntryStatus {
  const base = { ...signedResponseBasis, issuerRevocation: findRevocation(proof, issuers) };
  if (proof.evidence.laterUnknown !== undefined) return { ...base, contact: "behind" };
  return { ...base, contact: "reached", laterOptions: { askedForLater: "the log itself" } };
}
