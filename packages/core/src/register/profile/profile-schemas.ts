/** What the readers of a profile's parts share. */
import { AttestryError } from "../../errors.ts";
import { exactObject, type Schema, type SchemaErrorFactory, textMatching, v } from "../../json/json-schema.ts";
import { isAllVisible } from "../../text/invisible-characters.ts";
import type { LocalizedText } from "./register-profile.ts";

export const profileError: SchemaErrorFactory = (jsonPath, problem) => {
  const place = jsonPath || "the file";
  return new AttestryError("MALFORMED_RULES", `The profile cannot be used: ${place}: ${problem}.`, { data: { place } });
};

/** One text for all languages, or an object with a text for each. */
export function localizedTextSchema(maxCharacters: number): Schema<LocalizedText> {
  const text = textMatching(
    (input) => input.trim() !== "" && input.length <= maxCharacters && isAllVisible(input),
    `text of 1 to ${maxCharacters} visible characters`,
  );
  const perLanguage = exactObject({ en: text, es: v.optional(text) });
  const singleText = v.pipe(
    text,
    v.transform((en) => ({ en })),
  );
  return v.lazy((input) => (typeof input === "object" ? perLanguage : singleText));
}

export const shortTextSchema: Schema<LocalizedText> = localizedTextSchema(128);

/** Refuses the first of these names that fails the test. @param expectation completes "… is not" */
export function checkNames(
  jsonPath: string,
  candidates: readonly string[],
  isKnown: (name: string) => unknown,
  expectation: string,
): void {
  const unknownName = candidates.find((candidate) => !isKnown(candidate));
  if (unknownName !== undefined) throw profileError(jsonPath, `"${unknownName}" is not ${expectation}`);
}
