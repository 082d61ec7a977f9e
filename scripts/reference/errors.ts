/** Generates the reference page of error codes from `errorCatalogue`. */
import { errorCatalogue } from "@attestry/core";

const rows = Object.entries(errorCatalogue).map(
  ([code, { status, retry, exit, meaning }]) =>
    `| \`${code}\` | ${status} | ${retry ? "yes" : "no"} | ${exit} | ${meaning} |`,
);
export const errorsPage: string = `# Errors

Every error that Attestry raises on purpose has one of these codes; programs match on the code, never on the text. Over HTTP it
is a problem document (RFC 9457) with \`code\` and \`detail\`; SCRAPI answers with a concise problem (RFC 9290). \`retry\` says whether
the same request may succeed later, \`exit\` is the command's exit code.

| code | HTTP | retry | exit | meaning |
|---|---|---|---|---|
${rows.join("\n")}
`;
