/**
 * The path of each file's proof: FILE.proof beside it, or in a folder of proofs with the same structure, which a BagIt
 * bag has too. If files from two folders would get the same path there, the second has its folder's name appended:
 * `0001.txt@tuesday.proof`.
 */
import { existsSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { inBagProofs } from "./bag.ts";

interface NamedFile {
  readonly path: string;
  readonly relative: string;
}

/**
 * Assigns the proof paths of one run, in the order of the files; undefined when both paths of a file are taken.
 * @param out the folder of proofs; if undefined, each proof goes beside its file or into its bag's folder of proofs
 * @param isOneFolder all files come from one folder, so no paths collide
 */
export function proofLocations(out: string | undefined, isOneFolder: boolean): (file: NamedFile) => string | undefined {
  if (out === undefined) return usualProof;
  const taken = new Set<string>();
  return ({ path, relative }) => {
    // The folder that the user named is as many levels above the file as the relative path has parts.
    const above = relative.split(/[\\/]/).length;
    const folder = basename(Array.from({ length: above }).reduce<string>((at) => dirname(at), resolve(path)));
    const [own, usual] = [`${relative}@${folder}`, relative].map((name) => asSpelt(out, `${name}.proof`)) as [
      string,
      string,
    ];
    const free = [existsSync(own) ? own : usual, own].find((one) => !taken.has(one));
    if (free !== undefined && !isOneFolder) taken.add(free);
    return free;
  };
}

/**
 * The default path of a file's proof: beside the file, or in its BagIt bag's folder of proofs. A proof that was made
 * before the bag is found beside its file.
 */
export function usualProof(file: Pick<NamedFile, "path">): string {
  const [beside, bagged] = [besideFile(file), proofsInBags(file)];
  return bagged[0] === undefined ? beside : ([...bagged, beside].find((path) => existsSync(path)) ?? bagged[0]);
}

/** One path for each bag that the file is in. A new proof belongs at the first. */
export function proofsInBags({ path }: Pick<NamedFile, "path">): string[] {
  return inBagProofs(path).map((place) => besideFile({ path: place }));
}

export function besideFile({ path }: Pick<NamedFile, "path">): string {
  const name = basename(path);
  return path.endsWith(name) ? asSpelt(path.slice(0, -name.length), `${name}.proof`) : `${path}.proof`;
}

/** Finds a file under the spelling that it has on disk, since systems and archives normalize accents differently. */
function asSpelt(folder: string, name: string): string {
  const at = (spelt: string): string => (folder.endsWith("/") || folder === "" ? folder + spelt : join(folder, spelt));
  if (/^[\x20-\x7e]*$/.test(name) || existsSync(at(name))) return at(name);
  return at(["NFC", "NFD"].map((form) => name.normalize(form)).find((spelt) => existsSync(at(spelt))) ?? name);
}
