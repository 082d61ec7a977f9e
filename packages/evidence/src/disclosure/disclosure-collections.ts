/** What the notary stores about packages and disclosures. */
import { type AccessRow, accessSchema } from "@attestry/notary/internal/access";
import {
  type DerivedCollection,
  defineDerivedCollection,
  defineSealedCollection,
  type SealedCollection,
} from "@attestry/notary/internal/collections";

/** `exhibits` and `objects` are ids with spaces between them. */
export type Disclosure = AccessRow<"disclosures">;

export const disclosureRows: DerivedCollection<Disclosure> = defineDerivedCollection({
  schema: accessSchema,
  table: "disclosures",
  key: ["id"],
  findingKind: "storage",
  describeRow: ({ id }) => `disclosure ${id}`,
});

/**
 * By `kind`: the encrypted papers of an `export` or of a `disclosure`, or a recipient's `passkey`. They are removed
 * when the package ends. A passkey has no entry in the log, since that would tell when the link was first opened.
 * Nor has a wrong `guess`.
 */
export const packageRows: SealedCollection<AccessRow<"packages">> = defineSealedCollection({
  schema: accessSchema,
  table: "packages",
  key: ["id", "kind"],
  findingKind: "storage",
  describeRow: ({ id }) => `package ${id}`,
  content: ({ id, kind, expires_at, content }) => ["package", id, kind, expires_at, content],
});
