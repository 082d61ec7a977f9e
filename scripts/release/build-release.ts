/**
 * Builds a release's files, so that they depend only on the commit: from a fresh export, with freshly installed
 * dependencies, the lockfile's Node and a pinned npm.
 */
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync } from "node:fs";
import { join, sep } from "node:path";
import { sbomFileName } from "../pack/sbom/cyclonedx.ts";
import { ReleaseError, type ReleaseInfo } from "./check-releasable.ts";
import { runGit } from "./git.ts";

/** The npm that packs. Versions of npm differ in which files they take, and in how they write the archive. */
const pinnedNpm = {
  version: "11.19.1",
  integrity: "sha512-ztsxKxt/kkIaAs+2i0GU6I+DRmUdrNasxTZKJe9TCdSjKxlhah/4r/hl5ygMD6XAg1qZ9c2TNomR4qgOydp10g==",
};

const packages = [
  { name: "attestry", folder: ".", build: ["scripts/pack/main.ts"] },
  { name: "attestry-core", folder: "packages/core", build: ["scripts/pack/core-manifest.ts", "publish"] },
];

/** Variables that change what npm installs or the bundlers write. npm's settings stay, for the registry and proxies. */
const buildVariablePattern =
  /^(NODE_(ENV|OPTIONS|PATH)$|VITE_|ROLLDOWN_|SASS_|npm_(?!config_)|npm_config_(local_prefix|umask)$)/i;

/**
 * Returns the files' contents by name. Sets this process's umask, since the archives record modes.
 * @param workFolder an empty folder
 */
export function buildRelease(
  root: string,
  { version, commit, time }: ReleaseInfo,
  workFolder: string,
): Map<string, Buffer> {
  process.umask(0o022);
  const source = join(workFolder, "source");
  exportCommit(root, commit, source, join(workFolder, "index"));
  const npm = installPinnedNpm(join(workFolder, "packer"));
  runNode(source, npm, "ci", "--include=dev", "--include=optional", ...installOptions);
  const files = new Map<string, Buffer>();
  for (const { name, folder, build } of packages) {
    runNode(source, ...build, "--release-commit", commit, "--release-time", time);
    runNode(
      join(source, folder),
      npm,
      "pack",
      "--ignore-scripts",
      "--loglevel=error",
      "--pack-destination",
      workFolder,
    );
    files.set(`${name}-${version}.tgz`, readFileSync(join(workFolder, `${name}-${version}.tgz`)));
    files.set(`${name}-${version}.cdx.json`, readFileSync(join(source, folder, "dist", sbomFileName)));
  }
  return files;
}

const installOptions = ["--ignore-scripts", "--prefer-offline", "--no-audit", "--no-fund", "--loglevel=error"];

/** Uses an index of its own, so the clone's stays as it is, and needs no tar. */
export function exportCommit(root: string, commit: string, folder: string, indexPath: string): void {
  runGit(root, ["read-tree", commit], { GIT_INDEX_FILE: indexPath });
  runGit(root, ["checkout-index", "--all", `--prefix=${folder}${sep}`], { GIT_INDEX_FILE: indexPath });
}

/** Returns the path of the pinned npm's script. */
function installPinnedNpm(folder: string): string {
  const localNpm = process.env["npm_execpath"];
  if (localNpm === undefined) throw new ReleaseError("Start this script with npm: npm run release");
  mkdirSync(folder);
  runNode(folder, localNpm, "install", "--prefix", folder, `npm@${pinnedNpm.version}`, ...installOptions);
  const lockfile = readFileSync(join(folder, "node_modules/.package-lock.json"), "utf8");
  const installed = JSON.parse(lockfile) as { packages: Record<string, { integrity?: string }> };
  if (installed.packages["node_modules/npm"]?.integrity !== pinnedNpm.integrity)
    throw new ReleaseError(
      `The registry's npm ${pinnedNpm.version} does not have the pinned hash. Use another registry.`,
    );
  return join(folder, "node_modules/npm/bin/npm-cli.js");
}

/** Runs this process's Node, which scripts/run.mjs took from the lockfile. It also does the compressing. */
export function runNode(cwd: string, ...args: string[]): void {
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !buildVariablePattern.test(name)));
  execFileSync(process.execPath, args, { cwd, env, stdio: ["ignore", "ignore", "inherit"] });
}
