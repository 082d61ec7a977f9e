/**
 * A member's certificate authority and the certificates that it issues (RFC 5280), with the roles that Corda requires.
 */
import {
  createPrivateKey,
  createPublicKey,
  generateKeyPairSync,
  type KeyObject,
  sign,
  X509Certificate,
} from "node:crypto";
import { encodeBase64 } from "@attestry/core";
import {
  attachSignature,
  type CertificateFields,
  type CertificateParty,
  encodeCertificateContent,
} from "@attestry/core/certificates";
import { secondsPerDay } from "@attestry/core/internal/units";
import { derInteger } from "@attestry/core/timestamp";

/** DER in base64; the key as PKCS #8. */
export interface Credential {
  readonly key: string;
  readonly certificate: string;
}

export interface CordaAuthority extends Credential {
  readonly member: string;
}

/**
 * `role` is Corda's `CertRole`. A node stores the signed network parameters permanently, so the certificate that signs
 * them is long-lived.
 */
const certificateProfiles = {
  authority: { role: undefined, years: 50 },
  identity: { role: 6, years: 10 },
  tls: { role: 5, years: 10 },
  parameters: { role: 8, years: 50 },
  bridge: { role: undefined, years: 10 },
} as const;

export type CertificateUse = Exclude<keyof typeof certificateProfiles, "authority">;

export const privateKeyOf = ({ key }: Credential): KeyObject =>
  createPrivateKey({ key: Buffer.from(key, "base64"), format: "der", type: "pkcs8" });

export const parseCertificate = (base64: string): X509Certificate => new X509Certificate(Buffer.from(base64, "base64"));

export function createAuthority(member: string): CordaAuthority {
  const key = generateKey("authority");
  return { member, ...createCredential("authority", member, key, member, key) };
}

/** @param previous The credential to renew; its key is reused. */
export function issueCredential(
  authority: CordaAuthority,
  node: string,
  use: CertificateUse,
  previous?: Credential,
): Credential {
  return createCredential(
    use,
    node,
    previous === undefined ? generateKey(use) : privateKeyOf(previous),
    authority.member,
    privateKeyOf(authority),
  );
}

function generateKey(use: keyof typeof certificateProfiles): KeyObject {
  return (use === "identity" ? generateKeyPairSync("ed25519") : generateKeyPairSync("ec", { namedCurve: "P-256" }))
    .privateKey;
}

function createCredential(
  use: keyof typeof certificateProfiles,
  name: string,
  key: KeyObject,
  member: string,
  signer: KeyObject,
): Credential {
  const now = Math.floor(Date.now() / 1000) - 300; // allows for clock skew
  const issuer = partyOf(`${member} authority`, signer);
  const content = encodeCertificateContent({
    issuer,
    subject: use === "authority" ? issuer : partyOf(name, key),
    notBefore: now,
    notAfter: now + certificateProfiles[use].years * 365 * secondsPerDay,
    keyIds: false,
    ...extensionsOf(use, name),
  });
  const certificate = attachSignature(content, sign("sha256", content, signer));
  return { key: encodeBase64(key.export({ type: "pkcs8", format: "der" })), certificate: encodeBase64(certificate) };
}

function extensionsOf(
  use: keyof typeof certificateProfiles,
  name: string,
): Pick<CertificateFields, "authority" | "extensions" | "hosts"> {
  if (use === "authority") return { authority: {} };
  const { role } = certificateProfiles[use];
  if (role !== undefined) return { extensions: { "1.3.6.1.4.1.50530.1.1": derInteger(role) } };
  return { hosts: [name, "localhost", Uint8Array.of(127, 0, 0, 1)] };
}

/** Corda requires a location. A plan has none, and "ZZ" is the code for an unknown country. */
export const legalNameOf = (name: string): string => `O=${name}, L=Attestry, C=ZZ`;

function partyOf(organisation: string, key: KeyObject): CertificateParty {
  const spki = createPublicKey(key).export({ type: "spki", format: "der" });
  return { name: { C: "ZZ", L: "Attestry", O: organisation }, spki };
}
