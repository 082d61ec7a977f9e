/** Describes a file that could not be read as a whole. That reason comes first, since it tells the reader what to do. */
import type { ContainerRefusal } from "../../document/container-refusal.ts";
import type { JudgeResult } from "../judge/judge-types.ts";
import type { FileReport } from "./file-report.ts";

const refusalCures: Readonly<Record<ContainerRefusal, string>> = {
  damaged: "Ask its sender for it again.",
  ambiguous:
    "Ask its sender for a new archive. Or unpack it into an empty folder, and verify and read only that folder.",
  unsupported: "Unpack it, and verify its files.",
  limit: "Unpack it, and verify its files.",
};

/** Begins the summary of a mail or archive that was not opened with the reason. */
export function withRefusal(report: FileReport, { contents, behindSteps }: JudgeResult): FileReport {
  if (contents === undefined || !("refusal" in contents)) return report;
  const refusalText = `The documents in it were not checked. ${contents.why} ${refusalCures[contents.refusal]}`;
  const isSimplyUnknown = report.verdict === "not_found" && behindSteps === undefined;
  const ownText = isSimplyUnknown ? "No entry was found for the file as a whole." : report.summary;
  return { ...report, summary: `${refusalText} ${ownText}` };
}
