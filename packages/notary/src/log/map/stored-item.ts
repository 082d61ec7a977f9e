/** Names an item of stored data by codes, and puts such a name into words. Nothing reads the words back. */
import type { Alarm } from "@attestry/core/client";

export interface StoredItem {
  /** The feature that stores the data: "registers", "vault", "access", "log". */
  readonly part: string;
  /** What sort of data it is, such as "record" or "token". */
  readonly kind: string;
  /** The register that it belongs to. Its id is then shown only to those who may know that register's records. */
  readonly register?: string | undefined;
  /** Absent if there is only one of the kind, or if it has no name that may be shown. Never personal data. */
  readonly id?: string | undefined;
  /** The ledger or authority of an anchor. */
  readonly place?: string | undefined;
}

/** The coarser kinds by which the HTTP API names an item. */
type Category = NonNullable<Alarm["item"]>["kind"];

/** A kind's category, its words with an id, and its words without one. */
type ItemWording = readonly [category: Category, withId: string | undefined, withoutId?: string];

export const itemWordings: ReadonlyMap<string, ItemWording> = new Map<string, ItemWording>([
  ["record", ["record", "record {id}"]],
  ["records", ["other", undefined, "the list of records"]],
  ["history", ["record", "the history of record {id}"]],
  ["record-value", ["record", "a name or value of record {id}"]],
  ["application-value", ["application", "a name or value of application {id}"]],
  ["value", ["other", undefined, "a name or value of a register"]],
  ["titles", ["parcel", "the titles of parcel {id}"]],
  ["application", ["application", "application {id}"]],
  ["objections", ["application", "the objections to application {id}"]],
  ["alerts", ["application", "the alerts about application {id}"]],
  ["line", ["record", "the applications on record {id}"]],
  ["claims", ["parcel", "the applications for parcel {id}"]],
  ["order", ["order", "order {id}"]],
  ["orders", ["record", "the orders on record {id}"]],
  ["rules", ["rules", undefined, "the rules"]],
  ["proposals", ["rules", undefined, "the proposed rules"]],
  ["erasures", ["record", "the erasures of record {id}"]],
  ["extracts", ["record", "the extracts of record {id}"]],
  ["subscription", ["subscription", "the subscription {id}", "a subscription to alerts"]],
  ["followers", ["subscription", "the subscriptions to record {id}", "the subscriptions to all events"]],
  ["blinding", ["other", undefined, "the secret of the registers' facts"]],
  ["rows", ["entry", "the rows of entry {id}"]],
  ["hidden", ["other", undefined, "an item"]],

  ["object", ["object", "the stored record {id}"]],
  ["content", ["object", "the file {id}"]],
  ["label", ["object", "the label {id}"]],
  ["custody", ["object", 'the custody events of "{id}"']],
  ["upload", ["upload", "the upload {id}"]],
  ["class", ["class", 'the record class "{id}"']],

  ["action", ["entry", "the action of entry {id}"]],
  ["issuer", ["issuer", "the issuer {id}"]],
  ["token", ["token", 'the token "{id}"', "a token that no administrator created"]],
  ["certificate", ["token", 'the certificate "{id}"']],
  ["session", ["session", undefined, "a session"]],
  ["code", ["code", undefined, "an enrollment code"]],

  ["entry", ["entry", "entry {id}"]],
  ["chain", ["issuer", "the certificate chain {id}"]],
  ["anchor", ["anchor", "the anchor of size {id} on {place}"]],
  ["search-index", ["index", undefined, "the search index"]],
  ["digest-index", ["index", undefined, "the index of files' hashes"]],
  ["map", ["index", undefined, "the map of current state"]],
  ["note", ["other", undefined, "a note that the notaries share"]],
  ["other", ["other", "{id}", "other data"]],
]);

/** Equal for two names of the same item. */
export const storedItemKeyOf = ({ part, kind, register, id, place }: StoredItem): string =>
  JSON.stringify([part, kind, register, id, place]);

/** The item in English, such as `record 4711 of the register "land"`. A kind without a wording reads "the KIND ID". */
export function describeStoredItem({ kind, register, id, place }: Omit<StoredItem, "part">): string {
  const [, templateWithId = `the ${kind} {id}`, textWithoutId = `the ${kind}`] = itemWordings.get(kind) ?? [];
  const escapedId = templateWithId.includes('"{id}"') ? JSON.stringify(id ?? "").slice(1, -1) : id;
  const description =
    id === undefined
      ? textWithoutId
      : templateWithId.replace(/\{(id|place)\}/g, (_, name) => (name === "id" ? escapedId : place) ?? "");
  return register === undefined ? description : `${description} of the register "${register}"`;
}

/** The item as the HTTP API names it, so that the portal can word it in the reader's language. */
export function toAlarmItem({ kind, register, id }: StoredItem): NonNullable<Alarm["item"]> {
  const [category = "other"] = itemWordings.get(kind) ?? [];
  return { kind: category, ...(id !== undefined && { id }), ...(register !== undefined && { register }) };
}
