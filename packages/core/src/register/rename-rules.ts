import { parseRules } from "./rule-file.ts";

/**
 * The rule file for a register of another name. Some defaults depend on the name (`rules/defaults.json`), so the copy states
 * those that it would lose.
 * @throws MALFORMED_RULES
 */
export function renameRules(text: string, register: string): string {
  // Where that is enough, only the name is replaced, so that the file keeps its layout.
  const renamedText = text.replace(/"register":\s*"[^"]*"/, () => `"register": ${JSON.stringify(register)}`);
  const [original, renamed] = [parseRules(text), parseRules(renamedText)];
  const lostMembers = (["visibility", "certificates"] as const)
    .filter((member) => JSON.stringify(original[member]) !== JSON.stringify(renamed[member]))
    .map((member) => [member, original[member]]);
  if (lostMembers.length === 0) return renamedText;
  return `${JSON.stringify({ ...JSON.parse(renamedText), ...Object.fromEntries(lostMembers) }, undefined, 2)}\n`;
}
