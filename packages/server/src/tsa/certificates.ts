/** Certificates for a new authority (RFC 5280 §4, RFC 3161 §2.3): a root of its own, and the authority's under it. */
import { AttestryError, type PublicKey, type Signer } from "@attestry/core";
import {
  attachSignature,
  type CertificateFields,
  encodeCertificateContent,
  type Party,
} from "@attestry/core/certificates";
import { derBits, derOid, derSequence } from "@attestry/core/timestamp";
import { encodeEcdsaSignature } from "./authority.ts";

export interface AuthorityCertificateOptions {
  /** ES256; signs the two certificates and nothing later, so its key need not be stored. */
  readonly root: Signer;
  /** ES256, the authority's key. */
  readonly authority: PublicKey;
  /** The operator's name, such as the log's origin; at most 48 characters. */
  readonly name: string;
  /** Validity of both certificates: whole seconds of Unix time, both included. */
  readonly notBefore: number;
  readonly notAfter: number;
}

/** DER. Clients trust `root`; `leaf` is the authority's, and both are its chain. */
export interface AuthorityCertificates {
  readonly root: Uint8Array;
  readonly leaf: Uint8Array;
}

/** @throws MALFORMED_KEY when a key is not P-256, USAGE when the name is empty or too long */
export async function createAuthorityCertificates(
  options: AuthorityCertificateOptions,
): Promise<AuthorityCertificates> {
  const { root, authority, name, notBefore, notAfter } = options;
  if (root.publicKey.algorithm !== "ES256" || authority.algorithm !== "ES256")
    throw new AttestryError("MALFORMED_KEY", "A time stamp authority's keys are P-256 keys.");
  if (name === "" || name.length > 48) throw new AttestryError("USAGE", "An authority's name has 1 to 48 characters."); // RFC 5280 §A.1: ub-common-name is 64
  const issuer = partyOf(`${name} time root`, root.publicKey);
  const issue = async (fields: Omit<CertificateFields, "issuer" | "notBefore" | "notAfter">): Promise<Uint8Array> => {
    const content = encodeCertificateContent({ ...fields, issuer, notBefore, notAfter });
    return attachSignature(content, encodeEcdsaSignature(await root.sign(content)));
  };
  const subject = partyOf(`${name} time stamps`, authority);
  return {
    root: await issue({ subject: issuer, authority: { pathLength: 0 }, usage: ["keyCertSign"] }),
    leaf: await issue({ subject, usage: ["digitalSignature"], purposes: ["timeStamping"] }),
  };
}

function partyOf(commonName: string, { bytes }: PublicKey): Party {
  // RFC 5480 §2: id-ecPublicKey on secp256r1
  const algorithm = derSequence(derOid("1.2.840.10045.2.1"), derOid("1.2.840.10045.3.1.7"));
  return { name: { CN: commonName }, spki: derSequence(algorithm, derBits(bytes)) };
}
