/** `@attestry/server/backup`: backups, restores and moves of a notary. */
export { type BackupResult, backUp } from "./backup.ts";
export { findNewerBackup, type NewerCopy } from "./newer-copies.ts";
export type { BackupStore, BlobLocation, BucketSettings } from "./repository/backup-store.ts";
export type { BackupLocation } from "./repository/repository.ts";
export type { Snapshot } from "./repository/snapshot.ts";
export { markAsCopied } from "./require-confirmation.ts";
export { type RestoreOptions, type RestoreResult, readSnapshots, restore } from "./restore.ts";
export { tryRestore } from "./trial-restore.ts";
