/** The `BackupStore` port: files by name, in a folder, on S3 or in Blob Storage. The store need not be trusted. */
import type { BucketOptions } from "@attestry/platform/internal/s3-bucket";

/** Names have parts separated by "/". Errors of every call: UNAVAILABLE_STORAGE. */
export interface BackupStore {
  /** True if a file that can be read is durable, as in an object store. In a folder it may only be in the cache. */
  readonly isDurableWhenRead?: boolean;
  /** True if a checksum guards each write, and the storage itself guards against decay. Nothing is read back then. */
  readonly hasChecksums?: boolean;
  /** Writes or replaces a file atomically. Durable when it resolves. */
  put(name: string, bytes: Uint8Array): Promise<void>;
  /** Undefined when there is no such file. */
  get(name: string): Promise<Uint8Array | undefined>;
  /** The full names of all files below a folder, in any order. */
  list(folder: string): Promise<string[]>;
  /** Safe to repeat. @throws POLICY_RETAINED while a policy of the storage itself forbids it */
  remove(name: string): Promise<void>;
  /** Undefined if the storage has no locks that end; `no-period` if new files get none; `fixed` if none can be extended. */
  readLocks?(): Promise<StoreLocks | "no-period" | "fixed" | undefined>;
}

/** The locks of a storage that keeps each new file for a time. Times are milliseconds, by the storage's clock. */
export interface StoreLocks {
  readonly nowMs: number;
  /** For how long a new file is locked. */
  readonly periodMs: number;
  /**
   * If the file's lock ends before `dueMs`, extends it to one period from `nowMs`.
   * @returns when the lock ends; undefined if there is no such file
   */
  extend(name: string, dueMs: number): Promise<number | undefined>;
}

/** The members that `vault.json` has for a bucket. Each takes precedence over its variable. */
export type BucketSettings = Pick<BucketOptions, "endpoint" | "region" | "credentialsFile" | "encryption" | "kmsKey">;

/** The credentials and settings for a store that is not a folder. */
export interface StoreCredentials {
  /** For Blob Storage. Default: Entra ID. */
  readonly connectionString?: string | undefined;
  readonly bucket?: BucketSettings | undefined;
  /** For S3: the variables that name its endpoint, region and credentials. Default: those of the process. */
  readonly env?: Readonly<Record<string, string | undefined>> | undefined;
}

/** A container of Blob Storage, and a folder in it. Without a connection string, Entra ID is used. */
export interface BlobLocation {
  readonly url: string;
  readonly connectionString?: string | undefined;
}
