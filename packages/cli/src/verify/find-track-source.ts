/** Finds the signed file that a track's table or map follows from. */
import { statSync } from "node:fs";
import type { Content } from "@attestry/core";
import { sourceNameOf } from "@attestry/core/internal/judge";
import { withContent } from "../files/file-content.ts";
import { defaultProofPath } from "../files/proof-location.ts";
import { readProofBytes } from "../files/read-proof.ts";

/** Undefined if the file or its proof is not beside the table or map. @throws USAGE_FILE, MALFORMED_PROOF_FILE */
export function findTrackSource(viewPath: string): { content: Content; proof: Uint8Array } | undefined {
  const path = sourceNameOf(viewPath);
  if (path === undefined) return undefined;
  const proofPath = defaultProofPath({ path });
  const [stats, proofStats] = [path, proofPath].map((file) => statSync(file, { throwIfNoEntry: false }));
  if (!stats?.isFile() || !proofStats?.isFile()) return undefined;
  const read: Content["read"] = (from, to) => withContent(path, (content) => content.read(from, to));
  return { content: { size: stats.size, read }, proof: readProofBytes(proofPath) };
}
