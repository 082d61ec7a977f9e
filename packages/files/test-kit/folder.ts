import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { TestContext } from "node:test";

const remove = (path: string): void => rmSync(path, { recursive: true, force: true });
const ofFile: string[] = [];
process.once("exit", () => ofFile.forEach(remove));

/**
 * A new folder. It is removed after all hooks have run, since they stop the servers that still write into it.
 * @param t A test, or `{ after }` for a folder that the whole test file shares.
 */
export function temporaryFolder(t: TestContext | { after(hook: () => void): void }): string {
  const path = mkdtempSync(join(tmpdir(), "attestry-test-"));
  if ("name" in t) t.after(() => t.after(() => remove(path)));
  else ofFile.push(path);
  return path;
}
