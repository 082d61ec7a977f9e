/**
 * `@attestry/core/internal/clip-report`: recognizes the custody report of an exported clip. The sender's browser writes
 * it, so nobody signs it. Verifiers give it no verdict, and say that it proves nothing.
 */
import { isManifestPath } from "./manifest-name.ts";

export interface ListedDocument {
  /** With forward slashes. */
  readonly name: string;
  /** Whether it has a proof, even a damaged one, or the notary knows it. */
  readonly hasClaim: boolean;
  readonly isVerified: boolean;
}

export const clipReportName = "custody-report.html";
/** The folder beside the report, with the signed actions that it sums up. */
export const clipActionsFolder = "custody";

/** A package's reports are signed, and its manifest lists them. There, a report without a proof is a fault. */
export function isClipReport({ name, hasClaim }: ListedDocument, all: readonly ListedDocument[]): boolean {
  if (hasClaim || name.split("/").at(-1) !== clipReportName) return false;
  const actionsPrefix = `${name.slice(0, -clipReportName.length)}${clipActionsFolder}/`;
  const isAction = (other: ListedDocument): boolean => other.isVerified && other.name.startsWith(actionsPrefix);
  return all.some(isAction) && !all.some((other) => isManifestPath(other.name));
}
