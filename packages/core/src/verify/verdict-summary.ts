/** Summarises a verdict in one or two readable sentences. */
import type { AttestryError } from "../errors.ts";
import { isWhole } from "../recording/recording.ts";
import { describeVoid } from "../register/describe-void.ts";
import type { ProofFile } from "../statement/proof-file.ts";
import type { SourceResult } from "./check-source.ts";
import { describeAttestation } from "./describe-attestation.ts";
import { describeIssuer } from "./issued-by.ts";
import type { Check, IssuedBy, LaterStatement, Report, Verdict } from "./verify-report.ts";

interface SummaryInput {
  readonly checks: readonly Check[];
  readonly laterStatements: readonly LaterStatement[];
  readonly proof: ProofFile;
  readonly source: SourceResult | undefined;
  readonly issuedBy: IssuedBy | undefined;
}

/** @param problem the check that prevents a better verdict */
export function summarizeVerdict(verdict: Verdict, problem: Check | undefined, input: SummaryInput): string {
  const voidedBy = verdict === "revoked" ? input.issuedBy?.voidedBy : undefined;
  if (voidedBy !== undefined) return `The instrument is ${describeVoid(voidedBy, "en")}.`;
  const finding = describeVerdict(verdict, problem, input);
  if (verdict !== "verified" || input.issuedBy === undefined) return finding;
  return `${describeIssuer(input.issuedBy)}. ${finding}`;
}

const unchangedText = "This is the content that was signed and registered.";

/** A verified file's summary, without what every plain file's says. `issuerText` is empty, or ends with a space. */
export function describeParticulars({
  summary,
  issuedBy,
  vouchedBy,
}: Pick<Report, "summary" | "issuedBy" | "vouchedBy">): { readonly issuerText: string; readonly rest: string } {
  const issuerText = issuedBy === undefined ? "" : `${describeIssuer(issuedBy)}. `;
  // That a trusted log does not vouch for a signer's name is worth its sentence: the name may imitate the agency's.
  const isPlainSigner = issuedBy?.role === "issuer" && (issuedBy.name !== undefined || vouchedBy?.signer === "nobody");
  if (!summary.startsWith(issuerText)) return { issuerText: "", rest: summary };
  const finding = summary.slice(issuerText.length);
  const rest = finding.startsWith(unchangedText) ? finding.slice(unchangedText.length).trimStart() : finding;
  if (isPlainSigner || issuedBy === undefined) return { issuerText: "", rest };
  return { issuerText: vouchedBy?.signer === "nobody" ? `It claims: ${issuerText}` : issuerText, rest };
}

function describeVerdict(
  verdict: Verdict,
  problem: Check | undefined,
  { checks, laterStatements, proof, source }: SummaryInput,
): string {
  const {
    statement: { issuer, relation, extract, redaction, recipe },
    recording,
  } = proof;
  const decisiveStatement = laterStatements.find(({ kind }) => verdict !== "revoked" || kind === "revokes");
  const subjectText =
    decisiveStatement && source?.report.later.includes(decisiveStatement)
      ? "The recording that it was made from"
      : "It";
  switch (verdict) {
    case "verified": {
      const attestationFacts = checks.find(({ name, status }) => name === "evidence" && status === "pass")?.facts;
      const attestationText = attestationFacts === undefined ? "" : ` ${describeAttestation(attestationFacts)}`;
      if (recording !== undefined && !isWhole(recording))
        return `This is a part of a recording that was signed and registered, and nothing in it was changed.${attestationText}`;
      if (recipe !== undefined && source !== undefined) {
        const redactor = recipe.by === undefined ? issuer : JSON.stringify(recipe.by);
        const qualifier = recipe.by === undefined ? "" : ", as its signer states";
        return `This is a redacted copy of ${redaction?.subject}, made by ${redactor}${qualifier}. That nothing else was changed in it is the word of ${redactor}; anyone with the original can check it.`;
      }
      if (source !== undefined) return `This is a redacted recording, as ${issuer} signed and registered it.`;
      if (redaction !== undefined)
        return `This is a file that ${issuer} signed and registered as a redaction of ${redaction.subject}. Only the proof that came with it shows what is original.`;
      if (proof.statement.recording !== undefined && recording === undefined)
        return `${unchangedText} It is a recording, and only the proof that came with it shows whether more followed.${attestationText}`;
      return `${unchangedText}${attestationText}`;
    }
    case "altered":
      return "This is not the content that was signed: the file was changed, or the proof belongs to another file.";
    case "revoked":
      if (decisiveStatement === undefined && relation?.kind !== "revokes")
        return "The instrument is VOID by a court's order.";
      // The entry is itself the revocation, which is the only entry of a sealed PDF's original.
      if (decisiveStatement === undefined) return `The content was revoked by ${issuer}: ${relation?.reason}`;
      return `${subjectText} was registered, and then revoked by ${decisiveStatement.issuer}: ${decisiveStatement.reason}`;
    case "superseded":
      if (extract !== undefined)
        return `It was right when it was issued, and is no longer current: ${extract.register} ${extract.record} has changed since. Get a new one.`;
      return `${subjectText} was registered, and then replaced by ${decisiveStatement?.issuer}: ${decisiveStatement?.reason}`;
    default:
      return problem?.detail ?? "";
  }
}

/** A summary for a proof that cannot be parsed. The technical reason is in the `format` check. */
export function summarizeUnreadable({ code, message }: AttestryError): string {
  return code.startsWith("MALFORMED_") ? notAProofMessage : message;
}

const notAProofMessage =
  "Not a valid proof file: it is damaged, cut short, or another kind of file. Get the proof again.";
