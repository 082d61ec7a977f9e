/**
 * Generates the library's reference page from the declarations and comments in its source. The regular expressions here
 * rely on the formatter's layout.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";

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
## The verifier

\`verify(options: VerifyOptions): Promise<Report>\` checks a proof without any I/O. Both \`attestry\` and \`@attestry/core\` export
these names, also in browsers: ${formatExportedValues(read("cli/src/library/verifier.ts"))}.

${[...formatTypes(read("core/src/verify/verify-options.ts"), /^VerifyOptions$/), ...formatTypes(read("core/src/verify/verify-report.ts"), /^(Report|Check|TimeBound|VouchedBy)$/)].join("\n")}
## The typed client

\`attestry/client\` has a client for each part of the [HTTP API](http-api.md), and the types of its requests and responses:
${formatExportedValues(read("core/src/client/typed-client.ts"))}.
Your editor shows each method's type and comment.
`;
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

/** The functions and classes that a file exports from other files. */
function formatExportedValues(source: string): string {
  const names = [...source.matchAll(/^export \{([^}]*)\}/gm)].flatMap(([, list = ""]) => list.split(","));
  return names
    .map((name) => name.trim())
    .filter((name) => /^\w+$/.test(name))
    .map((name) => `\`${name}\``)
    .join(", ");
}

function toProse(text = ""): string {
  return text.replace(/\s*\n\s*\*? ?/g, " ").trim();
}
