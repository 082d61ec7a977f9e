/** Recognizes the placeholders that databases, spreadsheets and people write into a cell that has no value. */
import type { CellReader, ReaderFactory } from "./mapping.ts";
import { UnreadableRowError } from "./mapping-question.ts";

/**
 * Whether the text is a placeholder. "Na" and "Nan" are people's names, so NA and NaN count only in the letter case
 * that programs use.
 */
export const isEmptyPlaceholder = (text: string): boolean =>
  /^(NA|NaN|nan|\\N)$/.test(text) || /^(null|<null>|\(null\)|none|#?n\/a|n\.a\.|#nv|[-–—]+)$/i.test(text);

/** Whether the cell says "no", as in a column that says whether there is a lender. */
export const isNegativeAnswer = (text: string): boolean => /^(no?|nein|non|false|f|0|nil|keine?r?)$/i.test(text);

export const isFormulaError = (text: string): boolean =>
  /^#(REF!|VALUE!|NAME\?|DIV\/0!|NUM!|NULL!|BEZUG!|WERT!|#+)$/.test(text);

/**
 * Reads a placeholder as an empty cell, so that nobody called "NULL" becomes an owner, a lender or a parent. The
 * returned readers throw `UnreadableRowError` for a formula's error.
 */
export function ignorePlaceholders(createTextReader: ReaderFactory): ReaderFactory {
  return (source, toPatch) => {
    if (source === undefined || "text" in source) return createTextReader(source);
    const wrapReader =
      (read: CellReader): CellReader =>
      (cells) => {
        const value = read(cells);
        if (isFormulaError(value)) throw new UnreadableRowError(["sheet-error", value]);
        return value.split(" ").every(isEmptyPlaceholder) ? "" : value;
      };
    if (!Array.isArray(source) || source.length < 2) return wrapReader(createTextReader(source, toPatch));
    // A missing middle name must not make "Al NULL Ash".
    const parts = source.map((column) => wrapReader(createTextReader([column])));
    return (cells) => parts.flatMap((read) => read(cells) || []).join(" ");
  };
}
