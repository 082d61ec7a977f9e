/** Prints what a person must decide about an import, and what to write into the mapping for each answer. */
import {
  fieldOfPart,
  type MappingAnswer,
  type MappingChoice,
  type MappingQuestion,
  type RefusedRow,
  type StandingPart,
  type StandingTerms,
  sampleCellsOf,
  type Table,
  toMappingJson,
} from "@attestry/intake";
import { type Output, sanitize } from "../terminal/output.ts";
import { printHeader, toTableJson } from "./import-preview.ts";

const partQuestions: Readonly<Record<StandingPart, string>> = {
  state: "Which column says whether a record is in force?",
  end: "Which column has the last day on which a record is in force?",
  seal: "Which column says whether a record is sealed from the public?",
  rank: "Which column has an entry's priority? Without one, the order of the rows decides.",
  parcel: "Which column has the parcel's number? It may be the column of the record's number.",
};

function toEditableMapping({ mapping, open }: MappingChoice): object {
  const { columns: undecided } = open;
  return { ...toMappingJson(mapping), ...(undecided.length > 0 && { undecided }) };
}

export function toPreviewJson(table: Table, choice: MappingChoice): object {
  return { table: toTableJson(table), mapping: toEditableMapping(choice) };
}

export function describeOpenChoices({ open: { columns, parts } }: MappingChoice): string {
  return [
    "Nothing was imported.",
    columns.length > 0 && `These columns are not mapped, kept or ignored: ${columns.join(", ")}.`,
    ...parts.map((part) => partQuestions[part]),
    "Check and save the mapping that --dry-run prints, and pass it with --mapping.",
  ]
    .filter(Boolean)
    .join(" ");
}

export function printMapping(choice: MappingChoice, output: Output): void {
  if (choice.mapping.jointHolders !== undefined)
    output.line("Holders in one row are taken as joint holders. If they have separate shares, give each a row.");
  output.line("Proposed column mapping. Correct it, save it, and pass it with --mapping FILE:");
  output.line(sanitize(JSON.stringify(toEditableMapping(choice), undefined, 2)).replaceAll("\ufffd", "\n"));
  output.line();
}

/** Shows every column with some of its values, and a mapping to complete. */
export function printOpenChoices(table: Table, choice: MappingChoice, terms: StandingTerms, output: Output): void {
  const { open } = choice;
  printHeader(table, output);
  output.line("The columns, with some of their values:");
  for (const [column, samples] of sampleCellsOf(table)) output.line(sanitize(`  ${column}: ${samples.join(" · ")}`));
  output.line();
  printMapping(choice, output);

  const ask = (question: string, howToAnswer: string): void => {
    output.line(`${output.style("yellow", "?")} ${sanitize(question)}`);
    output.line(`  ${howToAnswer}`);
  };
  for (const part of open.parts)
    ask(
      partQuestions[part],
      `Set "${fieldOfPart(part, terms) ?? part}" to the column's name, or to {"text": ""} for none.`,
    );
  if (open.columns.length > 0)
    ask(
      `What is in ${open.columns.map((column) => `"${column}"`).join(", ")}?`,
      'Map each column, such as another owner\'s. Then rename "undecided" to "keep" (as text) or to "ignore" for the rest.',
    );
}

const questionTexts: Readonly<Record<MappingQuestion["code"], (subject: string) => string>> = {
  names: (names) => `Who is meant by "${names}"?`,
  number: () => "Which column has the record's number?",
  holder: () => "Which column names the holder?",
  state: (text) => (text === "" ? "What does an empty status mean?" : `What does the status "${text}" mean?`),
  seal: (text) => `Is a record sealed if its cell is ${text === "" ? "empty" : `"${text}"`}?`,
  rank: (text) => `Which priority is "${text}"?`,
  ended: (column) => `Does "${column}" say that something has ended? If so, remove that from the table.`,
  "area-parts": (columns) => `Are ${columns} the parts of one area?`,
  unit: (column) => `In which unit is "${column}"?`,
  currency: (column) => `In which currency is "${column}"?`,
  order: (column) => `Does the day or the month come first in "${column}"?`,
  mark: (column) => `Which mark stands before the decimals in "${column}"?`,
  date: (column) => `What should happen to cells of "${column}" that are not a complete date?`,
};

const answerTexts: Readonly<Partial<Record<MappingAnswer["code"], string>>> = {
  "all-whole": "in all such rows, each part is a whole name",
  "all-one": "in all such rows, one holder as written",
  separator: "in all rows, split there",
  rows: "none; number the rows",
  yes: "yes",
  ignore: "no",
  date: "keep them as text",
  days: "read them as days",
};

const sealTexts: Readonly<Record<string, string>> = {
  no: "no, it is public",
  content: "yes, but its number is public",
  existence: "yes",
  "*": "yes, for every value that is not listed",
};

function describeAnswer({ code, names }: MappingAnswer): string {
  return (code === "seal" ? sealTexts[String(names)] : answerTexts[code]) ?? names.join(" + ");
}

export function printQuestions(refusedRows: readonly RefusedRow[], { columns, rows }: Table, output: Output): void {
  const rowsByQuestion = Map.groupBy(refusedRows, ({ question }) => question && `${question.code} ${question.about}`);
  for (const { row, question } of [...rowsByQuestion.values()].flatMap((group) => group.slice(0, 1))) {
    if (question === undefined) continue;
    const cells = rows.find((candidate) => candidate.row === row)?.cells ?? [];
    const filledCells = cells.flatMap((cell, index) =>
      cell.trim() === "" ? [] : `${columns[index] ?? ""}: ${cell.slice(0, 60)}`,
    );
    output.line();
    output.line(`${output.style("yellow", "?")} ${sanitize(questionTexts[question.code](question.about))}`);
    output.line(`  row ${row}: ${sanitize(filledCells.join(" · "))}`);
    output.line("  Add one of these to the mapping:");
    for (const answer of question.answers)
      output.line(sanitize(`    ${describeAnswer(answer)}: ${JSON.stringify(answer.mapping).slice(1, -1)}`));
  }
  if (refusedRows.some(({ question }) => question !== undefined)) output.line();
}
