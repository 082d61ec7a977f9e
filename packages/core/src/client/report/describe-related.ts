/** Describes the records that a PDF seems to be a copy of, and its attachments. */
import { describeVoid } from "../../register/describe-void.ts";
import { describeIssuer } from "../../verify/issued-by.ts";
import type { CopiedRecord } from "../judge/judge-types.ts";
import type { Standing } from "../judge/standing-types.ts";
import type { FileReport } from "./file-report.ts";

function describeStatus(standing: Standing): string {
  if (standing.state === "in_force") return standing.isOnRecord ? "is on record" : "is in force";
  if (standing.state === "unknown" && standing.cause === "later_instruments")
    return "is on record, and later instruments refer to it";
  if (standing.state === "unknown")
    return standing.cause === "signer" ? "is by a signer who is no longer accepted" : "may have been revoked since";
  if (standing.state === "disputed") return "is DISPUTED";
  if (standing.changedInstruments !== undefined) return "is OUT OF DATE";
  if (standing.reason === "void" && standing.instrument) return `is ${describeVoid(standing.instrument, "en")}`;
  const verb = standing.reason === "revoked" || standing.reason === "replaced" ? "was" : "is";
  return `${verb} ${standing.reason.toUpperCase()}${standing.note === undefined ? "" : `: ${standing.note}`}`;
}

/**
 * The records that are not in force come first. Empty if there is none.
 * @param notaryUrl the notary that was asked. Only an address there is called the office's.
 */
export function describeCopies(copies: readonly CopiedRecord[], notaryUrl?: string): string {
  if (copies.length === 0) return "";
  const isInForce = ({ entries }: CopiedRecord): number => Number(entries[0]?.standing.state === "in_force");
  const sentences = copies
    .toSorted((a, b) => isInForce(a) - isInForce(b))
    .map((copy) => describeCopiedRecord(copy, notaryUrl));
  return `${sentences.join(" ")} Nothing shows that the copy is true: ask its sender or the agency for the sealed file of what is in force.`;
}

function describeCopiedRecord({ subject, address, entries }: CopiedRecord, notaryUrl: string | undefined): string {
  const sentences = entries.map(({ standing, report: { entry, issuedBy } }) => {
    const issuerText = issuedBy === undefined ? "" : ` (${describeIssuer(issuedBy)})`;
    return ` Its entry ${entry?.index}${issuerText} ${describeStatus(standing)}.`;
  });
  const advice =
    notaryUrl !== undefined && address?.startsWith(`${notaryUrl}/`)
      ? ` Compare it with the agency's own version at ${address}.`
      : ` Its status is not known here; the file names ${address} for it, which its sender may have chosen.`;
  const status = sentences.join("") || advice;
  return `It seems to be a copy of the record ${JSON.stringify(subject)}, or to contain one.${status}`;
}

export function describeAttachments({ attachments }: Pick<FileReport, "attachments">): string[] {
  return (attachments ?? []).map(({ name, verdict, summary, copyOf = [] }) => {
    const verdictText =
      verdict === "verified"
        ? "is verified, which says nothing of the file around it"
        : `is ${verdict.toUpperCase().replace("_", " ")}`;
    return `Its attachment ${JSON.stringify(name)} ${verdictText}. ${verdict === "not_found" ? describeCopies(copyOf) : summary}`.trimEnd();
  });
}
