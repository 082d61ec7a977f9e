/** Judges the proof of a guarded row: one JSON file with the row's values and the proof of the scan that read them. */
import { isAttestryError } from "../../errors.ts";
import { followRowProof } from "../../row/row-proof.ts";
import { toUnsupportedCheck } from "../../verify/run-check.ts";
import { judge } from "./judge-proof.ts";
import type { JudgeContext, JudgeResult } from "./judge-types.ts";
import { isGenuine, unreadableResult, withCheck, withoutCurrentAsOf } from "./verdict-precedence.ts";

export async function judgeRow(text: string, context: JudgeContext): Promise<JudgeResult> {
  let rowProof: ReturnType<typeof followRowProof>;
  try {
    rowProof = followRowProof(text);
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    return {
      ...unreadableResult(`This is not a valid proof of a row. ${error.message}`, error),
      isProofInside: true,
      row: null,
    };
  }
  const { proof, digest, unknownFeature } = rowProof;
  // That the scan is current says nothing about the row.
  const scanResult = withoutCurrentAsOf(await judge({ proof, digest }, context));
  const result =
    unknownFeature !== undefined && isGenuine(scanResult)
      ? withCheck(scanResult, toUnsupportedCheck("format", unknownFeature), "incomplete")
      : scanResult;
  return { ...result, isProofInside: true, row: result.verdict === "verified" ? rowProof.row : null };
}
