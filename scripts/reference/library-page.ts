/**
 * Generates the library's reference page from the declarations and comments in its source. The regular expressions here
 * rely on the formatter's layout.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import manifest from "../../package.json" with { type: "json" };
import { exportsOf } from "../../packages/cli/test-kit/interfaces.ts";
import { readManifest } from "../pack/compile-core.ts";

const root = join(import.meta.dirname, "../..");
const read = (path: string): string => readFileSync(join(root, "packages", path), "utf8");
const docCommentPattern = String.raw`/\*\*((?:(?!\*/)[^])*)\*/\s*`;

export function buildLibraryPage(): string {
  const calls = parseCalls(read("cli/src/library/index.ts"));
  return `# Library reference

A program needs only these calls of \`attestry\`. They run on Node. [Use the library](../develop/library.md) is the introduction.
\`npm run docs\` writes this page from the source.

| call | what it does |
|---|---|
${calls.map(formatCallRow).join("\n")}

## Calls

${calls.map(formatCall).join("\n")}
## Options and results

${formatTypes(read("cli/src/library/types.ts")).join("\n")}
## Reports

\`verify(options: VerifyOptions): Promise<Report>\` checks a proof without any I/O.

${[...formatTypes(read("core/src/verify/verify-options.ts"), /^VerifyOptions$/), ...formatTypes(read("core/src/verify/verify-report.ts"), /^(Report|Check|TimeBound|VouchedBy)$/)].join("\n")}
## Lower levels

You rarely need these: the formats, checks and HTTP clients that the calls are made of. Your editor shows each name's type and comment.

${formatEntryPoints().join("\n")}`;
}

interface Call {
  readonly name: string;
  readonly signatures: readonly string[];
  readonly description: string;
}

/** Of an overloaded call, the overloads are shown in place of the implementation. */
function parseCalls(source: string): Call[] {
  const overloads = String.raw`((?:export function [^\n]*;\n)*)`;
  const matches = source.matchAll(
    new RegExp(String.raw`${docCommentPattern}${overloads}export function (\w+)(\([^]*?\): [^\n]*) \{\n`, "g"),
  );
  return [...matches].map(([, docComment, overloadLines = "", name = "", signature]) => ({
    name,
    signatures: overloadLines.match(/(?<=^export function ).*(?=;$)/gm) ?? [`${name}${signature}`],
    description: toProse(docComment),
  }));
}

function formatCallRow({ name, description }: Call): string {
  return `| [\`${name}\`](#${name.toLowerCase()}) | ${description.split(/(?<=\.) /)[0]} |`;
}

function formatCall({ name, signatures, description }: Call): string {
  return `### ${name}\n\n\`\`\`ts\n${signatures.join("\n")}\n\`\`\`\n\n${description}\n`;
}

function formatTypes(source: string, namePattern = /./): string[] {
  const declaration = String.raw`export (?:interface (\w+)(?:\s+extends ([^\n]*))? \{\n([^]*?)\n\}|type (\w+) = ([^\n]*);)`;
  const matches = source.matchAll(new RegExp(`(?:${docCommentPattern})?${declaration}`, "g"));
  return [...matches].flatMap(([, docComment, name, parent, body, alias = "", definition]) => {
    if (!namePattern.test(name ?? alias)) return [];
    const parts = [
      `### ${name ?? alias}`,
      [toProse(docComment), parent && `Extends \`${parent}\`.`].filter(Boolean).join(" "),
      body === undefined ? `\`${definition}\`` : formatMembers(body),
    ];
    return `${parts.filter(Boolean).join("\n\n")}\n`;
  });
}

function formatMembers(body: string): string {
  const member = String.raw`(?<=^  )(?:${docCommentPattern})?readonly (\w+\??):(?: |\n {4}\| )((?:\{\n[^]*?\n  \}|\n {4}\||[^\n])*);$`;
  const rows = [...body.matchAll(new RegExp(member, "gm"))].map(([, docComment, name, type = ""]) => {
    const shortType = type.replace(/\s+\| undefined$|readonly /g, "").replace(new RegExp(docCommentPattern, "g"), "");
    const cells = [`\`${name}\``, `\`${shortType.replace(/\s+/g, " ")}\``, toProse(docComment)];
    return `| ${cells.map((cell) => cell.replaceAll("|", "\\|")).join(" | ")} |`;
  });
  return ["| member | type | meaning |", "|---|---|---|", ...rows].join("\n");
}

function formatEntryPoints(): string[] {
  const core = join(root, "packages/core");
  const { exports } = readManifest(core);
  const modulePaths = Object.keys(manifest.exports).filter((path) => !path.startsWith("./contracts/"));
  return modulePaths.map((path) => {
    const exportNames = exportsOf(join(core, String(exports[path])))
      .toSorted()
      .map((name) => `\`${name}\``);
    return `### attestry${path.slice(1)}\n\n${exportNames.join(", ")}\n`;
  });
}

function toProse(text = ""): string {
  return text.replace(/\s*\n\s*\*? ?/g, " ").trim();
}
