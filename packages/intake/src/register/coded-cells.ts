/** Reads a row's status, seal and priority. A text that the mapping does not explain refuses its row, with a question. */
import { isNegativeAnswer } from "../table/cells/no-value.ts";
import { isSameName } from "../table/read-table.ts";
import {
  type CellReader,
  type ColumnSource,
  headerOf,
  inForceMeaning,
  type Mapping,
  notImportedMeaning,
  sealMeanings,
} from "./mapping.ts";
import { createAnswer, type MappingAnswer, UnreadableRowError } from "./mapping-question.ts";
import type { StandingTerms } from "./standing.ts";

/** In `seals`, this stands for every text that is not listed, except an empty one. */
const anyOtherText = "*";

const isNone = (source: ColumnSource | undefined): boolean =>
  source === undefined || ("text" in source && source.text === "");

function findMeaning(meanings: Readonly<Record<string, string>> = {}, text: string): string | undefined {
  return Object.entries(meanings).find(([listedText]) => isSameName(listedText, text))?.[1];
}

function askMeaning(part: "state" | "seal" | "rank", text: string, answers: MappingAnswer[]): UnreadableRowError {
  return new UnreadableRowError([`unknown-${part}`, text], { code: part, about: text, answers });
}

/** The state is empty for the one that imports usually get. */
export function createStateReader(readText: CellReader, mapping: Mapping, terms?: StandingTerms): CellReader {
  const { state, states, inForce } = mapping;
  if (isNone(state)) return () => "";

  const meanings = { ...Object.fromEntries((inForce ?? []).map((text) => [text, inForceMeaning])), ...states };
  return (cells) => {
    const text = readText(cells);
    const meaning = findMeaning(meanings, text);
    if (meaning === notImportedMeaning) throw new UnreadableRowError(["not-imported", text]);
    if (meaning !== undefined) return meaning === inForceMeaning ? "" : meaning;
    if (inForce !== undefined) throw new UnreadableRowError(["not-in-force", text, inForce.join(", ")]);

    const ownState = terms?.states.find((candidate) => isSameName(candidate, text));
    if (ownState !== undefined) return ownState;

    const answers = (terms?.meanings ?? []).map((one) => createAnswer("state", { states: { [text]: one } }, one));
    throw askMeaning("state", text, answers);
  };
}

/**
 * Returns a function that turns a text of the seal's column into a value of the register's field. "No" needs an
 * explanation under any heading but that field's own name, since it means the opposite under "Public Access".
 */
export function createSealDecoder({ fields = {}, seals }: Mapping, field: string): (text: string) => string {
  const source = fields[field];
  const isOwnColumn = source === undefined || "text" in source || isSameName(headerOf(source), field);

  return (text) => {
    const meaning =
      findMeaning(seals, text) ??
      (isOwnColumn ? readOwnSeal(text) : undefined) ??
      (text === "" ? undefined : seals?.[anyOtherText]);
    if (meaning !== undefined) return meaning;

    const answers = sealMeanings.map((one) => createAnswer("seal", { seals: { [text]: one } }, one));
    if (text !== "") answers.push(createAnswer("seal", { seals: { [anyOtherText]: "existence" } }, anyOtherText));
    throw askMeaning("seal", text, answers);
  };
}

function readOwnSeal(text: string): string | undefined {
  if (isNegativeAnswer(text)) return "no";
  if (/^(y|yes|1|true)$/i.test(text)) return "existence";
  return ["", ...sealMeanings].find((meaning) => isSameName(meaning, text));
}

/** The priority is a number such as "2", or a day or time of recording; it is empty if the cell is. */
export function createRankReader(readText: CellReader, { rank, ranks }: Mapping): CellReader | undefined {
  if (rank === undefined || isNone(rank)) return undefined;
  if ("date" in rank) return readText;

  return (cells) => {
    const text = readText(cells);
    const [, day, time = "", seconds = ":00"] = /^(\d{4}-\d\d-\d\d)[ T](\d\d:\d\d)(:\d\d)?$/.exec(text) ?? [];
    if (day !== undefined) return `${day} ${time}${seconds}`;

    const position = findMeaning(ranks, text) ?? /^0*([1-9]\d*)(\.0*|st|nd|rd|th)?$/i.exec(text)?.[1];
    if (position !== undefined || text === "") return position ?? "";

    const answers = ["1", "2", "3", "4"].map((one) => createAnswer("rank", { ranks: { [text]: one } }, one));
    throw askMeaning("rank", text, answers);
  };
}
