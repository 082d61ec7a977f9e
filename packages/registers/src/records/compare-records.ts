/** Compares a record as the log has it with its stored row, value by value. It decrypts nothing, and knows no viewer. */

import { formatAmount } from "@attestry/core/internal/amount";
import type { AuditField } from "@attestry/core/internal/audit";
import { tryParseJson, v } from "@attestry/core/internal/schema";
import { isNameField, type RecordState } from "@attestry/core/register";

type RecordPart = "state" | "version" | "holders" | "entries" | "parcels" | "fields" | "links" | "other";

/** One value of a record. */
export interface RecordValue {
  readonly part: RecordPart;
  readonly field: AuditField;
  /** Tells apart the values of one `field`. */
  readonly about?: string | undefined;
  /** The value itself, or the hash that stands for it. */
  readonly text: string;
  /** What a hash stands for. Undefined if `text` is the value. */
  readonly hashOf?: "party" | "name" | "entry" | "field";
}

/** At least one of the two is defined. */
export interface ValuePair {
  readonly logged: RecordValue | undefined;
  readonly stored: RecordValue | undefined;
}

const otherMembers = ["register", "number", "since", "base", "reliances", "changed", "ledger"] as const;

/** A row that has the form of a record. Nothing vouches for it. */
export interface UnprovedRecord
  extends Pick<RecordState, "version" | "state" | "entries" | "parcels" | "fields" | "links">,
    Partial<Record<(typeof otherMembers)[number], unknown>> {
  readonly holders: readonly (Omit<RecordState["holders"][number], "share"> & { readonly share: readonly number[] })[];
}

const optionalText = v.optional(v.string());
const optionalNumber = v.optional(v.number());
const storedRecordSchema = v.looseObject({
  version: v.number(),
  state: v.string(),
  holders: v.array(v.object({ party: v.string(), share: v.array(v.number()), joint: optionalNumber })),
  entries: v.array(
    v.object({
      id: v.string(),
      kind: v.string(),
      party: optionalText,
      rank: optionalNumber,
      amount: optionalNumber,
      currency: optionalText,
      until: optionalNumber,
      digest: optionalText,
    }),
  ),
  parcels: v.array(v.object({ number: v.string(), area: optionalNumber, statedArea: optionalText })),
  fields: v.array(v.object({ name: v.string(), digest: v.string() })),
  links: v.array(v.object({ kind: v.string(), record: optionalText, digest: optionalText })),
});

/** Undefined if the row does not have the form of a record. */
export function parseStoredRecord(json: string): UnprovedRecord | undefined {
  return tryParseJson(json, storedRecordSchema);
}

function listValues(record: UnprovedRecord): Map<string, RecordValue> {
  const values = new Map<string, RecordValue>();
  function add(key: string, value: Omit<RecordValue, "text">, text: string | number | undefined): void {
    const id = `${value.field} ${key}`;
    // An intruder may repeat a key, to hide one value behind another.
    if (text !== undefined) values.set(values.has(id) ? `${id} ${values.size}` : id, { ...value, text: String(text) });
  }
  add("", { part: "state", field: "state" }, record.state);
  for (const [index, { party, share, joint }] of record.holders.entries()) {
    const holder = { part: "holders", about: record.holders.length > 1 ? String(index + 1) : undefined } as const;
    add(String(index), { ...holder, field: "holders", hashOf: "party" }, party);
    add(String(index), { ...holder, field: "share" }, share.join("/") + (joint === undefined ? "" : ` (${joint})`));
  }
  for (const { id, kind, party, rank, amount, currency, until, digest } of record.entries) {
    const entry = { part: "entries", about: id } as const;
    add(id, { ...entry, field: "entries" }, kind);
    add(id, { ...entry, field: "entry-holder", hashOf: "party" }, party);
    add(id, { ...entry, field: "entry-text", hashOf: "entry" }, digest);
    add(id, { ...entry, field: "amount" }, amount === undefined ? undefined : toMoneyText(amount, currency));
    add(id, { ...entry, field: "rank" }, rank);
    add(id, { ...entry, field: "until" }, until === undefined ? undefined : (new Date(until * 1000).toJSON() ?? until));
  }
  for (const [index, { number, area, statedArea }] of record.parcels.entries()) {
    add(String(index), { part: "parcels", field: "parcels" }, number);
    const areas = [statedArea, area === undefined ? undefined : `${area} m²`].filter((text) => text !== undefined);
    add(String(index), { part: "parcels", field: "area", about: number }, areas.join(", ") || undefined);
  }
  for (const { name, digest } of record.fields)
    if (isNameField(name)) add(name, { part: "fields", field: "name", hashOf: "name" }, digest);
    else add(name, { part: "fields", field: "fields", about: name, hashOf: "field" }, digest);
  for (const [index, { kind, record: number, digest }] of record.links.entries())
    add(String(index), { part: "links", field: "links" }, `${kind} ${number ?? digest}`);
  add("", { part: "version", field: "version" }, record.version);
  for (const name of otherMembers)
    add(name, { part: "other", field: "other", about: name }, JSON.stringify(record[name]));
  return values;
}

function toMoneyText(amount: number, currency: string | undefined): string {
  const isWellFormed = Number.isSafeInteger(amount) && /^[A-Z]{3}$/.test(currency ?? "USD");
  return isWellFormed ? formatAmount({ amount, currency }, "en") : `${amount} ${currency ?? ""}`;
}

/**
 * The values that differ. The record's bookkeeping changes with every step, so it is listed only if nothing else differs.
 * @param stored undefined gives each of the logged values
 */
export function listDifferingValues(logged: RecordState, stored: UnprovedRecord | undefined): ValuePair[] {
  const loggedValues = listValues(logged);
  const storedValues = stored === undefined ? new Map<string, RecordValue>() : listValues(stored);
  const pairs = [...new Set([...loggedValues.keys(), ...storedValues.keys()])]
    .map((key) => ({ logged: loggedValues.get(key), stored: storedValues.get(key) }))
    .filter((pair) => pair.logged?.text !== pair.stored?.text);
  const contentPairs = pairs.filter((pair) => eitherOf(pair).part !== "other");
  return contentPairs.length > 0 ? contentPairs : pairs;
}

export const eitherOf = ({ logged, stored }: ValuePair): RecordValue => (logged ?? stored) as RecordValue;

/**
 * The parts in which two records differ; the caller knows that the records are not equal. The result names no value and
 * no field.
 */
export function listDifferingParts(logged: RecordState, stored: UnprovedRecord | undefined): AuditField[] {
  const parts = stored === undefined ? [] : listDifferingValues(logged, stored).map((pair) => eitherOf(pair).part);
  return parts.length === 0 ? ["content"] : [...new Set(parts)];
}
