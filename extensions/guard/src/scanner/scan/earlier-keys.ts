/** Finds the stored row that a row continues, after columns of its key got another type. */
import type { Row } from "../sources/snapshot.ts";
import type { Conversion } from "../values/conversion.ts";

/** The most spellings of one key that are tried. */
const maxSpellings = 256;

/** Each way to choose one item from each list. */
export function* combine<T>(lists: readonly (readonly T[])[]): Generator<T[]> {
  const [first, ...rest] = lists;
  if (first === undefined) yield [];
  else for (const others of combine(rest)) for (const item of first) yield [item, ...others];
}

/** @param conversions for each column of the key, those from its earlier types */
export function listEarlierKeys(values: Row, conversions: readonly (readonly Conversion[])[]): Row[] {
  const textsByColumn = values.map((value, index) =>
    value === null
      ? [null]
      : [
          ...new Set([
            value,
            ...(conversions[index] ?? []).flatMap((conversion) => conversion.listEarlierTexts(value)),
          ]),
        ],
  );
  return [...combine(textsByColumn).take(maxSpellings)];
}

export interface KeyRestorer {
  /** The texts of the stored row's key. For a new row, they are its own. */
  restore(values: Row): Row;
  /** Whether a key so far may have been altered by the migration, so that rows cannot be paired with certainty. */
  isAmbiguous(): boolean;
}

export interface KeyColumnChange {
  readonly conversion: Conversion | undefined;
  /** Whether the column is only thought to continue the stored one. */
  readonly isUncertain: boolean;
}

/** @param isKeyless whether the key need not be unique, so that a conversion may have merged two of them */
export function createKeyRestorer(
  changes: readonly KeyColumnChange[],
  isKeyless: boolean,
  isStored: (values: Row) => boolean,
): KeyRestorer {
  const conversions = changes.map(({ conversion }) => (conversion === undefined ? [] : [conversion]));
  let isAmbiguous = false;
  return {
    restore(values) {
      const keys = listEarlierKeys(values, conversions);
      const isReversible =
        keys.length < maxSpellings &&
        changes.every(
          ({ conversion, isUncertain }, index) =>
            !isUncertain && (conversion?.isReversible(values[index] ?? null) ?? true),
        );
      const storedKey = keys.length === 1 && isReversible ? values : keys.find(isStored);
      isAmbiguous ||= !isReversible && (storedKey === undefined || isKeyless);
      return storedKey ?? values;
    },
    isAmbiguous: () => isAmbiguous,
  };
}
