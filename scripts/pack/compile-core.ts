/**
 * Compiles `@attestry/core` for publishing: a JavaScript module and its types for each source that its entry points
 * import.
 */
import { spawnSync } from "node:child_process";
import { globSync, readFileSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";

type ExportTarget = string | { readonly [condition: string]: ExportTarget };

export interface PackageManifest {
  readonly exports: Readonly<Record<string, ExportTarget>>;
  readonly imports: Readonly<Record<string, ExportTarget>>;
  readonly [key: string]: unknown;
}

export function readManifest(folder: string): PackageManifest {
  return JSON.parse(readFileSync(join(folder, "package.json"), "utf8")) as PackageManifest;
}

/** All paths in a manifest's export target, however deeply nested. */
function pathsIn(target: ExportTarget): string[] {
  return typeof target === "string" ? [target] : Object.values(target).flatMap(pathsIn);
}

/**
 * @param outDir created or added to; must be in the repository, so that the libraries' types are found
 * @param options further options of the compiler
 */
export function compilePackage(folder: string, outDir: string, options: object = {}): void {
  const root = join(folder, "../..");
  const { exports, imports } = readManifest(folder);
  const configPath = join(outDir, "tsconfig.json");
  const settings = {
    extends: relative(outDir, join(root, "tsconfig.json")),
    compilerOptions: {
      noEmit: false,
      isolatedDeclarations: true, // published types are written out, so that none changes unnoticed
      rewriteRelativeImportExtensions: true,
      types: [relative(outDir, join(root, "node_modules/@types/node"))],
      rootDir: relative(outDir, join(folder, "src")),
      outDir: ".",
      incremental: false,
      tsBuildInfoFile: null, // `npm run typecheck` keeps its own results there
      ...options,
    },
    include: [],
    files: [exports, imports].flatMap(pathsIn).map((path) => relative(outDir, join(folder, path))),
  };
  writeFileSync(configPath, JSON.stringify(settings));
  const compiler = join(root, "node_modules/typescript/bin/tsc");
  const { status } = spawnSync(process.execPath, [compiler, "-p", configPath], {
    stdio: ["ignore", "inherit", "inherit"],
  });
  if (status !== 0) throw new Error("the types of @attestry/core are not valid");
  for (const name of globSync("**/*.d.ts", { cwd: outDir })) {
    const path = join(outDir, name);
    // The compiler rewrites import paths in modules, but not in their types.
    writeFileSync(path, readFileSync(path, "utf8").replace(/(["'])(\.{1,2}\/[^"']+)\.ts\1/g, "$1$2.js$1"));
  }
}
