/** Lists, makes, describes, closes and reopens cases. */
import { AttestryError } from "@attestry/core";
import type { Case, Notes } from "@attestry/core/client";
import type { ExitCode } from "../command.ts";
import { checkText } from "../settings/cli-settings.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { connectVault, type VaultOptions } from "./vault-options.ts";

export async function listCases(options: VaultOptions, output: Output): Promise<ExitCode> {
  const vault = connectVault(options, "a token with the role reader");
  const { text } = options;
  let cursor: string | undefined;
  let count: number = 0;
  do {
    const { cases, next } = await vault.cases({ ...(text && { text }), ...(cursor && { cursor }) });
    for (const vaultCase of cases) printCase(vaultCase, output);
    cursor = next;
    count += cases.length;
  } while (cursor !== undefined);
  if (count === 0) output.line("There is no such case.");
  return 0;
}

export async function changeCase(options: VaultOptions, caseNumber: string, output: Output): Promise<ExitCode> {
  const { close, reopen } = options;
  checkText("<number>", caseNumber);
  if (close && reopen) throw new AttestryError("USAGE", "Give either --close or --reopen.");
  const notes = parseNoteOptions(options);
  const change = { ...((close ?? reopen) && { isOpen: reopen === true }), ...(notes && { notes }) };
  printCase(await connectVault(options).setCase(caseNumber, change), output);
  return 0;
}

/** Undefined if no such option is given. @throws USAGE */
export function parseNoteOptions({ title, officer, notes }: VaultOptions): Notes | undefined {
  const entries = Object.entries({ title, officer, notes }).filter((entry) => entry[1] !== undefined);
  for (const [name, text = ""] of entries) {
    const maxLength = name === "notes" ? 10_000 : 200;
    if (text.length > maxLength) throw new AttestryError("USAGE", `--${name} takes at most ${maxLength} characters.`);
  }
  return entries.length === 0 ? undefined : Object.fromEntries(entries);
}

function printCase(vaultCase: Case, output: Output): void {
  const { number, isOpen, notes } = vaultCase;
  output.printJson(vaultCase);
  output.line(sanitize([number, isOpen ? "open" : "closed", notes?.title, notes?.officer].filter(Boolean).join("  ")));
}
