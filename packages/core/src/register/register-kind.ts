/** Derives a register's kind from its signed rules. */
import type { Rules } from "./register-rules.ts";
import { hasSealing } from "./visibility.ts";

/** The kind of entry that says that a court's order was served. */
export const serviceKind = "service";

/**
 * The profile has no say in this, because removing the stamp from a profile must not make anything public. Rules that
 * fit both special kinds are a recorder's, so that its shielded names and restricted documents stay hidden.
 */
export function deriveKind(rules: Omit<Rules, "kind" | "certificates">): Rules["kind"] {
  if ("record" in rules.steps && "shield" in rules.steps) return "recorder";
  if (rules.expires !== undefined && serviceKind in rules.entries && hasSealing(rules)) return "court";
  return "general";
}
