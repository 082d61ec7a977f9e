/** Proved values, and the map of current state. */

export type { StatedVersion } from "../log/map/fact-versions.ts";
export { type Incomplete, type PossiblyIncomplete, requireComplete } from "../log/map/incomplete.ts";
export { ledgerPart, type Mismatch, type MismatchTracker } from "../log/map/mismatches.ts";
export {
  createNotaryState,
  type Fact,
  type FactStore,
  type NotaryState,
  nextFactVersion,
  type Proved,
  padFacts,
} from "../log/map/notary-state.ts";
export type { EntryRun } from "../log/map/read-proved.ts";
export {
  describeStoredItem,
  itemWordings,
  type StoredItem,
  storedItemKeyOf,
  toAlarmItem,
} from "../log/map/stored-item.ts";
