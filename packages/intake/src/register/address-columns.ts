/** Finds the land's address in a table of titles. That field is public, so it must not be an owner's postal address. */
import type { OldRecord } from "@attestry/core/client";
import type { Table } from "../table/table.ts";
import { columnsOf, type Mapping } from "./mapping.ts";
import { cellsOf, findNamed, plainName } from "./named-columns.ts";

const land = "(property|prop|site|situs|physical|phys|parcel|location|loc)";
/** A shapefile truncates column names to ten characters: SITUS_ADDR, SitusAddre. */
const address = "(full|street)?(address|addres|addre|addr|add)";
const ofLand = new RegExp(`^(${land}${address}1?|situs|prop(erty)?loc(ation)?|lage|lagebezeichnung)$`);
const ofAnybody = new RegExp(`^(${address}|adresse|anschrift|direccion|indirizzo|endereco)$`);
const forMail = /\b(p\.? ?o\.? box|c\/o|postfach|apartado|bo[iî]te postale)\b/i;

/** The parts of a split address, in the order in which they are written. */
const parts = {
  number: "(addr|address|house|street|str|st)?(number|num|no)",
  before: "predir|fdpre",
  street: "street(name)?|strname|stname|fname",
  type: "(street|str|st|f)(type|suffix)",
  after: "postdir|sufdir|fdsuf",
} as const;

/** The column's plain name, without the prefix "parcels: " that a join adds to a name that both files have. */
const nameOf = (column: string): string => plainName(column.replace(/^parcels: /, ""));

/** The columns whose texts together are the land's address; none if the table seems to have no such address. */
export function addressColumns(table: Table, columns: readonly string[]): string[] {
  const whole = columns.find((column) => ofLand.test(nameOf(column)));
  if (whole !== undefined) return [whole];
  const find = (part: string): string[] =>
    columns.filter((column) => new RegExp(`^(property|prop|site|situs)(${part})$`).test(nameOf(column))).slice(0, 1);
  if (find(parts.street).length > 0) return Object.values(parts).flatMap(find);
  // The last match is taken, since a join puts the columns of the parcel file last.
  const likely = columns.findLast((column) => ofAnybody.test(nameOf(column)) && !isForMail(table, column));
  return likely === undefined ? [] : [...beforeStreet(table, columns, likely), likely];
}

/** The columns of the house number and the direction, if most cells of the address column have no house number. */
function beforeStreet(table: Table, columns: readonly string[], street: string): string[] {
  const cells = cellsOf(table, street);
  const house = findNamed(columns, [
    "house",
    "housenumber",
    "houseno",
    "housenum",
    "streetnumber",
    "streetno",
    "stnum",
  ]);
  if (house === undefined || cells.filter((cell) => /^\d+\w? /.test(cell)).length * 2 >= cells.length) return [];
  return [house, ...[findNamed(columns, ["dir", "predir", "direction"]) ?? []].flat()];
}

/**
 * Whether the column is part of a mailing address. A nearby column for a post office box, a country or "care of"
 * suggests that.
 */
function isForMail({ columns, rows }: Table, column: string): boolean {
  const at = columns.indexOf(column);
  const beside = columns.slice(Math.max(0, at - 2), at + 3).filter((one) => one !== column);
  if (beside.some((one) => /^(pobox|careof|attention|attn|(own|owner)?countr|citystate)/.test(plainName(one))))
    return true;
  return rows.some(({ cells }) => forMail.test(cells[at] ?? ""));
}

/**
 * Warnings for the user: a column that is guessed to be the public address, or an address that will not be searchable.
 */
export function addressNotes({ columns }: Table, { fields = {}, isOwn }: Mapping): string[] {
  if (isOwn) return [];
  const source = fields["address"] ?? fields["place"];
  if (source === undefined) {
    const like = columns.filter((column) => [ofLand, ofAnybody].some((names) => names.test(nameOf(column))));
    return like
      .slice(0, 1)
      .map(
        (one) =>
          `A search will not look in ${one}. If it is the land's address, which is public, map it to the field "address".`,
      );
  }
  return columnsOf({ number: source })
    .filter((column) => column !== "address" && ofAnybody.test(nameOf(column)))
    .map(
      (one) =>
        `${one} is taken as the land's address, which is public. If it is where the owners live, map it to another field.`,
    );
}

/** A warning if records have an address but no parcel: a notary publishes an address only as that of a parcel. */
export function hiddenAddressNotes(records: readonly OldRecord[]): string[] {
  const hidden = records.find(
    ({ parcels = [], fields = {} }) => parcels.length === 0 && (fields["address"] ?? fields["place"]),
  );
  if (hidden === undefined) return [];
  return [
    `Records without a parcel, such as ${hidden.number}, keep their address private, so the public cannot find them by it. To publish it, map a column to the parcel; the record's number will do.`,
  ];
}
