/** The small files of state in the data folder. */

export { backupLocksFileName, type LockState, readLockState, saveLockState } from "../folder/backup-locks.ts";
export {
  type BackupState,
  backupFailureFileName,
  readBackupState,
  restoreTrialFileName,
  saveBackupFailure,
  saveRestoreTrialResult,
} from "../folder/backup-state.ts";
export { adjustDiskReserve } from "../folder/disk-reserve.ts";
export {
  lastBackupFileName,
  readChangeTimes,
  readLastBackupTime,
  saveBackupTime,
  writeLastBackupTime,
} from "../folder/last-backup.ts";
export { readReopeningTime, reopeningFileName, saveReopening } from "../folder/last-reopening.ts";
export { networkShareOf, warnOfNetworkShare } from "../folder/network-share.ts";
export {
  checkRestoreFinished,
  markAsRestored,
  pendingSuccessorFileName,
  readRestoredEntryCount,
  readRetirementReason,
  restoredRetirementPrefix,
  restoringFolderName,
  retiredFileName,
  retireFolder,
} from "../folder/restore-markers.ts";
export { checkRoom, hasRoom, roomCheckIntervalBytes } from "../folder/spare-room.ts";
export {
  type LaterErasure,
  readUnconfirmedRestores,
  saveUnconfirmedRestores,
  type UnconfirmedRestore,
} from "../folder/unconfirmed-restores.ts";
export {
  describeIsolation,
  type IsolatedCopy,
  nextTerm,
  type RestoreSource,
  readWriterState,
  saveWriterState,
  type WriterState,
  writerStateFileName,
} from "../folder/writer-state.ts";
export {
  addressLockFileName,
  addressNoteFileName,
  isRehearsalFolder,
  type NotaryAddress,
  writeAddressNote,
} from "../own-notary/address-note.ts";
