/**
 * Finds the columns that a mapping does not name, although they may change who holds a record or whether it is in
 * force. A row with a value in such a column is refused, with a question to the user, until the mapping names or
 * ignores the column.
 */
import { isSameName, type Table } from "../table/table.ts";
import { wordsOf } from "./column-units.ts";
import { parseDay, withoutTime } from "./dates.ts";
import { type HolderColumns, holderColumnsOf, holderWord, shareColumnsOf, splitNameOf } from "./holder-heads.ts";
import { isPerson, withoutCareOf, wordsOfName } from "./holder-names.ts";
import { columnsOf, type Mapping, type Read, readerOf, type Source } from "./mapping.ts";
import { plainName } from "./named-columns.ts";
import { isNo, isNoValue } from "./no-value.ts";
import { parseShare } from "./share.ts";

export interface OpenColumn {
  readonly column: string;
  /**
   * Returns the question for the user about this row, with the mapping lines that would answer it; undefined if there
   * is none.
   */
  ask(cells: readonly string[]): string | undefined;
}

type Question = (cell: string, cells: readonly string[]) => string | undefined;

/** The unmapped columns that raise a question in at least one row. */
export function findOpenColumns(table: Table, mapping: Mapping, hasHolders: boolean): OpenColumn[] {
  if (mapping.isOwn) return [];
  const mapped = columnsOf(mapping);
  const holder = hasHolders && Array.isArray(mapping.holder) ? readerOf(table, mapping.holder) : undefined;
  return table.columns.flatMap((column, at) => {
    if (column === "" || mapped.some((one) => isSameName(one, column))) return [];
    const read: Read = (cells) => {
      const cell = cells[at]?.trim() ?? "";
      return isNoValue(cell) ? "" : cell;
    };
    const question =
      askOfState(column) ??
      (hasHolders ? askOfEntry(column, mapping) : undefined) ??
      (holder &&
        (askOfRole(column) ?? askOfShare(column, mapping) ?? askOfHolder(table, column, mapping, { read, holder })));
    if (question === undefined) return [];
    const ask = (cells: readonly string[]): string | undefined =>
      read(cells) === "" ? undefined : question(read(cells), cells);
    return table.rows.some(({ cells }) => ask(cells) !== undefined) ? [{ column, ask }] : [];
  });
}

const ignoring = (column: string): string => `"ignore": [${JSON.stringify(column)}]`;

export const endedWords =
  "closed|retired|inactive|deleted|cancell?ed|void(ed)?|historic(al)?|expired|merged|superseded|revoked|annulled|terminated|discharged|released|satisfied|paid( off)?|repaid|former|gel(oe|ö|o)scht|geschlossen|erloschen|radi[eé]e?|cancelad[oa]|anulad[oa]";
const endedValue = new RegExp(`^(${endedWords})(?!\\p{L})`, "iu");
const endedHead = new RegExp(
  `^(is |date |date of )?(${endedWords}|retire|discharge|release|satisfaction|cancellation|deactivated?)( on| date| dt| flag| am| year)?$`,
);

/** Pairs of a header's pattern and a test of whether a cell in that column means that the record has ended. */
const endings: readonly (readonly [head: RegExp, hasEnded: (cell: string) => boolean])[] = [
  [endedHead, (cell) => !isNo(cell) && !/^9999/.test(cell)],
  [/^(valid (to|until|thru)|end date|date ended|gultig bis)$/, isPast],
  [/^(is )?(active|current|aktiv)( flag)?$/, isNo],
  [/^((parcel|record|title|rec|owner) ?)?status( code)?$/, (cell) => endedValue.test(cell) || /^[IRDHX]$/.test(cell)],
  [/\b(state|stat|zustand|estado|statut|etat)\b|status/, (cell) => endedValue.test(cell)],
];

function isPast(cell: string): boolean {
  const day = parseDay(withoutTime(cell), "day-month-year") ?? parseDay(withoutTime(cell), "month-day-year");
  return day !== undefined && Date.parse(day) < Date.now();
}

function askOfState(column: string): Question | undefined {
  const [, hasEnded] = endings.find(([head]) => head.test(wordsOf(column))) ?? [];
  if (hasEnded === undefined) return undefined;
  return (cell) => (hasEnded(cell) ? mayHaveEnded(column, cell) : undefined);
}

export function mayHaveEnded(column: string, cell: string): string {
  const cure = `remove what has ended from the table, or if the column means something else, add to the mapping ${ignoring(column)}`;
  return `its "${column}" is "${cell}", so the record or its entry may have ended; ${cure}`;
}

const otherRole =
  /former|previous|prior|seller|life (tenant|estate)|^tenant$|lessee|mortgagee|lien|usufr|agent|care of|c\/o|remainder|^mail|^contract|nie(ß|ss)brauch/i;

/** Asks about a role column, since tables of parties also list sellers, tenants and others who are not owners. */
function askOfRole(column: string): Question | undefined {
  if (!/\b(role|capacity|relation(ship)?|droit)\b|^(owner|party|interest|name) type ?\d?$/.test(wordsOf(column)))
    return undefined;
  const cure = `remove the row, or if the person is a holder, add to the mapping ${ignoring(column)}`;
  return (cell) => (otherRole.test(cell) ? `its "${column}" is "${cell}", which may be no holder; ${cure}` : undefined);
}

