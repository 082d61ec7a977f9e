/** Gathers the claims on a hash whose content is not at hand, and says what cannot be checked without it. */

import { isWhole } from "../../recording/recording.ts";
import { type Gathered, mergeGathered } from "./claims.ts";
import { gatherFile } from "./gather-file.ts";
import { incompleteResult, tryParseProof } from "./judge-proof.ts";
import type { Exhibit, JudgeContext } from "./judge-types.ts";

export async function gatherHash(query: Exhibit, context: JudgeContext): Promise<Gathered> {
  const unchecked = query.hasNoProofInside ? [] : (["content"] as const);
  const gathered = mergeGathered(await gatherFile(query, context), { unchecked });
  const result = gathered.claims.find(({ kind }) => kind === "named")?.result;
  if (result?.verdict !== "altered" || query.proof === undefined || !(await coversPartOfFile(query.proof, context)))
    return gathered;
  const { warnings, contact } = result;
  return {
    ...gathered,
    claims: [{ kind: "named", result: { ...incompleteResult("needs_content", contact), warnings } }],
  };
}

/** Whether a genuine file has another hash than the one in its proof, as a credential and a clip have. */
async function coversPartOfFile(proofBytes: Uint8Array, context: JudgeContext): Promise<boolean> {
  const proof = tryParseProof(proofBytes, context);
  if (proof === undefined) return false;
  const { credentialContentType } = await import("../../register/credential/record-credential.ts");
  return (
    proof.statement.contentType === credentialContentType ||
    (proof.recording !== undefined && !isWhole(proof.recording))
  );
}
