/**
 * `npm run structure [-- PACKAGE_FOLDER…]`: fails on an import cycle among the folders of a package (import-cycles.ts),
 * on an import against the order of packages (package-order.ts), on an error that is dropped unseen
 * (swallowed-errors.ts), and on code that evades the compiler, the formatter or the task gate (unchecked-forms.ts).
 */

import { existsSync, globSync, readFileSync } from "node:fs";
import { basename, dirname, join, posix, resolve } from "node:path";
import { type CycleEdge, findCycles } from "./import-cycles.ts";
import { extensionListFile, findOrderFault, isInOrder } from "./package-order.ts";
import { type ImportEdge, listOwnImports, readSpecifiersByFile } from "./read-imports.ts";
import { harmlessKinds, readSwallowedErrors } from "./swallowed-errors.ts";
import { adviceByForm, readUncheckedForms } from "./unchecked-forms.ts";

const maxImportsShown = 4;

function describeCycle(cycle: readonly CycleEdge[]): string {
  const lines = cycle.flatMap(({ imports }) => [
    ...imports.slice(0, maxImportsShown).map(({ from, to }) => `${from} imports ${to}`),
    ...(imports.length > maxImportsShown ? [`  and ${imports.length - maxImportsShown} more`] : []),
  ]);
  return [`circle: ${[...cycle, ...cycle.slice(0, 1)].map(({ from }) => from).join(" → ")}`, ...lines].join("\n    ");
}

function findStructureFaults(folder: string): string[] {
  const name = basename(folder);
  const workspace = `${basename(dirname(resolve(folder)))}/${name}`;
  const specifiersByFile = readSpecifiersByFile(join(folder, "src"));
  const imports = listOwnImports(specifiersByFile);
  if (imports.length === 0) return [`${folder} has no sources that import each other; name a package's folder`];
  if (!isInOrder(workspace)) return [`${name} is not in the order of packages; add it to package-order.ts`];

  const cycles = findCycles([...imports, ...listImportsThroughExtensions(folder)]).map(describeCycle);

  const orderFaults = [...specifiersByFile].flatMap(([file, specifiers]) =>
    specifiers.flatMap((specifier) => {
      const fault = findOrderFault({ workspace, file, specifier });
      return fault === undefined ? [] : [`${file} imports ${specifier}, which ${fault}`];
    }),
  );

  return [...cycles, ...orderFaults].map((fault) => `${name}: ${fault}`);
}

/**
 * Extensions import the entry points of the command and the portal. So their lists of extensions count as importing all
 * of those entry points. No extension imports the server.
 */
function listImportsThroughExtensions(folder: string): ImportEdge[] {
  if (basename(folder) === "server" || !existsSync(join(folder, "src", extensionListFile))) return [];

  const { exports } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
  return Object.values<string>(exports).map((path) => ({ from: extensionListFile, to: posix.relative("src", path) }));
}

function findUnexplainedErrors(folder: string): string[] {
  return readSwallowedErrors(join(folder, "src"))
    .filter(({ kind }) => kind === undefined)
    .map(({ file, line }) => `${basename(folder)}: ${file}:${line} drops an error without looking at it`);
}

const folderArgs = process.argv.slice(2);
const folders =
  folderArgs.length > 0
    ? folderArgs
    : globSync(join(import.meta.dirname, "../../{packages,extensions}/*/src")).map(dirname);
const faults = folders.sort().flatMap(findStructureFaults);
for (const fault of faults) console.error(fault);
if (faults.length > 0) {
  console.error("\nMove what both sides need into the lower folder, or what needs both into a higher one.");
  process.exitCode = 1;
}
for (const folder of folders)
  for (const { file, line, form } of readUncheckedForms(join(folder, "src"))) {
    console.error(`${basename(folder)}: ${file}:${line} ${adviceByForm[form]}`);
    process.exitCode = 1;
  }
const unexplainedErrors = folders.flatMap(findUnexplainedErrors);
for (const message of unexplainedErrors) console.error(message);
if (unexplainedErrors.length > 0) {
  console.error("\nLet the error through, or name the expected one: .catch(fallbackIf(isMissing, []))");
  console.error('If any error is harmless there, say why in a comment "// harmless: KIND":');
  for (const [kind, meaning] of Object.entries(harmlessKinds)) console.error(`  ${kind}: ${meaning}`);
  process.exitCode = 1;
}
