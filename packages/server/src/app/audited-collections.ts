/**
 * The collections that the audit compares with the log and the repair mends, in that order. The vault's and the
 * anchors' are apart (`vault/collections/`, `notary/anchoring/anchor-collection.ts`), since they need other keys.
 */
import {
  type AccessSources,
  accessCollections,
  requestKeyRows,
  sharedValueRows,
} from "@attestry/notary/internal/access-store";
import type { Collection } from "@attestry/notary/internal/collections";
import { peerCollections } from "@attestry/notary/internal/peers";
import { extensions } from "../extensions.ts";
import { listFeaturesWith } from "./all-features.ts";

export const auditedCollections: readonly Collection<object, AccessSources>[] = [
  ...accessCollections,
  ...listFeaturesWith(extensions).flatMap(({ collections }) => collections),
  requestKeyRows,
  sharedValueRows,
  ...peerCollections,
];
