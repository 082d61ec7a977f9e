/**
 * Finds the columns that name holders and their shares, by their headers. A header counts only if the pattern matches
 * all of it, so OWNER_ADDR, OWNER_TYPE and "Previous Owner" are never mistaken for the holder.
 */
import { isPercentHeader } from "./column-units.ts";
import { normalizeHeader } from "./well-known-columns.ts";

/** The columns of one holder in a row. */
export interface HolderColumns {
  readonly holder: readonly string[];
  readonly share?: readonly string[];
}

const holderHeaderWords =
  "owner|ownr|holder|proprietor|eigentuemer(?:in)?|eigentum|inhaber|proprietaire|titulaire|propietario|proprietario|titular|eigenaar|eigandi|agare";
/** Short words that also occur inside other words. They count only as the whole header, or as its only noun. */
const shortWords = "own|ow|eigen|party";
const qualifierWords = "current|curr|cur|registered|legal|record|land|property|parcel|lagfaren";
const nameWords = "(?:full)?(?:names?|nme|nam|nm|na)";
const landNamePattern = new RegExp(`^(?:land|property|parcel)${nameWords}\\d*$`);

/** The parts of a split name, in the order in which they are written. */
const nameParts = {
  given: "firstnames?|givennames?|forenames?|christiannames?|first|frst|fname|vornamen?|prenoms?|nombres?",
  middle: "middlenames?|middleinitial|middle|mname|mi",
  family: "lastname|familyname|surname|last|lname|nachname|familienname|apellidos?|primerapellido|apellido1",
  secondFamily: "segundoapellido|apellido2",
  suffix: "namesuffix|suffix",
} as const;
const namePartWords = Object.values(nameParts).join("|");

const ordinals: Readonly<Record<string, number>> = {
  primary: 1, main: 1, first: 1, "1st": 1, a: 1, second: 2, secondary: 2, "2nd": 2, b: 2, third: 3, "3rd": 3, c: 3,
  fourth: 4, d: 4, co: 0, joint: 0, mit: 0, additional: 0, addl: 0, add: 0, other: 0,
}; // biome-ignore format: a table; 0 is a further holder without a number
const ordinalWords = Object.keys(ordinals)
  .filter(({ length }) => length > 1)
  .join("|");

const holderHeaderPattern = new RegExp(
  `^(?:nameof(?:the)?)?(?<before>(?!firstname)(?:${ordinalWords}))?(?:${qualifierWords})?(?<noun>${holderHeaderWords}|${shortWords})?s?(?<inner>\\d{1,2})?(?:${nameWords})?(?<part>${namePartWords})?(?<after>\\d{1,2})?$`,
);
const shareWords = "shares?|fraction|pct|perc|percent|percentage|interest|anteil|quotepart|cuota|participacion";
const shareHeaderPattern = new RegExp(
  `^(?<before>${ordinalWords})?(?:${holderHeaderWords}|own|ownership)?s?(?<inner>\\d{1,2})?(?<word>(?:${shareWords})*)(?:owned|own|ownership|owner)?(?<after>\\d{1,2})?$`,
);

interface HeaderMatch {
  readonly column: string;
  /** Which holder of the row: "1", "2", or "co" and a number for headers such as "Co-owner 1". */
  readonly holderSlot: string;
  readonly groups: Readonly<Record<string, string | undefined>>;
}

function matchHeaders(columns: readonly string[], pattern: RegExp): HeaderMatch[] {
  return columns.flatMap((column) => {
    const numberedHeader = column.replace(
      /(?<=[ _(])[A-D](?=\)?$|[ _])/i,
      (letter) => `${ordinals[letter.toLowerCase()]}`,
    );
    const groups = pattern.exec(normalizeHeader(numberedHeader))?.groups;
    if (groups === undefined || normalizeHeader(column) === "") return [];
    const ordinalValue = ordinals[groups["before"] ?? ""];
    const digits = groups["inner"] ?? groups["after"];
    const number = Number(digits ?? (ordinalValue || 1));
    return [{ column, holderSlot: ordinalValue === 0 ? `co${number}` : String(number), groups }];
  });
}

