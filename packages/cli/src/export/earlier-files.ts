/**
 * What becomes of an earlier run's files that this run did not list. The folder may hold the last copy of what the
 * notary has lost, so a file is deleted only if the notary has given its successor, or has said that it is erased.
 */
import { existsSync, mkdirSync, opendirSync, renameSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";

export interface EarlierFileCounts {
  readonly removedCount: number;
  /** All files that the folder `earlier` has now. */
  readonly keptCount: number;
}

const contentFolders = ["registers", "tables", "vault"];
const keptFolder = "earlier";

function* listFiles(root: string, folder: string): Generator<string> {
  if (!existsSync(join(root, folder))) return;
  using entries = opendirSync(join(root, folder));
  for (let entry = entries.readSync(); entry !== null; entry = entries.readSync())
    if (entry.isDirectory()) yield* listFiles(root, `${folder}/${entry.name}`);
    else yield `${folder}/${entry.name}`;
}

/** Deletes each unlisted file, or moves it below `earlier`. It is safe to repeat after an interruption. */
export function sortOutEarlierFiles(root: string, isListed: (path: string) => boolean): EarlierFileCounts {
  function isObsolete(path: string): boolean {
    // A listed file is absent if its download has failed.
    if (isListed(path)) return existsSync(join(root, path));
    const stem = /^(vault\/files\/[^/]+\/[^./]+)\./.exec(path)?.[1];
    // For an erased file, the notary lists a description but no content.
    if (stem !== undefined) return isListed(`${stem}.about.json`);
    return path.startsWith("tables/");
  }
  let removedCount = 0;
  let keptCount = 0;
  function remove(path: string): void {
    rmSync(join(root, path), { force: true });
    removedCount++;
  }
  for (const folder of contentFolders) {
    for (const path of listFiles(root, folder)) {
      if (isListed(path)) continue;
      // A name that begins with a dot belongs to an interrupted download, or to the operating system.
      if (isObsolete(path) || path.includes("/.")) remove(path);
      else {
        const keptPath = join(root, keptFolder, path);
        mkdirSync(dirname(keptPath), { recursive: true, mode: 0o700 });
        renameSync(join(root, path), keptPath);
      }
    }
    for (const path of listFiles(join(root, keptFolder), folder))
      if (isObsolete(path)) remove(`${keptFolder}/${path}`);
      else keptCount++;
  }
  return { removedCount, keptCount };
}
