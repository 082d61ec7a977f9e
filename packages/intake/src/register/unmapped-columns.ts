/**
 * Finds the columns that a mapping does not name, although they may change who holds a record or an entry. A row with a
 * value in such a column is refused, with a question to the user, until the mapping names or ignores the column.
 */

import { isPerson, splitCareOf, wordsOfName } from "../table/cells/holder-names.ts";
import { isEmptyPlaceholder, isNegativeAnswer } from "../table/cells/no-value.ts";
import { isSameName, type Table } from "../table/read-table.ts";
import { isReason, type Reason } from "../words/reason.ts";
import { headerWordsOf } from "./column-units.ts";
import {
  findSplitNameColumns,
  type HolderColumns,
  holderColumnsOf,
  holderHeaderWords,
  shareColumnsOf,
} from "./holder-headers.ts";
import { type CellReader, type ColumnSource, createCellReader, type Mapping, mappedColumnsOf } from "./mapping.ts";
import {
  createAnswer,
  createIgnoreAnswer,
  type MappingJson,
  type MappingQuestion,
  type UnreadableRowError,
} from "./mapping-question.ts";
import { parseShare } from "./share.ts";
import { normalizeHeader } from "./well-known-columns.ts";

export interface UnmappedColumn {
  readonly column: string;
  /** Why this row is refused; undefined if it raises no question. */
  findRefusal(cells: readonly string[]): RowRefusalArgs | undefined;
}

/** Not an `UnreadableRowError` yet, since making an error for each row of a county is slow. */
export type RowRefusalArgs = ConstructorParameters<typeof UnreadableRowError>;
type CellCheck = (cell: string, cells: readonly string[]) => RowRefusalArgs | undefined;

/** @param confirmPatch what the mapping needs if the column is what it seems */
export function createRefusal(
  code: MappingQuestion["code"],
  column: string,
  reason: Reason,
  confirmPatch?: MappingJson | false,
): RowRefusalArgs {
  return [
    reason,
    {
      code,
      about: column,
      answers: [...(confirmPatch ? [createAnswer("yes", confirmPatch)] : []), createIgnoreAnswer(column)],
    },
  ];
}

/** The unmapped columns that raise a question in at least one row. */
export function findUnmappedColumns(table: Table, mapping: Mapping, hasHolders: boolean): UnmappedColumn[] {
  if (mapping.isOwn || !hasHolders) return [];
  const mappedColumns = mappedColumnsOf(mapping);
  const readHolder = Array.isArray(mapping.holder) ? createCellReader(table, mapping.holder) : undefined;
  return table.columns.flatMap((column, index) => {
    if (column === "" || mappedColumns.some((mappedColumn) => isSameName(mappedColumn, column))) return [];
    const read: CellReader = (cells) => {
      const cell = cells[index]?.trim() ?? "";
      return isEmptyPlaceholder(cell) ? "" : cell;
    };
    const checkCell =
      createEntryCheck(column, mapping) ??
      (readHolder &&
        (createRoleCheck(column) ??
          createShareCheck(table, column, mapping) ??
          createHolderCheck(table, column, mapping, { read, holder: readHolder })));
    if (checkCell === undefined) return [];
    const findRefusal = (cells: readonly string[]): RowRefusalArgs | undefined =>
      read(cells) === "" ? undefined : checkCell(read(cells), cells);
    return table.rows.some(({ cells }) => findRefusal(cells) !== undefined) ? [{ column, findRefusal }] : [];
  });
}

const nonOwnerRolePattern =
  /former|previous|prior|seller|life (tenant|estate)|^tenant$|lessee|mortgagee|lien|usufr|agent|care of|c\/o|remainder|^mail|^contract|nie(ß|ss)brauch/i;

/** Asks about a role column, since tables of parties also list sellers, tenants and others who are not owners. */
function createRoleCheck(column: string): CellCheck | undefined {
  if (!/\b(role|capacity|relation(ship)?|droit)\b|^(owner|party|interest|name) type ?\d?$/.test(headerWordsOf(column)))
    return undefined;
  return (cell) =>
    nonOwnerRolePattern.test(cell) ? createRefusal("role", column, ["other-role", column, cell]) : undefined;
}

/**
 * Whether the column is a further one of the same kind as a mapped column: "Lender 2" beside "Lender 1", or "Co-holder"
 * beside "holder".
 */
function isSibling(column: string, source: ColumnSource | undefined): boolean {
  const stem = (header: string): string =>
    normalizeHeader(header).replace(/\d+(nd|rd|st)?|^(co|second|third|joint|mit)/g, "");
  return (
    Array.isArray(source) && stem(column) !== "" && source.some((sourceColumn) => stem(sourceColumn) === stem(column))
  );
}

const lenderHeaderPattern =
  /^(mortgage(e|holder|company)?|lender|lienholder|creditor|chargee|glaeubiger(in)?|creancier|acreedor)(name)?1?$/;

const dischargeHeaderPattern =
  /^(is |date |date of )?(discharged?|released?|satisf(ied|action)|paid( off)?|repaid)( on| date| dt| flag| year)?$/;

