/** Rule files as releases up to 0.7.0 logged them: without `certificates` and `visibility` if those state the default. */
import { isDeepStrictEqual } from "node:util";
import { isPublicRegister, parseRules } from "@attestry/core/register";

export function omitDefaultMembers(text: string): string {
  const rules = parseRules(text);
  const file = JSON.parse(text);
  const omitIfDefault = (member: "certificates" | "visibility"): void => {
    const without = parseRules(JSON.stringify({ ...file, [member]: undefined }));
    if (isDeepStrictEqual(without[member], rules[member])) delete file[member];
  };

  omitIfDefault("certificates");
  if (isPublicRegister(rules) && !("certificates" in file)) omitIfDefault("visibility");
  return JSON.stringify(file);
}
