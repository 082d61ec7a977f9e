/** Replacement of a log's keys. */

export { followKeys, namesKeys, withEnd } from "./follow-keys.ts";
export {
  checkKeyChanges,
  isSameKeySet,
  type KeyChange,
  type KeySet,
  keyChangeKind,
  maxKeyChanges,
  signKeyChange,
} from "./key-change.ts";
export {
  generationsOf,
  type KeyHistory,
  keyHistoryOf,
  keysFingerprint,
  readKeyHistory,
  trustFileLogs,
} from "./key-history.ts";
