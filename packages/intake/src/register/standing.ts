/** Reads whether a row's record is in force. What the mapping leaves open is a question, and never means "in force". */
import { expiredState, otherImportedStates, type Profile } from "@attestry/core/internal/register";
import type { Rules } from "@attestry/core/register";
import { isSameName, type Table } from "../table/read-table.ts";
import {
  type CellReader,
  type ColumnSource,
  headerOf,
  inForceMeaning,
  type Mapping,
  mappedColumnsOf,
  notImportedMeaning,
  unansweredPlaceholder,
} from "./mapping.ts";
import { createAnswer, type MappingJson, UnreadableRowError } from "./mapping-question.ts";
import { columnCellsOf, normalizeHeader } from "./well-known-columns.ts";

/** What a register calls the things that decide a record's standing. */
export interface StandingTerms {
  /** The states that a table may name without an explanation in the mapping. */
  readonly states: readonly string[];
  /** What the mapping may say that another text means. */
  readonly meanings: readonly string[];
  /** The field with a record's last day, if records expire. */
  readonly endField: string | undefined;
  /** The field that hides a record from the public, if the rules have one. */
  readonly confidentialField: string | undefined;
  /** The fields of the register's rules and profile. */
  readonly fields: readonly string[];
}

export function standingTermsOf(rules: Rules, ruleFields: readonly string[], profile?: Profile): StandingTerms {
  const otherStates = [...otherImportedStates(rules), ...(rules.expires === undefined ? [] : [expiredState])];
  return {
    states: [...rules.states, ...otherStates],
    meanings: [inForceMeaning, ...otherStates, notImportedMeaning],
    endField: rules.expires,
    confidentialField: rules.visibility.confidentialBy,
    fields: [...ruleFields, ...Object.keys(profile?.fields ?? {}), "outline"],
  };
}

/** The columns with values that mean nothing to the register: they are left out, or only kept as text. */
export function findForeignColumns(table: Table, mapping: Mapping, { fields }: StandingTerms): string[] {
  const ownFields = Object.entries(mapping.fields ?? {}).filter(([name]) => fields.includes(name));
  const mappedColumns = mappedColumnsOf({ ...mapping, fields: Object.fromEntries(ownFields) });
  const isKnown = (column: string): boolean =>
    mappedColumns.some((mapped) => isSameName(mapped, column)) ||
    fields.some((field) => normalizeHeader(field) === normalizeHeader(column));
  return table.columns.filter(
    (column) => column !== "" && !isKnown(column) && columnCellsOf(table, column).some((cell) => cell !== ""),
  );
}

/** Completes a mapping that the import has made itself. Any foreign column may have the state or the end date. */
export function withStanding(table: Table, proposal: Mapping, terms: StandingTerms): Mapping {
  const mapping = withStateColumn(table, proposal, terms);
  if (findForeignColumns(table, mapping, terms).length === 0) return mapping;

  const unanswered = { text: unansweredPlaceholder };
  return {
    state: unanswered,
    ...mapping,
    ...(terms.endField !== undefined && { fields: { [terms.endField]: unanswered, ...mapping.fields } }),
  };
}

/** A column "state" has the record's state if it names one of the register's. Otherwise it may be part of an address. */
export function withStateColumn(table: Table, mapping: Mapping, { states }: StandingTerms): Mapping {
  const isState = (cell: string): boolean => states.some((state) => isSameName(state, cell));
  const column = table.columns.find((name) => isSameName(name, "state") && columnCellsOf(table, name).some(isState));
  if (column === undefined) return mapping;

  const fields = Object.entries(mapping.fields ?? {}).filter(([, source]) => headerOf(source) !== column);
  return { ...mapping, state: [column], fields: Object.fromEntries(fields) };
}

/** Why no row can be imported yet; undefined if the mapping has a column, or none, for the state and the end date. */
export function findStandingRefusal(
  table: Table,
  mapping: Mapping,
  terms: StandingTerms,
): UnreadableRowError | undefined {
  const isUnanswered = (source: ColumnSource | undefined): boolean =>
    source !== undefined && "text" in source && source.text === unansweredPlaceholder;
  const ask = (code: "state" | "end-date", toPatch: (source: unknown) => MappingJson): UnreadableRowError => {
    const answers = [
      ...findForeignColumns(table, mapping, terms).map((column) => createAnswer("column", toPatch(column), column)),
      createAnswer(`no-${code}`, toPatch({ text: "" })),
    ];
    return new UnreadableRowError([`no-${code}-column`], { code, about: "", answers });
  };

  const { endField = "" } = terms;
  if (isUnanswered(mapping.state)) return ask("state", (state) => ({ state }));
  if (isUnanswered(mapping.fields?.[endField])) return ask("end-date", (end) => ({ fields: { [endField]: end } }));
  return undefined;
}

/** Returns a function that reads a row's state for the notary. It is empty for the state that imports usually get. */
export function createStateReader(readText: CellReader, mapping: Mapping, terms?: StandingTerms): CellReader {
  const { state, states = {}, inForce } = mapping;
  if (state === undefined || ("text" in state && state.text === "")) return () => "";

  const explained = [...Object.entries(states), ...(inForce ?? []).map((text) => [text, inForceMeaning] as const)];
  return (cells) => {
    const text = readText(cells);
    const [, meaning] = explained.find(([candidate]) => isSameName(candidate, text)) ?? [];
    if (meaning === notImportedMeaning) throw new UnreadableRowError(["not-imported", text]);
    if (meaning !== undefined) return meaning === inForceMeaning ? "" : meaning;
    if (inForce !== undefined) throw new UnreadableRowError(["not-in-force", text, inForce.join(", ")]);

    const ownState = terms?.states.find((candidate) => isSameName(candidate, text));
    if (ownState !== undefined) return ownState;

    const answers = (terms?.meanings ?? []).map((one) => createAnswer("meaning", { states: { [text]: one } }, one));
    throw new UnreadableRowError(["unknown-state", text], { code: "meaning", about: text, answers });
  };
}
