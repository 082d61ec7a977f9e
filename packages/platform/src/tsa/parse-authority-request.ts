/** Parses requests to the authority (RFC 3161 §2.4.1); each refusal has its failure code of §2.4.2. */
import { AttestryError, isAttestryError } from "@attestry/core";
import { checkDer, DerReader, parseImprint, type TimeStampFailure, tag } from "@attestry/core/timestamp";

export interface AuthorityRequest {
  /** The request's MessageImprint, unchanged, since the token must repeat it. */
  readonly imprint: Uint8Array;
  /** Object identifier of the requested policy. */
  readonly policy: string | undefined;
  /** The request's nonce as an encoded INTEGER, unchanged. */
  readonly nonce: Uint8Array | undefined;
  readonly certReq: boolean;
}

/** @throws errors that `failureOf` maps */
export function parseAuthorityRequest(der: Uint8Array): AuthorityRequest {
  checkDer(der);
  const outer = new DerReader(der);
  const reader = outer.inside();
  outer.end();
  if (reader.smallUnsigned() !== 1) throw createRefusalError("badRequest", "Only requests of version 1 are supported.");
  const imprint = reader.element(tag.sequence);
  const policy = reader.peek() === tag.oid ? reader.oid() : undefined;
  const nonce = reader.optional(tag.integer)?.whole;
  const certReq = reader.peek() === tag.boolean && reader.boolean(); // some clients encode the default, which is harmless
  const hasExtensions = reader.optional(0xa0) !== undefined;
  reader.end();
  parseImprint(new DerReader(imprint.value));
  if (hasExtensions) throw createRefusalError("unacceptedExtension", "Requests with extensions are not supported.");
  return { imprint: imprint.whole, policy, nonce, certReq };
}

export function createRefusalError(failure: TimeStampFailure, message: string): AttestryError {
  return new AttestryError("POLICY_TIME_STAMP", message, { data: { failure } });
}

/** The failure code for an error. */
export function failureOf(error: unknown): TimeStampFailure {
  if (!isAttestryError(error)) return "systemFailure";
  if (error.code === "POLICY_TIME_STAMP") return error.data["failure"] as TimeStampFailure;
  if (error.code === "VERIFY_TIME_STAMP") return "badAlg"; // the imprint's digest is weak or unknown
  return error.code.startsWith("MALFORMED_") ? "badDataFormat" : "systemFailure";
}
