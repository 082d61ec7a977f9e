/** Names for the fields that keep a table's other columns. */
import { isNameField } from "@attestry/core/register";
import { type Mapping, mappedColumnsOf } from "./mapping.ts";

/** The most characters of a field's name. */
export const maxFieldNameLength = 64;

/** A name that a register accepts for the field of this column, and that is not taken. */
export function fieldNameOf(column: string, isTaken: (name: string) => boolean): string {
  const visibleName = column.replace(/[\p{C}\p{Z}\p{Default_Ignorable_Code_Point}\u2800]+/gu, " ").trim();
  const isReserved =
    visibleName === "" || isNameField(visibleName) || visibleName in Object.prototype || visibleName === "prototype";
  for (let count = isReserved ? 2 : 1; ; count++) {
    const suffix = count === 1 ? "" : ` (${count})`;
    const stem = visibleName.slice(0, maxFieldNameLength - suffix.length).replace(/\p{Cs}$/u, "");
    if (!isTaken((stem.trim() + suffix).trim())) return (stem.trim() + suffix).trim();
  }
}

/** Gives each kept column a field that means nothing to the register. A column "address" must not become public. */
export function withKeptColumns(mapping: Mapping, registerFields: readonly string[]): Mapping {
  const fields = { ...mapping.fields };
  const reservedNames = [...registerFields, "name", "address", "place", "outline", "geometry", "area", "care of"];
  const isTaken = (name: string): boolean => name in fields || reservedNames.includes(name);

  const mappedColumns = mappedColumnsOf({ ...mapping, keep: [], ignore: [] });
  for (const column of new Set(mapping.keep).difference(new Set(mappedColumns)))
    fields[fieldNameOf(column, isTaken)] = [column];
  return { ...mapping, fields };
}
