/** The stored state of the vault. An upload may have the only copy of its object's key, so it comes after the objects. */
import type { Collection } from "../../log/state/collection.ts";
import type { VaultSources } from "../state/derived.ts";
import { objects } from "../state/object-rows.ts";
import { events } from "./events.ts";
import { labels, uploads } from "./unlogged.ts";

export const vaultCollections: readonly Collection<object, VaultSources>[] = [events, objects, uploads, labels];
