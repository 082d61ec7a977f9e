/** Encrypts the names and values of a large import on another thread, while the main thread decides earlier records. */
import { tidyText } from "@attestry/core";
import type { OldRecord } from "@attestry/core/client";
import { nameFieldOf, partyField } from "@attestry/core/register";
import type { Secrets } from "../store/secrets/secrets.ts";
import type { EncryptedValue, NewValue } from "../store/secrets/value-cipher.ts";

/** Tidies a record's value and encrypts it under a new hash. */
export type EncryptValue = (field: string, rawValue: string) => EncryptedValue;

/**
 * Encrypts the values of these records in advance, and returns an `EncryptValue` for each record. That function returns
 * each prepared result only once, so equal values still get different hashes. It encrypts any other value on the spot.
 */
export async function encryptAhead(
  secrets: Secrets,
  records: readonly OldRecord[],
): Promise<(record: OldRecord) => EncryptValue> {
  const values = records.map(valuesOf);
  const tidied = values.flat().map(({ field, value }) => ({ field, value: tidyText(value) }));
  const encrypted = tidied.length === 0 ? [] : await secrets.encryptMany(tidied);
  let nextIndex = 0;
  const preparedByRecord = new Map(
    records.map((record, recordIndex) => [
      record,
      values[recordIndex]?.map(({ field, value }) => ({ field, value, index: nextIndex++ })),
    ]),
  );
  return (record) => (field, rawValue) => {
    const prepared = preparedByRecord.get(record) ?? [];
    const position = prepared.findIndex((entry) => entry.field === field && entry.value === rawValue);
    const [found] = position < 0 ? [] : prepared.splice(position, 1);
    return found === undefined
      ? secrets.encryptValue(field, tidyText(rawValue))
      : (encrypted[found.index] as EncryptedValue);
  };
}

function valuesOf({ holders, entries = [], fields = {} }: OldRecord): NewValue[] {
  const values: NewValue[] = [];
  const add = (field: string, value: string | undefined): void => {
    if (value !== undefined) values.push({ field, value });
  };
  for (const { name, key } of [...holders, ...entries]) add(key === undefined ? partyField : nameFieldOf(key), name);
  for (const { text } of entries) add("name", text);
  for (const [field, value] of Object.entries(fields)) add(field, value);
  return values;
}
