/** Reads which source file of a package imports which other, type imports and `import()` included. */
import { globSync, readFileSync } from "node:fs";
import { join, posix, sep } from "node:path";
import { parseSync, Visitor } from "rolldown/utils";

/** Both paths are relative to the package's `src/`, with forward slashes. */
export interface ImportEdge {
  readonly from: string;
  readonly to: string;
}

/** Tests are left out: they may use whatever they need. So are test kits, which lie outside `src/`. */
export function readSpecifiersByFile(sourceFolder: string): Map<string, string[]> {
  const files = globSync("**/*.{ts,tsx}", { cwd: sourceFolder })
    .filter((path) => !/\.test\.tsx?$/.test(path))
    .map((path) => path.replaceAll(sep, "/"))
    .sort();
  return new Map(files.map((file) => [file, readSpecifiers(join(sourceFolder, file))]));
}

/** The imports among the package's own files. */
export function listOwnImports(specifiersByFile: ReadonlyMap<string, readonly string[]>): ImportEdge[] {
  return [...specifiersByFile].flatMap(([from, specifiers]) =>
    specifiers
      .filter((specifier) => specifier.startsWith("."))
      .map((specifier) => ({ from, to: posix.join(posix.dirname(from), specifier) })),
  );
}

function readSpecifiers(file: string): string[] {
  const { program, errors } = parseSync(file, readFileSync(file, "utf8"));
  if (errors[0]) throw new Error(`${file} cannot be parsed: ${errors[0].message}`);
  const specifiers = new Set<string>();
  const addSpecifier = ({ source }: { source: object | null }): void => {
    if (source && "value" in source && typeof source.value === "string") specifiers.add(source.value);
  };
  new Visitor({
    ImportDeclaration: addSpecifier,
    ImportExpression: addSpecifier,
    TSImportType: addSpecifier,
    ExportAllDeclaration: addSpecifier,
    ExportNamedDeclaration: addSpecifier,
  }).visit(program);
  return [...specifiers];
}