/** The columns of each holder that a row can name, in order. Empty if no header clearly names a first holder. */
export function holderColumnsOf(columns: readonly string[]): HolderColumns[] {
  const holderHeaders = matchHeaders(columns, holderHeaderPattern).filter(
    ({ column }) => !/[%#]/.test(column) && !landNamePattern.test(normalizeHeader(column)),
  );
  const headersWithNoun = holderHeaders.filter(({ groups }) => groups["noun"] !== undefined);
  const hasFirstHolder = headersWithNoun.some(({ holderSlot }) => holderSlot === "1");
  // In a table that has OWNER, a column NAME is more likely the name of a street or an estate.
  const headers = hasFirstHolder
    ? headersWithNoun
    : holderHeaders.filter(({ column, groups }) => groups["part"] || /name/i.test(column));
  const slots = [...Map.groupBy(headers, ({ holderSlot }) => holderSlot)].sort(([a], [b]) =>
    a.localeCompare(b, "en", numericCollation),
  );
  const holders = slots
    .map(([holderSlot, slotHeaders]) => ({ holderSlot, holder: nameColumnsOf(slotHeaders) }))
    .filter(({ holder }) => holder.length);
  if (holders[0]?.holderSlot !== "1") return [];
  const shares = matchShareHeaders(columns);
  const isPaired = shares.some(
    ({ holderSlot }) => holderSlot !== "1" && holders.some((holderEntry) => holderEntry.holderSlot === holderSlot),
  );
  return holders.map(({ holderSlot, holder }) => {
    const share = isPaired ? shares.find((shareHeader) => shareHeader.holderSlot === holderSlot)?.column : undefined;
    return { holder, ...(share !== undefined && { share: [share] }) };
  });
}

const numericCollation = { numeric: true };

function nameColumnsOf(headers: readonly HeaderMatch[]): string[] {
  const wholeNameColumns = headers.filter(({ groups }) => groups["part"] === undefined).map(({ column }) => column);
  const matchesNamePart = (part: string, { groups }: HeaderMatch): boolean =>
    new RegExp(`^(${part})$`).test(groups["part"] ?? "");
  const partColumns = findNamePartColumns(
    (part) => headers.find((header) => matchesNamePart(part, header))?.column,
    wholeNameColumns,
  );
  if (partColumns.length > 0) return partColumns;
  // Of "Name" and "Full Name", one may be shortened for letters, and lack a holder.
  if (wholeNameColumns.length > 1 && headers.every(({ groups }) => groups["noun"] === undefined)) return [];
  return wholeNameColumns.toSorted((a, b) => b.length - a.length).slice(0, 1);
}

/**
 * The columns of a name that is split into parts; empty if it is not split. In a table with "Vorname" or "Prénom", a
 * plain "Name" or "Nom" is the family name; in one with "Surname", it is the given name.
 */
function findNamePartColumns(
  findColumn: (part: string) => string | undefined,
  wholeNameColumns: readonly string[],
): string[] {
  const [givenName, middleName, familyName, ...rest] = Object.values(nameParts).map(findColumn);
  const plainNameColumn = wholeNameColumns.find(
    (column) => /(^|[^a-z])(name|nom)\b/i.test(column) && !/full|owner/i.test(column),
  );
  const first = givenName ?? (familyName && plainNameColumn);
  const last = familyName ?? (givenName && plainNameColumn);
  if (first === undefined || last === undefined || (givenName && familyName && wholeNameColumns.length > 0)) return [];
  return [first, middleName, last, ...rest].filter((column) => column !== undefined);
}

/**
 * The columns of a person's split name, such as a mother's; none if it is not split.
 * @param personPattern a pattern for the word that says whose name it is
 */
export function findSplitNameColumns(columns: readonly string[], personPattern: string): string[] {
  const findColumns = (part: string): string[] =>
    columns.filter((column) =>
      new RegExp(`^((${personPattern})s?(${part})|(${part})(of|der|des|du|dela|del|de)?(${personPattern}))$`).test(
        normalizeHeader(column),
      ),
    );
  return findNamePartColumns((part) => findColumns(part)[0], findColumns("(full)?name|nom"));
}

function matchShareHeaders(columns: readonly string[]): HeaderMatch[] {
  return matchHeaders(columns, shareHeaderPattern).filter(
    ({ column, groups }) => groups["word"] !== "" || isPercentHeader(column),
  );
}
