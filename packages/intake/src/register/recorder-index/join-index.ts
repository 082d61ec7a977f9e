/**
 * Joins a recorder's old index: a table of documents, and tables of their parties, parcels and references, which share a
 * document's id. Names stay as they are written.
 */
import type { OldEntry, OldRecord } from "@attestry/core/client";
import { type DayOrder, isPlaceholderDate, parseDay, stripTimeOfDay } from "../parse-day.ts";
import { type BookDocument, bookOf, createBookFinder, unlessZero } from "./book-references.ts";
import {
  type IndexAnswers,
  type IndexRow,
  type IndexTableName,
  type IndexTables,
  type RowLocation,
  readIndexRows,
} from "./index-tables.ts";

/** These keep the row's document from being imported. */
type Refusal = "no_id" | "twice" | "date" | "no_document" | "width" | "damaged";
/** A party, parcel or reference that may be any document's. It keeps all from being imported, since an import is final. */
type LostId = "lost_id";
type Warning = "no_name" | "no_party" | "no_target" | "unknown_book" | "several_targets";

export interface IndexProblem extends RowLocation {
  readonly why: Refusal | LostId | Warning;
}

export interface JoinedIndex {
  readonly records: OldRecord[];
  readonly problems: IndexProblem[];
  /** The cited books and pages that no document has. They may belong to an earlier import. */
  readonly unknownBooks: string[];
}

interface JoinedDocument {
  readonly row: IndexRow;
  readonly number: string;
  readonly fields: Record<string, string>;
  readonly entries: OldEntry[];
  readonly referencedNumbers: Set<string>;
}

/**
 * A document without a number keeps its id as its number.
 * @param answers to every question of `listIndexQuestions`
 * @param earlierDocuments those of the register that have one of the `unknownBooks`
 */
export function joinIndex(
  tables: IndexTables,
  answers: IndexAnswers,
  earlierDocuments: readonly BookDocument[] = [],
): JoinedIndex {
  const documents = new Map<string, JoinedDocument>();
  const idByNumber = new Map<string, string>();
  const rejectedIds = new Set<string>();
  const problems: IndexProblem[] = [];
  const unknownBooks = new Set<string>();
  const warn = (row: IndexRow, why: IndexProblem["why"]): void => void problems.push({ ...row.location, why });
  const refuse = (row: IndexRow, why: Refusal): void => {
    warn(row, why);
    rejectedIds.add(row.values["id"] ?? "");
  };

  function addDocument(row: IndexRow): void {
    const { id = "", kind = "", recorded: recordedText = "" } = row.values;
    const number = unlessZero(row.values["number"]) ?? id;
    const recorded = parseDay(stripTimeOfDay(recordedText), answers["dates"] as DayOrder);
    const book = bookOf(row);
    const fields = {
      kind: answers[`kind ${kind}`] ?? "",
      recorded: recorded ?? "",
      ...(kind && { "old-kind": kind }),
      ...(book && { book }),
    };
    const twin = documents.get(id);
    if (row.fault !== undefined) refuse(row, row.fault);
    else if (id === "") refuse(row, "no_id");
    else if (recorded === undefined || isPlaceholderDate(recorded)) refuse(row, "date");
    else if (twin?.number === number && JSON.stringify(twin.fields) === JSON.stringify(fields)) return;
    else if (twin !== undefined || idByNumber.has(number)) {
      refuse(row, "twice");
      rejectedIds.add(idByNumber.get(number) ?? id);
    }
    if (!idByNumber.has(number)) idByNumber.set(number, id);
    if (twin === undefined && id !== "")
      documents.set(id, { row, number, fields, entries: [], referencedNumbers: new Set() });
  }

  function forEachRow(name: IndexTableName, add: (row: IndexRow, document: JoinedDocument) => void): void {
    for (const row of readIndexRows(tables, name, answers)) {
      const document = documents.get(row.values["id"] ?? "");
      if (row.fault === "damaged" && row.values["id"] === "") warn(row, "lost_id");
      else if (row.fault !== undefined || document === undefined) refuse(row, row.fault ?? "no_document");
      else add(row, document);
    }
  }

  function addEntry(row: IndexRow, { entries }: JoinedDocument, kind = "", name = ""): void {
    if (name === "") warn(row, "no_name");
    else if (!entries.some((entry) => entry.kind === kind && entry.name === name)) entries.push({ kind, name });
  }

  for (const row of readIndexRows(tables, "documents", answers)) addDocument(row);
  forEachRow("parties", (row, document) =>
    addEntry(row, document, answers[`role ${row.values["role"]}`], row.values["name"]),
  );
  for (const [id, { row, entries }] of documents)
    if (entries.length === 0 && !rejectedIds.has(id)) warn(row, "no_party");
  forEachRow("parcels", (row, document) => {
    const { parcel, block, lot } = row.values;
    addEntry(row, document, "parcel", [parcel, block, lot].filter(Boolean).join("-"));
  });
  const findByBook = createBookFinder([
    ...documents.values().flatMap(toBookDocument),
    ...earlierDocuments.filter(({ number }) => !idByNumber.has(number)),
  ]);
  forEachRow("references", (row, { number, entries, referencedNumbers }) => {
    const toId = unlessZero(row.values["toId"]);
    const target = documents.get(toId ?? "")?.number ?? unlessZero(row.values["toNumber"]) ?? toId;
    if (target !== undefined) return void referencedNumbers.add(target);
    if (!bookOf(row).includes("/")) return warn(row, "no_target");
    const parcels = entries.flatMap(({ kind, name }) => (kind === "parcel" && name) || []);
    const [match, ...others] = findByBook(row, parcels).filter((candidate) => candidate !== number);
    if (others.length > 0) return warn(row, "several_targets");
    if (match !== undefined) return void referencedNumbers.add(match);
    unknownBooks.add(bookOf(row));
    warn(row, "unknown_book");
  });
  if (problems.some(({ why }) => why === "lost_id")) return { records: [], problems, unknownBooks: [] };
  const records = [...documents].flatMap(([id, { number, fields, entries, referencedNumbers }]) =>
    rejectedIds.has(id) ? [] : { number, holders: [], entries, fields, refers: [...referencedNumbers] },
  );
  return { records, problems, unknownBooks: [...unknownBooks] };
}

function toBookDocument({ row, number, fields: { book, recorded } }: JoinedDocument): BookDocument[] {
  if (book === undefined) return [];
  const year = unlessZero(row.values["bookYear"]) ?? unlessZero(recorded?.slice(0, 4));
  return [{ number, book, year, district: unlessZero(row.values["district"]) }];
}
