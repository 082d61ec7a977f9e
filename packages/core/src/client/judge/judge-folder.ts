/** Judges a folder by its manifest (docs/format/manifest.md). */

import {
  compareManifest,
  type ManifestQuestion,
  type ManifestReport,
  manifestVerdict,
  parseRegisteredManifest,
} from "../../document/manifest.ts";
import { belowManifest } from "../../document/manifest-name.ts";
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

/** Whether the file with this path and hexadecimal SHA-256 is an exhibit of a package. See `Exhibit.isInPackage`. */
export type ExhibitTest = (path: string, hash: string) => boolean;

/** A manifest's exhibits are the files that it lists. It has none unless it is verified, in a log that somebody vouches for. */
export function createExhibitTest(
  { verdict, report, isOfOtherNotary }: Pick<JudgedContent, "verdict" | "report" | "isOfOtherNotary">,
  manifest: Pick<ManifestInput, "path" | "bytes">,
): ExhibitTest {
  const isUnvouched = report?.vouchedBy?.signer === "nobody" || isOfOtherNotary;
  if (verdict !== "verified" || isUnvouched) return () => false;
  const hashes = parseRegisteredManifest(manifest.bytes, report?.statement);
  return (path, hash) => {
    const name = belowManifest(manifest.path, path);
    return name !== undefined && hashes?.get(name.normalize("NFC")) === hash;
  };
}

function limitsOf(folder: ManifestReport | undefined): Limit[] {
  const limit = manifestVerdict(folder);
  if (limit === "verified") return [];
  if (limit === "incomplete")
    return [incompleteLimit("content", "Not every file could be compared with the manifest.")];
  const detail = "The folder differs from its manifest.";
  return [{ check: { name: "content", status: "fail", detail, trust: "mathematics" }, limit }];
}
