/**
 * Writes the type declarations of the package's Node entry point. They refer to the declarations of `@attestry/core` in
 * the parent folder.
 */
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const root = join(import.meta.dirname, "../..");
const sourceFolder = join(root, "packages/cli/src/library");
const names = ["index", "types", "verifier"];

export const libraryEntry: string = join(sourceFolder, "index.ts");

export function writeLibraryTypes(outDir: string): void {
  const options = [
    "--ignoreConfig",
    "--declaration",
    "--isolatedDeclarations",
    "--emitDeclarationOnly",
    "--noCheck",
    "--noResolve",
  ];
  const files = names.map((name) => join(sourceFolder, `${name}.ts`));
  const compiler = join(root, "node_modules/typescript/bin/tsc");
  execFileSync(process.execPath, [compiler, ...options, "--outDir", outDir, ...files], { stdio: ["ignore", 2, 2] });
  for (const name of names) {
    const path = join(outDir, `${name}.d.ts`);
    const text = readFileSync(path, "utf8")
      .replace(/"@attestry\/core(\/client|\/row)?"/g, '"..$1/index.js"')
      .replaceAll('"@attestry/core/container"', '"../document/container.js"')
      .replace(/"(\.\/\w+)\.ts"/g, '"$1.js"');
    writeFileSync(path, text);
  }
}
