/**
 * Certificates for a new authority (RFC 5280 §4, RFC 3161 §2.3): a self-signed root, and the authority's certificate,
 * which that root issues. This module also makes the root's revocation list.
 */
import { AttestryError, encodeUtf8, type PublicKey, type Signer } from "@attestry/core";
import {
  attachSignature,
  type CertificateFields,
  type CertificateParty,
  encodeCertificateContent,
  encodeRevocationContent,
} from "@attestry/core/certificates";
import { secondsPerDay } from "@attestry/core/internal/units";
import { type Certificate, derBits, derContext, derElement, derOid, derSequence } from "@attestry/core/timestamp";
import { encodeEcdsaSignature } from "./signed-data.ts";

export interface AuthorityCertificateOptions {
  /** The root's ES256 key. It signs the two certificates, and later the revocation lists. */
  readonly root: Signer;
  /** The authority's ES256 public key. */
  readonly authority: PublicKey;
  /** The operator's name, such as the log's origin; at most 48 characters. */
  readonly name: string;
  /** Validity of both certificates: whole seconds of Unix time, both included. */
  readonly notBefore: number;
  readonly notAfter: number;
  /** Where validators can fetch the revocation list; ASCII. */
  readonly crlUrl?: string | undefined;
}

/** The certificates, in DER. Clients trust `root`, and `leaf` is the authority's own. Together they are its chain. */
export interface AuthorityCertificates {
  readonly root: Uint8Array;
  readonly leaf: Uint8Array;
}

const rootFields: Partial<CertificateFields> = { authority: { pathLength: 0 }, usage: ["keyCertSign", "cRLSign"] };
/** Seconds for which a revocation list is valid. */
const crlTtlSeconds = 7 * secondsPerDay;

/** @throws MALFORMED_KEY when a key is not P-256, USAGE when the name is empty or too long */
export async function createAuthorityCertificates(
  options: AuthorityCertificateOptions,
): Promise<AuthorityCertificates> {
  const { root, authority, name, notBefore, notAfter, crlUrl } = options;
  if (root.publicKey.algorithm !== "ES256" || authority.algorithm !== "ES256")
    throw new AttestryError("MALFORMED_KEY", "A time stamp authority's keys are P-256 keys.");
  if (name === "" || name.length > 48) throw new AttestryError("USAGE", "An authority's name has 1 to 48 characters."); // RFC 5280 §A.1: ub-common-name is 64
  const issuer = toCertificateParty(`${name} time root`, root.publicKey);
  const subject = toCertificateParty(`${name} time stamps`, authority);
  const commonFields = { issuer, notBefore, notAfter };
  const extensions = crlUrl === undefined ? {} : { "2.5.29.31": encodeDistributionPoint(crlUrl) };
  const leaf = {
    ...commonFields,
    subject,
    usage: ["digitalSignature"],
    purposes: ["timeStamping"],
    extensions,
  } as const;
  return {
    root: await signContent(encodeCertificateContent({ ...commonFields, ...rootFields, subject: issuer }), root),
    leaf: await signContent(encodeCertificateContent(leaf), root),
  };
}

/**
 * Reissues the root's certificate with permission to sign revocation lists. Name, key and dates are unchanged, so every
 * stamp verifies under both the old and the new certificate.
 */
export function reissueRoot({ commonName = "", notBefore, notAfter }: Certificate, root: Signer): Promise<Uint8Array> {
  const issuer = toCertificateParty(commonName, root.publicKey);
  return signContent(encodeCertificateContent({ ...rootFields, issuer, subject: issuer, notBefore, notAfter }), root);
}

/**
 * The list is empty: the root has issued one certificate, and the root is replaced whenever that certificate is.
 * @param now whole seconds of Unix time
 */
export function createRevocationList({ commonName = "" }: Certificate, root: Signer, now: number): Promise<Uint8Array> {
  const issuer = toCertificateParty(commonName, root.publicKey);
  const times = { thisUpdate: now, nextUpdate: now + crlTtlSeconds };
  return signContent(encodeRevocationContent({ issuer, serials: [], number: now, ...times }), root);
}

/** A certificate or list with the signature of a P-256 key. */
export async function signContent(content: Uint8Array, root: Signer): Promise<Uint8Array> {
  return attachSignature(content, encodeEcdsaSignature(await root.sign(content)));
}

// RFC 5280 §4.2.1.13
function encodeDistributionPoint(address: string): Uint8Array {
  return derSequence(derSequence(derContext(0, derContext(0, derElement(0x86, encodeUtf8(address))))));
}

/** The issuer or subject with that name and P-256 key. */
export function toCertificateParty(commonName: string, { bytes }: PublicKey): CertificateParty {
  // RFC 5480 §2: id-ecPublicKey on secp256r1
  const algorithm = derSequence(derOid("1.2.840.10045.2.1"), derOid("1.2.840.10045.3.1.7"));
  return { name: { CN: commonName }, spki: derSequence(algorithm, derBits(bytes)) };
}
