/** What databases, spreadsheets and people write into a cell that has no value. */
import { type TextOf, Unreadable } from "./mapping.ts";

/** "Na" and "Nan" are names, so those markers count only as programs write them. */
const isNoValue = (text: string): boolean =>
  /^(NA|NaN|nan|\\N)$/.test(text) || /^(null|<null>|\(null\)|none|#?n\/a|n\.a\.|#nv|[-–—]+)$/i.test(text);

const formulaError = /^#(REF!|VALUE!|NAME\?|DIV\/0!|NUM!|NULL!|BEZUG!|WERT!|#+)$/;

/**
 * Reads such a cell as empty, so that nobody called "NULL" becomes an owner, a lender or a parent. The returned readers
 * throw `Unreadable` for a formula's error.
 */
export function withoutMarkers(text: TextOf): TextOf {
  return (source) => {
    const read = text(source);
    if (source === undefined || "text" in source) return read;
    return (cells) => {
      const value = read(cells);
      if (formulaError.test(value)) throw new Unreadable(`it has the spreadsheet's error ${value} in place of a value`);
      return value.split(" ").every(isNoValue) ? "" : value;
    };
  };
}
