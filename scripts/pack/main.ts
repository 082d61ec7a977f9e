/**
 * Builds `dist/`: the files that users get when they install this repository's Git URL or the result of `npm pack`. npm
 * runs it in both cases: as `preprepare` in its own clone, and as `prepack`. (`prepare` would serve both, but npm shows
 * a warning for it during installation.) Everything is bundled except the add-ons (`attestry install`), so an
 * installation needs no other package. `npm run release` passes the options of build-info.ts.
 *
 * Node does not run TypeScript inside `node_modules`, so we must compile anyway, and the libraries would take 200 MB
 * without bundling. Only `@attestry/core` is compiled file by file (compile-core.ts), for others to read and bundle.
 */
import { execFileSync } from "node:child_process";
import { cpSync, existsSync, globSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { versionFile } from "../../packages/cli/src/version.ts";
import { inputsFile, readInputs } from "../../packages/portal/bundle-inputs.ts";
import { readPins } from "../node-pins/pins.ts";
import { readBuildInfo } from "./build-info.ts";
import { bundle } from "./bundle.ts";
import { compilePackage } from "./compile-core.ts";
import { libraryEntry, writeLibraryTypes } from "./library-types.ts";
import { formatLicences } from "./licences.ts";
import { describeBinaries } from "./sbom/binaries.ts";
import { encodeSbom, sbomFileName } from "./sbom/cyclonedx.ts";
import { describeDependencies } from "./sbom/dependencies.ts";
import { describeLibrary, findBundledLibraries } from "./sbom/libraries.ts";

const root = join(import.meta.dirname, "../..");
const coreFolder = join(root, "packages/core");
const cliFolder = join(root, "packages/cli");
const distFolder = join(root, "dist");

/** The add-ons' libraries, which are not bundled. */
function listAddOnLibraries(): string[] {
  return globSync("packages/{azure/sdk,server/add-ons/*}/package.json", { cwd: root }).flatMap((path) =>
    Object.keys((JSON.parse(readFileSync(join(root, path), "utf8")) as { dependencies: object }).dependencies),
  );
}

/** Writes the files that install the lock file's Node version on machines whose own Node is too old. */
function writeRuntime(folder: string): void {
  mkdirSync(folder);
  const optionalDependencies = readPins(root);
  const { packages } = JSON.parse(readFileSync(join(root, "package-lock.json"), "utf8")) as {
    packages: Record<string, { os: string; cpu: string; version: string }>;
  };
  const manifest = { name: "attestry-runtime", private: true, optionalDependencies };
  const lockedPaths = Object.keys(optionalDependencies).map((name) => `node_modules/${name}`);
  const lock = {
    name: manifest.name,
    lockfileVersion: 3,
    requires: true,
    packages: { "": manifest, ...Object.fromEntries(lockedPaths.map((name) => [name, packages[name]])) },
  };
  writeFileSync(join(folder, "package.json"), JSON.stringify(manifest, undefined, 2));
  writeFileSync(join(folder, "package-lock.json"), JSON.stringify(lock, undefined, 2));
  const lines = lockedPaths
    .flatMap((path) => packages[path] ?? [])
    .map(({ os, cpu, version }) => `${os}-${cpu} ${version}\n`);
  writeFileSync(join(folder, "versions"), lines.join(""));
}

async function build(folder: string): Promise<void> {
  execFileSync(process.execPath, [join(root, "packages/portal/build.ts"), "--if-needed"], { stdio: ["ignore", 2, 2] });
  execFileSync(process.execPath, [join(root, "packages/demo/build.ts")], { stdio: ["ignore", 2, 2] });
  const browserEntries = {
    verifier: join(cliFolder, "src/library/verifier.ts"),
    client: join(coreFolder, "src/client/typed-client.ts"),
  };
  const entries = { main: join(cliFolder, "src/main.ts"), library: libraryEntry, ...browserEntries };
  // main.ts imports the first of these, and then enables the compile cache for the others.
  const startup = ["settings/home-folder.ts", "program.ts", "commands/verify.ts"].map((name) =>
    join(cliFolder, "src", name),
  );
  const modules = await bundle({
    root,
    entries,
    external: listAddOnLibraries(),
    folder,
    startup,
    browserEntryNames: Object.keys(browserEntries),
  });
  mkdirSync(join(folder, "types"));
  compilePackage(coreFolder, join(folder, "types"), { emitDeclarationOnly: true, noCheck: true });
  rmSync(join(folder, "types/tsconfig.json"));
  writeLibraryTypes(join(folder, "types/library"));
  cpSync(join(cliFolder, "installed"), folder, { recursive: true });
  for (const name of globSync(["launch.mjs", "choose-node.*", "*.options"], { cwd: join(cliFolder, "bin") }))
    cpSync(join(cliFolder, "bin", name), join(folder, name));
  writeRuntime(join(folder, "runtime"));
  const inputs = [...modules, ...readInputs(join(folder, "portal")), ...readInputs(join(folder, "demo"))];
  // Only the builds read these, and a stamp depends on the time of the checkout.
  for (const path of [`portal/${inputsFile}`, `demo/${inputsFile}`, "portal/.stamp", "portal/manual/files/.stamp"])
    rmSync(join(folder, path));
  const info = readBuildInfo(root);
  writeFileSync(join(folder, versionFile), `${info.version}\n`);
  const libraries = findBundledLibraries(root, inputs);
  writeFileSync(join(folder, "LICENCES.txt"), formatLicences(libraries));
  const components = [
    ...libraries.map(describeLibrary),
    ...describeBinaries(folder, libraries),
    ...describeDependencies(root, ""),
  ];
  writeFileSync(join(folder, sbomFileName), encodeSbom({ folder: root, type: "application", ...info }, components));
}

const workFolder = join(root, ".tmp", `dist-${process.pid}`);
mkdirSync(workFolder, { recursive: true });
try {
  await build(workFolder);
  rmSync(distFolder, { recursive: true, force: true });
  renameSync(workFolder, distFolder);
} finally {
  if (existsSync(workFolder)) rmSync(workFolder, { recursive: true, force: true });
}
