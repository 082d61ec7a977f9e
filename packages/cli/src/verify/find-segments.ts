/** Finds the segments of a recording that a file contains. */
import { compareContent, parseProofFile, type SegmentsReport } from "@attestry/core";
import { ifValid } from "@attestry/core/internal/fallback";
import { withContent } from "../files/file-content.ts";

/**
 * Compares the file with the recording in the proof; returns undefined when the proof is not of a recording. The file
 * is read again only if it differs from the signed recording.
 * @param path undefined for content that cannot be read again
 * @throws USAGE_FILE
 */
export async function findSegments(
  proof: Uint8Array,
  path: string | undefined,
  digest: Uint8Array,
): Promise<SegmentsReport | undefined> {
  const parsed = ifValid(() => parseProofFile(proof)); // the verdict reports what is wrong
  if (parsed === undefined || (parsed.recording ?? parsed.source) === undefined) return undefined;
  const reportFromHash = await compareContent(parsed, digest, undefined);
  return (
    reportFromHash ??
    (path === undefined ? undefined : withContent(path, (content) => compareContent(parsed, digest, content)))
  );
}
