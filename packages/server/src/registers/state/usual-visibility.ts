import { isDeepStrictEqual } from "node:util";
import { isPublicRegister, parseRules } from "@attestry/core/register";

export const statesVisibility = (text: string): boolean => "visibility" in JSON.parse(text);

/**
 * A public register's rule file without a `visibility` that it would get anyway. Verifiers from before that member
 * existed refuse every extract whose rules have it.
 * @throws MALFORMED_RULES
 */
export function withoutUsualVisibility(text: string): string {
  const rules = parseRules(text);
  const plain = JSON.stringify({ ...JSON.parse(text), visibility: undefined });
  return isPublicRegister(rules) && isDeepStrictEqual(parseRules(plain).visibility, rules.visibility) ? plain : text;
}
