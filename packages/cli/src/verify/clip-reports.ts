/** Sets aside the unsigned custody reports of exported clips, as the verify page does. */
import { basename, sep } from "node:path";
import { isManifestPath } from "@attestry/core";
import {
  clipActionsFolder,
  clipReportName,
  isClipReport,
  type ListedDocument,
} from "@attestry/core/internal/clip-report";
import type { FileReport } from "./judge-exhibit.ts";

export interface ClipReportTracker {
  /** Records a document's verdict. If the document may be a clip's report, saves it for `finish` and returns true. */
  defer(path: string, report: FileReport): boolean;
  /** The deferred documents. One without a caveat is no clip's report, and counts after all. */
  finish(): { readonly path: string; readonly report: FileReport; readonly caveat?: string }[];
}

/** @param namedPaths whoever names a file asks for its verdict, and gets it */
export function createClipReportTracker(namedPaths: readonly string[]): ClipReportTracker {
  const others: ListedDocument[] = [];
  const deferred: (ListedDocument & { readonly path: string; readonly report: FileReport })[] = [];
  return {
    defer(path, report) {
      const { verdict, statement, proof, container } = report;
      const name = path.replaceAll(sep, "/");
      const hasClaim = (statement ?? proof) !== undefined || (verdict !== "not_found" && verdict !== "incomplete");
      const document = { name, hasClaim, isVerified: verdict === "verified" };
      if (name.includes(`${clipActionsFolder}/`) || isManifestPath(name)) others.push(document);
      if (basename(path) !== clipReportName || container !== undefined || namedPaths.includes(path)) return false;
      if (!hasClaim) deferred.push({ ...document, path, report });
      return !hasClaim;
    },
    finish: () =>
      deferred.map((document) =>
        isClipReport(document, others) ? { ...document, caveat: caveatOf(document.path) } : document,
      ),
  };
}

function caveatOf(path: string): string {
  return `${path} is not checked: a clip's custody report is never signed, so it proves nothing. The signed actions are in the folder "${clipActionsFolder}".`;
}
