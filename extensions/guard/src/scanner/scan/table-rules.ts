/** A table's rules. They follow a column through its renamings, and their values mean what they mean in SQL. */
import { fallbackIf } from "@attestry/core/internal/fallback";
import { emptyBinaryTexts } from "../catalogue/file-columns.ts";
import { hasNameOrAlias, type KnownColumn, type KnownTable } from "../catalogue/known-catalogue.ts";
import type { TableLayout } from "../catalogue/table-layout.ts";
import type { GuardRule } from "../guard-settings.ts";
import { contentPlaceholders, isTableFault, type Snapshot } from "../sources/snapshot.ts";
import { isCellKnown, matchesCellHash } from "../state/cells.ts";

export interface TableRules {
  has(kind: GuardRule["kind"]): boolean;
  /** The names of the columns that may never change. A file or large object counts with the column that names it. */
  readonly fixedColumns: ReadonlySet<string>;
  /** @param cells of a stored row */
  isClosed(cells: Buffer): boolean;
  /** Whether the column may no longer change in a stored row. `fixed-files` lets a row get its first file later. */
  isFixed(column: string, cells: Buffer): boolean;
}

/** @param storedColumns the columns of the stored rows */
export function rulesOf(
  rules: readonly GuardRule[],
  { columns }: TableLayout,
  storedColumns: readonly KnownColumn[],
  spellings: KnownTable["spellings"],
): TableRules {
  const findColumns = (name: string): TableLayout["columns"] =>
    columns.filter((column) => hasNameOrAlias(column, name));
  const fixedColumns = new Set(
    rules.flatMap((rule) => (rule.kind === "fixed" ? findColumns(rule.column) : [])).map(({ name }) => name),
  );
  for (const { name, contentOf } of columns)
    if (contentOf !== undefined && fixedColumns.has(contentOf)) fixedColumns.add(name);
  const closedTests = rules.flatMap((rule) => {
    if (rule.kind !== "closed") return [];
    const { column, value } = rule;
    const texts = value === undefined ? undefined : (new Map(spellings).get(`${column}=${value}`) ?? [value]);
    const columnIndexes = [...storedColumns.keys()].filter(
      (index) =>
        hasNameOrAlias(storedColumns[index] as KnownColumn, column) ||
        findColumns(column).some(({ storedIndex }) => storedIndex === index),
    );
    return columnIndexes.map((columnIndex) => ({ columnIndex, texts }));
  });
  const has = (kind: GuardRule["kind"]): boolean => rules.some((rule) => rule.kind === kind);
  const fixedFiles = columns.filter(
    ({ contentOf, holdsFiles, storedIndex }) =>
      has("fixed-files") && (contentOf !== undefined || holdsFiles) && storedIndex >= 0,
  );
  const hasFile = (cells: Buffer, index: number): boolean =>
    isCellKnown(cells, index) &&
    ![null, contentPlaceholders.missing, ...emptyBinaryTexts].some((text) => matchesCellHash(cells, index, text));

  return {
    has,
    fixedColumns,
    isFixed: (column, cells) =>
      fixedColumns.has(column) ||
      fixedFiles.some((file) => [file.name, file.contentOf].includes(column) && hasFile(cells, file.storedIndex)),
    isClosed: (cells) =>
      closedTests.some(
        ({ columnIndex, texts }) =>
          isCellKnown(cells, columnIndex) &&
          (texts?.some((text) => matchesCellHash(cells, columnIndex, text)) ??
            !matchesCellHash(cells, columnIndex, null)),
      ),
  };
}

/**
 * The columns of rules that may apply to no row: the column is not guarded, or a `fixed` rule's table has no key. A rule
 * still applies to a column that only seems to replace its own, but that may be the wrong one, or only a part of it.
 */
export function findIneffectiveRules(rules: readonly GuardRule[], { columns, isKeyless }: TableLayout): string[] {
  return rules.flatMap((rule) => {
    if (!("column" in rule)) return [];
    const isIneffective =
      !columns.some((column) => hasNameOrAlias(column, rule.column) && !column.guessedAliases?.includes(rule.column)) ||
      (isKeyless && rule.kind === "fixed");
    return isIneffective ? rule.column : [];
  });
}

/**
 * Asks the source which texts equal the rules' values, and adds them to those known. A cell is only a hash, so a row
 * that is closed now can be recognized at the next scan only by its exact text.
 * @returns also `ineffectiveColumns`: the columns whose type does not have the rule's value
 */
export async function readSpellings(
  snapshot: Snapshot,
  rules: readonly GuardRule[],
  { columns, sourceTable }: TableLayout,
  knownSpellings: KnownTable["spellings"],
): Promise<{ readonly spellings: KnownTable["spellings"]; readonly ineffectiveColumns: readonly string[] }> {
  const spellings = new Map<string, readonly string[]>();
  const ineffectiveColumns: string[] = [];
  for (const rule of rules) {
    if (rule.kind !== "closed" || rule.value === undefined) continue;
    const id = `${rule.column}=${rule.value}`;
    const ruleColumns = columns.filter((column) => hasNameOrAlias(column, rule.column));
    // Earlier settings may have had this rule under another name of its column.
    const names = [rule.column, ...ruleColumns.flatMap(({ name, aliases = [] }) => [name, ...aliases])];
    const texts = new Set([
      rule.value,
      ...names.flatMap((name) => new Map(knownSpellings).get(`${name}=${rule.value}`) ?? []),
    ]);
    for (const { name } of ruleColumns) {
      const matches = await snapshot
        .countMatchingValues(sourceTable, name, rule.value)
        .catch(fallbackIf(isTableFault, undefined));
      if (matches === undefined) ineffectiveColumns.push(rule.column);
      for (const { text } of matches ?? []) texts.add(text);
    }
    spellings.set(id, [...texts]);
  }
  return { spellings: spellings.size > 0 ? [...spellings] : undefined, ineffectiveColumns };
}
