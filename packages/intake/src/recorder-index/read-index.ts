/**
 * Reads a recorder's old index with the feed's reader. An import is final, so it also warns of what a document would
 * lack, and it links the documents that are cited by their id, or by book and page.
 */
import type { OldRecord } from "@attestry/core/client";
import { toFeedTable } from "../feed/draft/table-draft.ts";
import { readSampleValues, type TableSample } from "../feed/draft/table-sample.ts";
import { createMemorySpool, readRecords } from "../feed/read-export.ts";
import type { BadRow } from "../feed/row-parts.ts";
import { type DayOrder, isEmptyDate } from "../table/cells/parse-day.ts";
import { type TableBatch, toTableBatch } from "../table/stream-table.ts";
import { type BookDocument, createBookFinder } from "./book-references.ts";
import { type IndexTable, listIndexRows, toIndexSample } from "./index-tables.ts";

/**
 * `lost_id`: the row may belong to any document, so it prevents the whole import. The other codes are only warnings.
 */
type IndexCode = "lost_id" | "no_name" | "no_party" | "no_target" | "unknown_book" | "several_targets";

export interface IndexProblem {
  /** Its position among the tables. */
  readonly table: number;
  readonly row: number;
  readonly cells: string;
  readonly why: BadRow["code"] | IndexCode;
}

export interface IndexResult {
  readonly records: OldRecord[];
  readonly problems: IndexProblem[];
  /** The cited books and pages that no document has. They may belong to an earlier import. */
  readonly unknownBooks: string[];
}

interface PreparedTable extends IndexTable {
  readonly sample: TableSample;
  readonly rows: ReturnType<typeof listIndexRows>;
  readonly ids: readonly string[];
}

interface IndexDocument {
  readonly record: OldRecord;
  /** The position of its row in the first table. */
  readonly index: number;
}

type Report = (table: number, index: number, why: IndexProblem["why"]) => void;

/** That meaning's value in each row; empty if the table lacks it. */
function readMeaning(
  { sample, assignments }: Pick<PreparedTable, "sample" | "assignments">,
  ...keys: string[]
): string[] {
  const [assignment] = keys.flatMap((key) => assignments.filter(({ meaning }) => meaning === key));
  return readSampleValues(sample, assignment?.value, true);
}

function prepare(table: IndexTable): PreparedTable {
  const sample = toIndexSample(table.table, table.restoredColumns);
  return { ...table, sample, rows: listIndexRows(table.table), ids: readMeaning({ ...table, sample }, "id", "number") };
}

/** Each row is numbered by its position in the sample. */
function toBatch({ table, sample, rows }: PreparedTable): TableBatch {
  const batch = toTableBatch({ ...table, rows });
  return { ...batch, rows: batch.rows.map((row, index) => ({ ...row, row: index, cells: sample.rows[index] ?? [] })) };
}

/** A book without a page, or a parcel without a lot, keeps the parts that it has. */
function withoutEmptyParts({ fields = {}, entries = [], parcels: _none, ...record }: OldRecord): OldRecord {
  const compact = (text = "", mark: string): string => text.split(mark).filter(Boolean).join(mark);
  return {
    ...record,
    fields: { ...fields, ...(fields["book"] && { book: compact(fields["book"], "/") }) },
    entries: entries.map((entry) => (entry.kind === "parcel" ? { ...entry, name: compact(entry.name, "-") } : entry)),
  };
}

async function readDocuments(
  tables: readonly PreparedTable[],
  dates: DayOrder,
  report: Report,
): Promise<IndexDocument[]> {
  const feedTables = tables.map(({ assignments }, index) =>
    toFeedTable({ layout: { file: String(index) }, assignments }),
  );
  const files = tables.map((table, index) => ({ table: index, file: String(index), batches: [toBatch(table)] }));
  const documents: IndexDocument[] = [];
  const refusedNumbers = new Set<string | undefined>();
  for await (const result of readRecords({ scope: "changes", dates, tables: feedTables }, files, createMemorySpool())) {
    const index = result.row;
    if ("record" in result) {
      // An index has no lists of what is empty, so its whole column decides about a word such as None.
      const record = (result.keepsCommonText === "all" && result.formerRecord) || result.record;
      documents.push({ record: withoutEmptyParts(record), index });
    } else {
      const isIdLost = result.code === "damaged" && result.table > 0 && tables[result.table]?.ids[index] === "";
      report(result.table, index, isIdLost ? "lost_id" : result.code);
      refusedNumbers.add(result.number);
    }
  }
  const documentsByNumber = Map.groupBy(documents, ({ record }) => record.number);
  return documents.filter(({ record: { number, fields = {} }, index }) => {
    const [first, twin] = documentsByNumber.get(number) ?? [];
    if (refusedNumbers.has(number) || first?.index !== index) report(0, index, "twice");
    else if (fields["recorded"] === undefined || isEmptyDate(fields["recorded"].slice(0, 10))) report(0, index, "date");
    else if (fields["kind"] === undefined) report(0, index, "code");
    else return twin === undefined;
    return false;
  });
}

