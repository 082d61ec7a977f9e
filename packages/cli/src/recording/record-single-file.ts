/** Records one file that is named as the source, and chooses its version among the files of that name. */
import { existsSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { proofPathOf } from "@attestry/agent";
import { hasPhotoExtension, recordingNamesOf } from "@attestry/core/internal/sidecars";
import { readFileState } from "@attestry/files/internal/state";
import { fileError } from "../file-errors.ts";
import { sanitize } from "../terminal/output.ts";
import { compareWithSigned } from "./dock/compare-with-signed.ts";
import { signFile } from "./record-file.ts";
import type { SourceContext } from "./source-context.ts";

/** Unrelated content under a name that was signed before becomes a further recording, as in a watched folder. */
export async function recordFile(path: string, context: SourceContext): Promise<void> {
  if (context.resumedPaths.includes(path)) return;

  const name = basename(path);
  const version = await findVersion(path, context.folder).catch((error: unknown) => {
    throw fileError(error, path, "read");
  });
  if (version > 1) {
    const subject = context.device.subjectOf(name, version);
    context.note(sanitize(`The name ${name} was used before. This file is ${subject}; any earlier proof stays.`));
  }

  await signFile(path, { name, version }, context);
}

/** A sidecar, such as subtitles, gets the version of the recording beside it. @param folder the folder of the proofs */
async function findVersion(path: string, folder: string): Promise<number> {
  const recordingNames = hasPhotoExtension(path) ? [] : recordingNamesOf(basename(path));
  const signedNames = recordingNames.filter((name) => existsSync(proofPathOf(folder, name, 1)));
  const mainPath = signedNames.map((name) => join(dirname(path), name)).find(existsSync) ?? path;
  const file = { ...readFileState(mainPath), path: mainPath, name: basename(mainPath) };
  const comparison = await compareWithSigned(file, folder);
  // The first file of a name keeps its record number and its proof's name when it grows or is edited.
  return "earlierVersion" in comparison && comparison.earlierVersion === 1 ? 1 : comparison.version;
}
