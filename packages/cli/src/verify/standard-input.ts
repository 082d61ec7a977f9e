/** Reads standard input for the judge, which needs more than the hash of a PDF, a credential or a row's proof. */
import { maxSealedPdfLength } from "@attestry/core";
import type { Exhibit } from "@attestry/core/client/judge";
import { contentOf, mayCarryMore } from "@attestry/core/internal/judge";
import { headerRoom } from "@attestry/core/internal/proofs";
import { hashStandardInput } from "../files/hash-file.ts";

/** Keeps the bytes only if the judge would read them from a file. */
export async function readStandardInput(): Promise<Pick<Exhibit, "content"> & { readonly digest: Uint8Array }> {
  const kept: Uint8Array[] = [];
  let [size, isKept] = [0, true];
  const { digest } = await hashStandardInput((piece) => {
    if (!isKept) return;
    kept.push(piece);
    size += piece.length;
    isKept =
      size < headerRoom ||
      (size <= maxSealedPdfLength && mayCarryMore(Buffer.concat(kept.slice(0, headerRoom), headerRoom)));
  });
  return { digest, content: isKept ? contentOf(new Uint8Array(Buffer.concat(kept))) : undefined };
}
