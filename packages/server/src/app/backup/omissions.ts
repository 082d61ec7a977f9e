/** A note in the data folder of what its last snapshot or increment lacks, for the checks. */
import { readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { fallbackIf, isMissing } from "@attestry/core/internal/fallback";
import { fileErrorFactory, parseJson, v, wholeNumber } from "@attestry/core/internal/schema";
import { replacePrivateFile } from "@attestry/platform/internal/system";

export const omissionsFileName = "backup.omitted";

/** A file or folder that is not the notary's, and cannot be read. */
export interface SkippedFile {
  /** Below the data folder. */
  readonly path: string;
  /** The end of a sentence. */
  readonly reason: string;
}

export interface Omissions {
  readonly skippedFiles: readonly SkippedFile[];
  /** The number of vault objects whose content is still on its way to the backup. */
  readonly pendingCount: number;
  /** The time of the last increment that lacked nothing else, in ISO 8601. */
  readonly completeUntil?: string | undefined;
}

const schema = v.object({
  skippedFiles: v.array(v.object({ path: v.string(), reason: v.string() })),
  pendingCount: wholeNumber(0),
  completeUntil: v.optional(v.string()),
});
const emptyText = JSON.stringify({ skippedFiles: [], pendingCount: 0 });
const readText = (path: string): Promise<string> => readFile(path, "utf8").catch(fallbackIf(isMissing, emptyText));

/** @throws USAGE_FILE */
export async function readOmissions(data: string): Promise<Omissions> {
  const path = join(data, omissionsFileName);
  return parseJson(await readText(path), schema, fileErrorFactory("USAGE_FILE", path, "Delete it."));
}

/** Never rejects. */
export async function saveOmissions(data: string, omissions: Omissions): Promise<void> {
  const path = join(data, omissionsFileName);
  const text = JSON.stringify(omissions);
  try {
    if (text === emptyText) await rm(path, { force: true });
    else if (text !== (await readText(path))) await replacePrivateFile(path, text);
  } catch {
    // harmless: optional; the backup of a full or read-only disk is complete without this note
  }
}
