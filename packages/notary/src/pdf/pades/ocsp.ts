/** Requests for a certificate's status, and the check of their answers (RFC 6960, as profiled by RFC 5019). */
import { AttestryError, equalBytes } from "@attestry/core";
import {
  checkSigned,
  checkUsable,
  findExtension,
  isCurrent,
  isSignedWith,
  parseSignatureScheme,
  parseTime,
} from "@attestry/core/revocation";
import {
  type Certificate,
  DerReader,
  derNull,
  derOctets,
  derOid,
  derSequence,
  digestOf,
  parseCertificate,
  tag,
} from "@attestry/core/timestamp";
import { serialOf } from "@attestry/platform/internal/tsa";

export interface CertificateStatus {
  readonly isRevoked: boolean;
  /** Seconds since the epoch. */
  readonly validUntil: number;
}

const ocspSigningOid = "1.3.6.1.5.5.7.3.9";
const noCheckOid = "1.3.6.1.5.5.7.48.1.5";
/** Seconds for which an answer without `nextUpdate` is used. */
const defaultTtlSeconds = 3600;

// §4.1.1
export function encodeStatusRequest(certificate: Certificate, issuer: Certificate): Uint8Array {
  const sha1 = derSequence(derOid("1.3.14.3.2.26"), derNull);
  return derSequence(
    derSequence(derSequence(derSequence(derSequence(sha1, ...encodeCertIdFields(certificate, issuer))))),
  );
}

/**
 * The fields of CertID after its algorithm. SHA-1 only identifies the issuer here, and many responders support no other
 * hash.
 */
function encodeCertIdFields(certificate: Certificate, issuer: Certificate): Uint8Array[] {
  const key = new DerReader(issuer.subjectKey.spki).inside();
  key.element(tag.sequence);
  const hashes = [issuer.raw.subject, key.octetAlignedBits()].map((bytes) => derOctets(digestOf("SHA-1", bytes)));
  return [...hashes, serialOf(certificate)];
}

/**
 * Parses and checks an OCSP response about the certificate (§3.2 and §4.2.1).
 * @param time seconds since the epoch
 * @throws MALFORMED_CERTIFICATE, VERIFY_CERTIFICATE
 */
export async function checkStatusResponse(
  der: Uint8Array,
  certificate: Certificate,
  issuer: Certificate,
  time: number,
): Promise<CertificateStatus> {
  const outer = new DerReader(der).inside();
  if (outer.element(0x0a).value[0] !== 0) throw createUnusableError("is a refusal");
  const content = outer.inside(0xa0).inside();
  if (content.oid() !== "1.3.6.1.5.5.7.48.1.1") throw createUnusableError("is of an unknown type");
  const basic = content.inside(tag.octetString).inside();
  const signed = basic.element(tag.sequence);
  await checkResponder(signed.whole, basic, issuer, time);
  const data = new DerReader(signed.value);
  data.optional(0xa0); // version
  data.element(); // responderID
  data.element(tag.generalizedTime); // producedAt
  const responses = data.inside();
  while (!responses.atEnd) {
    const singleResponse = responses.inside();
    const id = singleResponse.inside();
    id.element(tag.sequence);
    if (!encodeCertIdFields(certificate, issuer).every((field) => equalBytes(field, id.element().whole))) continue;
    const status = singleResponse.element().tag;
    if (status !== 0x80 && status !== 0xa1) throw createUnusableError("says that the certificate is unknown");
    const thisUpdate = parseTime(singleResponse.element());
    const validUntil =
      singleResponse.peek() === 0xa0
        ? parseTime(singleResponse.inside(0xa0).element())
        : thisUpdate + defaultTtlSeconds;
    if (!isCurrent(time, thisUpdate, validUntil)) throw createUnusableError("is not current");
    return { isRevoked: status === 0xa1, validUntil };
  }
  throw createUnusableError("is about another certificate");
}

/**
 * Checks that the response was signed by the issuer, or by a responder that the issuer has certified (§4.2.2.2).
 * @param rest a reader positioned after the signed part
 */
async function checkResponder(signed: Uint8Array, rest: DerReader, issuer: Certificate, time: number): Promise<void> {
  const scheme = parseSignatureScheme(rest.element(tag.sequence).whole);
  if (typeof scheme === "string") throw createUnusableError("has a weak or unknown signature algorithm");
  const signature = rest.octetAlignedBits();
  const isSignedBy = ({ subjectKey }: Certificate): Promise<boolean | undefined> =>
    isSignedWith(subjectKey, { signed, signature }, scheme);
  if (await isSignedBy(issuer)) return;
  const certificates = rest.atEnd ? rest : rest.inside(0xa0).inside();
  while (!certificates.atEnd) {
    const responder = parseCertificate(certificates.element().whole);
    if (!responder.extendedKeyUsage?.includes(ocspSigningOid) || !(await isSignedBy(responder))) continue;
    await checkSigned(responder, issuer);
    checkUsable(responder, time);
    if (findExtension(responder.raw.signed, noCheckOid) !== undefined) return;
    throw createUnusableError("is signed by a responder that needs revocation data itself");
  }
  throw createUnusableError("is not signed by the certificate's issuer");
}

function createUnusableError(problem: string): AttestryError {
  return new AttestryError("VERIFY_CERTIFICATE", `The OCSP answer ${problem}.`);
}
