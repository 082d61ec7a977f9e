/** The agency's signature on the notary's own documents. */
import { AttestryError, isAttestryError } from "@attestry/core";
import type { PdfCertificate } from "@attestry/notary/internal/pades";
import type { NotaryAuthority } from "@attestry/platform/internal/tsa";
import type { Logger } from "pino";

export interface PdfSigning {
  /** @throws UNAVAILABLE_KEYS; the cause is logged, since it may name files and addresses */
  sign(pdf: Uint8Array): Promise<Uint8Array>;
  /** Asks whether the certificate is valid now. @throws VERIFY_CERTIFICATE, UNAVAILABLE_SERVER */
  check(): Promise<void>;
  /** When the certificate expires, in seconds of Unix time. */
  readonly expiresAt: number;
  /**
   * Start-up warnings that say why PDFs cannot be signed. They are not errors: the log must run even with an expired
   * certificate.
   */
  readonly warnings: readonly string[];
}

export function cannotSignError(): AttestryError {
  const message = "The agency's signature cannot be added now. The notary's operator finds the reason in its output.";
  return new AttestryError("UNAVAILABLE_KEYS", message);
}

/** @throws USAGE when key and certificates do not match */
export async function createPdfSigning(
  certificate: PdfCertificate,
  { authority, now, logger }: { readonly authority: NotaryAuthority; now(): number; readonly logger: Logger },
): Promise<PdfSigning> {
  const { addToPdf, createPdfSigner, createInProcessStamper } = await import("@attestry/notary/internal/pades");
  const signer = createPdfSigner(certificate, createInProcessStamper(authority), now);
  const warnings = await signer.check().then(
    () => [],
    (error: unknown) =>
      isAttestryError(error)
        ? [`No extract is issued while PDFs cannot be signed. ${error.message}`]
        : Promise.reject(error),
  );
  return {
    expiresAt: signer.certificate.notAfter,
    warnings,
    check: () => signer.check(),
    async sign(pdf) {
      try {
        return (await addToPdf(pdf, { signer })).pdf;
      } catch (error) {
        if (!isAttestryError(error)) throw error;
        logger.error({ err: error }, "a PDF could not be signed");
        throw cannotSignError();
      }
    },
  };
}
