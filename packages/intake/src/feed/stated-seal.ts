/** Whether a feed's mapping says which of its records are sealed. A text that it does not list must never mean "public". */
import { hasSealing, sealKind } from "@attestry/core/internal/register";
import type { Rules } from "@attestry/core/register";
import type { FeedMapping } from "./feed-mapping.ts";
import { type FeedValue, notSealed } from "./feed-value.ts";

function leavesOthersPublic(value: FeedValue): boolean {
  return typeof value === "object" && ["", "no", notSealed].includes(value.otherwise?.toLowerCase() ?? "refused");
}

/** An empty field hides nothing, so its codes must say what an empty cell means. */
const omitsEmptyCell = (value: FeedValue): boolean =>
  typeof value === "object" && value.codes !== undefined && !("" in value.codes);

/** False for a register in which no row can hide its record. */
export function lacksSeal(rules: Rules, { tables, seal }: FeedMapping): boolean {
  const { confidentialBy } = rules.visibility;
  const importsSeals = hasSealing(rules) && rules.steps["take-over"]?.change.includes(`add ${sealKind}`);
  if (confidentialBy === undefined && !importsSeals) return false;

  const marks = tables.flatMap(({ entries = [] }) =>
    entries.flatMap(({ kind, name }) => (kind === sealKind ? name : [])),
  );
  const secrecies = tables.flatMap(({ fields }) => fields?.[confidentialBy ?? ""] ?? []);
  const values = [...marks, ...secrecies];
  return values.length === 0 ? seal !== "none" : values.some(leavesOthersPublic) || secrecies.some(omitsEmptyCell);
}
