/**
 * SQLite's own check of a file's pages and indexes (https://sqlite.org/pragma.html#pragma_integrity_check). While one
 * statement reads, everything that a running notary writes piles up in the write-ahead file. So a large file is checked
 * by many short statements.
 */
import type { DatabaseSync, SQLInputValue } from "node:sqlite";

/** A file of up to this many bytes is checked in about a second, by one statement. */
const maxSmallFileBytes = 32 * 2 ** 20;
const batchSize = 8192;

/** Describes the damage, a line for each of the first places. @throws SQLite's errors */
export function checkPages(db: DatabaseSync): string[] {
  const size = db.prepare("SELECT page_count * page_size AS bytes FROM pragma_page_count, pragma_page_size").get();
  return Number(size?.["bytes"]) <= maxSmallFileBytes ? runCheckPragma(db, "integrity_check") : checkTableByTable(db);
}

/** As `checkPages`, but does not notice a page that no table uses. */
export function checkTableByTable(db: DatabaseSync): string[] {
  const tables = db.prepare("SELECT name FROM pragma_table_list WHERE schema = 'main' AND type = 'table'").all();
  return tables.flatMap(({ name }) => checkTable(db, String(name)));
}

function runCheckPragma(db: DatabaseSync, pragma: string): string[] {
  const lines = db.prepare(`PRAGMA ${pragma}`).all();
  return lines.map((row) => String(Object.values(row)[0])).filter((line) => line !== "ok");
}

const quote = (name: string): string => `"${name.replaceAll('"', '""')}"`;

interface IndexInfo {
  readonly name: string;
  /** Quoted, with the row's key at the end. */
  readonly columns: readonly string[];
  /** If this index is the table itself: its key. */
  readonly tableKey: readonly string[] | undefined;
  /** Whether it has every row, by the bytes of its columns. */
  readonly isPlain: boolean;
}

function readIndexes(db: DatabaseSync, table: string): IndexInfo[] {
  const indexRows = db.prepare("SELECT name, origin, partial FROM pragma_index_list(?)").all(table);
  return indexRows.map(({ name, origin, partial }) => {
    const columnInfos = db.prepare("SELECT * FROM pragma_index_xinfo(?) ORDER BY seqno").all(String(name));
    const columns = columnInfos.map((columnInfo) =>
      columnInfo["cid"] === -1 ? "_rowid_" : quote(String(columnInfo["name"])),
    );
    const isTable = origin === "pk" && !columns.includes("_rowid_");
    return {
      name: String(name),
      columns,
      tableKey: isTable ? columns.filter((_, position) => columnInfos[position]?.["key"] === 1) : undefined,
      isPlain: !partial && columnInfos.every(({ cid, coll, desc }) => cid !== -2 && coll === "BINARY" && !desc),
    };
  });
}

/**
 * The quick check reads each page once, and compares the lengths of table and indexes. What takes long is to look each
 * row up in each index.
 */
function checkTable(db: DatabaseSync, table: string): string[] {
  const indexes = readIndexes(db, table);
  if (!indexes.every(({ isPlain }) => isPlain)) return runCheckPragma(db, `integrity_check(${quote(table)})`);
  const problems = runCheckPragma(db, `quick_check(${quote(table)})`);
  const primaryIndex = indexes.find(({ tableKey }) => tableKey);
  const secondaryIndexes = indexes.filter(({ tableKey }) => !tableKey);
  if (problems.length > 0 || secondaryIndexes.length === 0) return problems;

  const key = (primaryIndex?.tableKey ?? ["_rowid_"]).map((column) => `one.${column}`);
  const missingFromIndexSql = ({ name, columns }: IndexInfo): string =>
    `NOT EXISTS (SELECT 1 FROM ${quote(table)} AS same INDEXED BY ${quote(name)}
      WHERE ${columns.map((column) => `same.${column} IS one.${column}`).join(" AND ")})`;
  const fromClause = `${quote(table)} AS one ${primaryIndex ? `INDEXED BY ${quote(primaryIndex.name)}` : "NOT INDEXED"}`;
  const preparePageQuery = (where: string) =>
    db.prepare(
      `SELECT CASE ${secondaryIndexes.map((index, position) => `WHEN ${missingFromIndexSql(index)} THEN ${position}`).join(" ")} END, ${key.join()}
       FROM ${fromClause} ${where} ORDER BY ${key.join()} LIMIT ${batchSize}`,
      { readBigInts: true, returnArrays: true },
    );
  const nextPageQuery = preparePageQuery(`WHERE (${key.join()}) > (${key.map(() => "?").join()})`);
  type Page = [lacking: bigint | null, ...key: SQLInputValue[]][];
  for (let page = preparePageQuery("").all() as unknown as Page; page.length > 0;) {
    const [incompleteIndex] = page.find(([index]) => index !== null) ?? [];
    if (incompleteIndex !== undefined)
      return [`a row of ${table} is missing from index ${secondaryIndexes[Number(incompleteIndex)]?.name}`];
    page = nextPageQuery.all(...(page.at(-1) as Page[number]).slice(1)) as unknown as Page;
  }
  return [];
}
