/** Describes the records that a PDF seems to be a copy of, and its attachments. */
import { describeVoid } from "../../register/describe-void.ts";
import { describeIssuer } from "../../verify/issued-by.ts";
import type { CopiedRecord } from "../judge/judge-types.ts";
import type { FileReport } from "./file-report.ts";

const statusTexts: Readonly<Record<CopiedRecord["entries"][number]["status"], string>> = {
  in_force: "is in force",
  revoked: "was REVOKED",
  superseded: "was REPLACED",
  issuer_revoked: "is by a signer who is no longer accepted",
  unknown: "may have been revoked since",
};

/**
 * The records that are not in force come first. Empty if there is none.
 * @param notaryUrl the notary that was asked. Only an address there is called the office's.
 */
export function describeCopies(copies: readonly CopiedRecord[], notaryUrl?: string): string {
  if (copies.length === 0) return "";
  const isInForce = ({ entries }: CopiedRecord): number => Number(entries[0]?.status === "in_force");
  const sentences = copies
    .toSorted((a, b) => isInForce(a) - isInForce(b))
    .map((copy) => describeCopiedRecord(copy, notaryUrl));
  return `${sentences.join(" ")} Nothing shows that the copy is true: ask its sender or the agency for the sealed file of what is in force.`;
}

function describeCopiedRecord({ subject, address, entries }: CopiedRecord, notaryUrl: string | undefined): string {
  const sentences = entries.map(({ status, report: { entry, issuedBy, later } }) => {
    const issuerText = issuedBy === undefined ? "" : ` (${describeIssuer(issuedBy)})`;
    const order = status === "in_force" ? issuedBy?.voidedBy : undefined;
    const statusText = order === undefined ? statusTexts[status] : `is marked ${describeVoid(order, "en")}`;
    return ` Its entry ${entry?.index}${issuerText} ${statusText}${later[0] === undefined ? "" : `: ${later[0].reason}`}.`;
  });
  const advice =
    notaryUrl !== undefined && address?.startsWith(`${notaryUrl}/`)
      ? ` Compare it with the office's own version: ${address} shows that.`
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
