/** Reads the proof of a guarded row: one JSON file with the row's values and the proof file of the guard's scan. */
import { decodeSavedText, isAttestryError } from "@attestry/core";
import type { ReadRowProof } from "@attestry/core/row";
import type { RemoteContent } from "./recording.ts";

/**
 * Core's `maxRowProofLength`, copied because importing it would add the code for row proofs to the page's first load.
 */
export const maxRowLength: number = 32 * 1024 * 1024;

/**
 * Reads the content as a row's proof; undefined if it is another kind of file. For a damaged row proof it returns no
 * row and a dummy proof, so that the verdict is "invalid".
 */
export async function findRow(content: Blob | RemoteContent | undefined): Promise<Partial<ReadRowProof> | undefined> {
  if (!(content instanceof Blob) || content.size > maxRowLength) return undefined;
  if (!(await textOf(content.slice(0, 32))).trimStart().startsWith("{")) return undefined;
  const text = await textOf(content);
  if (!text.includes('"attestry-row/')) return undefined;
  const { isRowProof, readRowProof } = await import("@attestry/core/row");
  try {
    return isRowProof(text) ? readRowProof(text) : undefined;
  } catch (error) {
    if (isAttestryError(error)) return { proof: Uint8Array.of(0) };
    throw error;
  }
}

async function textOf(blob: Blob): Promise<string> {
  return decodeSavedText(new Uint8Array(await blob.arrayBuffer()), "replace");
}
