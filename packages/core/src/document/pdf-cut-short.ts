/** Recognizes a PDF whose end is missing, as after a download that broke off (ISO 32000-1 §7.5.5). */
import { findBackwards, latin1TextAt } from "./pdf-search.ts";

/** Matches a line of a seal's proof. If a file was cut within the proof, its second to last line is still whole. */
const proofLine = /\n%[0-9a-f]{32}/;

/**
 * Whether the file ends inside a revision: its last end marker is followed by a part of a seal, or by an object.
 * @param revisionLength of the registered revision, if one is known. Anything but a seal after it is an addition.
 */
export function isPdfCutShort(pdf: Uint8Array, revisionLength: number | undefined): boolean {
  const [lastEnd = 0] = findBackwards(pdf, "%%EOF");
  const endsInSeal = proofLine.test(latin1TextAt(pdf, Math.max(lastEnd, pdf.length - 1024), pdf.length));
  if (revisionLength !== undefined) return endsInSeal && lastEnd < revisionLength;
  return endsInSeal || !findBackwards(pdf.subarray(lastEnd), " obj").next().done;
}
