/** Describes a file that could not be read as a whole. That reason comes first, since it tells the reader what to do. */
import type { ContainerRefusal } from "../../document/container-refusal.ts";
import type { JudgeResult } from "../judge/judge-types.ts";
import type { FileReport } from "./file-report.ts";

const remedyByRefusal: Readonly<Record<ContainerRefusal, string>> = {
  damaged: "Ask its sender for it again.",
  ambiguous:
    "Ask its sender for a new archive. Or unpack it into an empty folder, and verify and read only that folder.",
  unsupported: "Unpack it, and verify its files.",
  limit: "Unpack it, and verify its files.",
};

const cutShortText =
  "This PDF was cut short, as by a download that broke off. Do not rely on it: download it again, or ask its sender for it.";

/** Begins the summary with the reason why a PDF is not whole, or why a mail or archive was not opened. */
export function withUnreadReason(report: FileReport, { contents, isCutShort }: JudgeResult): FileReport {
  if (isCutShort) return { ...report, isCutShort, summary: `${cutShortText} ${describeWhole(report)}` };
  if (contents === undefined || !("refusal" in contents)) return report;
  const refusalText = `The documents in it were not checked. ${contents.why} ${remedyByRefusal[contents.refusal]}`;
  return { ...report, summary: `${refusalText} ${describeWhole(report)}` };
}

/**
 * Describes the file as a whole. The usual summary would suggest that the file was changed, although the real cause is
 * known.
 */
function describeWhole({ verdict, summary, revisionLength, behindSteps }: FileReport): string {
  if (revisionLength !== undefined)
    return `Its first ${revisionLength} bytes are the registered revision: save them with --revision FILE, and read that.`;
  return verdict === "not_found" && behindSteps === undefined ? "No entry was found for the file as a whole." : summary;
}
