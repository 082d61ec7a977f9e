/**
 * Signs PDFs at the level B-LTA of PAdES (ETSI EN 319 142-1 §6.3), in three revisions: the signature with its time
 * stamp, the certificates and revocation data of both, and a time stamp of the whole document.
 */
import { AttestryError, equalBytes, type Signer, sha256, verifySignature } from "@attestry/core";
import {
  type Certificate,
  derCertificateTime,
  derContext,
  derOid,
  digestOf,
  parseCertificate,
  parseTimeStampToken,
} from "@attestry/core/timestamp";
import { checkChain, orderChain } from "@attestry/core/x509";
import { encodeAttribute, encodeSignedData, hashAlgorithmOf } from "@attestry/platform/internal/tsa";
import type { PdfEditor } from "./pdf/pdf-editor.ts";
import { type CrlSource, createRevocationCache, type RevocationData } from "./revocation-data.ts";
import { addAppearance, addSignature, separateAnnotations } from "./signature-field.ts";
import { createRemoteStamper, type Stamper } from "./stamper.ts";

/** An agency's certificate for PDF signatures. */
export interface PdfCertificate {
  /** RSA, P-256 or P-384. */
  readonly key: Signer;
  /** DER, in any order: the key's certificate and its issuers', including the root. */
  readonly certificates: readonly Uint8Array[];
  /** Revocation lists that are tried before the addresses in the certificates. */
  readonly lists?: readonly CrlSource[] | undefined;
  /** Another time stamp authority than the notary's; `roots` are DER. */
  readonly authority?: { readonly url: string; readonly roots: readonly Uint8Array[] } | undefined;
}

export interface PdfSigner {
  /** The certificate of the signing key. */
  readonly certificate: Certificate;
  /** @throws VERIFY_CERTIFICATE when the certificate is not valid now; UNAVAILABLE_SERVER when that is unknown */
  check(): Promise<void>;
  /** @throws as `check`; USAGE_FILE for a damaged file; the errors of the key and of the time stamp authority */
  sign(pdf: PdfEditor): Promise<void>;
  /** A CAdES signature at the level B-LT (ETSI EN 319 122-1), which does not enclose the bytes. @throws as `sign` */
  signDetached(bytes: Uint8Array): Promise<Uint8Array>;
}

const signatureTimeStampOid = "1.2.840.113549.1.9.16.2.14";
const signingTimeOid = "1.2.840.113549.1.9.5";
const timeStampingOid = "1.3.6.1.5.5.7.3.8";
/** Bytes for the signed attributes, the issuer's name and a signature of up to 8,192 bits. */
const signerInfoBytes = 2048;

/**
 * @param notaryStamper the notary's time stamp authority
 * @param now seconds since the epoch
 * @throws USAGE when key and certificates do not match; MALFORMED_CERTIFICATE
 */
export function createPdfSigner(
  { key, certificates, lists = [], authority }: PdfCertificate,
  notaryStamper: Stamper,
  now: () => number = () => Math.floor(Date.now() / 1000),
): PdfSigner {
  const hash = hashAlgorithmOf(key);
  const [certificate, chain] = buildCompleteChain(key, certificates);
  const chainDers = chain.map(({ der }) => der);
  const stamper = authority === undefined ? notaryStamper : createRemoteStamper(authority);
  const findRevocationData = createRevocationCache(now);

  /** Gets the revocation data for each certificate of a chain except its root. */
  function revocationDataOf(path: readonly Certificate[], sources: readonly CrlSource[]): Promise<RevocationData[]> {
    return Promise.all(
      path.slice(1).map((issuer, index) => findRevocationData(path[index] ?? issuer, issuer, sources)),
    );
  }

  async function checkSigningChain(): Promise<RevocationData[]> {
    await checkChain({ chain: chainDers, roots: chainDers.slice(-1), at: now() });
    return revocationDataOf(chain, lists);
  }

  /** A time stamp of a signature's value, as an unsigned attribute, and its authority's certificates. */
  async function stampSignature(signature: Uint8Array): Promise<{ attribute: Uint8Array; chain: Certificate[] }> {
    const { token, roots } = await stamper.stamp({ algorithm: "SHA-256", digest: sha256(signature) });
    return { attribute: encodeAttribute(signatureTimeStampOid, token), chain: chainOfStamp(token, roots) };
  }

  return {
    certificate,
    check: async () => void (await checkSigningChain()),
    async signDetached(bytes) {
      const signerRevocationData = await checkSigningChain();
      let stampChain: Certificate[] = [];
      const createUnsignedAttribute = async (signature: Uint8Array): Promise<Uint8Array> => {
        const stamped = await stampSignature(signature);
        stampChain = stamped.chain;
        return stamped.attribute;
      };
      const getRevocations = async (): Promise<Uint8Array[]> =>
        [...signerRevocationData, ...(await revocationDataOf(stampChain, [...stamper.lists, ...lists]))].map(
          encodeRevocationChoice,
        );
      const signedAttributes = [encodeAttribute(signingTimeOid, derCertificateTime(now()))];
      const options = {
        signer: withVerification(key),
        certificate,
        chain: chainDers,
        signedAttributes,
        createUnsignedAttribute,
        getRevocations,
      };
      return encodeSignedData({ digest: digestOf(hash, bytes) }, options);
    },
    async sign(pdf) {
      separateAnnotations(pdf);
      const signerRevocationData = await checkSigningChain();
      const appearance = addAppearance(pdf);
      let stampChain: Certificate[] = [];
      const createUnsignedAttribute = async (signature: Uint8Array): Promise<Uint8Array> => {
        const stamped = await stampSignature(signature);
        stampChain = stamped.chain;
        return stamped.attribute;
      };
      await addSignature(pdf, {
        label: "Signature",
        appearance,
        entries: { Type: "/Sig", SubFilter: "/ETSI.CAdES.detached", M: encodeDate(now()) },
        hash,
        maxBytes: chainDers.reduce((sum, { length }) => sum + length, signerInfoBytes + stamper.room),
        sign: (digest) =>
          encodeSignedData(
            { digest },
            { signer: withVerification(key), certificate, chain: chainDers, createUnsignedAttribute },
          ),
      });
      const stampRevocationData = await revocationDataOf(stampChain, [...stamper.lists, ...lists]);
      addValidationData(pdf, [...chain, ...stampChain], [...signerRevocationData, ...stampRevocationData]);
      await addSignature(pdf, {
        label: "Time stamp",
        appearance,
        entries: { Type: "/DocTimeStamp", SubFilter: "/ETSI.RFC3161" },
        hash: "SHA-256",
        maxBytes: stamper.room,
        sign: async (digest) => (await stamper.stamp({ algorithm: "SHA-256", digest })).token,
      });
    },
  };
}

