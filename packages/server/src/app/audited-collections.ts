/**
 * The collections that the audit compares with the log and the repair mends, in that order. The vault's and the
 * anchors' are apart (`vault/collections/`, `notary/anchoring/anchor-collection.ts`), since they need other keys.
 */
import { accessCollections } from "../access/collections/index.ts";
import type { AccessSources } from "../access/collections/recorded-actions.ts";
import { requestKeyRows } from "../access/request-keys.ts";
import { sharedValueRows } from "../access/shared-values.ts";
import { extensions } from "../extensions.ts";
import type { Collection } from "../log/state/collection.ts";
import { peerCollections } from "../notary/peers/peer-collections.ts";
import { listFeaturesWith } from "./all-features.ts";

export const auditedCollections: readonly Collection<object, AccessSources>[] = [
  ...accessCollections,
  ...listFeaturesWith(extensions).flatMap(({ collections }) => collections),
  requestKeyRows,
  sharedValueRows,
  ...peerCollections,
];
