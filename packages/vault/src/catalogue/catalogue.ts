/**
 * The `Catalogue` port: the metadata of the vault's objects. An object's state (`ObjectFacts`) follows from its custody
 * events only, so the audit can derive it again and report edits. Every driver passes `catalogue.contract.ts`.
 */
import type { Tables } from "@attestry/platform/internal/db";
import type { CatalogueTables } from "./catalogue-schema.ts";

/** The state of a stored object. All of it follows from the object's custody events. */
export interface ObjectFacts {
  readonly id: string;
  readonly state: "whole" | "erased";
  /** SHA-256 of the content, 32 bytes. Kept when the object is erased. */
  readonly contentHash: Uint8Array;
  /** Bytes of content. */
  readonly size: number;
  readonly segments: number;
  readonly recordClass: string;
  readonly contentType: string | undefined;
  /** The subject (`sub`) of the statement, which the portal calls the record number. */
  readonly subject: string;
  /** Index in the log of the statement that the object was stored with. */
  readonly entryIndex: number;
  /** Index in the log of the first custody event: unique for each object. */
  readonly storedIndex: number;
  /** Whole seconds of Unix time. */
  readonly storedAt: number;
  /** The end of its retention; whole seconds of Unix time. */
  readonly retainUntil: number;
  /** The orders of its legal holds, sorted. */
  readonly holds: readonly string[];
  /** Whole seconds of Unix time; undefined unless the object is erased. */
  readonly erasedAt: number | undefined;
  /** Number of its custody events. */
  readonly events: number;
}

/** The wrapped data key of an object or upload. */
export interface WrappedDataKey {
  readonly id: string;
  /** Empty once the object is erased. */
  readonly wrappedKey: Uint8Array;
  /** The key-encryption key that wrapped it. */
  readonly wrapperId: string;
}

export interface StoredObject extends ObjectFacts, WrappedDataKey {
  /** The header of the object's ciphertext, so that a segment can be decrypted without the first one. Not secret. */
  readonly header: Uint8Array;
  /** The object's id in the store: its own id, unless the upload was copied (`Catalogue.saveCopy`). */
  readonly storageId: string;
}

/** The hash and size of an upload's content, known once it is complete and before its statement is registered. */
export interface UploadContent {
  readonly hash: Uint8Array;
  readonly size: number;
  readonly segments: number;
}

/** The end of an upload's content that does not fill a segment yet, encrypted with its own key. */
export interface UploadTail {
  /** Index of the segment that it starts. */
  readonly index: number;
  readonly ciphertext: Uint8Array;
}

/** The `metadata` of an upload that only the server that began it can continue. It is not a valid header of tus. */
export const temporaryUploadMetadata = "(temporary upload)";

/** An object that is being written. The object will have the same id. */
export interface UploadRow extends WrappedDataKey {
  /** The header of the future object's ciphertext. */
  readonly header: Uint8Array;
  readonly storageId: string;
  /** Undefined if the uploader named none. */
  readonly recordClass: string | undefined;
  readonly contentType: string | undefined;
  readonly declaredSize: number | undefined;
  /** The client's Upload-Metadata header (tus), stored only to be sent back to it. */
  readonly metadata: string;
  /** The user who started the upload. */
  readonly who: string;
  /** Milliseconds of Unix time, like all times of an upload. */
  readonly createdAt: number;
  /** When the upload was last locked, written or touched. */
  readonly touchedAt: number;
  readonly tail: UploadTail | undefined;
  /** Known once the content is complete. */
  readonly content: UploadContent | undefined;
  /** The notary's seal over the row. A row may lack it. */
  readonly seal?: string;
}

/** The right to write an upload, until it expires; it can be renewed. */
export interface UploadLock {
  /** A unique name, in the form of an object's id. */
  readonly holder: string;
  readonly now: number;
  readonly expiresAt: number;
}

export interface LockedUpload extends UploadRow {
  /**
   * The lock's previous holder, if it did not release the lock with all its segments stored. It may equal the current
   * holder.
   */
  readonly previousHolder: string | undefined;
}