/**
 * The key's certificate, and the chain from it to the root. The chain must be complete, since a certificate's
 * revocation data is checked with its issuer's key.
 */
function buildCompleteChain(key: Signer, certificates: readonly Uint8Array[]): [Certificate, Certificate[]] {
  const chain = orderChain(certificates.map(parseCertificate), key.publicKey);
  const first = chain[0];
  const last = chain.at(-1);
  if (first === undefined || last === undefined)
    throw new AttestryError("USAGE", "None of the certificates for PDF signatures has the key that was given.");
  if (equalBytes(last.raw.issuer, last.raw.subject)) return [first, chain];
  throw new AttestryError(
    "USAGE",
    `The certificates for PDF signatures lack that of ${last.issuer}. Add it to the file.`,
  );
}

/**
 * The chain from the time stamp authority's certificate to a trusted one. The token has already been verified, so
 * issuers are matched by name alone.
 */
function chainOfStamp(token: Uint8Array, roots: readonly Uint8Array[]): Certificate[] {
  const { certificates, signer } = parseTimeStampToken(token);
  const candidates = [...roots, ...certificates].map(parseCertificate);
  const chain: Certificate[] = [];
  const { id } = signer;
  let next = candidates.find(({ serialNumber, extendedKeyUsage, isCa }) =>
    id.kind === "issuer" ? serialNumber === id.serialNumber : !isCa && extendedKeyUsage?.includes(timeStampingOid),
  );
  while (next !== undefined && !chain.includes(next)) {
    const { raw } = next;
    chain.push(next);
    next =
      candidates.indexOf(next) < roots.length
        ? undefined
        : candidates.find((candidate) => equalBytes(candidate.raw.subject, raw.issuer));
  }
  return chain;
}

/**
 * Wraps the key so that each signature is verified after signing. Otherwise a faulty card or service could produce a
 * document that only looks signed.
 */
function withVerification(key: Signer): Signer {
  return {
    publicKey: key.publicKey,
    async sign(data) {
      const signature = await key.sign(data);
      if (await verifySignature(key.publicKey, data, signature)) return signature;
      throw new AttestryError("UNAVAILABLE_KEYS", "The key for PDF signatures made a signature that is not valid.");
    },
  };
}

// ETSI EN 319 142-1 §5.4.2: the document security store
function addValidationData(
  pdf: PdfEditor,
  certificates: readonly Certificate[],
  revocationData: readonly RevocationData[],
): void {
  const store = pdf.getOrAddChild(pdf.catalog, "/DSS");
  const added: Uint8Array[] = [];
  for (const { kind, der } of [...certificates.map(({ der }) => ({ kind: "/Certs", der })), ...revocationData]) {
    if (added.some((addedDer) => equalBytes(addedDer, der))) continue;
    added.push(der);
    // Validators take a change to an earlier array for tampering, so the store gets a new one.
    const existingItems = pdf.resolve(store.entries.get(kind));
    pdf.set(store, kind, [...(Array.isArray(existingItems) ? existingItems : []), pdf.addStream(der)]);
  }
  pdf.save();
}

// RFC 5652 §10.2.1, RFC 5940 §3
function encodeRevocationChoice({ kind, der }: RevocationData): Uint8Array {
  return kind === "/CRLs" ? der : derContext(1, derOid("1.3.6.1.5.5.7.16.2"), der);
}

// ISO 32000-1 §7.9.4
function encodeDate(seconds: number): string {
  return `(D:${new Date(seconds * 1000).toISOString().replaceAll(/\D/g, "").slice(0, 14)}Z)`;
}
