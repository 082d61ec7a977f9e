/** The stored state of the vault. An upload may have the only copy of its object's key, so it comes after the objects. */
import type { Collection } from "@attestry/notary/internal/collections";
import type { VaultSources } from "../state/derived-state.ts";
import { objectCollection } from "../state/object-collection.ts";
import { custodyEventCollection } from "./custody-event-collection.ts";
import { labelCollection, uploadCollection } from "./unlogged-collections.ts";

export const vaultCollections: readonly Collection<object, VaultSources>[] = [
  custodyEventCollection,
  objectCollection,
  uploadCollection,
  labelCollection,
];
