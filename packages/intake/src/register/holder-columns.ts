/** Reads the holders of a table's row. */
import type { OldHolder } from "@attestry/core/client";
import type { Row } from "../table/csv.ts";
import type { Table } from "../table/table.ts";
import { isPercentHead, withOwnUnit } from "./column-units.ts";
import { headOf, type Mapping, type Read, type TextOf, Unreadable } from "./mapping.ts";
import { overlookedReader } from "./named-columns.ts";
import { parseShare } from "./share.ts";

/** The notary's limit, in characters. */
const longestName = 512;
/**
 * The first group number for joint holders named in one row. It is high, to stay clear of the group numbers in the
 * `joint` column.
 */
const firstGroup = 1_000_000;

/** Returns a function that reads a row's holders, or throws `Unreadable`. */
export function holdersReader(
  table: Table,
  text: TextOf,
  mapping: Mapping,
  hasHolders: boolean,
): (cells: readonly string[]) => OldHolder[] {
  return withFurtherHolders(table, text, mapping, holderReader(table, text, mapping, hasHolders));
}

function holderReader(
  table: Table,
  text: TextOf,
  mapping: Mapping,
  hasHolders: boolean,
): (cells: readonly string[]) => OldHolder | undefined {
  const [name, share, joint, key] = [mapping.holder, mapping.share, mapping.joint, mapping.key].map(text) as [
    Read,
    Read,
    Read,
    Read,
  ];
  // In a "%" column, spreadsheets may also store a half as 0.5.
  const isAboveOne = ({ cells }: Row): boolean => Number(share(cells).replace(",", ".")) > 1;
  const unit = isPercentHead(headOf(mapping.share)) && table.rows.some(isAboveOne) ? "%" : undefined;
  const groups = new Map<string, number>();
  return (cells) => {
    const [person, thumbprint] = [name(cells).replace(/\s+/g, " "), key(cells)];
    if (person === "" && thumbprint === "") {
      if (mapping.isOwn || !hasHolders) return undefined;
      throw new Unreadable(
        mapping.holder === undefined
          ? 'no column is mapped to the holder; map one, or set "holder": {"text": "…"} for all rows'
          : "it has no holder",
      );
    }
    if (person.length > longestName) throw new Unreadable(`its holder is longer than ${longestName} characters`);
    if (thumbprint !== "" && !/^[0-9a-f]{64}$/.test(thumbprint))
      throw new Unreadable(`"${thumbprint}" is not a key thumbprint: 64 hexadecimal digits`);
    const part = mapping.share === undefined ? ([1, 1] as const) : parseShare(withOwnUnit(share(cells), unit));
    if (typeof part === "string") throw new Unreadable(part);
    const group = joint(cells);
    if (group !== "" && !groups.has(group))
      groups.set(group, /^\d{1,9}$/.test(group) ? Number(group) : groups.size + 1);
    return {
      ...(person !== "" && { name: person }),
      ...(thumbprint !== "" && { key: thumbprint }),
      share: part,
      ...(group !== "" && { joint: groups.get(group) as number }),
    };
  };
}

/** A table gives no shares for several holders in one row, so they can only be joint holders. */
function withFurtherHolders(
  table: Table,
  text: TextOf,
  mapping: Mapping,
  first: (cells: readonly string[]) => OldHolder | undefined,
): (cells: readonly string[]) => OldHolder[] {
  const findFurther = overlookedReader(table, text, mapping, mapping.holder);
  const groups = new Map<string, number>();
  const others = (mapping.jointHolders ?? []).map((column) => text([column]));
  return (cells) => {
    const column = findFurther(cells);
    if (column !== undefined)
      throw new Unreadable(
        `"${column}" names a further holder; map it with "jointHolders": ["${column}"], or give each holder a row with their share`,
      );
    const holder = first(cells);
    const names = others.map((read) => read(cells).replace(/\s+/g, " ")).filter((name) => name !== "");
    if (holder === undefined || names.length === 0) return holder === undefined ? [] : [holder];
    const share = parseShare(`${holder.share[0]}/${holder.share[1] * (names.length + 1)}`);
    if (typeof share === "string") throw new Unreadable(share);
    const who = holder.name ?? holder.key ?? "";
    const joint = holder.joint ?? groups.get(who) ?? firstGroup + groups.size;
    groups.set(who, joint);
    return [{ ...holder, share, joint }, ...names.map((name) => ({ name, share, joint }))];
  };
}
