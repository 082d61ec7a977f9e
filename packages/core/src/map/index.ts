/** `@attestry/core/map`: the map of current state, which follows from a log's entries (docs/format/map.md). */

export type { Loss } from "../statement/map-root.ts";
export type { StatedFact } from "../statement/stated-facts.ts";
export { addEntries, addEntry, parseIfStatement } from "./derive-map.ts";
export { bucketCount } from "./map-bucket.ts";
export {
  alsoKind,
  countEntriesBefore,
  eventsKey,
  extractKind,
  factKey,
  issuerId,
  type LoggedFact,
  laterEntriesKey,
  laterIssuersKey,
  parseEntriesAfter,
  parseEntryList,
  parseIssuerList,
  parseLoggedFact,
} from "./map-keys.ts";
export { emptyMapRoot, type MapPath } from "./map-tree.ts";
export { addAndCompare } from "./rebuild.ts";
export { hashRevokedIssuers } from "./revoked-issuers.ts";
export { mapRootKind, precedesLoss } from "./root-statement.ts";
export { type BucketStore, createStateMap, type MapReader, type MapSnapshot, type StateMap } from "./state-map.ts";
export {
  encodeStatusProof,
  keysOfEntry,
  keysOfRecord,
  parseStatusProof,
  type RecordName,
  type StatusProof,
} from "./status-proof.ts";
