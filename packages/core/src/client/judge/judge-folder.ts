/** Judges a folder by its manifest (docs/format/manifest.md). */

import {
  compareManifest,
  type ManifestQuestion,
  type ManifestReport,
  manifestVerdict,
  parseRegisteredManifest,
} from "../../document/manifest.ts";
import { belowManifest, isManifestPath, manifestName } from "../../document/manifest-name.ts";
import type { Report } from "../../verify/verify-report.ts";
import { incompleteLimit, type Limit } from "./claims.ts";
import { decide } from "./decide.ts";
import type { JudgedContent } from "./judge-types.ts";
import { type Answer, unproven } from "./reliance.ts";
import { emptyResultDetails } from "./verdict-precedence.ts";

type ManifestInput = Omit<ManifestQuestion, "statement">;

/**
 * Compares a manifest with the files beside it. A difference limits a verified manifest's verdict. A manifest with any
 * other verdict keeps it. If it was only replaced or revoked, it still shows whether the folder is genuine.
 * @param result the result for the manifest as a file
 */
export function withFolderComparison(result: JudgedContent, manifestInput: ManifestInput): JudgedContent {
  const folder = compareManifest({ ...manifestInput, statement: result.report?.statement });
  if (result.verdict !== "verified")
    return { ...result, isGenuine: result.isGenuine && manifestVerdict(folder) === "verified" };

  const limited = decide({ claims: [{ kind: "named", result }], limits: limitsOf(folder) });
  return { ...result, ...limited, ...(limited.verdict !== "verified" && unproven), folder: folder ?? null };
}

/**
 * The path of a manifest that a folder lacks: a document's proof says that a manifest lists the document, and none
 * covers it. Whoever removes a file from a listed folder must remove the manifest too, and this shows that.
 * @param documents all documents of the folder, with forward slashes in their paths
 */
export function findMissingManifest(
  documents: readonly { readonly name: string; readonly report: Pick<Report, "statement"> | undefined }[],
): string | undefined {
  const manifests = documents.map(({ name }) => name).filter(isManifestPath);
  const isCovered = (name: string): boolean =>
    manifests.some((manifest) => manifest === name || belowManifest(manifest, name) !== undefined);

  const unlisted = documents.find(({ name, report }) => report?.statement?.isListed && !isCovered(name));
  return unlisted?.name.replace(/[^/]*$/, manifestName);
}

/** As `withFolderComparison`, for a caller that has kept only the report on the manifest. */
export function judgeFolder(
  {
    verdict,
    summary,
    statement,
    standing,
    isReliable,
    isGenuine,
  }: Pick<Report, "verdict" | "summary" | "statement"> & Answer,
  manifestInput: ManifestInput,
): Pick<JudgedContent, "verdict" | "folder"> & Answer {
  const report = { verdict, summary, ...(statement && { statement }), checks: [], later: [] };
  const result = { ...emptyResultDetails, verdict, outcome: verdict, contact: "not_asked", report } as const;
  return withFolderComparison({ ...result, standing, isReliable, isGenuine }, manifestInput);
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
