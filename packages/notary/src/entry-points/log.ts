/** Reading and writing the log. */

export { isClockCorrection } from "../log/clock-correction.ts";
export type { MissingHead, SeenHead } from "../log/continuity.ts";
export { type FoundEntry, findAllEntries, findNewestEntry } from "../log/find-entries.ts";
export { checkHeadRanges } from "../log/head-range.ts";
export {
  checkOrigin,
  createHeadSigner,
  createHeadVerifier,
  type HeadVerifier,
  type LogKeys,
  openLogKeys,
  readLogPublicKeys,
} from "../log/head-signer.ts";
export { needsChain } from "../log/issuers/chains.ts";
export { agencyNameError, type Issuers, localUserName } from "../log/issuers/issuers.ts";
export { issuersSchema } from "../log/issuers/issuers-schema.ts";
export {
  discardPreparedKeys,
  finishKeyChange,
  hasKeyChange,
  keyChangesFileName,
  keyFileNames,
  parseKeyChanges,
  preparedPathOf,
} from "../log/key-change-files.ts";
export { hashHeadsFile, readInheritedSize, successionKind } from "../log/log-succession.ts";
export { nextHeadTime } from "../log/log-writer.ts";
export { lookUpKeys } from "../log/look-up-keys.ts";
export { receiptKeysOf } from "../log/notary-keys.ts";
export { isOnlyStored } from "../log/only-stored.ts";
export {
  announcementName,
  archivePathOf,
  firstOriginOf,
  listArchiveNumbers,
  listEarlierOrigins,
  listReplacedOrigins,
} from "../log/predecessor-archives.ts";
export { checkStatement, createKnownKeys } from "../log/signatures/check-statement.ts";
export { highWaterPath, openHighWaterMark, readHighWaterMark, syncHighWaterMark } from "../log/store/high-water.ts";
export { headColumns, toBytes, toHead, toInteger } from "../log/store/log-rows.ts";
export { logSchema } from "../log/store/log-schema.ts";
export type { CurrentHead, Head, LogStore } from "../log/store/log-store.ts";
export { growTree, loadTree } from "../log/tree-edge.ts";
export { confirmClockHint } from "../log/unconfirmed-time.ts";
