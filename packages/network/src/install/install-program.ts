/** Installs the programs that trial networks run (`attestry install`), and finds the installed ones. */

import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { copyFile, mkdir, readdir, rm, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { renameFile } from "@attestry/files";
import { readCordapp } from "@attestry/ledger/corda";
import type { DownloadOptions } from "./download.ts";
import { createUntar, installFolder, installRelease, releaseFolderOf, runInFolder } from "./program-cache.ts";
import {
  besuReleaseOf,
  cordaRelease,
  currentPlatform,
  fabricReleaseOf,
  gethReleaseOf,
  java11ReleaseOf,
  java25ReleaseOf,
  type ProgramRelease,
  quasarRelease,
  requirePlatform,
} from "./releases.ts";

/** `fabric-nodes` installs only Fabric's programs; `attestry install fabric` also installs the notary's driver. */
export type ProgramName = "geth" | "besu" | "fabric-nodes" | "corda";

const installers: Readonly<Record<ProgramName, (options: DownloadOptions) => Promise<string>>> = {
  geth: (options) => installRelease(gethReleaseOf(requirePlatform()), createUntar(1), options),
  async besu(options) {
    await installRelease(java25ReleaseOf(requirePlatform()), createUntar(1), options);
    return installRelease(besuReleaseOf(), createUntar(1), options);
  },
  "fabric-nodes": (options) => installRelease(fabricReleaseOf(requirePlatform()), createUntar(0), options),
  corda: installCorda,
};

/**
 * Installs the program in the user's cache, with Java if it needs that. Parts that are already installed are kept.
 * @returns its folder
 * @throws UNAVAILABLE_SERVER, NOT_FOUND, VERIFY_DIGEST, USAGE, USAGE_FILE
 */
export async function installProgram(name: ProgramName, options: DownloadOptions = {}): Promise<string> {
  return installers[name](options);
}

/** Builds the `data` for an error that `attestry install` would fix, so that a command can offer to run it. */
export const createInstallHintOptions = (
  install: ProgramName,
): { readonly data: { readonly install: ProgramName } } => ({
  data: { install },
});

const findInstalledFolder = (release: Pick<ProgramRelease, "name"> | undefined): string | undefined =>
  release !== undefined && existsSync(releaseFolderOf(release)) ? releaseFolderOf(release) : undefined;

const javaHomeOf = (folder: string): string =>
  process.platform === "darwin" ? join(folder, "Contents", "Home") : folder;

export function findInstalledGeth(): string | undefined {
  const folder = findInstalledFolder(currentPlatform && gethReleaseOf(currentPlatform));
  return folder && join(folder, "geth");
}

interface InstalledBesu {
  readonly home: string;
  readonly javaHome: string;
}

const toInstalledBesu = (home: string | undefined, java: string | undefined): InstalledBesu | undefined =>
  home === undefined || java === undefined ? undefined : { home, javaHome: javaHomeOf(java) };

export const findInstalledBesu = (): InstalledBesu | undefined =>
  toInstalledBesu(
    findInstalledFolder(besuReleaseOf()),
    findInstalledFolder(currentPlatform && java25ReleaseOf(currentPlatform)),
  );

/** The installed Besu of a plan that records no version. */
export const findEarlierBesu = (): InstalledBesu | undefined =>
  toInstalledBesu(findInstalledFolder({ name: "besu-26.8.0" }), findInstalledFolder({ name: "jre-25.0.4.1" }));

export const findInstalledFabric = (): string | undefined =>
  findInstalledFolder(currentPlatform && fabricReleaseOf(currentPlatform));

/** Undefined if a part is not installed, or if the installed CorDapp belongs to another version of Attestry. */
export async function findInstalledCorda(): Promise<
  Readonly<Record<"java" | "libraries" | "cordapp", string>> | undefined
> {
  const java = findInstalledFolder(currentPlatform && java11ReleaseOf(currentPlatform));
  const libraries = findInstalledFolder(cordaRelease);
  if (java === undefined || libraries === undefined) return undefined;
  const cordapp = findInstalledFolder(await describeCordapp());
  return cordapp === undefined ? undefined : { java: join(javaHomeOf(java), "bin", "java"), libraries, cordapp };
}

async function describeCordapp(): Promise<{ readonly name: string; readonly sources: readonly [string, string][] }> {
  const sources = Object.entries(await readCordapp()).filter(([path]) => path.endsWith(".java"));
  return {
    name: `cordapp-${createHash("sha256").update(JSON.stringify(sources)).digest("hex").slice(0, 16)}`,
    sources,
  };
}

/** Installs Corda with the same steps that `corda/run-corda.sh` takes on real machines. */
async function installCorda(options: DownloadOptions): Promise<string> {
  const java = javaHomeOf(await installRelease(java11ReleaseOf(requirePlatform()), createUntar(1), options));
  const toolPathOf = (name: string): string => join(java, "bin", name);
  const libraries = await installRelease(
    cordaRelease,
    async (jar, folder) => {
      await runInFolder(folder, toolPathOf("jar"), ["-xf", jar]);
      for (const bundledQuasar of (await readdir(folder)).filter((name) => name.startsWith("quasar-core-")))
        await rm(join(folder, bundledQuasar));
      const quasarFolder = await installRelease(
        quasarRelease,
        (file, to) => renameFile(file, join(to, "quasar.jar")),
        options,
      );
      await copyFile(join(quasarFolder, "quasar.jar"), join(folder, "quasar.jar"));
    },
    options,
  );
  const cordapp = await describeCordapp();
  return installFolder(cordapp, async (folder, scratchFolder) => {
    for (const [path, text] of cordapp.sources) await writeFile(join(scratchFolder, basename(path)), text);
    await mkdir(join(scratchFolder, "classes"));
    const compilerOptions = ["--release", "8", "-parameters", "-g:none", "-proc:none", "-encoding", "UTF-8"];
    const files = cordapp.sources.map(([path]) => basename(path));
    await runInFolder(scratchFolder, toolPathOf("javac"), [
      ...compilerOptions,
      "-cp",
      join(libraries, "*"),
      "-d",
      "classes",
      ...files,
    ]);
    await runInFolder(scratchFolder, toolPathOf("java"), [
      "-cp",
      "classes",
      "gov.attestry.corda.network.PackCordapp",
      "classes",
      folder,
    ]);
    const jarArguments = ["bridge", "network"].flatMap((part) => ["-C", "classes", `gov/attestry/corda/${part}`]);
    await runInFolder(scratchFolder, toolPathOf("jar"), ["-cf", join(folder, "attestry-bridge.jar"), ...jarArguments]);
  });
}
