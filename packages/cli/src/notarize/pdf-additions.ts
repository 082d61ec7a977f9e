/** The additions that `seal` makes to a PDF before it is registered: the agency's signature, and a printed address. */
import { AttestryError, sha256 } from "@attestry/core";
import { printedNumberOf } from "@attestry/core/internal/versions";
import type { AddressObstacle, PdfCertificate } from "@attestry/notary/internal/pades";
import { serverUrl } from "../settings/cli-settings.ts";

export interface PdfAdditions {
  /** @throws as `addToPdf` */
  applyTo(pdf: Uint8Array, subject: string | undefined): Promise<AdditionResult>;
  /**
   * Whether the PDF already has these additions.
   * @param originalLength the length of the original PDF, if it is known
   */
  areAppliedTo(pdf: Uint8Array, originalLength?: number): boolean;
}

interface AdditionResult {
  readonly pdf: Uint8Array;
  /** The record's number, which a printed address searches for. */
  readonly subject: string;
  /** Undefined when no address was asked for. */
  readonly hasAddress: boolean | undefined;
  readonly obstacle?: AddressObstacle | undefined;
}

/** The most characters of a printed address. A longer one would be printed too small to read. */
const maxAddressLength = 200;

/** Undefined when nothing is to be added. @throws USAGE; as `PdfSigner.check` */
export async function createPdfAdditions(
  certificate: PdfCertificate | undefined,
  { server, printAddress }: { readonly server?: string | undefined; readonly printAddress?: string | undefined },
): Promise<PdfAdditions | undefined> {
  if (certificate === undefined && printAddress === undefined) return undefined;
  const portalUrl = printAddress === undefined ? undefined : parsePortalAddress(printAddress);
  const { addToPdf, createPdfSigner, hasAdditions, createNotaryStamper } = await import(
    "@attestry/notary/internal/pades"
  );
  const signer = certificate && createPdfSigner(certificate, createNotaryStamper(serverUrl(server)));
  await signer?.check();
  return {
    areAppliedTo: (pdf, originalLength) =>
      hasAdditions(pdf, { signer, address: portalUrl && `${portalUrl}/search?` }, originalLength),
    async applyTo(original, requestedSubject) {
      // The number leads from the original to this copy, so that a revocation finds the copy.
      const subject = requestedSubject ?? printedNumberOf(sha256(original));
      if (portalUrl === undefined) return { ...(await addToPdf(original, { signer })), subject, hasAddress: undefined };

      // The address searches by record number. It cannot name the PDF's own entry or hash, since the printed address is
      // part of what is registered.
      const address = `${portalUrl}/search?${new URLSearchParams({ subject })}`;
      if (address.length > maxAddressLength)
        throw new AttestryError("USAGE", `${address} is too long to print. Choose a shorter --subject.`);
      return { ...(await addToPdf(original, { signer, address })), subject };
    },
  };
}

function parsePortalAddress(text: string): string {
  const url = URL.parse(text);
  if (url !== null && /^https?:$/.test(url.protocol) && url.href === url.origin + url.pathname) return serverUrl(text);
  throw new AttestryError("USAGE", "--print-address takes the portal's URL, such as https://deeds.example.gov.");
}
