/** Builds the package of an earlier release from its commit, with that commit's own scripts and lockfile. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { exportCommit, runNode } from "../release/build-release.ts";

/**
 * @param root the clone
 * @param fileName what `npm pack` names the package
 * @throws an error that says what to do
 */
export function buildPackage(root: string, commit: string, fileName: string): Uint8Array {
  if (spawnSync("git", ["cat-file", "-e", `${commit}^{commit}`], { cwd: root }).status !== 0)
    throw new Error(`Git does not find ${commit} here. Use a clone with its whole history: git fetch --unshallow`);
  const npm = process.env["npm_execpath"];
  if (npm === undefined) throw new Error("Building it needs npm. Start this script with: npm run samples");
  const workFolder = mkdtempSync(join(tmpdir(), "attestry-samples-"));
  try {
    const source = join(workFolder, "source");
    exportCommit(root, commit, source, join(workFolder, "index"));
    runNode(source, "scripts/run.mjs", "scripts/pack/main.ts");
    runNode(source, npm, "pack", "--ignore-scripts", "--loglevel=error", "--pack-destination", workFolder);
    return readFileSync(join(workFolder, fileName));
  } catch (cause) {
    const remedy = "The build needs npm's registry: check the network, and run npm run samples again.";
    throw new Error(`Commit ${commit} was not built (${String(cause)}). ${remedy}`, { cause });
  } finally {
    rmSync(workFolder, { recursive: true, force: true });
  }
}
