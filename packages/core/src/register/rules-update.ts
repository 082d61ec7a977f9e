/** Updates a register's own rule file with the rules that a later version of Attestry has added to the shipped file. */
import { encodeRuleFile, parseRules } from "./rule-file.ts";

type JsonObject = Record<string, unknown>;

/**
 * Adds the offices, kinds of entries, steps, fields and number format that the rule file lacks. They are appended,
 * since a ledger identifies them by position. Existing rules stay unchanged, except that an entry which blocks a new
 * step in the shipped file blocks it here too.
 * @throws MALFORMED_RULES if the additions contradict the file
 */
export function withAdditions(text: string, shippedText: string): string {
  const { approvals: _, ...file } = JSON.parse(text) as JsonObject;
  const shipped = JSON.parse(shippedText) as JsonObject;
  const currentRules = parseRules(text);
  const shippedRules = parseRules(shippedText);
  for (const member of ["officials", "entries", "steps", "fields"] as const) {
    const addedMembers = Object.entries((shipped[member] ?? {}) as JsonObject).filter(
      ([name]) => !(name in currentRules[member]),
    );
    if (addedMembers.length > 0)
      file[member] = { ...(file[member] as JsonObject | undefined), ...Object.fromEntries(addedMembers) };
  }
  for (const [kind, { stops }] of Object.entries(shippedRules.entries)) {
    const currentStops = currentRules.entries[kind]?.stops ?? "all";
    const addedStops = stops === "all" ? [] : stops.filter((step) => !(step in currentRules.steps));
    const entries = file["entries"] as Record<string, JsonObject>;
    if (currentStops !== "all" && addedStops.length > 0)
      entries[kind] = { ...entries[kind], stops: [...currentStops, ...addedStops] };
  }
  return encodeRuleFile({ ...file, numbers: file["numbers"] ?? shipped["numbers"] });
}