function createEntryCheck(column: string, { entry, entryHolder }: Mapping): CellCheck | undefined {
  if (entry !== undefined && dischargeHeaderPattern.test(headerWordsOf(column)))
    return (cell) =>
      isNegativeAnswer(cell) || /^9999/.test(cell)
        ? undefined
        : createRefusal("ended", column, ["ended", column, cell]);
  if (entry === undefined && lenderHeaderPattern.test(normalizeHeader(column))) {
    const confirmPatch = { entry: { text: "mortgage" }, entryHolder: column };
    const refusal = createRefusal("lender", column, ["maybe-lender", column], confirmPatch);
    return (cell) => (isNegativeAnswer(cell) ? undefined : refusal);
  }
  if (!isSibling(column, entryHolder)) return undefined;
  return (cell) => (isNegativeAnswer(cell) ? undefined : createRefusal("lender", column, ["further-entry", column]));
}

function createShareCheck(table: Table, column: string, { share }: Mapping): CellCheck | undefined {
  const isFurther = isSibling(column, share);
  if (!isFurther && (share !== undefined || shareColumnsOf([column]).length === 0)) return undefined;
  const furtherHolders = holderColumnsOf(table.columns).slice(1);
  const isPaired = furtherHolders.some((furtherHolder) => furtherHolder.share?.includes(column));
  const confirmPatch = isFurther ? isPaired && { furtherHolders } : { share: column };
  return (cell) => {
    const [shareText = "1/1"] = [cell, `${cell}%`]
      .map(parseShare)
      .flatMap((parsedShare) => (isReason(parsedShare) ? [] : parsedShare.join("/")));
    return shareText === "1/1" ? undefined : createRefusal("share", column, ["maybe-share", column], confirmPatch);
  };
}

const partnerWords = "spouse|wife|husband|partner|ehegatte|ehefrau|ehemann|conjoint|epouse|epoux|conyuge|conjuge";
const partnerPattern = new RegExp(`${partnerWords}|(co|joint)(tenant|grantee|buyer)|(tenant|grantee|buyer|^name)[2-9]`);
const ownerLikePattern = new RegExp(`${holderHeaderWords}|^(co)?own(?!ed)`);
/** Matches the headers of a holder's details, such as the address, and of people who are not holders. */
const holderDetailPattern =
  /addr|adr|street|city|state|zip|post|countr|mail|phone|type|categor|class|code|kind|occ|indicator|flag|date|since|note|ship|prev|prior|former|old|last(own|sale)|seller|grantor|vorbes|ancien|mortgag|lien|lender|entry|lease|care|attn|attention|tax|situs|site|loc|legal|desc|subdiv|place|lage/;

function createHolderCheck(
  table: Table,
  column: string,
  mapping: Mapping,
  { read, holder: readHolder }: { readonly read: CellReader; readonly holder: CellReader },
): CellCheck | undefined {
  const namesAnotherPerson = (cell: string, cells: readonly string[]): boolean => {
    const holderNameWords = wordsOfName(readHolder(cells));
    const words = wordsOfName(splitCareOf(cell).name);
    return /\p{L}{2}/u.test(cell) && !isNegativeAnswer(cell) && words.some((word) => !holderNameWords.includes(word));
  };
  // Whatever its header says, a column of people who often share the holder's family name may name further holders.
  const hasRelatives = (): boolean => {
    const rows = table.rows.slice(0, 1000).filter(({ cells }) => read(cells) !== "");
    const relatives = rows.filter(({ cells }) => {
      const cell = read(cells);
      if (cell.length > 60 || !isPerson(cell) || !isPerson(readHolder(cells)) || !namesAnotherPerson(cell, cells))
        return false;
      return wordsOfName(cell).some((word) => word.length > 2 && wordsOfName(readHolder(cells)).includes(word));
    });
    return relatives.length * 4 > rows.length;
  };
  const header = normalizeHeader(column);
  const isHolderColumn = holderColumnsOf(["holder", column])[1] !== undefined || isSibling(column, mapping.holder);
  if (
    !isHolderColumn &&
    (holderDetailPattern.test(header) ||
      !(partnerPattern.test(header) || ownerLikePattern.test(header) || hasRelatives()))
  )
    return undefined;
  const spouse: HolderColumns = { holder: findSplitNameColumns(table.columns, partnerWords) };
  const furtherHolders = [...holderColumnsOf(table.columns).slice(1), ...(spouse.holder.length > 0 ? [spouse] : [])];
  const areJointHolders = furtherHolders.every(
    ({ holder, share }) => !holder.includes(column) || (holder.length === 1 && !share),
  );
  const confirmPatch = areJointHolders
    ? { jointHolders: [...(mapping.jointHolders ?? []), column] }
    : { furtherHolders };
  const refusal = createRefusal(
    "further-holder",
    column,
    [isHolderColumn ? "further-holder" : "maybe-holder", column],
    confirmPatch,
  );
  return (cell, cells) => (namesAnotherPerson(cell, cells) ? refusal : undefined);
}
