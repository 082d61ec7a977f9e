/** What the notary stores about the offices that it is paired with. */
import { type AccessRow, accessSchema } from "@attestry/notary/internal/access";
import {
  type DerivedCollection,
  defineDerivedCollection,
  defineSealedCollection,
  type SealedCollection,
} from "@attestry/notary/internal/collections";

export const pairingRows: DerivedCollection<AccessRow<"pairings">> = defineDerivedCollection({
  schema: accessSchema,
  table: "pairings",
  key: ["id"],
  findingKind: "storage",
  describeRow: () => "a pairing with another office",
});

/**
 * The witness's memory: the last checkpoint that it cosigned of each log. These rows have no entries in the log, since
 * two partners would then make each other's logs grow without end. `witness-memory.ts` notices a lost or older row.
 */
export const witnessedLogRows: SealedCollection<AccessRow<"witnessed_logs">> = defineSealedCollection({
  schema: accessSchema,
  table: "witnessed_logs",
  key: ["id"],
  findingKind: "storage",
  describeRow: () => "the last cosigned checkpoint of a partner",
  content: (row) => ["witnessed log", row.id, row.version, row.note, row.key_history, row.cosigned_at],
});
