/** Replacement of a log's keys. */
export {
  checkKeyChanges,
  isSameKeySet,
  type KeyChange,
  type KeySet,
  keyChangeKind,
  maxKeyChanges,
  signKeyChange,
} from "./change.ts";
export { followKeys, namesKeys, withEnd } from "./follow.ts";
export {
  type Generation,
  generationsOf,
  type KeyHistory,
  keyHistoryOf,
  keysFingerprint,
  readKeyHistory,
  trustFileLogs,
} from "./history.ts";
