/** Reads a folder's manifest from the disk. */
import { readFileSync, statSync } from "node:fs";
import { AttestryError } from "@attestry/core";
import { maxManifestLength } from "@attestry/core/manifest";
import { fileError } from "../errors.ts";

/** @throws USAGE_FILE */
export function readManifest(path: string): Uint8Array {
  try {
    if (statSync(path).size <= maxManifestLength) return readFileSync(path);
  } catch (error) {
    throw fileError(error, path, "read");
  }
  throw new AttestryError("USAGE_FILE", `${path} is too large for a manifest.`, { data: { path } });
}
