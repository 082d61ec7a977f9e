/**
 * `@attestry/core/certificates`: writes certificates and revocation lists (RFC 5280) for authorities with P-256 keys.
 * The caller signs, since a key may be in a hardware module, or its signatures may need a particular form.
 */
import { encodeBase64, encodeUtf8 } from "../bytes.ts";
import { sha256 } from "../crypto/index.ts";
import { DerReader, tag } from "./der.ts";
import {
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
} from "./der-writer.ts";

/** RFC 4519 §2, in the order in which they are written. */
const attributeOids = { C: "2.5.4.6", L: "2.5.4.7", O: "2.5.4.10", OU: "2.5.4.11", CN: "2.5.4.3" } as const;

/** RFC 5280 §4.2.1.3: the number of each bit. */
const usageBits = { digitalSignature: 0, keyCertSign: 5, cRLSign: 6 } as const;

/** RFC 5280 §4.2.1.12 */
const purposeIds = {
  serverAuth: "1.3.6.1.5.5.7.3.1",
  clientAuth: "1.3.6.1.5.5.7.3.2",
  timeStamping: "1.3.6.1.5.5.7.3.8",
} as const;

const signatureAlgorithm = derSequence(derOid("1.2.840.10045.4.3.2")); // ecdsa-with-SHA256

export type Name = Readonly<Partial<Record<"C" | "L" | "O" | "OU" | "CN", string | undefined>>>;

/** An issuer or a subject. */
export interface CertificateParty {
  readonly name: Name;
  /** SubjectPublicKeyInfo, DER. */
  readonly spki: Uint8Array;
}

export interface CertificateFields {
  readonly issuer: CertificateParty;
  readonly subject: CertificateParty;
  /** Whole seconds of Unix time, both included. */
  readonly notBefore: number;
  readonly notAfter: number;
  /** Makes it a CA certificate. `pathLength` is how many authorities may be below; default: any number. */
  readonly authority?: { readonly pathLength?: number };
  readonly usage?: readonly ("digitalSignature" | "keyCertSign" | "cRLSign")[];
  readonly purposes?: readonly ("serverAuth" | "clientAuth" | "timeStamping")[];
  /** Host names as text, IP addresses as bytes. */
  readonly hosts?: readonly (string | Uint8Array)[];
  /** Whether to include the key identifiers of RFC 5280 §4.2.1.1 and §4.2.1.2. Default: true. */
  readonly keyIds?: boolean;
  /** Other extensions, none of them critical: DER by object identifier. */
  readonly extensions?: Readonly<Record<string, Uint8Array>>;
}

/** The part of a certificate that is signed (RFC 5280 §4.1), with a random serial number. */
export function encodeCertificateContent(fields: CertificateFields): Uint8Array {
  const { issuer, subject, notBefore, notAfter } = fields;
  return derSequence(
    derContext(0, derInteger(2)), // version 3
    derInteger(crypto.getRandomValues(new Uint8Array(16))),
    signatureAlgorithm,
    encodeName(issuer.name),
    derSequence(derCertificateTime(notBefore), derCertificateTime(notAfter)),
    encodeName(subject.name),
    subject.spki,
    derContext(3, derSequence(...encodeExtensions(fields))),
  );
}

export interface RevocationFields {
  readonly issuer: CertificateParty;
  /** The serial numbers of the revoked certificates, big-endian. */
  readonly serials: readonly Uint8Array[];
  /** Greater than that of the issuer's earlier lists. */
  readonly number: number;
  /** Whole seconds of Unix time. The certificates are revoked as of `thisUpdate`. */
  readonly thisUpdate: number;
  readonly nextUpdate: number;
}

