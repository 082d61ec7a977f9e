/** What databases, spreadsheets and people write into a cell that has no value, and which of that counts as empty. */
import { recordSchemaOf, type Schema, v } from "@attestry/core/internal/schema";
import { isSameName } from "../column-names.ts";

/** By column: all the texts that mean "no value" in it. Letter case counts, since Null is a surname. */
export type EmptyTexts = Readonly<Record<string, readonly string[]>>;

export const emptyTextsSchema: Schema<EmptyTexts> = recordSchemaOf(v.array(v.string()));

/** Whether the text is what databases write for no value. */
export const isDatabaseNull = (text: string): boolean =>
  /^(NULL|null|NaN|\\N)$/.test(text) || /^(<null>|\(null\))$/i.test(text);

/** Whether the text may be a placeholder, but also somebody's name. "Na" and "Nan" are never placeholders. */
export const isNameLikePlaceholder = (text: string): boolean => /^(NA|nan)$/.test(text) || /^(null|none)$/i.test(text);

/** Whether the text may stand for no value. Only where no name can stand is that enough to drop it. */
export const isEmptyPlaceholder = (text: string): boolean =>
  /^(NA|NaN|nan|\\N)$/.test(text) || /^(null|<null>|\(null\)|none|#?n\/a|n\.a\.|#nv|[-–—]+)$/i.test(text);

/** Whether the cell says "no", as in a column that says whether there is a lender. */
export const isNegativeAnswer = (text: string): boolean => /^(no?|nein|non|false|f|0|nil|keine?r?)$/i.test(text);

export const isFormulaError = (text: string): boolean =>
  /^#(REF!|VALUE!|NAME\?|DIV\/0!|NUM!|NULL!|BEZUG!|WERT!|#+)$/.test(text);

/** Whether a field holds the name of the record's own person, or a part of it. Such a field is never "none". */
export const isOwnNameField = (field: string): boolean => /name/i.test(field);

export const findEmptyTexts = (empty: EmptyTexts | undefined, column: string): readonly string[] | undefined =>
  Object.entries(empty ?? {}).find(([name]) => isSameName(name, column))?.[1];

/** `name`: a name or a part of one. `text`: any other text. `code`: a number, a date, a mark, or the like. */
export type CellUse = "name" | "text" | "code";

/**
 * Returns a function that says whether a cell of this column is empty. The mapping's list for the column decides.
 * Without one, a text is empty only if databases write it. In a mapping without any lists, every placeholder is
 * empty, except those that may be a part of a name.
 */
export function createEmptyTest(
  empty: EmptyTexts | undefined,
  column: string,
  use: CellUse,
): (text: string) => boolean {
  const listed = findEmptyTexts(empty, column);
  if (listed !== undefined) return (text) => listed.includes(text);
  if (use === "code") return isEmptyPlaceholder;
  if (empty !== undefined) return isDatabaseNull;
  if (use === "text") return isEmptyPlaceholder;
  return (text) => isEmptyPlaceholder(text) && (isDatabaseNull(text) || !isNameLikePlaceholder(text));
}
