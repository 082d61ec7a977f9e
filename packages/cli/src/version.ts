/**
 * The version that `attestry --version` prints. Only a release has the bare version; any other build names its commit
 * in build metadata (Semantic Versioning 2.0.0 §10). Peers, backups and services get the manifest's version.
 */
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import manifest from "../package.json" with { type: "json" };
import { isPacked, programRoot } from "./settings/program-paths.ts";

/** The file in `dist/` that holds a package's version. */
export const versionFile = "version";

/** The version of the running program. In a clone this runs git, so call it only on request. */
export function readProgramVersion(): string {
  if (isPacked) return readFileSync(join(programRoot, "dist", versionFile), "utf8").trim();
  return readSourceVersion(programRoot);
}

/** The version of the sources in `root`, followed by `+1a2b3c4`, `+1a2b3c4.dirty` or `+unknown-commit`. */
export function readSourceVersion(root: string): string {
  // Without a `.git` of its own, git would describe a repository that the folder merely lies in.
  const build = existsSync(join(root, ".git")) ? describeClone(root) : describeArchive(root);
  return `${manifest.version}+${build ?? "unknown-commit"}`;
}

/** Undefined if there is no commit yet, or git is missing or refuses the repository. */
function describeClone(root: string): string | undefined {
  const args = ["--no-optional-locks", "status", "--porcelain=v2", "--branch", "--untracked-files=normal"];
  const { status, stdout } = spawnSync("git", args, { cwd: root, encoding: "utf8", maxBuffer: 2 ** 28 });
  if (status !== 0) return undefined;
  const commit = /^# branch\.oid ([0-9a-f]{7})/m.exec(stdout)?.[1];
  const isDirty = /^[^#\n]/m.test(stdout);
  return commit !== undefined && isDirty ? `${commit}.dirty` : commit;
}

/** `git archive` writes the commit into this file (.gitattributes). For a URL on GitHub, npm downloads such an archive. */
function describeArchive(root: string): string | undefined {
  const path = join(root, ".git-commit");
  return existsSync(path) ? /^[0-9a-f]{7}/.exec(readFileSync(path, "utf8"))?.[0] : undefined;
}
