/** What an import asks the user about an ambiguous row. Each answer is a few members of the mapping. */
import type { Reason } from "../words/reason.ts";

/** A mapping, or a part of one, as its file has it. */
export type MappingJson = Readonly<Record<string, unknown>>;

/** How a column's values are written. `date`: what becomes of those that are no date. */
type FormatSettingCode = "unit" | "currency" | "order" | "mark" | "date";
/** What a text means in the column of the status, the seal or the priority. */
type StandingCode = "state" | "seal" | "rank";

export interface MappingAnswer {
  readonly code:
    | "holders"
    | "all-whole"
    | "all-one"
    | "separator"
    | "column"
    | "rows"
    | "yes"
    | "ignore"
    | "pattern"
    | "days"
    | StandingCode
    | FormatSettingCode;
  /** What the answer's words name: holders, columns, a unit. */
  readonly names: readonly string[];
  readonly mapping: MappingJson;
}

export interface MappingQuestion {
  readonly code: "names" | "number" | "holder" | "area-parts" | "ended" | StandingCode | FormatSettingCode;
  /** The column that is asked about; for `names`, the row's names as written; for a `StandingCode`, the cell's text. */
  readonly about: string;
  readonly answers: readonly MappingAnswer[];
}

/** Thrown by a reader for a row that cannot be imported. Without a question, the table itself must be corrected. */
export class UnreadableRowError extends Error {
  readonly reason: Reason;
  readonly question: MappingQuestion | undefined;

  constructor(reason: Reason, question?: MappingQuestion) {
    super(reason[0]);
    this.reason = reason;
    this.question = question;
  }
}

export const createAnswer = (code: MappingAnswer["code"], mapping: MappingJson, ...names: string[]): MappingAnswer => ({
  code,
  names,
  mapping,
});

export const createIgnoreAnswer = (...columns: string[]): MappingAnswer =>
  createAnswer("ignore", { ignore: columns }, ...columns);

/** The mapping with an answer. Other answers stay, but a column that gets a meaning is no longer kept as text. */
export function applyAnswer(mapping: MappingJson, { mapping: change }: Pick<MappingAnswer, "mapping">): MappingJson {
  const mergedMembers = ["fields", "names", "states", "seals", "ranks"]
    .filter((member) => member in change)
    .map((member) => [member, { ...Object(mapping[member]), ...Object(change[member]) }]);
  const claimedColumns = Object.values(change);
  return {
    ...mapping,
    ...change,
    ...Object.fromEntries(mergedMembers),
    keep: [mapping["keep"] ?? []].flat().filter((column) => !claimedColumns.includes(column)),
    ignore: [mapping["ignore"] ?? [], change["ignore"] ?? []].flat(),
  };
}
