/** Gathers the claims on a file's hash: the proof that the user gave, the log's entry, and registers' steps. */
import { isAttestryError } from "../../errors.ts";
import { type Gathered, mergeGathered } from "./claims.ts";
import { incompleteResult, judge, unreachableResult } from "./judge-proof.ts";
import type { JudgeContext, StatementQuery } from "./judge-types.ts";
import { isWithdrawn } from "./verdict-precedence.ts";

export async function gatherFile(query: StatementQuery, context: JudgeContext): Promise<Gathered> {
  const result = await judge(query, context);
  const isNamed = (query.proof ?? query.record) !== undefined;
  const claims = [{ kind: isNamed ? "named" : "entry", result }] as const;
  // A step never outranks the user's proof. It is worth a note only if that proof's signer has withdrawn it.
  if (query.digest === undefined || query.isOfEntry || (isNamed && !isWithdrawn(result))) return { claims };
  return mergeGathered({ claims }, result.contact === "other_keys" ? {} : await gatherSteps(query.digest, context));
}

async function gatherSteps(digest: Uint8Array, context: JudgeContext): Promise<Partial<Gathered>> {
  const connection = await context.reach?.();
  if (connection === undefined || "error" in connection) return {};
  const unchecked = ["registers"] as const;
  if (connection.findPaper === undefined) return { unchecked };
  try {
    const { steps, incomplete, behind } = await connection.findPaper(digest);
    if (steps.length > 0) {
      const { judgeStepDocument } = await import("./judge-step.ts");
      return { claims: [{ kind: "step", result: await judgeStepDocument(steps, digest, context) }] };
    }
    if (!incomplete && !behind) return { unchecked: ["closed_records"] };
    return { claims: [{ kind: "step", result: incompleteResult("indexing", "reached") }], unchecked };
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    // A notary without registers has no such route.
    if (error.code === "NOT_FOUND") return {};
    return { claims: [{ kind: "step", result: unreachableResult(error.message) }], unchecked };
  }
}
