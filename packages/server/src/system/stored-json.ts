/** Reads JSON that a program wrote, and checks it against a schema. What a person wrote needs `parseSettings`. */
import { AttestryError } from "@attestry/core";
import { type Schema, v } from "@attestry/core/internal/schema";

/** Undefined unless the text is JSON of this schema. */
export function jsonIfValid<T>(text: string, schema: Schema<T>): T | undefined {
  try {
    return v.parse(schema, JSON.parse(text));
  } catch (error) {
    if (error instanceof SyntaxError || v.isValiError(error)) return undefined;
    throw error;
  }
}

/**
 * @param what begins a sentence, like "The stored bill"
 * @throws FATAL_CORRUPT
 */
export function parseStored<T>(text: string, schema: Schema<T>, what: string): T {
  const value = jsonIfValid(text, schema);
  if (value === undefined) throw new AttestryError("FATAL_CORRUPT", `${what} is damaged.`);
  return value;
}
