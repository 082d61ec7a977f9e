/** Asks at a terminal which of two copies that have written to a backup is the office. */
import { isAttestryError } from "@attestry/core";
import { parseWholeNumber } from "../settings/cli-settings.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { canPrompt, withPrompts } from "../terminal/prompts.ts";

/** @throws USAGE */
export const parseWriter = (text: string): number => parseWholeNumber(text, "--writer", 1, 2);

/** @throws the restore's error, if it is another, or if nobody can be asked */
export async function askWriter(error: unknown, output: Output): Promise<number> {
  const writers = isAttestryError(error) ? error.data["writers"] : undefined;
  if (!Array.isArray(writers) || output.json || !canPrompt()) throw error;
  output.note("Two copies of the server have written to this backup.");
  for (const writer of writers) output.note(`  ${sanitize(String(writer))}`);
  return parseWriter(
    await withPrompts((prompt) => prompt("Which is your production server, 1 or 2?", "", parseWriter)),
  );
}
