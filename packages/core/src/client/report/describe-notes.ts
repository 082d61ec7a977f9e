/** Describes what does not bear on a verdict: claims that were outranked, and checks that were impossible. */
import { formatIsoTime } from "../../verify/run-check.ts";
import type { JudgeResult, LesserClaim, Unchecked } from "../judge/judge-types.ts";
import { describeSteps } from "./describe-claims.ts";
import { listRelevantUnchecked } from "./relevant-unchecked.ts";

export function describeLesserClaim(claim: LesserClaim): string {
  if (claim.kind === "step")
    return `${claim.isProven ? "A register has this file too." : "The notary says that a register has this file too."} ${describeSteps(claim.steps)}`;
  const { statement, entry, later } = claim.report;
  const fact = `${JSON.stringify(statement?.issuer)} also registered this file, as entry ${entry?.index}`;
  if (claim.verdict === "verified" || claim.verdict === "incomplete") return `${fact}.`;
  const reason = later[0] === undefined ? "" : `: ${JSON.stringify(later[0].reason)}`;
  return `WARNING: ${fact}, and that entry is ${claim.verdict.replace("_", " ")}${reason}. That does not undo the register's change. If they wrote the document, ask them whether it still counts.`;
}

const uncheckedTexts: Readonly<Record<Unchecked, string>> = {
  content:
    "Only the hash was checked. If the file is a PDF, a credential or an archive, verify the file itself: a proof inside it may be revoked, or may prove it. Send a PDF to /v1/verify/pdf. If you know that the file holds no proof, set hasNoProofInside.",
  registers: "The registers could not be asked whether they have recorded this file.",
  closed_records: "Records fully or partly closed to the public are not shown: ask the agency.",
  source: "It is a copy or certificate of another document, and whether that was revoked could not be asked.",
};

export function describeUnchecked(result: JudgeResult): string[] {
  return listRelevantUnchecked(result).map((code) => uncheckedTexts[code]);
}

/** Empty unless a node has answered for an extract's record. */
export function describeLedgerAnswer({ ledgerAnswer, contact }: JudgeResult): string[] {
  if (ledgerAnswer === undefined) return [];
  const { host, asOf, isCurrent, isStale } = ledgerAnswer;
  if (!isCurrent) return [`The ledger's node at ${host} has a later version of its record.`];
  if (isStale)
    return [
      `The ledger's node at ${host} has had no new block since ${formatIsoTime(asOf)}, so it may have missed a later version of its record. Ask another node, or check this machine's clock.`,
    ];
  const answer = `The ledger's node at ${host} has no later version of its record, as of ${formatIsoTime(asOf)}.`;
  if (contact === "reached") return [answer];
  return [answer, "Only the notary could tell whether this document was revoked, or another was recorded elsewhere."];
}