const parcelsOf = ({ entries = [] }: OldRecord): string[] =>
  entries.flatMap(({ kind, name }) => (kind === "parcel" && name) || []);

/** Every row of the first table counts, since a document that is refused now may be imported later. */
function listBookDocuments(first: PreparedTable, documents: readonly IndexDocument[]): BookDocument[] {
  const [numbers, books, years, districts, days] = [
    "number",
    "field book",
    "book-year",
    "book-district",
    "field recorded",
  ].map((key) => readMeaning(first, key));
  const recordedByRow = new Map(documents.map(({ index, record }) => [index, record.fields?.["recorded"]]));
  return (books ?? []).flatMap((book, index) => {
    const number = numbers?.[index];
    const year = years?.[index] || (recordedByRow.get(index) ?? days?.[index])?.slice(0, 4) || undefined;
    return book && number ? { number, book, year, district: districts?.[index] || undefined } : [];
  });
}

/**
 * @param indexTables the first has the documents
 * @param earlierDocuments those of the register that have one of the `unknownBooks`
 */
export async function readIndex(
  indexTables: readonly IndexTable[],
  dates: DayOrder,
  earlierDocuments: readonly BookDocument[] = [],
): Promise<IndexResult> {
  const tables = indexTables.map(prepare);
  const first = tables[0] as PreparedTable;
  const problems: IndexProblem[] = [];
  const report: Report = (table, index, why) => {
    const { row = 0, cells = [] } = tables[table]?.rows[index] ?? {};
    problems.push({ table, row, cells: cells.filter(Boolean).slice(0, 8).join(" · "), why });
  };
  const documents = await readDocuments(tables, dates, report);
  if (problems.some(({ why }) => why === "lost_id")) return { records: [], problems, unknownBooks: [] };
  for (const { record, index } of documents)
    if (record.entries?.length === parcelsOf(record).length) report(0, index, "no_party");
  const recordById = new Map(documents.map(({ record, index }) => [first.ids[index], record]));
  const numberById = new Map(readMeaning(first, "number").map((number, index) => [first.ids[index], number]));
  const ownNumbers = new Set(numberById.values());
  const findByBook = createBookFinder([
    ...listBookDocuments(first, documents),
    ...earlierDocuments.filter(({ number }) => !ownNumbers.has(number)),
  ]);
  const unknownBooks = new Set<string>();
  const citedNumbers = new Map(documents.map(({ record }) => [record, new Set(record.refers)]));

  function linkCitations(table: PreparedTable, position: number): void {
    const [numbers, ids, books, years, districts] = [
      "refers",
      "refers-id",
      "cited-book",
      "cited-year",
      "cited-district",
    ].map((key) => readMeaning(table, key));
    for (const [index, id] of table.ids.entries()) {
      const record = recordById.get(id);
      const citedId = ids?.[index];
      const target = (citedId && numberById.get(citedId)) || numbers?.[index] || citedId;
      const book = books?.[index];
      if (record === undefined) continue;
      if (target) citedNumbers.get(record)?.add(target);
      else if (book) {
        const citation = { book, year: years?.[index] || undefined, district: districts?.[index] || undefined };
        const [match, other] = findByBook(citation, parcelsOf(record)).filter((number) => number !== record.number);
        if (match === undefined) unknownBooks.add(book);
        if (match !== undefined && other === undefined) citedNumbers.get(record)?.add(match);
        else report(position, index, match === undefined ? "unknown_book" : "several_targets");
      } else if (position > 0) report(position, index, "no_target");
    }
  }

  for (const [position, table] of tables.entries()) {
    if (table.assignments.some(({ meaning }) => /^(refers|cited-book)/.test(meaning))) linkCitations(table, position);
    const line = table.assignments.find(({ meaning }) => /^(party|entry )/.test(meaning));
    for (const [index, name] of position > 0 && line ? readSampleValues(table.sample, line.value).entries() : [])
      if (name === "" && recordById.has(table.ids[index])) report(position, index, "no_name");
  }
  const records = [...citedNumbers].map(([record, numbers]) => ({ ...record, refers: [...numbers] }));
  return { records, problems, unknownBooks: [...unknownBooks] };
}
