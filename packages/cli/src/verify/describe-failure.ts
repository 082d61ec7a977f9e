/** The two things that a negative or unknown verdict adds to its summary: the failed check, and what to do. */
import type { Check, CheckName, Verdict } from "@attestry/core";
import type { UnknownCause } from "@attestry/core/client/judge";
import { findBlockingCheck, missingProofAdvice } from "@attestry/core/internal/report";
import type { FileReport } from "./judge-exhibit.ts";

/** These checks' own details are hashes, parser errors, or what the summary says in other words. */
const shortDetails: { readonly [name in CheckName]?: string } = {
  content: "the file does not match what was signed",
  format: "the proof cannot be read",
  later: "a later log entry revokes or replaces it",
};

/** Names each failed check, or the check that an incomplete verdict lacks, and explains it unless the summary does. */
export function describeFailedChecks({ verdict, summary, checks }: FileReport): [name: string, text: string][] {
  const proofChecks = checks.filter((check): check is Check => check.name !== "proof");
  const openCheck = verdict === "incomplete" ? findBlockingCheck({ verdict, checks: proofChecks }) : undefined;

  return proofChecks
    .filter((check) => check.status === "fail" || check === openCheck)
    .map(({ name, status, detail }) => {
      const rowName = status === "fail" ? "failed check" : "left open";
      if (summary.includes(detail)) return [rowName, name];
      return [rowName, `${name}: ${(status === "fail" && shortDetails[name]) || detail}`];
    });
}

const askAgency = "Ask the agency before you rely on it.";
const askServer = "Verify it again when the agency's server can be reached.";
const useTrustFile = "Get the agency's trust file from the agency, and pass it with --trust.";

const nextStepByVerdict: Readonly<Record<Exclude<Verdict, "verified">, string>> = {
  altered: "Do not rely on this file. Ask the sender for the original and its proof.",
  not_found: "Ask the agency for the proof or original. Scans and photos never match.",
  incomplete: "Do not rely on it yet. Resolve the cause above, and verify it again.",
  superseded: "Ask the issuer for the current version.",
  revoked: "Do not rely on it. Ask the issuer whether there is a new version.",
  issuer_revoked: "Ask the agency whether it stands behind this file.",
  untrusted: "Do not rely on it unless the agency's current trust file (--trust) verifies it.",
  invalid: "Do not rely on this proof. Ask the sender or the agency for a new copy.",
};

const nextStepByCause: { readonly [cause in UnknownCause]?: string } = {
  not_asked: "Verify it again without --offline.",
  unanswered: askServer,
  stale: askServer,
  unvouched: useTrustFile,
  other_notary: useTrustFile,
  row: "Ask the agency what the row holds today. To check only what the row held, add --genuine.",
  later_instruments: "Read the later instruments that refer to it.",
};

/** What to do about a file that did not pass. Undefined if the summary has more specific advice. */
export function describeNextStep(report: FileReport): string | undefined {
  const { verdict, standing, manifest } = report;
  if (hasOwnAdvice(report)) return undefined;
  if (verdict === "altered" && manifest !== undefined) return "Ask the sender for the folder as it was signed.";
  if (verdict !== "verified") return nextStepByVerdict[verdict];
  if (standing.state === "ended") return "Do not rely on it as a document in force.";
  return (standing.state === "unknown" && nextStepByCause[standing.cause]) || askAgency;
}

function hasOwnAdvice(report: FileReport): boolean {
  const { verdict, summary, checks, ownEntry, ownProof, revisionLength, isCutShort, container } = report;
  if ((ownEntry ?? ownProof ?? revisionLength ?? isCutShort ?? container?.refusal) !== undefined) return true;
  if (verdict === "verified" && report.outdatedTrust !== undefined) return true;
  if (verdict === "not_found") return !summary.includes(missingProofAdvice);
  return verdict === "invalid" && checks.length === 1; // the proof cannot be read, and the summary says how to restore it
}
