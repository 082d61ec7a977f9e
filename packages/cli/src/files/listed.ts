/** Whether a list of checksums covers a file, so that changing the file would make its folder invalid. */
import { existsSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { manifestName } from "@attestry/core";

/** True below a folder that has a manifest or is a BagIt bag. */
export function isListed(path: string): boolean {
  const [own, folder] = [resolve(path), dirname(resolve(path))];
  if (folder === own) return false;
  return [manifestName, "bagit.txt"].some((name) => existsSync(join(folder, name))) || isListed(folder);
}
