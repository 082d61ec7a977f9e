/** Pairs the files of an archive or a dropped folder with their proof files. */
import { isProofFileName } from "../statement/proof-file.ts";
import { placeOfBagged, placesInBags } from "./bag.ts";

export interface Paired<Entry> {
  /** The file's path, in NFC. */
  readonly name: string;
  /** Undefined when only its proof is there. */
  readonly file: Entry | undefined;
  readonly proof: Entry | undefined;
}

/**
 * Returns the pairs in the order of the entries, whose names are paths with "/" between their parts. Earlier proofs
 * (FILE.proof.1) are left out.
 */
export function pairWithProofs<Entry extends { readonly name: string }>(entries: readonly Entry[]): Paired<Entry>[] {
  const byName = new Map(entries.map((entry) => [entry.name.normalize("NFC"), entry]));
  const isThere = (name: string): boolean => byName.has(name);
  return entries.flatMap((entry): Paired<Entry>[] => {
    const own = entry.name.normalize("NFC");
    if (!isProofFileName(own)) {
      const proofs = [...placesInBags(own, isThere), own].map((place) => byName.get(`${place}.proof`));
      return [{ name: own, file: entry, proof: proofs.find((proof) => proof !== undefined) }];
    }
    const name = (placeOfBagged(own, isThere) ?? own).replace(/\.proof$/, "");
    return own.endsWith(".proof") && !isThere(name) ? [{ name, file: undefined, proof: entry }] : [];
  });
}
