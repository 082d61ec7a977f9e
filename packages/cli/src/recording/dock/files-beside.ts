/** What lies beside a file in a dock. The vault decides by it which files are one exhibit (docs/format/vault.md). */
import { readdir } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { isSidecarOfStem, maxFilesBeside, recordingNamesOf, sidecarStemOf } from "@attestry/core/internal/sidecars";
import { findFileState } from "@attestry/files/internal/state";
import type { FoundFile } from "../../files/walk-files.ts";

/** For a recording the sidecars with its stem, and for a sidecar the recordings. Undefined if they cannot all be listed. */
export function listFilesBeside(path: string): Promise<FoundFile["beside"]> {
  return readFilesBeside(dirname(path), basename(path)).catch(
    fallbackIf(hasCode("EACCES", "EPERM", "ELOOP"), undefined),
  );
}

async function readFilesBeside(folder: string, fileName: string): Promise<FoundFile["beside"]> {
  const stem = sidecarStemOf(fileName);
  const recordingNames = new Set(recordingNamesOf(fileName));
  const files = (await readdir(folder))
    .filter((name) => (stem === undefined ? recordingNames.has(name) : isSidecarOfStem(name, stem)))
    .flatMap((name) => {
      const state = findFileState(join(folder, name));
      if (!state?.isFile) return [];
      return { name, size: state.size, modifiedAt: state.times && new Date(state.times.mtimeMs).toISOString() };
    });
  return files.length > maxFilesBeside ? undefined : files;
}
