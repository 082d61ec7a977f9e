/** A member's own certificate authorities and what they issue (RFC 5280), with P-256 keys, as Fabric's programs take them. */
import { createPublicKey, generateKeyPairSync, type KeyObject, randomBytes, sign, X509Certificate } from "node:crypto";
import { encodeBase64 } from "@attestry/core";
import {
  DerReader,
  derBits,
  derCertificateTime,
  derContext,
  derElement,
  derInteger,
  derOctets,
  derOid,
  derSequence,
  derSet,
  derText,
  derTrue,
  digestOf,
} from "@attestry/core/timestamp";

export interface Issued {
  /** PEM */
  readonly certificate: string;
  readonly key: KeyObject;
  /** DER of the subject's name. */
  readonly name: Uint8Array;
}

export interface Subject {
  readonly organisation: string;
  readonly name: string;
  /** Fabric tells peers, orderers, clients and administrators apart by it. */
  readonly unit?: string;
  /** Host names, for TLS. */
  readonly hosts?: readonly string[];
}

const years = 10;

const algorithm = derSequence(derOid("1.2.840.10045.4.3.2")); // ecdsa-with-SHA256

const authorityKeyId = (key: KeyObject): Uint8Array =>
  extension("2.5.29.35", derSequence(derElement(0x80, keyId(key))));

/**
 * @param by the authority; without it the certificate is an authority's own
 * @param before the one that it renews. The key and the start date are kept: Fabric checks each chain as of the start
 *   date of its last certificate, and the old ones are in use for a while yet.
 */
export function issueCertificate(
  { organisation, name, unit, hosts }: Subject,
  by?: Issued,
  before?: Omit<Issued, "name">,
): Issued {
  const key = before?.key ?? generateKeyPairSync("ec", { namedCurve: "P-256" }).privateKey;
  const signer = by?.key ?? key;
  const subject = encodeName({ O: organisation, ...(unit !== undefined && { OU: unit }), CN: name });
  const now = Math.floor(Date.now() / 1000) - 300; // clocks differ
  const from = before === undefined ? now : new X509Certificate(before.certificate).validFromDate.getTime() / 1000;
  const isAuthority = by === undefined;
  const use = isAuthority ? derBits(Uint8Array.of(0x06), 1) : derBits(Uint8Array.of(0x80), 7);
  const extensions = [
    extension("2.5.29.15", use, true), // keyUsage: certificates and revocation lists, or digital signatures
    ...(isAuthority ? [extension("2.5.29.19", derSequence(derTrue), true)] : []), // basicConstraints
    ...(hosts === undefined ? [] : forTls(hosts)),
    extension("2.5.29.14", derOctets(keyId(key))), // subjectKeyIdentifier
    authorityKeyId(signer),
  ];
  const content = derSequence(
    derContext(0, derInteger(2)), // version 3
    derInteger(randomBytes(16)),
    algorithm,
    by?.name ?? subject,
    derSequence(derCertificateTime(from), derCertificateTime(now + years * 365 * 86_400)),
    subject,
    spkiOf(key),
    derContext(3, derSequence(...extensions)),
  );
  return { certificate: signedPem("CERTIFICATE", content, signer), key, name: subject };
}

/** A revocation list (RFC 5280 §5) with these certificates. All is PEM. */
export function revokeCertificates(certificates: readonly string[], by: Issued): string {
  const now = derCertificateTime(Math.floor(Date.now() / 1000));
  const serials = certificates.map((one) => Buffer.from(new X509Certificate(one).serialNumber, "hex"));
  const content = derSequence(
    derInteger(1), // version 2
    algorithm,
    by.name,
    now,
    derCertificateTime(expiryOf(by.certificate) / 1000),
    derSequence(...serials.map((serial) => derSequence(derInteger(serial), now))),
    derContext(0, derSequence(authorityKeyId(by.key), extension("2.5.29.20", derInteger(Date.now())))), // cRLNumber
  );
  return signedPem("X509 CRL", content, by.key);
}

/** Milliseconds since 1970. */
export const expiryOf = (certificate: string): number => new X509Certificate(certificate).validToDate.getTime();

/** Of two certificates, in PEM or DER. */
export function hasSameKey(one: string | Uint8Array, other: string): boolean {
  return new X509Certificate(one).publicKey.equals(new X509Certificate(other).publicKey);
}

export function isIssuedBy(certificate: X509Certificate, authority: X509Certificate, unit?: string): boolean {
  const hasUnit = unit === undefined || certificate.subject.split("\n").includes(`OU=${unit}`);
  return hasUnit && certificate.checkIssued(authority) && certificate.verify(authority.publicKey);
}

function forTls(hosts: readonly string[]): Uint8Array[] {
  const both = derSequence(derOid("1.3.6.1.5.5.7.3.1"), derOid("1.3.6.1.5.5.7.3.2")); // orderers are clients of each other
  const names = hosts.map((host) => derElement(0x82, Buffer.from(host)));
  return [extension("2.5.29.37", both), extension("2.5.29.17", derSequence(...names))];
}

const types = { O: "2.5.4.10", OU: "2.5.4.11", CN: "2.5.4.3" } as const;

export function encodeName(parts: Readonly<Record<string, string>>): Uint8Array {
  const part = ([type, text]: [string, string]) =>
    derSet(derSequence(derOid(types[type as keyof typeof types]), derText(text)));
  return derSequence(...Object.entries(parts).map(part));
}

function extension(id: string, value: Uint8Array, critical = false): Uint8Array {
  return derSequence(derOid(id), critical ? derTrue : new Uint8Array(), derOctets(value));
}

function spkiOf(key: KeyObject): Uint8Array {
  return createPublicKey(key).export({ type: "spki", format: "der" });
}

// RFC 7093 §2, method 1
function keyId(key: KeyObject): Uint8Array {
  return digestOf("SHA-256", spkiOf(key).subarray(-65)).subarray(0, 20);
}

/** Fabric rewrites certificates whose signature has a high s, which changes their bytes. */
export function signLow(data: Uint8Array, key: KeyObject): Uint8Array {
  for (;;) {
    const signature = new Uint8Array(sign("sha256", data, key));
    const parts = new DerReader(signature).inside();
    parts.unsigned();
    const s = parts.unsigned();
    // Half the order begins with 7fffffff: what is below that is surely lower.
    if (s.length < 32 || (s[0] ?? 0) < 0x7f) return signature;
  }
}

function signedPem(label: string, content: Uint8Array, key: KeyObject): string {
  const der = derSequence(content, algorithm, derBits(signLow(content, key)));
  const lines = encodeBase64(der).match(/.{1,64}/g) ?? [];
  return [`-----BEGIN ${label}-----`, ...lines, `-----END ${label}-----`, ""].join("\n");
}
