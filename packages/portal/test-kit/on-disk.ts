import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { TestContext } from "node:test";
import { temporaryFolder } from "../../files/test-kit/folder.ts";
import type { TestFile } from "./records.ts";

/**
 * Writes the files, and returns their paths. Give a page large files this way: Playwright takes more than half a
 * processor second for each megabyte that it passes as content.
 */
export function onDisk(t: TestContext, ...files: readonly TestFile[]): string[] {
  return files.map(({ name, buffer }) => {
    const path = join(temporaryFolder(t), name);
    writeFileSync(path, buffer);
    return path;
  });
}
