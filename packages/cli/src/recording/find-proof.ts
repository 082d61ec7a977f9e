/** Finds a recording's proof where a recorder has written it. */
import { existsSync, statSync } from "node:fs";
import { basename, join } from "node:path";
import { AttestryError } from "@attestry/core";
import { hashFile } from "../files/hash-file.ts";
import { findProofInFolder } from "../files/read-proof.ts";
import { findVersionProof } from "../verify/same-name-recordings.ts";

/**
 * Returns the proof's path. If the device signed several recordings under this name, it is the proof of this content.
 * @param proofOption a proof file, or a folder of proofs; without it, the proof is beside the recording
 * @throws USAGE_FILE
 */
export async function findRecordingProof(path: string, proofOption: string | undefined): Promise<string> {
  if (proofOption !== undefined && !statSync(proofOption, { throwIfNoEntry: false })?.isDirectory()) return proofOption;
  const relativePath = basename(path);
  const firstProof = findProofInFolder(
    proofOption,
    { path, relativePath },
    `${proofOption === undefined ? path : join(proofOption, relativePath)}.proof`,
  );
  if (existsSync(path) && !existsSync(firstProof))
    throw new AttestryError(
      "USAGE_FILE",
      `There is no proof ${firstProof}. Name the proof, or the device's folder of proofs, with --proof.`,
    );
  return existsSync(`${firstProof}.1`) ? findVersionProof(firstProof, (await hashFile(path)).digest) : firstProof;
}
