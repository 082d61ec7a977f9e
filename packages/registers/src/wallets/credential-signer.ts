/** The key that signs credentials and status lists, with the certificates that lead from it to a root. */
import { isIPv4 } from "node:net";
import { AttestryError, equalBytes, type Signer } from "@attestry/core";
import { encodeCertificateContent, encodePem } from "@attestry/core/certificates";
import { parseCertificate } from "@attestry/core/timestamp";
import { orderChain } from "@attestry/core/x509";
import type { NotaryIssuer } from "@attestry/notary/internal/access";
import type { PdfCertificate } from "@attestry/notary/internal/pades";
import { createP256SignerFromSeed } from "@attestry/platform/internal/keys";
import { signContent, toCertificateParty } from "@attestry/platform/internal/tsa";

export interface CertifiedSigner {
  readonly signer: Signer;
  /** DER, the signer's first. The root is left out, as the High Assurance profile demands. */
  readonly chain: readonly Uint8Array[];
  /** What verifiers trust: PEM. */
  readonly rootPem: string;
}

export interface CertifiedSignerDeps {
  readonly issuer: Pick<NotaryIssuer, "signer" | "deriveSecret">;
  /** The agency's certificate. It is used if wallets can: with a P-256 key, and below a root. */
  readonly certificate: PdfCertificate | undefined;
  /** The agency has one that could not be loaded. Verifiers would not trust the notary's own root in its place. */
  readonly isCertificateMissing?: boolean;
  /** The agency's name, or the log's. */
  readonly issuerName: string;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
}

/** The notary's own certificates end when its key is replaced, and not on a day (RFC 5280 §4.1.2.5). */
const validity = { notBefore: Date.UTC(2025, 0) / 1000, notAfter: Date.UTC(9999, 11, 31, 23, 59, 59) / 1000 };

/** @param host of the notary's public address @throws UNAVAILABLE_KEYS when the agency's certificate has expired or is missing */
export async function createCertifiedSigner(
  { issuer, certificate, isCertificateMissing, issuerName, now }: CertifiedSignerDeps,
  host: string,
): Promise<CertifiedSigner> {
  if (isCertificateMissing)
    throw new AttestryError("UNAVAILABLE_KEYS", "The agency's certificate is missing. Its operator must put it back.");
  if (certificate?.key.publicKey.algorithm === "ES256") {
    const chain = orderChain(certificate.certificates.map(parseCertificate), certificate.key.publicKey);
    const root = chain.pop();
    if (chain.some(({ notAfter }) => notAfter < now()))
      throw new AttestryError("UNAVAILABLE_KEYS", "The agency's certificate has expired. Its operator must renew it.");
    if (root !== undefined && chain.length > 0 && equalBytes(root.raw.issuer, root.raw.subject))
      return {
        signer: certificate.key,
        chain: chain.map(({ der }) => der),
        rootPem: encodePem("CERTIFICATE", root.der),
      };
  }
  // The root's key and name never change, so a root that was saved once fits every leaf that is made later.
  const rootKey = createP256SignerFromSeed(issuer.deriveSecret("wallet root"));
  const shortName = [...issuerName].slice(0, 44).join(""); // RFC 5280 §A.1: a common name has at most 64 characters
  const rootParty = toCertificateParty(`${shortName} credentials root`, rootKey.publicKey);
  const commonFields = { issuer: rootParty, ...validity };
  const root = { ...commonFields, subject: rootParty, authority: { pathLength: 0 }, usage: ["keyCertSign"] } as const;
  const hosts = [isIPv4(host) ? Uint8Array.from(host.split("."), Number) : host];
  const subject = toCertificateParty(`${shortName} credentials`, issuer.signer.publicKey);
  const leaf = await signContent(
    encodeCertificateContent({ ...commonFields, subject, usage: ["digitalSignature"], hosts }),
    rootKey,
  );
  const pem = encodePem("CERTIFICATE", await signContent(encodeCertificateContent(root), rootKey));
  return { signer: issuer.signer, chain: [leaf], rootPem: pem };
}
