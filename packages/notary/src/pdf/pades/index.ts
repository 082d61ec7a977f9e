/**
 * The additions to a PDF before it is registered and sealed (docs/format/sealed-pdf.md).
 *
 * The address is printed on a strip that enlarges the first page. In that page's dictionary, `/AttestryAddress` refers
 * to the strip's content stream. In the stream's dictionary, it is the address itself.
 *
 * The signature's hash is SHA-256, or SHA-384 for a P-384 key. RSA signatures use PKCS #1 v1.5.
 */
import { encodeHex } from "@attestry/core";
import { createPdfEditor } from "./pdf/pdf-editor.ts";
import type { PdfSigner } from "./pdf-signer.ts";
import { hasOnlyUsageRights, isSigned } from "./signature-field.ts";

export { createPdfSigner, type PdfCertificate, type PdfSigner } from "./pdf-signer.ts";
export { createInProcessStamper, createNotaryStamper } from "./stamper.ts";

/** What a changed page would break. */
export type AddressObstacle = "signature" | "usage_rights";

export interface Additions {
  readonly signer?: PdfSigner | undefined;
  /** ASCII. It is printed with its QR code, unless the PDF has a signature, which a changed page would break. */
  readonly address?: string | undefined;
}

/**
 * Whether `addToPdf` has made these additions before, so that a repeated run can skip the file. It only searches the
 * bytes, and checks nothing. `address` may be just the beginning of the printed address.
 * @param from the length of the original, if it is known
 */
export function hasAdditions(pdf: Uint8Array, { signer, address }: Additions, from: number = 0): boolean {
  const bytes = Buffer.from(pdf.buffer, pdf.byteOffset, pdf.length);
  if (signer !== undefined && !bytes.includes(encodeHex(signer.certificate.der), from)) return false;
  if (address === undefined || bytes.includes(`/AttestryAddress <${encodeHex(Buffer.from(address))}`, from))
    return true;
  // No address is printed on a PDF that was already signed, so count the signatures. Our signer adds two of them: its
  // signature and a time stamp.
  let signatureCount = 0;
  let offset = bytes.indexOf("/ByteRange");
  while (offset >= 0 && signatureCount < 3) {
    signatureCount += 1;
    offset = bytes.indexOf("/ByteRange", offset + 1);
  }
  return signatureCount > (signer === undefined ? 0 : 2);
}

/**
 * Returns the PDF, byte for byte, followed by the additions. Call `checkSealable` first: a PDF with a certification
 * signature must not be signed again.
 * @throws USAGE_FILE with the reason `damaged`, `encrypted`, `no_room`, `dynamic_form`, `portfolio` or
 *   `breaks_signature`; as `PdfSigner.sign`
 */
export async function addToPdf(
  pdf: Uint8Array,
  { signer, address }: Additions,
): Promise<{ readonly pdf: Uint8Array; readonly hasAddress: boolean; readonly obstacle?: AddressObstacle }> {
  const editor = createPdfEditor(pdf);
  const hasAddress = address !== undefined && !isSigned(editor);
  const obstacle = hasOnlyUsageRights(editor) ? "usage_rights" : "signature";
  if (hasAddress) (await import("./print-address.ts")).printAddress(editor, address);
  await signer?.sign(editor);
  return {
    pdf: editor.chunks.length === 1 ? pdf : Buffer.concat(editor.chunks),
    hasAddress,
    ...(address !== undefined && !hasAddress && { obstacle }),
  };
}
