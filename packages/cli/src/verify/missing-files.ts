/** Finds missing files: those whose proofs exist, although the files themselves do not. */

import { globSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { encodeHex, isAttestryError, type ProofFile } from "@attestry/core";
import { unproven } from "@attestry/core/internal/judge";
import { fromBagProofFile } from "../files/bag-paths.ts";
import { findPatternsMatchingFolders } from "../files/exclude.ts";
import { readProof } from "../files/read-proof.ts";
import type { FileReport } from "./judge-exhibit.ts";

export interface MissingFileTracker {
  /** Records a file that this run found, by its proof's path and, if the file could be read, its hash. */
  addFile(proof: string, digest: Uint8Array | undefined): void;
  /** Records a proof whose file was not found. */
  addOrphanProof(proof: string): void;
  /**
   * The missing files, by the path that they should have. A file that was renamed or moved within the run is not
   * missing.
   */
  listMissing(): { readonly file: string; readonly report: FileReport }[];
}

/** @param proofsFolder set only when verifying whole folders whose proofs are stored apart */
export function createMissingFileTracker(
  proofsFolder: string | undefined,
  exclude: readonly string[] = [],
): MissingFileTracker {
  const seenHashes = new Set<string>();
  const usedProofs = new Set<string>();
  const orphanProofs = new Set<string>();
  const isIncluded = (proof: string): boolean =>
    findPatternsMatchingFolders(proof.slice(0, -".proof".length), exclude).length === 0;
  return {
    addFile(proof, digest) {
      if (proofsFolder !== undefined) usedProofs.add(resolve(proof));
      if (digest !== undefined) seenHashes.add(encodeHex(digest));
    },
    addOrphanProof: (proof) => void orphanProofs.add(proof),
    listMissing() {
      const inProofsFolder = proofsFolder === undefined ? [] : globSync("**/*.proof", { cwd: proofsFolder }).sort();
      const candidates = new Set([
        ...orphanProofs,
        ...inProofsFolder.filter(isIncluded).map((name) => join(proofsFolder ?? "", name)),
      ]);
      return [...candidates].flatMap((path) => {
        if (usedProofs.has(resolve(path)) || !isForUnseenFile(path, seenHashes)) return [];
        const file = fromBagProofFile(path.replace(/\.(tlog-)?proof$/, ""));
        return [{ file, report: orphanProofs.has(path) ? missingFileReport(path) : unusedProofReport(path) }];
      });
    },
  };
}

/**
 * Whether the proof is for a file that this run has not seen. False for the proof of a revocation, which has no file.
 * Adds the file's hash to `seenHashes`, so that the file is reported only once.
 */
function isForUnseenFile(path: string, seenHashes: Set<string>): boolean {
  if (basename(path) === "standard-input.proof") return false;
  let proof: ProofFile;
  try {
    proof = readProof(path);
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    return true; // a damaged file counts as a proof because of its name
  }
  const { digest, relation } = proof.statement;
  const hash = encodeHex(digest);
  const isNew = !seenHashes.has(hash);
  seenHashes.add(hash);
  return isNew && relation?.kind !== "revokes";
}

export function missingFileReport(proof: string): FileReport {
  const summary =
    "The file is missing; only its proof exists. Look for it in your backups, or in the server's stored files.";
  return createReport("not_found", "fail", summary, proof);
}

/** @param reason why a manifest is expected */
export function missingManifestReport(reason: string): FileReport {
  const summary = `${reason}, so files may have been removed. Ask for the whole folder with its manifest. To check single files, name them.`;
  const checks = [{ name: "proof", status: "fail", detail: summary, trust: "the folder's contents" }] as const;
  return { verdict: "not_found", ...unproven, summary, checks, later: [], warnings: [] };
}

export const removedManifestReason = "The proofs say that a manifest lists these files, but that manifest is missing";

/**
 * The report for an unused proof in the folder of proofs. Its verdict is `incomplete`, since that folder may also hold
 * proofs of files that the user did not name.
 */
function unusedProofReport(proof: string): FileReport {
  const summary = `${proof} belongs to none of these files. Either its file is missing, or it is in a folder that was not named.`;
  return createReport("incomplete", "unknown", summary, proof);
}

function createReport(
  verdict: FileReport["verdict"],
  status: "fail" | "unknown",
  summary: string,
  proof: string,
): FileReport {
  const checks = [{ name: "proof", status, detail: summary, trust: "the proof file's name" }] as const;
  return { verdict, ...unproven, summary, checks, later: [], proof, warnings: [] };
}
