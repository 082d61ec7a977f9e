/** Reads JSON that a program wrote, and checks it against a schema. What a person wrote needs `parseSettings`. */
import { AttestryError } from "@attestry/core";
import { type Schema, tryParseJson } from "@attestry/core/internal/schema";

/**
 * @param label begins a sentence, like "The stored bill"
 * @throws FATAL_CORRUPT
 */
export function parseStoredJson<T>(text: string, schema: Schema<T>, label: string): T {
  const value = tryParseJson(text, schema);
  if (value === undefined) throw new AttestryError("FATAL_CORRUPT", `${label} is damaged.`);
  return value;
}