/** The part of a revocation list that is signed (RFC 5280 §5.1). */
export function encodeRevocationContent({ issuer, serials, number, ...times }: RevocationFields): Uint8Array {
  const thisUpdateDer = derCertificateTime(times.thisUpdate);
  const entries = serials.map((serial) => derSequence(derInteger(serial), thisUpdateDer));
  return derSequence(
    derInteger(1), // version 2
    signatureAlgorithm,
    encodeName(issuer.name),
    thisUpdateDer,
    derCertificateTime(times.nextUpdate),
    entries.length === 0 ? new Uint8Array() : derSequence(...entries), // §5.1.2.6
    derContext(0, derSequence(encodeAuthorityKeyId(issuer), encodeExtension("2.5.29.20", derInteger(number)))), // cRLNumber
  );
}

/** The whole certificate or list, DER. @param signature of the content: ECDSA with SHA-256, DER */
export function attachSignature(content: Uint8Array, signature: Uint8Array): Uint8Array {
  return derSequence(content, signatureAlgorithm, derBits(signature));
}

/** RFC 7468 §5, §6 */
export function encodePem(label: "CERTIFICATE" | "X509 CRL", der: Uint8Array): string {
  const lines = encodeBase64(der).match(/.{1,64}/g) ?? [];
  return [`-----BEGIN ${label}-----`, ...lines, `-----END ${label}-----`, ""].join("\n");
}

function encodeName(name: Name): Uint8Array {
  const parts = Object.entries(attributeOids).flatMap(([type, id]) => {
    const text = name[type as keyof Name];
    if (text === undefined) return [];
    const value = type === "C" ? derElement(0x13, encodeUtf8(text)) : derText(text); // a country is a PrintableString
    return [derSet(derSequence(derOid(id), value))];
  });
  return derSequence(...parts);
}

function encodeExtensions(fields: CertificateFields): Uint8Array[] {
  const { issuer, subject, authority, usage, purposes, hosts, keyIds = true, extensions = {} } = fields;
  const encodedExtensions = Object.entries(extensions).map(([id, value]) => encodeExtension(id, value));
  if (authority !== undefined) {
    const limit = authority.pathLength === undefined ? [] : [derInteger(authority.pathLength)];
    encodedExtensions.push(encodeExtension("2.5.29.19", derSequence(derTrue, ...limit), true)); // basicConstraints
  }
  if (usage !== undefined) {
    const bits = usage.map((name) => usageBits[name]);
    const byte = bits.reduce<number>((sum, bit) => sum | (0x80 >> bit), 0);
    encodedExtensions.push(encodeExtension("2.5.29.15", derBits(Uint8Array.of(byte), 7 - Math.max(...bits)), true)); // keyUsage
  }
  if (purposes !== undefined) {
    const ids = purposes.map((purpose) => derOid(purposeIds[purpose]));
    // extendedKeyUsage. RFC 3161 §2.3 requires it to be critical for time stamps.
    encodedExtensions.push(encodeExtension("2.5.29.37", derSequence(...ids), purposes.includes("timeStamping")));
  }
  if (hosts !== undefined) {
    const names = hosts.map((host) =>
      typeof host === "string" ? derElement(0x82, encodeUtf8(host)) : derElement(0x87, host),
    );
    encodedExtensions.push(encodeExtension("2.5.29.17", derSequence(...names))); // subjectAltName
  }
  if (keyIds)
    encodedExtensions.push(encodeExtension("2.5.29.14", derOctets(keyIdOf(subject))), encodeAuthorityKeyId(issuer));
  return encodedExtensions;
}

function encodeExtension(id: string, value: Uint8Array, isCritical = false): Uint8Array {
  return derSequence(derOid(id), isCritical ? derTrue : new Uint8Array(), derOctets(value));
}

function encodeAuthorityKeyId(issuer: CertificateParty): Uint8Array {
  return encodeExtension("2.5.29.35", derSequence(derElement(0x80, keyIdOf(issuer))));
}

// RFC 7093 §2, method 1
function keyIdOf({ spki }: CertificateParty): Uint8Array {
  const reader = new DerReader(spki).inside();
  reader.element(tag.sequence); // the algorithm
  return sha256(reader.octetAlignedBits()).subarray(0, 20);
}
