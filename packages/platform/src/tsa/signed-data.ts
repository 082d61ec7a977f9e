/** Writes CMS signed data (RFC 5652 §5) with one signer, whom SigningCertificateV2 names (RFC 5035). */
import { type Algorithm, AttestryError, type Signer } from "@attestry/core";
import {
  type Certificate,
  compareElements,
  DerReader,
  derContext,
  derInteger,
  derNull,
  derOctets,
  derOid,
  derSequence,
  derSet,
  digestOf,
  encodeDigestAlgorithm,
} from "@attestry/core/timestamp";

/**
 * The content to sign: either its type and bytes, which are enclosed, or only the digest of detached data, computed
 * with the hash that `hashAlgorithmOf` returns for the signer.
 */
export type SignedDataContent = { readonly type: string; readonly bytes: Uint8Array } | { readonly digest: Uint8Array };

export interface SignedDataOptions {
  readonly signer: Signer;
  readonly certificate: Certificate;
  /** The certificates to include, DER. */
  readonly chain: readonly Uint8Array[];
  /** Further signed attributes. */
  readonly signedAttributes?: readonly Uint8Array[];
  /** The revocation data to include. It is called after `createUnsignedAttribute`. */
  readonly getRevocations?: () => Promise<readonly Uint8Array[]>;
  /** Makes an unsigned attribute from the signature's value. */
  readonly createUnsignedAttribute?: (signature: Uint8Array) => Promise<Uint8Array>;
}

interface SignatureScheme {
  readonly hash: "SHA-256" | "SHA-384";
  readonly identifier: Uint8Array;
}

// RFC 5758 §3.2, RFC 4055 §5
const schemes: Readonly<Partial<Record<Algorithm, SignatureScheme>>> = {
  ES256: { hash: "SHA-256", identifier: derSequence(derOid("1.2.840.10045.4.3.2")) },
  ES384: { hash: "SHA-384", identifier: derSequence(derOid("1.2.840.10045.4.3.3")) },
  RS256: { hash: "SHA-256", identifier: derSequence(derOid("1.2.840.113549.1.1.11"), derNull) },
};
const dataContentTypeOid = "1.2.840.113549.1.7.1";
const noBytes = new Uint8Array();

function schemeOf({ publicKey: { algorithm } }: Signer): SignatureScheme {
  const scheme = schemes[algorithm];
  if (scheme !== undefined) return scheme;
  throw new AttestryError("USAGE", `PDF readers do not know ${algorithm}. Use an RSA, P-256 or P-384 key.`);
}

/** @throws USAGE when the key is not RSA, P-256 or P-384 */
export function hashAlgorithmOf(signer: Signer): "SHA-256" | "SHA-384" {
  return schemeOf(signer).hash;
}

/** ContentInfo, DER. @throws as `hashAlgorithmOf`, and the signer's errors */
export async function encodeSignedData(content: SignedDataContent, options: SignedDataOptions): Promise<Uint8Array> {
  const { signer, certificate, chain, signedAttributes = [], createUnsignedAttribute } = options;
  const { hash, identifier } = schemeOf(signer);
  const isEnclosed = "bytes" in content;
  const type = derOid(isEnclosed ? content.type : dataContentTypeOid);
  const certificateId = derSequence(derOctets(digestOf("SHA-256", certificate.der))); // ESSCertIDv2, RFC 5035 §4
  const attributes = derSet(
    encodeAttribute("1.2.840.113549.1.9.3", type),
    encodeAttribute("1.2.840.113549.1.9.4", derOctets(isEnclosed ? digestOf(hash, content.bytes) : content.digest)),
    encodeAttribute("1.2.840.113549.1.9.16.2.47", derSequence(derSequence(certificateId))),
    ...signedAttributes,
  );
  const rawSignature = await signer.sign(attributes);
  const signature = signer.publicKey.algorithm === "RS256" ? rawSignature : encodeEcdsaSignature(rawSignature);
  // SignerInfo (RFC 5652 §5.3).
  const signerInfo = derSequence(
    derInteger(1),
    derSequence(certificate.raw.issuer, serialOf(certificate)),
    encodeDigestAlgorithm(hash),
    Uint8Array.of(0xa0, ...attributes.subarray(1)), // signed as a SET, sent as [0] (§5.4)
    identifier,
    derOctets(signature),
    createUnsignedAttribute === undefined ? noBytes : derContext(1, await createUnsignedAttribute(signature)),
  );
  const revocations = (await options.getRevocations?.()) ?? [];
  const hasOtherFormat = revocations.some(([tag]) => tag === 0xa1);
  // SignedData (RFC 5652 §5.1).
  const baseVersion = isEnclosed ? 3 : 1;
  const signedData = derSequence(
    derInteger(hasOtherFormat ? 5 : baseVersion),
    derSet(encodeDigestAlgorithm(hash)),
    derSequence(type, isEnclosed ? derContext(0, derOctets(content.bytes)) : noBytes),
    chain.length === 0 ? noBytes : derContext(0, ...chain.toSorted(compareElements)), // a SET OF, sorted as DER requires
    revocations.length === 0 ? noBytes : derContext(1, ...revocations.toSorted(compareElements)),
    derSet(signerInfo),
  );
  return derSequence(derOid("1.2.840.113549.1.7.2"), derContext(0, signedData));
}

export function encodeAttribute(type: string, value: Uint8Array): Uint8Array {
  return derSequence(derOid(type), derSet(value));
}

/** The serial number as the certificate has it, DER. */
export function serialOf({ raw }: Certificate): Uint8Array {
  const fields = new DerReader(raw.signed).inside();
  fields.optional(0xa0); // the version
  return fields.element().whole;
}

/** Converts r ‖ s to a SEQUENCE of both (RFC 3279 §2.2.3). */
export function encodeEcdsaSignature(raw: Uint8Array): Uint8Array {
  const half = raw.length / 2;
  return derSequence(derInteger(raw.subarray(0, half)), derInteger(raw.subarray(half)));
}
