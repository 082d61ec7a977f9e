/** Picks a member of staff by name. */
import { AttestryError, tidyText } from "@attestry/core";
import type { StaffMember } from "@attestry/core/client";

/**
 * The person with that name or id (the latest, if several share it), or else the only current member whose name
 * contains the text.
 * @throws USAGE
 */
export function findMember(
  members: readonly StaffMember[],
  input: string,
  { isExact = false }: { isExact?: boolean } = {},
): StaffMember {
  const query = tidyText(input).toLowerCase();
  const exactMatch = members.findLast(({ id, name }) => id === query || name.toLowerCase() === query);
  if (exactMatch !== undefined) return exactMatch;
  const partialMatches = members.filter(({ name, state }) => state !== "left" && name.toLowerCase().includes(query));
  const [first, second] = query === "" ? [] : partialMatches;
  if (first === undefined) throw new AttestryError("USAGE", `No one is called "${input}". See: attestry staff list`);
  if (second === undefined && !isExact) return first;
  throw new AttestryError(
    "USAGE",
    `Give the full name: ${partialMatches.map(({ name }) => `"${name}"`).join(" or ")}.`,
  );
}
