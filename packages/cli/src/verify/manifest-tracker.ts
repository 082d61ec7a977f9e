/** Compares folders with their manifests. The result is part of the verdict on the manifest itself. */

import { existsSync, statSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { type AttestryError, belowManifest, encodeHex, isManifestPath, manifestName } from "@attestry/core";
import { judgeFolder } from "@attestry/core/internal/judge";
import { type ManifestReport, manifestVerdict, type PresentFile } from "@attestry/core/manifest";
import { asAttestryError } from "../file-errors.ts";
import { toComparablePath } from "../files/bag-paths.ts";
import { listHiddenFiles } from "../files/hidden-files.ts";
import { readManifest } from "../files/read-manifest.ts";
import { formatNumber } from "../terminal/progress.ts";
import { listManifestPathsAbove } from "./is-packaged.ts";
import type { FileReport } from "./judge-exhibit.ts";
import { missingManifestReport, removedManifestReason } from "./missing-files.ts";

export interface ManifestTracker {
  /** Records a file that was found on the disk, with its hash if it could be read. */
  addFile(path: string, digest: Uint8Array | undefined): void;
  /** If the file is a manifest in a folder that the user named, saves its report for `finish` and returns true. */
  defer(path: string, report: FileReport): boolean;
  /** Records a document that was given a verdict. @param isInContainer whether the document is in a mail or archive */
  addDocument(name: string, report: FileReport, isInContainer: boolean): void;
  /**
   * Returns the deferred reports. It adds a report for a missing manifest, if the options or a document's proof call
   * for one.
   */
  finish(): Promise<(readonly [path: string, report: FileReport | AttestryError])[]>;
}

export interface ManifestTrackerOptions {
  /** The files and folders that the user named. */
  readonly paths: readonly string[];
  readonly exclude: readonly string[] | undefined;
  readonly requiresManifest: boolean;
}

export function createManifestTracker({ paths, exclude, requiresManifest }: ManifestTrackerOptions): ManifestTracker {
  const rootManifestPaths = paths
    .filter((path) => statSync(path, { throwIfNoEntry: false })?.isDirectory())
    .map((path) => toComparablePath(join(path, manifestName)));
  const files: PresentFile[] = [];
  const deferred: [string, FileReport][] = [];
  const manifests: string[] = [];
  const documents: string[] = [];
  const listedDocuments: string[] = [];
  const isCovered = (path: string, manifestPaths: readonly string[]): boolean =>
    manifestPaths.some((manifest) => path === manifest || belowManifest(manifest, path) !== undefined);
  const compare = ([path, report]: [string, FileReport]): [string, FileReport | AttestryError] => {
    try {
      return [path, compareWithFolder(report, toComparablePath(path), readManifest(path), files)];
    } catch (error) {
      return [path, asAttestryError(error)];
    }
  };
  const reportMissingManifest = (): [string, FileReport][] => {
    const isUncovered = (name: string): boolean => !isCovered(toComparablePath(name), manifests);
    const required = documents.find(isUncovered);
    // Whoever names a subfolder of a listed folder asks only about that subfolder.
    const document =
      required ?? listedDocuments.find((name) => isUncovered(name) && !listManifestPathsAbove(name).some(existsSync));
    if (document === undefined) return [];

    const reason = required === undefined ? removedManifestReason : `No manifest covers ${document}`;
    return [[join(dirname(document), manifestName), missingManifestReport(reason)]];
  };
  return {
    addFile(path, digest) {
      if (rootManifestPaths.length > 0) files.push([toComparablePath(path), digest && encodeHex(digest)]);
    },
    defer(path, report) {
      if (basename(path) !== manifestName || !isCovered(toComparablePath(path), rootManifestPaths)) return false;
      manifests.push(toComparablePath(path));
      deferred.push([path, report]);
      return true;
    },
    addDocument(name, { statement }, isInside) {
      if (statement?.isListed && !isInside && isCovered(toComparablePath(name), rootManifestPaths))
        listedDocuments.push(name);
      if (!requiresManifest) return;
      documents.push(name);
      if (isInside && isManifestPath(name)) manifests.push(toComparablePath(name));
    },
    async finish() {
      const hiddenEntries = deferred.length === 0 ? [] : await listHiddenFiles(paths, exclude);
      for (const [path, hash] of new Map(hiddenEntries.map(([path, hash]) => [toComparablePath(path), hash])))
        files.push([path, hash]);
      return [...deferred.map(compare), ...reportMissingManifest()];
    },
  };
}

/**
 * Compares a verified manifest with its folder, and adds the result to the manifest's report.
 */
function compareWithFolder(
  report: FileReport,
  path: string,
  bytes: Uint8Array,
  files: Iterable<PresentFile>,
): FileReport {
  const { verdict, standing, isReliable, isGenuine, folder } = judgeFolder(report, { path, bytes, files });
  const judgedReport = { ...report, verdict, standing, isReliable, isGenuine };
  return folder === undefined ? judgedReport : describeFolder(judgedReport, folder ?? undefined);
}

/** Adds to the report on a manifest how its folder differs from it. */
export function describeFolder(report: FileReport, manifest: ManifestReport | undefined): FileReport {
  const description = describeComparison(manifest, `the manifest that ${report.statement?.issuer} signed`);
  return {
    ...report,
    manifest,
    summary: report.verdict === "verified" ? `${description} ${report.summary}` : description,
  };
}

function describeComparison(report: ManifestReport | undefined, manifest: string): string {
  if (report === undefined)
    return "It is registered, but not as a manifest that this version reads. Its folder was not compared with it.";
  return manifestVerdict(report) === "verified"
    ? `The folder has exactly the files of ${manifest}: ${formatNumber(report.listed)}.`
    : `The folder was compared with ${manifest}. Files: ${formatDifferenceCounts(report)}.`;
}

const differenceKinds = ["missing", "added", "changed", "unchecked"] as const;

/** Counts the differences in words: "1 missing, 2 added". */
function formatDifferenceCounts(report: ManifestReport): string {
  return differenceKinds
    .flatMap((kind) => (report[kind].length === 0 ? [] : `${formatNumber(report[kind].length)} ${kind}`))
    .join(", ");
}

/** Lists each file that differs from the manifest, with the kind of difference, such as "missing". */
export function listDifferences(report: ManifestReport): [kind: string, path: string][] {
  return differenceKinds.flatMap((kind) => report[kind].map((path): [string, string] => [kind, path]));
}
