/** Judges a folder by its manifest (docs/format/manifest.md). */
import {
  compareManifest,
  type ManifestQuestion,
  type ManifestReport,
  manifestVerdict,
} from "../../document/manifest.ts";
import type { Report } from "../../verify/verify-report.ts";
import { incompleteLimit, type Limit } from "./claims.ts";
import { decide } from "./decide.ts";
import type { JudgedContent } from "./judge-types.ts";
import { unknownStanding } from "./standing.ts";
import { emptyResultDetails } from "./verdict-precedence.ts";

type ManifestInput = Omit<ManifestQuestion, "statement">;

/**
 * Compares a verified manifest with the files beside it. A difference limits the manifest's verdict; a manifest with
 * any other verdict keeps it.
 * @param result the result for the manifest as a file
 */
export function withFolderComparison(result: JudgedContent, manifestInput: ManifestInput): JudgedContent {
  if (result.verdict !== "verified") return result;
  const folder = compareManifest({ ...manifestInput, statement: result.report?.statement });
  const limited = decide({ claims: [{ kind: "named", result }], limits: limitsOf(folder) });
  const standing = limited.verdict === "verified" ? result.standing : unknownStanding("unproven");
  return { ...limited, standing, folder: folder ?? null };
}

/** As `withFolderComparison`, for a caller that has kept only the report on the manifest. */
export function judgeFolder(
  {
    verdict,
    summary,
    statement,
    standing,
  }: Pick<Report, "verdict" | "summary" | "statement"> & Pick<JudgedContent, "standing">,
  manifestInput: ManifestInput,
): Pick<JudgedContent, "verdict" | "standing" | "folder"> {
  const report = { verdict, summary, ...(statement && { statement }), checks: [], later: [] };
  const result = { ...emptyResultDetails, verdict, outcome: verdict, contact: "not_asked", report, standing } as const;
  return withFolderComparison(result, manifestInput);
}

function limitsOf(folder: ManifestReport | undefined): Limit[] {
  const limit = manifestVerdict(folder);
  if (limit === "verified") return [];
  if (limit === "incomplete")
    return [incompleteLimit("content", "Not every file could be compared with the manifest.")];
  const detail = "The folder differs from its manifest.";
  return [{ check: { name: "content", status: "fail", detail, trust: "mathematics" }, limit }];
}
