/** Reads a dropped file again if it is a PDF, which may carry its proof. */
import { AttestryError, beginsLikePdf, maxSealedPdfLength } from "@attestry/core";
import type { ReadPdf } from "@attestry/core/client";
import type { RemoteContent } from "./recording.ts";

/** The returned function throws USAGE_FILE when the file cannot be read any more. */
export function pdfReader(content: Blob | RemoteContent | undefined): ReadPdf {
  return async (use) => {
    if (!(content instanceof Blob) || content.size > maxSealedPdfLength) return undefined;
    return beginsLikePdf(await bytesOf(content.slice(0, 8))) ? use(await bytesOf(content)) : undefined;
  };
}

async function bytesOf(blob: Blob): Promise<Uint8Array> {
  try {
    return new Uint8Array(await blob.arrayBuffer());
  } catch (cause) {
    throw new AttestryError("USAGE_FILE", "The file cannot be read any more.", { cause });
  }
}
