/** Prints an import's questions, each with its first row and with what to add to the mapping for each answer. */
import type { MappingAnswer, MappingQuestion, RefusedRow, Table } from "@attestry/intake";
import { type Output, sanitize } from "../terminal/output.ts";

const questionTexts: Readonly<Record<MappingQuestion["code"], (subject: string) => string>> = {
  names: (names) => `Who is meant by "${names}"?`,
  number: () => "Which column has the record's number?",
  holder: () => "Which column names the holder?",
  state: () => "Which column says whether a record is in force?",
  "end-date": () => "Which column has the last day on which a record is in force?",
  meaning: (text) => (text === "" ? "What does an empty status mean?" : `What does the status "${text}" mean?`),
  "further-holder": (column) => `Does "${column}" name a further holder?`,
  share: (column) => `Is "${column}" a holder's share?`,
  lender: (column) => `Does "${column}" name a lender?`,
  role: (column) => `Does "${column}" say that this person is not a holder? If so, remove the row.`,
  ended: (column) => `Does "${column}" say that something has ended? If so, remove that from the table.`,
  sealed: (column) =>
    `Does "${column}" say that a record is sealed? If so, write "existence" for such rows in a column for the field "confidential".`,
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
  "no-state": "none",
  "no-end-date": "none",
  yes: "yes",
  ignore: "no",
  date: "keep them as text",
};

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
    for (const { code, names, mapping } of question.answers)
      output.line(sanitize(`    ${answerTexts[code] ?? names.join(" + ")}: ${JSON.stringify(mapping).slice(1, -1)}`));
  }
  if (refusedRows.some(({ question }) => question !== undefined)) output.line();
}
