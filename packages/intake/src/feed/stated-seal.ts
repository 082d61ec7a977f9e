/** Whether a feed's mapping says which of its records are sealed. A text that it does not list must never mean "public". */
import { hasSealing, sealKind } from "@attestry/core/internal/register";
import type { Rules } from "@attestry/core/register";
import type { FeedMapping, FeedTable } from "./feed-mapping.ts";
import { type FeedValue, listValueColumns, notSealed } from "./feed-value.ts";

const isPublic = (meaning: string): boolean => meaning === "" || meaning === notSealed;

/** A meaning such as "no" would seal its rows. Codes must also say which rows are not sealed. */
function isClearMark(value: FeedValue): boolean {
  if (typeof value === "string" || value.codes === undefined) return true;
  const others = Object.values(value.codes).filter((meaning) => meaning !== "yes");
  return others.length > 0 && others.every(isPublic) && (value.otherwise ?? "yes") === "yes";
}

/** An empty field hides nothing, so its codes must say what an empty cell means. */
function isClearSecrecy(value: FeedValue): boolean {
  if (typeof value === "string" || value.codes === undefined) return true;
  return "" in value.codes && !["", "no"].includes(value.otherwise?.trim().toLowerCase() ?? "refused");
}

/** For each value of the table that can hide a record, whether it is clear. An export may lack an optional table. */
function judgeSeals({ visibility }: Rules, { entries = [], fields, isOptional }: FeedTable): boolean[] {
  const marks = entries.flatMap(({ kind, name }) => (kind === sealKind ? isClearMark(name) : []));
  const secrecy = fields?.[visibility.confidentialBy ?? ""];
  return [...marks, ...(secrecy ? [isClearSecrecy(secrecy)] : [])].map((isClear) => isClear && !isOptional);
}

/** The columns whose cells can hide a record. */
export function listSealColumns({ visibility }: Rules, { tables }: FeedMapping): string[] {
  return tables.flatMap(({ entries = [], fields }) => {
    const marks = entries.flatMap(({ kind, name }) => (kind === sealKind ? name : []));
    return [marks, fields?.[visibility.confidentialBy ?? ""] ?? []].flat().flatMap((value) => listValueColumns(value));
  });
}

/** False for a register in which no row can hide its record. */
export function lacksSeal(rules: Rules, { tables, seal }: FeedMapping): boolean {
  const importsSeals = hasSealing(rules) && rules.steps["take-over"]?.change.includes(`add ${sealKind}`);
  if (rules.visibility.confidentialBy === undefined && !importsSeals) return false;

  const verdicts = tables.flatMap((table) => judgeSeals(rules, table));
  return verdicts.length === 0 ? seal !== "none" : verdicts.includes(false);
}
