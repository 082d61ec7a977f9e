/** Encrypts the names and values of a large import on another thread, while the main thread decides earlier records. */
import { tidyText } from "@attestry/core";
import type { OldRecord } from "@attestry/core/client";
import { nameFieldOf, partyField } from "@attestry/core/register";
import type { NewValue, Sealed } from "../secrets/sealer.ts";
import type { Secrets } from "../secrets/secrets.ts";

/**
 * Returns a `seal` that has the values of these records ready. It hands each out once, so equal values still get
 * different hashes, and it encrypts any other value itself.
 */
export async function sealAhead(secrets: Secrets, records: readonly OldRecord[]): Promise<Secrets["seal"]> {
  const values = records.flatMap(valuesOf);
  const sealed = values.length === 0 ? [] : await secrets.sealMany(values);
  const ready = new Map<string, Map<string, Sealed[]>>();
  for (const [at, { field, value }] of values.entries()) {
    const byValue = ready.get(field) ?? new Map<string, Sealed[]>();
    const equal = byValue.get(value) ?? [];
    equal.push(sealed[at] as Sealed);
    ready.set(field, byValue.set(value, equal));
  }
  return (field, value) => ready.get(field)?.get(value)?.pop() ?? secrets.seal(field, value);
}

function valuesOf({ holders, entries = [], fields = {} }: OldRecord): NewValue[] {
  const values: NewValue[] = [];
  const add = (field: string, value: string | undefined): void => {
    if (value !== undefined) values.push({ field, value: tidyText(value) });
  };
  for (const { name, key } of [...holders, ...entries]) add(key === undefined ? partyField : nameFieldOf(key), name);
  for (const { text } of entries) add("name", text);
  for (const [field, value] of Object.entries(fields)) add(field, value);
  return values;
}
