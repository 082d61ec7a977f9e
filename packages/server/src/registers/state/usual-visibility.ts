import { isDeepStrictEqual } from "node:util";
import { isPublicRegister, parseRules } from "@attestry/core/register";

export const statesVisibility = (text: string): boolean => "visibility" in JSON.parse(text);

/**
 * Removes `visibility` from a public register's rule file if it equals the default. Older verifiers do not know that
 * member, and refuse every extract whose rules have it.
 * @throws MALFORMED_RULES
 */
export function withoutUsualVisibility(text: string): string {
  const rules = parseRules(text);
  const plain = JSON.stringify({ ...JSON.parse(text), visibility: undefined });
  return isPublicRegister(rules) && isDeepStrictEqual(parseRules(plain).visibility, rules.visibility) ? plain : text;
}
