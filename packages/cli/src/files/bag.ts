/** Core's places of a BagIt bag's proofs, for paths on the disk. Results are relative if the given path is. */
import { existsSync } from "node:fs";
import { isAbsolute, normalize, relative, resolve, sep } from "node:path";
import { placeOfBagged, placesInBags } from "@attestry/core/signing";

/** The same path in the folder of proofs of each bag that it is in, the outermost first; usually there is none. */
export function inBagProofs(path: string): string[] {
  return placesInBags(comparablePath(path), existsSync).map((place) => like(path, place));
}

/** What a path in a bag's folder of proofs stands for; any other path is returned as it is. */
export function outOfBagProofs(path: string): string {
  const place = placeOfBagged(comparablePath(path), existsSync);
  return place === undefined ? path : like(path, place);
}

/** The whole path with "/" between its parts, as core takes it. */
export function comparablePath(path: string): string {
  return resolve(path).replaceAll(sep, "/");
}

function like(given: string, path: string): string {
  return normalize(isAbsolute(given) ? path : relative(".", path));
}
