/** The `BackupStore` port: files by name, in a folder or in Blob Storage. The store need not be trusted. */

/** Names have parts separated by "/". Errors of every call: UNAVAILABLE_STORAGE. */
export interface BackupStore {
  /** Writes or replaces a file atomically. Durable when it resolves. */
  put(name: string, bytes: Uint8Array): Promise<void>;
  /** Undefined when there is no such file. */
  get(name: string): Promise<Uint8Array | undefined>;
  /** The full names of all files below a folder, in any order. */
  list(folder: string): Promise<string[]>;
  /** Safe to repeat. */
  remove(name: string): Promise<void>;
}

/** A container of Blob Storage, and a folder in it. Without a connection string, Entra ID is used. */
export interface BlobLocation {
  readonly url: string;
  readonly connectionString?: string | undefined;
}