/**
 * A custody event and its log entry. `sequence` counts from 0 for each object, without gaps. An event is "pending"
 * until its entry is stored, and "settled" from then on.
 */
export interface CustodyRow {
  readonly objectId: string;
  readonly sequence: number;
  readonly event: Uint8Array;
  /** The event's signed statement while its log entry is not known yet; empty afterwards. */
  readonly statement: Uint8Array;
  /** Undefined until the event is known to be in the log. */
  readonly entryIndex: number | undefined;
}

export type LoggedCustodyRow = CustodyRow & { readonly entryIndex: number };

export interface ObjectQuery {
  readonly contentHash?: Uint8Array | undefined;
  readonly subject?: string | undefined;
  readonly recordClass?: string | undefined;
  readonly state?: ObjectFacts["state"] | undefined;
  /** Leaves out the proofs that are stored beside recordings. */
  readonly withoutProofs?: boolean | undefined;
  /**
   * Finds all objects whose subject names this device, ignoring case, and possibly others. The value may contain
   * letters, digits, dots, dashes and underscores.
   */
  readonly device?: string | undefined;
  /** Finds all objects whose subject ends like this, ignoring case, and possibly others. It has no `%` or `[`. */
  readonly subjectEnding?: string | undefined;
  /** Only objects with a label part whose name has this prefix. The value may contain letters, digits and spaces. */
  readonly labelPartPrefix?: string | undefined;
  /**
   * Only objects that were stored in these seconds of Unix time, or whose subject has a time on one of the `days`
   * (2026-12-18), or whose label has one of these parts.
   */
  readonly timeWindow?: (Record<"from" | "to", number> & Record<"days" | "labelParts", readonly string[]>) | undefined;
  /** Only objects with a hold whose order has this prefix. The value may contain letters and spaces. */
  readonly holdOrderPrefix?: string | undefined;
  /** Only objects that have a retention, which has ended by this second of Unix time. */
  readonly retentionEndedBy?: number | undefined;
  /** Only objects with a smaller `storedIndex`. */
  readonly beforeStoredIndex?: number | undefined;
  readonly limit: number;
}

/**
 * Every write is atomic, and durable when it resolves. Errors of every method: UNAVAILABLE_STORAGE when the storage
 * refuses temporarily, FATAL_CORRUPT when a row is invalid.
 */
export interface Catalogue {
  /** The rows as they are, for the audit and the repair. */
  readonly tables: Tables<CatalogueTables>;

  /** @throws CONFLICT_EXISTS when the id exists */
  addUpload(upload: UploadRow): Promise<void>;
  /** Adds the uploads, each with the parts of its label by their names, in one transaction. */
  addLabelledUploads(
    uploads: readonly { readonly upload: UploadRow; readonly label: Readonly<Record<string, Uint8Array>> }[],
  ): Promise<void>;
  readUpload(id: string): Promise<UploadRow | undefined>;
  /**
   * Takes the lock, or renews it.
   * @throws NOT_FOUND; CONFLICT_LOCKED when another holder has it and it has not expired
   */
  lockUpload(id: string, lock: UploadLock): Promise<LockedUpload>;
  /**
   * Releases the lock; it is no error if the lock was lost. Unless `isFullyStored`, the next holder learns who held the
   * lock, since some encrypted segments may not have been stored.
   */
  unlockUpload(id: string, holder: string, isFullyStored: boolean): Promise<void>;
  /** @throws CONFLICT_LOCKED when the holder has lost the lock, or the upload does not exist any more */
  saveTail(id: string, holder: string, tail: UploadTail | undefined): Promise<void>;
  /** Replaces the content so far by a copy, with its own header and storage id. @throws CONFLICT_LOCKED as `saveTail` */
  saveCopy(id: string, holder: string, copy: Pick<UploadRow, "storageId" | "header" | "tail" | "seal">): Promise<void>;
  /** Marks the content as complete, without a tail. @throws CONFLICT_LOCKED as `saveTail` */
  saveContent(id: string, holder: string, content: UploadContent, seal?: string): Promise<void>;
  removeUpload(id: string): Promise<void>;
  /** Sets `touchedAt`, whoever has the lock. */
  touchUpload(id: string, now: number): Promise<void>;
  /** Ordered by id, after the given one. @param metadata lists only the uploads that have it */
  listUploads(afterId: string | undefined, limit: number, metadata?: string): Promise<UploadRow[]>;

