/** Finds and judges the manifest above a named folder. Whoever names a subfolder asks only about that part of the list. */

import { existsSync, statSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { sha256 } from "@attestry/core";
import { type PresentFile, parseRegisteredManifest } from "@attestry/core/manifest";
import { toComparablePath } from "../files/bag-paths.ts";
import { defaultProofPath } from "../files/proof-location.ts";
import { readManifest } from "../files/read-manifest.ts";
import { readProofBytes } from "../files/read-proof.ts";
import { askNotaries } from "./ask-notaries.ts";
import { listManifestPathsAbove } from "./is-packaged.ts";
import { buildReport, type FileReport, judgeExhibit, type VerifyContext } from "./judge-exhibit.ts";

export function findOuterManifest(file: string): string | undefined {
  return listManifestPathsAbove(file).find((path) => statSync(path, { throwIfNoEntry: false })?.isFile());
}

/** If the proofs are kept apart, the manifest's proof is as far above theirs as the manifest is above the named folder. */
export function findOuterProof(manifest: string, folder: string, proofsFolder: string | undefined): string {
  const path = proofsFolder === undefined ? manifest : join(proofsFolder, relative(folder, manifest));
  return defaultProofPath({ path });
}

export interface OuterManifest {
  readonly bytes: Uint8Array;
  readonly report: FileReport;
  /** By their absolute paths. Empty unless the manifest is registered. */
  readonly listedFiles: readonly PresentFile[];
}

export async function judgeOuterManifest(
  path: string,
  proofPath: string,
  context: VerifyContext,
): Promise<OuterManifest> {
  const bytes = readManifest(path);
  const proof = existsSync(proofPath) ? readProofBytes(proofPath) : undefined;

  const report = await askNotaries(context, async (fileContext) => {
    const judgement = await judgeExhibit({ digest: sha256(bytes), proof, hasNoProofInside: true }, fileContext);
    return buildReport(judgement, fileContext, { proofSource: proof && proofPath });
  });

  const folder = toComparablePath(dirname(path));
  const hashes = parseRegisteredManifest(bytes, report.statement) ?? [];
  return { bytes, report, listedFiles: Array.from(hashes, ([name, hash]) => [`${folder}/${name}`, hash]) };
}
