/**
 * Finds the test files that a change can reach. A file depends on whatever its string literals name: imports, threads
 * and programs that it starts, and data that it reads. Where that cannot be told, more tests are chosen.
 */
import { existsSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { listRepositoryFiles } from "./git-changes.ts";

/** Dependencies, settings and the runner itself. */
const affectsAllTestsPattern =
  /(^|\/)package(-lock)?\.json$|^scripts\/(run\.mjs$|test\/(?!.*\.(test\.ts|json)$))|^\.npmrc$/;

const serverSourcePattern =
  /^(packages\/(platform|notary|vault|registers|evidence|server)\/src|extensions\/\w+\/src\/server)\//;

/** Dependencies that no literal shows, since a shell, a bundler or a search finds them. */
const hiddenImports: Readonly<Record<string, RegExp>> = {
  "packages/cli/bin/attestry": /^packages\/cli\/(bin\/|src\/main\.ts$)/,
  "packages/demo/build.ts": /^packages\/demo\/(public|src\/page)\//,
  "packages/portal/build.ts":
    /^packages\/portal\/(index\.html$|public\/|src\/)|^(docs|contributing)\/|^extensions\/\w+\/src\/(portal\.ts$|pages\/|style\/|words\/)/,
  "packages/portal/src/parts/paper-language.test.ts": /^extensions\/\w+\/src\/pages\//,
  "packages/server/test-kit/server-sources.ts": serverSourcePattern,
  "scripts/pack/main.ts":
    /^((packages|extensions)\/\w+\/(?!test-kit)|docs\/|contributing\/|deploy\/|examples\/|[^/]+$)/,
};

const isCode = (file: string): boolean => /\.(tsx?|[cm]?js)$/.test(file);
const isTest = (file: string): boolean => file.endsWith(".test.ts");
const commentLinePattern = /^\s*(\/\/|\/?\*+( |$)).*/gm;
const typeImportPattern = /^(?:import|export) type (?:\{[^}]*\}|\*[^"]*|\w+) from "[^"]*"/gm;
/** A string, or a template up to its first substitution, that looks like a path. */
const pathLiteralPattern = /["`]([\w@.-]*[./#][\w@./-]*)(?:["`?]|\$\{)/g;

interface FileDependencies {
  /** Files that may be run, so that their own dependencies count too. */
  readonly executedFiles: readonly string[];
  /** The contents of the folders that it names, which are only read. */
  readonly readFiles?: readonly string[];
  /** The contents of the folders around a test that looks for files. */
  readonly searchedFiles?: readonly string[];
}

interface Manifest {
  readonly name: string;
  readonly exports?: Readonly<Record<string, string | Record<string, string>>>;
  readonly imports?: Manifest["exports"];
}

/** @param changedPaths paths relative to `root`; deleted files count too */
export function findAffectedTests(root: string, tests: readonly string[], changedPaths: readonly string[]): string[] {
  if (changedPaths.some((file) => affectsAllTestsPattern.test(file))) return [...tests];
  const files = [...new Set([...listRepositoryFiles(root), ...changedPaths])];
  const runnersByFile = new Map<string, string[]>();
  const readersByFile = new Map<string, string[]>();
  const searchersByFile = new Map<string, string[]>();
  const dependenciesOf = createDependencyReader(root, files);
  for (const file of files) {
    const { executedFiles, readFiles = [], searchedFiles = [] } = dependenciesOf(file);
    for (const target of executedFiles) runnersByFile.getOrInsert(target, []).push(file);
    for (const target of readFiles) readersByFile.getOrInsert(target, []).push(file);
    for (const target of searchedFiles) searchersByFile.getOrInsert(target, []).push(file);
  }

  /** Data that nothing names is found by a computed path, so any code of its package may read it. */
  function readersOf(file: string): string[] {
    const readers = [...(readersByFile.get(file) ?? []), ...(searchersByFile.get(file) ?? [])];
    const folder = /^(packages|extensions)\/\w+\//.exec(file)?.[0];
    if (folder === undefined || isCode(file) || runnersByFile.has(file) || readersByFile.has(file)) return readers;
    return [...readers, ...files.filter((candidate) => candidate.startsWith(folder))];
  }

  const affected = new Set([...changedPaths, ...changedPaths.flatMap(readersOf)]);
  for (const file of affected) for (const dependent of runnersByFile.get(file) ?? []) affected.add(dependent);
  return tests.filter((test) => affected.has(test.replaceAll("\\", "/")));
}

function createDependencyReader(root: string, files: readonly string[]): (file: string) => FileDependencies {
  const knownFiles = new Set(files);
  const specifiers = readSpecifiers(root, files);
  const filesByFolder = new Map<string, string[]>();
  for (const file of files) {
    for (let folder = posix.dirname(file); folder !== "."; folder = posix.dirname(folder))
      filesByFolder.getOrInsert(folder, []).push(file);
  }
  filesByFolder.set(".", [...files]);

  return (file) => {
    const pattern = hiddenImports[file];
    const executedFiles =
      pattern === undefined ? [] : files.filter((candidate) => pattern.test(candidate) && !isTest(candidate));
    if (!isCode(file) || !existsSync(join(root, file))) return { executedFiles };

    const source = readFileSync(join(root, file), "utf8")
      .replace(commentLinePattern, "")
      .replace(typeImportPattern, "");
    const folder = posix.dirname(file);
    const literals = [...source.matchAll(pathLiteralPattern)].map(([, literal = ""]) => literal);
    const paths = literals.flatMap((literal) => [
      posix.join(folder, literal).replace(/\/$/, ""),
      ...(literal.startsWith(".") ? [] : (specifiers.get(literal) ?? [literal.replace(/\/$/, "")])),
      ...(literal.endsWith("node_modules/.bin/attestry") ? ["packages/cli/bin/attestry"] : []),
    ]);
    executedFiles.push(...paths.filter((path) => knownFiles.has(path)));
    if (!source.includes("import.meta")) return { executedFiles };

    // A folder above the file is usually just the base of other paths, unless a test searches it.
    const isAncestorFolder = (path: string): boolean => path === "." || file.startsWith(`${path}/`);
    const contentsOf = (folders: string[]): string[] =>
      [...new Set(folders)].flatMap((path) => filesByFolder.get(path) ?? []);
    const readFiles = contentsOf(paths.filter((path) => !isAncestorFolder(path)));
    const isSearching = isTest(file) && source.includes("globSync(");
    return {
      executedFiles,
      readFiles,
      searchedFiles: isSearching ? contentsOf([folder, ...paths.filter(isAncestorFolder)]) : [],
    };
  };
}

/** The files behind each specifier that a package declares, such as `@attestry/core/lock` or `#provider`. */
function readSpecifiers(root: string, files: readonly string[]): Map<string, string[]> {
  const specifiers = new Map<string, string[]>();
  for (const path of files.filter((file) => /^(packages|extensions)\/\w+\/package\.json$/.test(file))) {
    const { name, exports, imports }: Manifest = JSON.parse(readFileSync(join(root, path), "utf8"));
    for (const [key, target] of Object.entries({ ...exports, ...imports })) {
      const targets = typeof target === "string" ? [target] : Object.values(target);
      const specifier = key.startsWith("#") ? key : posix.join(name, key);
      specifiers.getOrInsert(specifier, []).push(...targets.map((file) => posix.join(posix.dirname(path), file)));
    }
  }
  return specifiers;
}
