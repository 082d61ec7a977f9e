/** Recognizes the custody report of an exported clip. The sender's browser writes it, so nobody signs it. */
import { isManifestPath } from "@attestry/core";

interface ListedDocument {
  readonly name: string;
  /** The document, and its proof file if it has one. */
  readonly files: readonly unknown[];
  readonly result: { readonly outcome: string; readonly report?: unknown } | undefined;
}

/** A package's reports are signed, and its manifest lists them. There, a report without a proof is a fault. */
export function isClipReport({ name, files, result }: ListedDocument, all: readonly ListedDocument[]): boolean {
  const folder = /^(.*\/|)custody-report\.html$/.exec(name)?.[1];
  if (folder === undefined || files.length !== 1 || result?.report) return false;
  const isAction = (other: ListedDocument): boolean =>
    other.name.startsWith(`${folder}custody/`) && other.result?.outcome === "verified";
  return all.some(isAction) && !all.some((other) => isManifestPath(other.name));
}
