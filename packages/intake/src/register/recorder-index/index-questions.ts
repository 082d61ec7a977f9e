/** What a person must say about an old index. Nothing is guessed. */
import { isSameName } from "../../table/read-table.ts";
import { inferDayOrder, stripTimeOfDay } from "../parse-day.ts";
import {
  type IndexAnswers,
  type IndexRow,
  type IndexTableName,
  type IndexTables,
  indexColumns,
  listNumberMeanings,
  readColumn,
  readIndexRows,
} from "./index-tables.ts";
import { createNumberRestorer } from "./mangled-numbers.ts";

export interface IndexQuestion {
  readonly id: string;
  /** For a code: a row that has it. For changed numbers: one of them. */
  readonly example?: string;
  /** Undefined while it is unanswered. */
  readonly answer: string | undefined;
}

const tableNames = Object.keys(indexColumns) as IndexTableName[];

/**
 * All questions, with the given answers. One is answered without a person only if a column has ACRIS's name, or a code
 * is exactly one of the choices.
 */
export function listIndexQuestions(
  tables: IndexTables,
  userAnswers: IndexAnswers,
  choices: Readonly<Record<"kind" | "role", readonly string[]>>,
): IndexQuestion[] {
  const columns = tableNames.flatMap((name) =>
    Object.entries(tables[name] === undefined ? {} : indexColumns[name].columns).map(([meaning, acrisName], index) => {
      const id = `${name}.${meaning}`;
      const answer = userAnswers[id] ?? tables[name]?.columns.find((column) => isSameName(column, acrisName)) ?? "";
      return { id, answer: answer === "" && index < indexColumns[name].needs ? undefined : answer };
    }),
  );
  if (columns.some(({ answer }) => answer === undefined)) return columns;
  const answers = Object.fromEntries(columns.map(({ id, answer = "" }) => [id, answer]));
  const askAboutCodes = (rows: readonly IndexRow[], meaning: "kind" | "role"): IndexQuestion[] =>
    [...Map.groupBy(rows, ({ values }) => values[meaning] ?? "")].map(([code, [first]]) => {
      const id = `${meaning} ${code}`;
      const answer = userAnswers[id] ?? choices[meaning].find((choice) => choice === code.toLowerCase());
      return { id, example: first?.location.cells ?? "", answer: answer || undefined };
    });
  // Totals, remarks and blank parties are not imported, so their codes need no meaning.
  const documents = [...readIndexRows(tables, "documents", answers)].filter(({ values }) => values["recorded"]);
  const parties = [...readIndexRows(tables, "parties", answers)].filter(({ values }) => values["name"]);
  const order = inferDayOrder(documents.map(({ values }) => stripTimeOfDay(values["recorded"] ?? "")));
  return [
    ...columns,
    ...tableNames.flatMap((name) => askAboutNumbers(tables, name, { ...userAnswers, ...answers })),
    { id: "dates", answer: (userAnswers["dates"] ?? order) || undefined },
    ...askAboutCodes(documents, "kind"),
    ...askAboutCodes(parties, "role"),
  ];
}

function askAboutNumbers(tables: IndexTables, name: IndexTableName, answers: IndexAnswers): IndexQuestion[] {
  const table = tables[name];
  if (table === undefined) return [];
  return listNumberMeanings(name).flatMap((meaning) => {
    const column = readColumn(table, answers[`${name}.${meaning}`]);
    const restore = createNumberRestorer(column);
    const example = column.find((text) => restore(text) !== text);
    const id = `numbers ${name}.${meaning}`;
    return example === undefined ? [] : { id, example, answer: answers[id] || undefined };
  });
}
