/** A table's mapping as a form shows it: a list that says which columns mean what. Nothing of a mapping is lost in it. */
import type { FeedTable } from "../feed-mapping.ts";
import type { FeedValue } from "../feed-value.ts";
import type { TableLayout } from "./table-sample.ts";

/** Something that a column can mean. */
export interface Meaning {
  /**
   * `number`, `id`, `state`, `correction`, `deleted`, `field NAME`, `entry KIND`, `party` (an entry whose kind is in
   * another column), `holder`, `parcel`, `refers` or `file`. A mapping leaves out any other.
   */
  readonly key: string;
  readonly label: string;
  /** What its codes can stand for. For a party, its roles. */
  readonly choices?: readonly (readonly [value: string, label: string])[] | undefined;
  /** If it decides a record's standing: the only choices that an unlisted code may stand for. */
  readonly safeChoices?: readonly string[] | undefined;
  readonly isDate?: boolean;
  readonly isRequired?: boolean;
}

export interface Assignment {
  readonly meaning: string;
  readonly value: FeedValue;
  /** A party's role, or a holder's share. */
  readonly detail?: FeedValue | undefined;
}

export interface TableDraft {
  readonly layout: TableLayout;
  readonly assignments: readonly Assignment[];
}

const singleMeanings = ["number", "id", "state", "correction", "deleted"] as const;
const listMeanings = { parcels: "parcel", refers: "refers", files: "file" } as const;

export function toTableDraft(table: FeedTable): TableDraft {
  const { id, number, state, correction, deleted, fields, entries, holders, parcels, refers, files, ...layout } = table;
  const singles = { number, id, state, correction, deleted };
  const lists = { parcel: parcels, refers, file: files };
  return {
    layout,
    assignments: [
      ...Object.entries(singles).flatMap(([meaning, value]) => (value === undefined ? [] : { meaning, value })),
      ...Object.entries(fields ?? {}).map(([name, value]) => ({ meaning: `field ${name}`, value })),
      ...(entries ?? []).map(({ kind, name: value }) =>
        typeof kind === "string" && !kind.includes("{")
          ? { meaning: `entry ${kind}`, value }
          : { meaning: "party", value, detail: kind },
      ),
      ...(holders ?? []).map(({ name, share }) => ({ meaning: "holder", value: name, detail: share })),
      ...Object.entries(lists).flatMap(([meaning, values = []]) => values.map((value) => ({ meaning, value }))),
    ],
  };
}

export function toFeedTable({ layout, assignments }: TableDraft): FeedTable {
  const withMeaning = (key: string) => assignments.filter(({ meaning }) => meaning === key);
  const fields = assignments.flatMap(({ meaning, value }) =>
    meaning.startsWith("field ") ? [[meaning.slice("field ".length), value]] : [],
  );
  const lists = {
    entries: assignments.flatMap(({ meaning, value: name, detail = "" }) => {
      if (meaning === "party") return { kind: detail, name };
      return meaning.startsWith("entry ") ? { kind: meaning.slice("entry ".length), name } : [];
    }),
    holders: withMeaning("holder").map(({ value, detail }) => ({ name: value, ...(detail && { share: detail }) })),
    ...Object.fromEntries(
      Object.entries(listMeanings).map(([list, key]) => [list, withMeaning(key).map(({ value }) => value)]),
    ),
  };
  return {
    ...layout,
    ...Object.fromEntries(singleMeanings.flatMap((key) => withMeaning(key).map(({ value }) => [key, value]))),
    ...(fields.length > 0 && { fields: Object.fromEntries(fields) }),
    ...Object.fromEntries(Object.entries(lists).filter(([, list]) => list.length > 0)),
  };
}

/** One column of a template, with the text before it. */
export interface TemplatePart {
  readonly before: string;
  readonly column: string;
  /** Empty for none. */
  readonly format: string;
}

export interface Template {
  readonly parts: readonly TemplatePart[];
  readonly after: string;
}

export const templateOf = (value: FeedValue): string => (typeof value === "string" ? value : value.from);

export function parseTemplate(text: string): Template {
  const matches = [...text.matchAll(/([^{}]*)\{([^{}|]+)(?:\|(\w+))?\}/g)];
  return {
    parts: matches.map(([, before = "", column = "", format = ""]) => ({ before, column, format })),
    after: text.slice(text.lastIndexOf("}") + 1),
  };
}

export function encodeTemplate({ parts, after }: Template): string {
  const plain = (text: string): string => text.replaceAll(/[{}]/g, "");
  const texts = parts.map(({ before, column, format }) => `${plain(before)}{${column}${format && `|${format}`}}`);
  return texts.join("") + plain(after);
}

/** The columns that an assignment reads. */
export function listColumns({ value, detail = "" }: Assignment): string[] {
  const texts = [value, detail].flatMap((each) => (typeof each === "string" ? each : [each.from, each.or ?? ""]));
  return texts.flatMap((text) => parseTemplate(text).parts.map(({ column }) => column));
}

export const isMark = (meaning: string): boolean => ["correction", "deleted"].includes(meaning);

/**
 * Creates an assignment whose column is yet to be chosen. For a mark, the texts that mean yes must be chosen too, since
 * a cell such as "N" must not count as yes.
 */
export function createAssignment({ key, choices }: Meaning): Assignment {
  if (key === "party") return { meaning: key, value: "", detail: { from: "", codes: {} } };
  if (isMark(key)) return { meaning: key, value: { from: "", codes: {}, otherwise: "" } };
  return { meaning: key, value: choices === undefined ? "" : { from: "", codes: {} } };
}

function isAnswered({ meaning, value, detail }: Assignment): boolean {
  if (isMark(meaning) && typeof value === "object" && value.codes && Object.keys(value.codes).length === 0)
    return false;
  return templateOf(value) !== "" && (meaning !== "party" || templateOf(detail ?? "") !== "");
}

/** The meanings that still need an answer, each with the position of its table. */
export function listUnanswered(
  tables: readonly TableDraft[],
  meanings: readonly Meaning[],
): { readonly table: number; readonly meaning: string }[] {
  const has = ({ assignments }: TableDraft, key: string): boolean => assignments.some(({ meaning }) => meaning === key);
  const lacking = meanings.filter(({ key, isRequired }) => isRequired && !tables.some((table) => has(table, key)));
  return tables.flatMap((draft, table) => {
    const key = table === 0 ? "number" : "id";
    return [
      ...(has(draft, key) ? [] : [key]),
      ...(table === 0 ? lacking.map((meaning) => meaning.key) : []),
      ...draft.assignments.flatMap((assignment) => (isAnswered(assignment) ? [] : assignment.meaning)),
    ].map((meaning) => ({ table, meaning }));
  });
}
