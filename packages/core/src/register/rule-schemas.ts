/** What the members of a rule file are made of; each error names the JSON path. */
import { AttestryError } from "../errors.ts";
import {
  optionalList,
  recordSchemaOf,
  type Schema,
  type SchemaErrorFactory,
  textMatching,
  v,
  wholeNumber,
} from "../json/json-schema.ts";
import { isAllVisible } from "../text/invisible-characters.ts";

export const rulesError: SchemaErrorFactory = (jsonPath, problem) => {
  const place = jsonPath || "the file";
  return new AttestryError("MALFORMED_RULES", `The rule file cannot be used: ${place}: ${problem}.`, {
    data: { place },
  });
};

export function refuseRules(jsonPath: string, problem: string): never {
  throw rulesError(jsonPath, problem);
}

/** Refuses the first of these states that the rule file does not define. */
export function checkStates(states: readonly string[], jsonPath: string, definedStates: readonly string[]): void {
  const unknownState = states.find((state) => !definedStates.includes(state));
  if (unknownState !== undefined) refuseRules(jsonPath, `"${unknownState}" is not a state of this file`);
}

export const labelSchema: Schema<string> = textMatching(
  (text) => text.length > 0 && text.length <= 128 && isAllVisible(text),
  "text of 1 to 128 visible characters",
);

/** A name that programs and people type. */
export const nameSchema: Schema<string> = v.custom<string>(
  (value) => typeof value === "string" && value.length <= 64 && /^[a-z0-9]+([- ][a-z0-9]+)*$/.test(value),
  "a name has lower-case letters, digits, hyphens and single spaces, at most 64 in all",
);

export const findDuplicate = (items: readonly string[]): string | undefined =>
  items.find((item, index) => items.indexOf(item) !== index);

/** A list of unique names; empty if it is left out. */
export const nameListSchema: v.OptionalSchema<Schema<string[]>, readonly []> = v.optional(
  v.pipe(
    optionalList(nameSchema),
    v.check(
      (items) => findDuplicate(items) === undefined,
      ({ input }) => `"${findDuplicate(input)}" is listed twice`,
    ),
  ),
  [],
);

/** An object whose member names are chosen by the rule file's author, such as the names of steps. */
export function namedMembersSchema<T>(
  value: Schema<T>,
  key: Schema<string> = nameSchema,
): v.NullishSchema<Schema<Readonly<Record<string, T>>>, object> {
  // No prototype, so that looking up a name such as "constructor" finds only what the file defines.
  const withoutPrototype = v.transform(
    (members: Record<string, T>): Record<string, T> => Object.setPrototypeOf(members, null),
  );
  return v.nullish(v.pipe(recordSchemaOf(value, key), withoutPrototype), {});
}

export const minIntegerSchema = (min: number): Schema<number> => wholeNumber(min, 100_000);

export const flagSchema: v.OptionalSchema<Schema<boolean>, false> = v.optional(v.boolean(), false);
