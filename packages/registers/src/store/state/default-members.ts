/**
 * A verifier refuses every extract whose rule file has a member that it does not know. So a member that only states the
 * default is left out, unless the register's rules have stated it before.
 */
import { isDeepStrictEqual } from "node:util";
import { isPublicRegister, parseRules } from "@attestry/core/register";

/** @param previousText the rule file in force, if there is one @throws MALFORMED_RULES */
export function omitDefaultMembers(text: string, previousText = "{}"): string {
  const rules = parseRules(text);
  // The verifiers from before `visibility` need to read only public registers.
  const members = isPublicRegister(rules) ? (["certificates", "visibility"] as const) : (["certificates"] as const);
  let currentText = text;
  for (const member of members) {
    if (member in JSON.parse(previousText) || !(member in JSON.parse(currentText))) continue;
    const strippedText = JSON.stringify({ ...JSON.parse(currentText), [member]: undefined });
    const isRequiredByCertificates = member === "visibility" && "certificates" in JSON.parse(currentText);
    if (!isRequiredByCertificates && isDeepStrictEqual(parseRules(strippedText)[member], rules[member]))
      currentText = strippedText;
  }
  return currentText;
}
