/** Tells from a mirror's copy of the rules whether a recorded instrument could have outdated an extract of land. */
import { decodeUtf8 } from "../../bytes.ts";
import { parseRules } from "../../register/rule-file.ts";
import type { MirroredRules } from "../mirror-client.ts";

/**
 * False only if the log names the land's register, and the rules of every other one show that it has no counter.
 * @throws UNAVAILABLE_*, and the errors of `parseRules`
 */
export async function mayHaveParcelIndex(rules: MirroredRules, landRegister: string): Promise<boolean> {
  const digests = await rules.listDigests();
  if (!digests.has(landRegister)) return true;
  for (const [register, digest] of digests) {
    if (register === landRegister) continue;
    const file = await rules.read(digest);
    if (file === undefined || parseRules(decodeUtf8(file)).kind === "recorder") return true;
  }
  return false;
}
