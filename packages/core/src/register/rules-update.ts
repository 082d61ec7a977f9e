/** Brings what a later version of Attestry has added to a shipped rule file into a register's own file. */
import { parseRules } from "./rule-file.ts";

type Table = Record<string, unknown>;

/**
 * The rule file with the offices, kinds of entries, steps, fields and form of numbers that it lacks. They come last,
 * since a ledger knows them by position. All that the file has stays as it is, except that an entry also stops the new
 * steps that it stops in the shipped file.
 * @throws MALFORMED_RULES if the additions contradict the file
 */
export function withAdditions(text: string, shippedText: string): string {
  const { approvals: _, ...file } = JSON.parse(text) as Table;
  const shipped = JSON.parse(shippedText) as Table;
  const [own, newer] = [parseRules(text), parseRules(shippedText)];
  for (const member of ["officials", "entries", "steps", "fields"] as const) {
    const added = Object.entries((shipped[member] ?? {}) as Table).filter(([name]) => !(name in own[member]));
    if (added.length > 0) file[member] = { ...(file[member] as Table | undefined), ...Object.fromEntries(added) };
  }
  for (const [kind, { stops }] of Object.entries(newer.entries)) {
    const before = own.entries[kind]?.stops ?? "all";
    const added = stops === "all" ? [] : stops.filter((step) => !(step in own.steps));
    const entries = file["entries"] as Record<string, Table>;
    if (before !== "all" && added.length > 0) entries[kind] = { ...entries[kind], stops: [...before, ...added] };
  }
  const updated = `${JSON.stringify({ ...file, numbers: file["numbers"] ?? shipped["numbers"] }, undefined, 2)}\n`;
  parseRules(updated);
  return updated;
}
