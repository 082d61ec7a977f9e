/** A member's own authority and what it issues (RFC 5280), with the roles that Corda asks of certificates. */
import {
  createPrivateKey,
  createPublicKey,
  generateKeyPairSync,
  type KeyObject,
  randomBytes,
  sign,
  X509Certificate,
} from "node:crypto";
import { encodeBase64 } from "@attestry/core";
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
} from "@attestry/core/timestamp";

/** DER in base64; the key as PKCS #8. */
export interface Credential {
  readonly key: string;
  readonly certificate: string;
}

export interface Authority extends Credential {
  readonly member: string;
}

/**
 * `role` is Corda's `CertRole`. A node keeps the signed parameters in its database permanently, so their certificate is
 * long-lived.
 */
const uses = {
  authority: { role: undefined, years: 50 },
  identity: { role: 6, years: 10 },
  tls: { role: 5, years: 10 },
  parameters: { role: 8, years: 50 },
  bridge: { role: undefined, years: 10 },
} as const;

export type Use = Exclude<keyof typeof uses, "authority">;

export const privateKeyOf = ({ key }: Credential): KeyObject =>
  createPrivateKey({ key: Buffer.from(key, "base64"), format: "der", type: "pkcs8" });

export const parseCertificate = (base64: string): X509Certificate => new X509Certificate(Buffer.from(base64, "base64"));

export function makeAuthority(member: string): Authority {
  const key = newKey("authority");
  return { member, ...certify("authority", member, key, member, key) };
}

/** @param before keeps its key */
export function issue(by: Authority, node: string, use: Use, before?: Credential): Credential {
  return certify(use, node, before === undefined ? newKey(use) : privateKeyOf(before), by.member, privateKeyOf(by));
}

function newKey(use: keyof typeof uses): KeyObject {
  return (use === "identity" ? generateKeyPairSync("ed25519") : generateKeyPairSync("ec", { namedCurve: "P-256" }))
    .privateKey;
}

function certify(use: keyof typeof uses, name: string, key: KeyObject, member: string, signer: KeyObject): Credential {
  const now = Math.floor(Date.now() / 1000) - 300; // clocks differ
  const algorithm = derSequence(derOid("1.2.840.10045.4.3.2")); // ecdsa-with-SHA256
  const issuer = nameOf(`${member} authority`);
  const content = derSequence(
    derContext(0, derInteger(2)), // version 3
    derInteger(randomBytes(16)),
    algorithm,
    issuer,
    derSequence(derCertificateTime(now), derCertificateTime(now + uses[use].years * 365 * 86_400)),
    use === "authority" ? issuer : nameOf(name),
    createPublicKey(key).export({ type: "spki", format: "der" }),
    derContext(3, derSequence(...extensionsOf(use, name))),
  );
  const certificate = derSequence(content, algorithm, derBits(sign("sha256", content, signer)));
  return { key: encodeBase64(key.export({ type: "pkcs8", format: "der" })), certificate: encodeBase64(certificate) };
}

function extensionsOf(use: keyof typeof uses, name: string): Uint8Array[] {
  if (use === "authority") return [derSequence(derOid("2.5.29.19"), derTrue, derOctets(derSequence(derTrue)))]; // basicConstraints
  const { role } = uses[use];
  if (role !== undefined) return [derSequence(derOid("1.3.6.1.4.1.50530.1.1"), derOctets(derInteger(role)))];
  const hosts = [name, "localhost"].map((host) => derElement(0x82, Buffer.from(host)));
  const names = derSequence(...hosts, derElement(0x87, Uint8Array.of(127, 0, 0, 1)));
  return [derSequence(derOid("2.5.29.17"), derOctets(names))]; // subjectAltName
}

/** Corda requires a location. A plan has none, and "ZZ" is the code for an unknown country. */
export const legalName = (name: string): string => `O=${name}, L=Attestry, C=ZZ`;

function nameOf(organisation: string): Uint8Array {
  const part = (type: string, value: Uint8Array): Uint8Array => derSet(derSequence(derOid(type), value));
  const country = derElement(0x13, Buffer.from("ZZ")); // PrintableString
  return derSequence(
    part("2.5.4.6", country),
    part("2.5.4.7", derText("Attestry")),
    part("2.5.4.10", derText(organisation)),
  );
}
