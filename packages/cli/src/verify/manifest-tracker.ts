/** Compares folders with their manifests. The result is part of the verdict on the manifest itself. */

import { existsSync, globSync, lstatSync, statSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { type AttestryError, belowManifest, encodeHex, isManifestPath, manifestName } from "@attestry/core";
import { judgeFolder } from "@attestry/core/internal/judge";
import { type ManifestReport, manifestVerdict, type PresentFile } from "@attestry/core/manifest";
import { asAttestryError } from "../file-errors.ts";
import { toComparablePath } from "../files/bag-paths.ts";
import { listHiddenFiles } from "../files/hidden-files.ts";
import { readManifest } from "../files/read-manifest.ts";
import { formatNumber } from "../terminal/progress.ts";
import type { FileReport, VerifyContext } from "./judge-exhibit.ts";
import { missingManifestReport, removedManifestReason } from "./missing-files.ts";
import { findOuterManifest, findOuterProof, judgeOuterManifest } from "./outer-manifest.ts";

export interface ManifestTracker {
  /** Records a file that was found on the disk, with its hash if it could be read. */
  addFile(path: string, digest: Uint8Array | undefined): void;
  /** If the file is a manifest in a folder that the user named, saves its report for `finish` and returns true. */
  defer(path: string, report: FileReport): boolean;
  /** Records a document that was given a verdict. @param isInContainer whether the document is in a mail or archive */
  addDocument(name: string, report: FileReport, isInContainer: boolean): void;
  /**
   * Returns the deferred reports. If the options or a document's proof call for a manifest that is not among them,
   * it adds a report on the manifest above the folder, or on the missing one.
   */
  finish(): Promise<(readonly [path: string, report: FileReport | AttestryError])[]>;
}

export interface ManifestTrackerOptions {
  /** The files and folders that the user named. */
  readonly paths: readonly string[];
  readonly exclude: readonly string[] | undefined;
  /** Set if the proofs are not beside their files. */
  readonly proofsFolder: string | undefined;
  readonly requiresManifest: boolean;
  readonly context: VerifyContext;
}

/**
 * Replaces the files of a folder by the folder itself, if its manifest is among several named files. So `verify case/*`
 * compares the files with their manifest, as `verify case` does.
 */
export function withListedFolders(paths: readonly string[]): readonly string[] {
  const named = paths.flatMap((path) => (existsSync(path) ? path : globSync(path)));
  const manifests = named.length < 2 ? [] : named.filter((path) => basename(path) === manifestName);
  if (manifests.length === 0) return paths;

  const comparableManifests = manifests.map(toComparablePath);
  // A folder's walk would not notice a named file that is missing, and would skip a symbolic link.
  const isWalked = (path: string): boolean =>
    isCovered(toComparablePath(path), comparableManifests) &&
    lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() === false;
  const others = paths.filter((path) => !isWalked(path));
  return [...new Set([...manifests.map(dirname), ...others])];
}

function isCovered(path: string, manifestPaths: readonly string[]): boolean {
  return manifestPaths.some((manifest) => path === manifest || belowManifest(manifest, path) !== undefined);
}

export function createManifestTracker({
  paths,
  exclude,
  proofsFolder,
  requiresManifest,
  context,
}: ManifestTrackerOptions): ManifestTracker {
  const rootManifestPaths = paths
    .filter((path) => statSync(path, { throwIfNoEntry: false })?.isDirectory())
    .map((path) => toComparablePath(join(path, manifestName)));
  const files: PresentFile[] = [];
  const deferred: [string, FileReport][] = [];
  const manifests: string[] = [];
  const documents: string[] = [];
  const listedDocuments: string[] = [];
  const compare = ([path, report]: [string, FileReport]): [string, FileReport | AttestryError] => {
    try {
      return [path, compareWithFolder(report, toComparablePath(path), readManifest(path), files)];
    } catch (error) {
      return [path, asAttestryError(error)];
    }
  };
  const isUncovered = (name: string): boolean => !isCovered(toComparablePath(name), manifests);
  const listOuterManifests = (): string[] =>
    rootManifestPaths.filter(isUncovered).flatMap((path) => findOuterManifest(path) ?? []);
  const isInNamedFolder = ([path]: PresentFile): boolean => isCovered(path, rootManifestPaths);

  /**
   * Reports on a manifest above the named folders, unless it is in force and they have exactly its files.
   * @param isExpected whether a proof says that a manifest lists its file. If not, the manifest may be unrelated.
   */
  async function compareWithOuter(path: string, isExpected: boolean): Promise<[string, FileReport | AttestryError][]> {
    try {
      const proofPath = findOuterProof(path, paths[0] ?? "", proofsFolder);
      const { bytes, report, listedFiles } = await judgeOuterManifest(path, proofPath, context);
      if (!isExpected && !listedFiles.some(isInNamedFolder)) return [];

      const presentFiles = [...files.filter(isInNamedFolder), ...listedFiles.filter((file) => !isInNamedFolder(file))];
      const compared = compareWithFolder(report, toComparablePath(path), bytes, presentFiles);
      return compared.isReliable ? [] : [[path, compared]];
    } catch (error) {
      return [[path, asAttestryError(error)]];
    }
  }

  async function reportUncovered(): Promise<[string, FileReport | AttestryError][]> {
    const reportMissing = (document: string, reason: string): [string, FileReport][] => [
      [join(dirname(document), manifestName), missingManifestReport(reason)],
    ];
    const required = documents.find(isUncovered);
    if (required !== undefined) return reportMissing(required, `No manifest covers ${required}`);

    const byManifest = Map.groupBy(listedDocuments.filter(isUncovered), findOuterManifest);
    for (const path of listOuterManifests()) byManifest.getOrInsert(path, []);
    const reports = await Array.fromAsync(byManifest, ([path, [document]]) =>
      path === undefined
        ? reportMissing(document ?? "", removedManifestReason)
        : compareWithOuter(path, document !== undefined),
    );
    return reports.flat();
  }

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
      const hasManifest = deferred.length + listedDocuments.length + listOuterManifests().length > 0;
      const hiddenEntries = hasManifest ? await listHiddenFiles(paths, exclude) : [];
      for (const [path, hash] of new Map(hiddenEntries.map(([path, hash]) => [toComparablePath(path), hash])))
        files.push([path, hash]);
      return [...deferred.map(compare), ...(await reportUncovered())];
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
