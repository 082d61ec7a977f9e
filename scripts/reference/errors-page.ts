/** Generates the reference page of error codes from `errorCatalogue`, and from the reasons of a register's decisions. */
import { errorCatalogue } from "@attestry/core";
import { refusals, waits } from "@attestry/core/register";

const rows = Object.entries(errorCatalogue).map(
  ([code, { status, retry, exit, meaning }]) =>
    `| \`${code}\` | ${status} | ${retry ? "yes" : "no"} | ${exit} | ${meaning} |`,
);

function formatReasonTable(heading: string, reasons: Readonly<Record<string, string>>): string {
  const rows = Object.entries(reasons).map(([code, meaning]) => `| \`${code}\` | ${meaning} |`);
  return [`| ${heading} | meaning |`, "|---|---|", ...rows].join("\n");
}

export const errorsPage: string = `# Errors

Every error that Attestry raises on purpose has one of these codes; programs match on the code, never on the text. Over HTTP it
is a problem document (RFC 9457) with \`code\` and \`detail\`; SCRAPI answers with a concise problem (RFC 9290). \`retry\` says whether
the same request may succeed later, \`exit\` is the command's exit code.

| code | HTTP | retry | exit | meaning |
|---|---|---|---|---|
${rows.join("\n")}

## Why a step is refused or waits

When a register [decides](../format/register.md#decision) on a step, it gives one of these codes as the reason. A refused
application is closed, and must be made again.

${formatReasonTable("refused", refusals)}

An application that waits is decided again when something changes.

${formatReasonTable("waits", waits)}
`;
