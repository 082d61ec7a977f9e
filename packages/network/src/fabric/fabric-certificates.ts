/**
 * A member's own certificate authorities and the certificates that they issue (RFC 5280), with P-256 keys, in the form
 * that Fabric's programs accept.
 */
import { createPublicKey, generateKeyPairSync, type KeyObject, sign, X509Certificate } from "node:crypto";
import {
  attachSignature,
  type CertificateParty,
  encodeCertificateContent,
  encodePem,
  encodeRevocationContent,
  type Name,
} from "@attestry/core/certificates";
import { secondsPerDay } from "@attestry/core/internal/units";
import { DerReader } from "@attestry/core/timestamp";

export interface IssuedCertificate {
  /** The certificate, in PEM. */
  readonly certificate: string;
  readonly key: KeyObject;
  readonly name: Name;
}

export interface CertificateSubject {
  readonly organisation: string;
  readonly name: string;
  /** The organizational unit (OU), by which Fabric distinguishes peers, orderers, clients and administrators. */
  readonly unit?: string;
  /** Host names, for TLS. */
  readonly hosts?: readonly string[];
}

const validityYears = 10;

/**
 * @param authority The issuer; without it the certificate is self-signed.
 * @param previous The certificate to renew. Its key and start date are reused, because Fabric checks each chain as of
 * the start date of its last certificate, and the old certificates stay in use for a while.
 */
export function issueCertificate(
  { organisation, name, unit, hosts }: CertificateSubject,
  authority?: IssuedCertificate,
  previous?: Omit<IssuedCertificate, "name">,
): IssuedCertificate {
  const key = previous?.key ?? generateKeyPairSync("ec", { namedCurve: "P-256" }).privateKey;
  const subject = { name: { O: organisation, OU: unit, CN: name }, key };
  const issuer = authority ?? subject;
  const now = Math.floor(Date.now() / 1000) - 300; // allows for clock skew
  const notBefore =
    previous === undefined ? now : new X509Certificate(previous.certificate).validFromDate.getTime() / 1000;
  const content = encodeCertificateContent({
    issuer: partyOf(issuer),
    subject: partyOf(subject),
    notBefore,
    notAfter: now + validityYears * 365 * secondsPerDay,
    ...(authority === undefined
      ? { authority: {}, usage: ["keyCertSign", "cRLSign"] }
      : { usage: ["digitalSignature"] }),
    // TLS certificates also allow client authentication, since orderers connect to each other.
    ...(hosts !== undefined && { hosts, purposes: ["serverAuth", "clientAuth"] }),
  });
  return {
    ...subject,
    certificate: encodePem("CERTIFICATE", attachSignature(content, signWithLowS(content, issuer.key))),
  };
}

/** A revocation list (RFC 5280 §5) with these certificates. Arguments and result are in PEM. */
export function revokeCertificates(certificates: readonly string[], authority: IssuedCertificate): string {
  const content = encodeRevocationContent({
    issuer: partyOf(authority),
    serials: certificates.map((certificate) => Buffer.from(new X509Certificate(certificate).serialNumber, "hex")),
    number: Date.now(),
    thisUpdate: Math.floor(Date.now() / 1000),
    nextUpdate: expiryOf(authority.certificate) / 1000,
  });
  return encodePem("X509 CRL", attachSignature(content, signWithLowS(content, authority.key)));
}

/** When the certificate expires, in milliseconds since 1970. */
export const expiryOf = (certificate: string): number => new X509Certificate(certificate).validToDate.getTime();

/** Whether two certificates, in PEM or DER, have the same key. */
export function hasSameKey(a: string | Uint8Array, b: string): boolean {
  return new X509Certificate(a).publicKey.equals(new X509Certificate(b).publicKey);
}

export function isIssuedBy(certificate: X509Certificate, authority: X509Certificate, unit?: string): boolean {
  const hasUnit = unit === undefined || certificate.subject.split("\n").includes(`OU=${unit}`);
  return hasUnit && certificate.checkIssued(authority) && certificate.verify(authority.publicKey);
}

function partyOf({ name, key }: Omit<IssuedCertificate, "certificate">): CertificateParty {
  return { name, spki: createPublicKey(key).export({ type: "spki", format: "der" }) };
}

/** Makes an ECDSA signature with a low s. Fabric rewrites certificates with a high s, which changes their bytes. */
export function signWithLowS(data: Uint8Array, key: KeyObject): Uint8Array {
  for (;;) {
    const signature = new Uint8Array(sign("sha256", data, key));
    const reader = new DerReader(signature).inside();
    reader.unsigned();
    const s = reader.unsigned();
    // Half the curve's order begins with 7fffffff, so an s that is shorter or has a smaller first byte is certainly
    // low.
    if (s.length < 32 || (s[0] ?? 0) < 0x7f) return signature;
  }
}