/**
 * Whether the column is a further one of the same kind as a mapped column: "Lender 2" beside "Lender 1", or "Co-holder"
 * beside "holder".
 */
function isSibling(column: string, source: Source | undefined): boolean {
  const stem = (head: string): string => plainName(head).replace(/\d+(nd|rd|st)?|^(co|second|third|joint|mit)/g, "");
  return Array.isArray(source) && stem(column) !== "" && source.some((one) => stem(one) === stem(column));
}

const lender =
  /^(mortgage(e|holder|company)?|lender|lienholder|creditor|chargee|glaeubiger(in)?|creancier|acreedor)(name)?1?$/;

function askOfEntry(column: string, { entry, entryHolder }: Mapping): Question | undefined {
  if (entry === undefined && lender.test(plainName(column))) {
    const lines = `"entry": {"text": "mortgage"}, "entryHolder": ${JSON.stringify(column)}`;
    const question = `"${column}" may name a lender; if so, add to the mapping ${lines}, and otherwise ${ignoring(column)}`;
    return (cell) => (isNo(cell) ? undefined : question);
  }
  if (!isSibling(column, entryHolder)) return undefined;
  return (cell) => (isNo(cell) ? undefined : `"${column}" names the holder of a further entry; give each entry a row`);
}

function askOfShare(column: string, { share }: Mapping): Question | undefined {
  const isFurther = isSibling(column, share);
  if (!isFurther && (share !== undefined || shareColumnsOf([column]).length === 0)) return undefined;
  const name = JSON.stringify(column);
  const line = isFurther ? `"furtherHolders": [{"holder": "COLUMN", "share": ${name}}]` : `"share": ${name}`;
  return (cell) => {
    const [part = "1/1"] = [cell, `${cell}%`]
      .map(parseShare)
      .flatMap((one) => (Array.isArray(one) ? one.join("/") : []));
    return part === "1/1"
      ? undefined
      : `"${column}" may have a holder's share; if so, add to the mapping ${line}, and otherwise ${ignoring(column)}`;
  };
}

const partnerWord = "spouse|wife|husband|partner|ehegatte|ehefrau|ehemann|conjoint|epouse|epoux|conyuge|conjuge";
const partner = new RegExp(`${partnerWord}|(co|joint)(tenant|grantee|buyer)|(tenant|grantee|buyer|^name)[2-9]`);
const ownerLike = new RegExp(`${holderWord}|^(co)?own(?!ed)`);
/** Matches the headers of a holder's details, such as the address, and of people who are not holders. */
const aboutHolder =
  /addr|adr|street|city|state|zip|post|countr|mail|phone|type|categor|class|code|kind|occ|indicator|flag|date|since|note|ship|prev|prior|former|old|last(own|sale)|seller|grantor|vorbes|ancien|mortgag|lien|lender|entry|lease|care|attn|attention|tax|situs|site|loc|legal|desc|subdiv|place|lage/;

function askOfHolder(
  table: Table,
  column: string,
  mapping: Mapping,
  { read, holder }: { readonly read: Read; readonly holder: Read },
): Question | undefined {
  const isOther = (cell: string, cells: readonly string[]): boolean => {
    const known = wordsOfName(holder(cells));
    const words = wordsOfName(withoutCareOf(cell).name);
    return /\p{L}{2}/u.test(cell) && !isNo(cell) && words.some((word) => !known.includes(word));
  };
  // Whatever its header says, a column of people who often share the holder's family name may name further holders.
  const hasRelatives = (): boolean => {
    const rows = table.rows.slice(0, 1000).filter(({ cells }) => read(cells) !== "");
    const relatives = rows.filter(({ cells }) => {
      const cell = read(cells);
      if (cell.length > 60 || !isPerson(cell) || !isPerson(holder(cells)) || !isOther(cell, cells)) return false;
      return wordsOfName(cell).some((word) => word.length > 2 && wordsOfName(holder(cells)).includes(word));
    });
    return relatives.length * 4 > rows.length;
  };
  const head = plainName(column);
  const known = holderColumnsOf(["holder", column])[1] !== undefined || isSibling(column, mapping.holder);
  if (!known && (aboutHolder.test(head) || !(partner.test(head) || ownerLike.test(head) || hasRelatives())))
    return undefined;
  const spouse: HolderColumns = { holder: splitNameOf(table.columns, partnerWord) };
  const further = [...holderColumnsOf(table.columns).slice(1), ...(spouse.holder.length > 0 ? [spouse] : [])];
  const isPlain = further.every(({ holder, share }) => !holder.includes(column) || (holder.length === 1 && !share));
  const line = isPlain
    ? `"jointHolders": ${JSON.stringify([...(mapping.jointHolders ?? []), column])}`
    : `"furtherHolders": ${JSON.stringify(further)}`;
  const question = `"${column}" ${known ? "names" : "may name"} a further holder; to import them, put into the mapping ${line}, or give each holder a row with their share; otherwise add ${ignoring(column)}`;
  return (cell, cells) => (isOther(cell, cells) ? question : undefined);
}
