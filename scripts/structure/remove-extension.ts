/** Removes an extension from a copy of the repository, in the way that an extension's README describes. */
import { globSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, posix, sep } from "node:path";
import { type ESTree, parseSync, Visitor } from "rolldown/utils";

/** Deletes the folder, each import of it, and each list element that such an import names. Returns the edited files. */
export function removeExtension(root: string, name: string): string[] {
  rmSync(join(root, "extensions", name), { recursive: true });

  const files = globSync("{packages,extensions,scripts,bench}/**/*.{ts,tsx}", { cwd: root });
  return files
    .map((file) => file.replaceAll(sep, "/"))
    .filter((file) => removeMentions(root, file, name))
    .sort();
}

function removeMentions(root: string, file: string, name: string): boolean {
  const text = readFileSync(join(root, file), "utf8");
  if (!text.includes(name)) return false;

  const { program } = parseSync(file, text);
  const imports = program.body
    .filter((node) => node.type === "ImportDeclaration")
    .filter(({ source }) => isOfExtension(source.value, file, name));
  if (imports.length === 0) return false;

  const identifiers = imports.flatMap(({ specifiers }) => specifiers.map(({ local }) => local.name));
  writeFileSync(join(root, file), cutOut(text, [...imports, ...findListElements(program, identifiers)]));
  return true;
}

function isOfExtension(specifier: string, file: string, name: string): boolean {
  if (specifier.startsWith(".")) return posix.join(file, "..", specifier).startsWith(`extensions/${name}/`);
  return `${specifier}/`.startsWith(`@attestry/${name}/`);
}

/** The elements `identifier` and `...identifier` of array literals. */
function findListElements(program: ESTree.Program, identifiers: readonly string[]): ESTree.Span[] {
  const found: ESTree.Span[] = [];
  new Visitor({
    ArrayExpression({ elements }) {
      for (const element of elements) {
        const value = element?.type === "SpreadElement" ? element.argument : element;
        if (element && value?.type === "Identifier" && identifiers.includes(value.name)) found.push(element);
      }
    },
  }).visit(program);
  return found;
}

/** Removes each span with the comma that follows it. */
function cutOut(text: string, spans: readonly ESTree.Span[]): string {
  return spans
    .toSorted((a, b) => b.start - a.start)
    .reduce((rest, { start, end }) => rest.slice(0, start) + rest.slice(end).replace(/^,/, ""), text);
}
