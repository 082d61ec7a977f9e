/** What the notary stores about the programs that it signs for. */
import { type AccessRow, accessSchema } from "@attestry/notary/internal/access";
import {
  type DerivedCollection,
  defineDerivedCollection,
  defineSealedCollection,
  type SealedCollection,
} from "@attestry/notary/internal/collections";

/** Each program's key: the salt that derives it, and its thumbprint. */
export const apiClientRows: DerivedCollection<AccessRow<"programs">> = defineDerivedCollection({
  schema: accessSchema,
  table: "programs",
  key: ["name"],
  findingKind: "storage",
  describeRow: ({ name }) => `the program ${JSON.stringify(name)}`,
});

export const webhookRows: DerivedCollection<AccessRow<"webhooks">> = defineDerivedCollection({
  schema: accessSchema,
  table: "webhooks",
  key: ["program"],
  findingKind: "storage",
  describeRow: ({ program }) => `the webhook of ${JSON.stringify(program)}`,
});

/** How far each webhook has been served. A row that is lost or set back only makes events come again. */
export const webhookProgressRows: SealedCollection<AccessRow<"webhook_progress">> = defineSealedCollection({
  schema: accessSchema,
  table: "webhook_progress",
  key: ["id"],
  findingKind: "storage",
  describeRow: () => "the progress of a webhook",
  content: (row) => ["webhook progress", row.id, row.ended, row.anchored, row.failed_at, row.failed_with],
});