  /** Whether an object or upload is stored under that id, or a lock holder with that name may be copying to it. */
  usesStorageId(storageId: string): Promise<boolean>;
  readObject(id: string): Promise<StoredObject | undefined>;
  /** Ordered by id, after the given one. */
  listObjects(afterId: string | undefined, limit: number): Promise<StoredObject[]>;
  /** Ids of the objects that have a row or an event, in order, after the given one. Reads no other columns. */
  listIds(afterId: string | undefined, limit: number): Promise<string[]>;
  /** The subjects that begin with the stem, sorted. They only suggest where to look. @param stem ends with a dot */
  listSubjects(stem: string): Promise<string[]>;
  /** Newest first. */
  findObjects(query: ObjectQuery): Promise<StoredObject[]>;

  /** Names of the indexes that could not be created. Without them `findObjects` is slow. */
  listMissingIndexes(): Promise<string[]>;

  /**
   * Stores an event that will be registered next.
   * @throws CONFLICT_EXISTS when the object has one with that sequence
   */
  addEvent(event: Omit<CustodyRow, "entryIndex">): Promise<void>;
  /**
   * Stores the first events of several uploads, and gives each upload its seal, in one transaction.
   * @throws NOT_FOUND if an upload is gone
   */
  addFirstEvents(events: readonly (Omit<CustodyRow, "entryIndex"> & { readonly uploadSeal: string })[]): Promise<void>;
  /** Deletes an event that the log refused. A settled event is not deleted. */
  withdrawEvent(objectId: string, sequence: number): Promise<void>;
  /**
   * Records that the event is in the log: stores its entry, and the object's new state. The first event turns the
   * upload into the object, with its key and header; erasure overwrites the wrapped key. Safe to repeat.
   * @param entryIndex null leaves the event pending, since more is to be done
   */
  settleEvent(objectId: string, sequence: number, entryIndex: number | null, nextFacts: ObjectFacts): Promise<void>;
  /** As `settleEvent`, for the first events of several objects, in one transaction. */
  settleFirstEvents(objects: readonly ObjectFacts[]): Promise<void>;
  /** The events of one object, in order. */
  readEvents(objectId: string): Promise<CustodyRow[]>;
  /** Events whose entry is not known yet: the first of each object that has one. */
  listPending(limit: number, objectId?: string): Promise<CustodyRow[]>;
  /** Settled events in the order of the log, after the given index. */
  scanEvents(after: number, limit: number): Promise<LoggedCustodyRow[]>;

  /** Stores an encrypted part of an upload's or object's label. @throws CONFLICT_EXISTS when it has that part */
  addLabel(id: string, part: string, ciphertext: Uint8Array): Promise<void>;
  /** Reads the encrypted parts of a label, ordered by their names. */
  readLabel(id: string, part?: string): Promise<Uint8Array[]>;
  /** The ids that have a label part whose name has this prefix (letters, digits and spaces). @param id only this one */
  findLabels(prefix: string, id?: string): Promise<string[]>;
  /** @param part only the part of that name */
  removeLabel(id: string, part?: string): Promise<void>;

  /** Keys of objects and uploads that are wrapped with another key-encryption key than this one, ordered by id. */
  listKeys(excludedWrapperId: string, afterId: string | undefined, limit: number): Promise<WrappedDataKey[]>;
  countKeys(excludedWrapperId: string): Promise<number>;
  /** The ids of the key-encryption keys that wrap any stored data key. */
  listWrapperIds(): Promise<string[]>;
  /** Replaces a wrapped key if it has not changed. Returns whether it was replaced. */
  replaceKey(previous: WrappedDataKey, wrappedKey: Uint8Array, wrapperId: string): Promise<boolean>;

  /** The storage's own check: one line for each problem. */
  check(): Promise<string[]>;
  /** Closes the catalogue. Later calls reject. */
  close(): Promise<void>;
}
