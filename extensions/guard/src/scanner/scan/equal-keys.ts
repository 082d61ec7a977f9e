/**
 * Finds the keys that the source takes for the same, although their texts differ: `r-1` and `R-1` under most of MySQL's
 * collations, or 42 and 42.0. Only the source knows its collations, so it is asked.
 */
import { tryParseJson, v } from "@attestry/core/internal/schema";
import type { ValueLabeler } from "../sources/snapshot.ts";

/** For each column of a key; undefined where only equal texts are equal. */
export type KeyLabelers = readonly (ValueLabeler | undefined)[];

/** How many keys of each side the source compares at once. */
export const keyChunkLength = 50_000;

const keyValuesSchema = v.array(v.string());

/**
 * @param knownKeys in chunks
 * @returns for each of `newKeys` that has any, the known keys that are other spellings of it
 * @throws as a `ValueLabeler`
 */
export async function findEqualKeys(
  labelers: KeyLabelers,
  newKeys: readonly string[],
  knownKeys: Iterable<readonly string[]>,
): Promise<Map<string, string[]>> {
  const equalKeys = new Map<string, string[]>();
  for (const chunk of knownKeys) {
    const labels = await labelKeys(labelers, [...newKeys, ...chunk]);
    const knownByLabel = Map.groupBy(chunk, (key) => labels.get(key));
    for (const key of newKeys) {
      const others = knownByLabel.get(labels.get(key))?.filter((other) => other !== key) ?? [];
      if (others.length > 0) equalKeys.set(key, [...(equalKeys.get(key) ?? []), ...others]);
    }
  }
  return equalKeys;
}

/** A key from the time when the table had other key columns gets no label. */
async function labelKeys(labelers: KeyLabelers, keys: readonly string[]): Promise<Map<string, string>> {
  const parsedKeys = keys
    .map((key) => ({ key, values: labelers.length === 1 ? [key] : (tryParseJson(key, keyValuesSchema) ?? []) }))
    .filter(({ values }) => values.length === labelers.length);
  const labelsByColumn: Map<string, string | undefined>[] = [];
  for (const [index, labeler] of labelers.entries()) {
    const texts = [...new Set(parsedKeys.map(({ values }) => values[index] as string))];
    const labels = (await labeler?.(texts)) ?? texts;
    labelsByColumn.push(new Map(texts.map((text, position) => [text, labels[position]])));
  }
  return new Map(
    parsedKeys.map(({ key, values }) => [
      key,
      JSON.stringify(values.map((value, index) => labelsByColumn[index]?.get(value))),
    ]),
  );
}
