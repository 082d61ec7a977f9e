/**
 * The vault stores content outside the log, encrypted, and bound to the log by its hash. Every action on an object is a
 * custody event that is in the log before the action is carried out; the object's state in the catalogue follows from
 * those events.
 */

import type { CustodyAct, Statement } from "@attestry/core";
import type { ObjectLabel } from "@attestry/core/client";
import type { EarlierIssuer, EventKind, Permission, Principal } from "@attestry/notary/internal/access";
import type { FoundEntry } from "@attestry/notary/internal/log";
import type { ObjectFacts, ObjectQuery, UploadContent } from "./catalogue/catalogue.ts";
import type { CustodyRecord } from "./custody-record.ts";
import type { AttributedRecord } from "./event-cases.ts";
import type { KeyRotation } from "./key-rotation.ts";
import type { LabelStore } from "./object-labels.ts";
import type { Requester } from "./papers/paper-owner.ts";
import type { VaultPapers } from "./papers/vault-papers.ts";
import type { RecordClasses, Retention } from "./retention.ts";
import type { CaseOrder, ListedCase, VaultCase } from "./vault-case.ts";

export interface NewPaper {
  /** A message (RFC 5322). It must not change until the paper is stored. */
  readonly message: Uint8Array;
  /** The file name in its label. */
  readonly name: string;
  /** Of the notary's statement, with one of the `paperContentTypes`. */
  readonly claims: EventKind;
  /** The entry of that statement, if an earlier attempt has registered it. */
  readonly entryIndex?: number | undefined;
  readonly actor: Actor;
}

/** Who acts and why, for the custody event: 1 to 512 characters each, without control characters. */
export interface Actor {
  readonly who: string;
  readonly purpose: string;
  /** The id of the case for which they act, if that is known. */
  readonly caseId?: string | undefined;
  /** Names a request that its client may repeat. The event's salt then shows the notary that the request is recorded. */
  readonly requestId?: string | undefined;
}

/** The description of an object. `state` "erased": content and key are deleted, the rest remains. */
export interface VaultObject extends ObjectFacts {
  /** In the answer to an erasure: the key is destroyed, but the storage keeps the ciphertext until its own policy ends. */
  readonly keptByStorage?: true;
}

export interface BeginUploadOptions {
  readonly who: string;
  /** One of the vault's record classes. Default: the class of the version that the file replaces, or "general". */
  readonly recordClass?: string | undefined;
  /** Media type. */
  readonly contentType?: string | undefined;
  /** Length of the content, if known. */
  readonly size?: number | undefined;
  /** Metadata for the caller, returned with the upload; never in the log. */
  readonly metadata?: string | undefined;
}

/** A signed statement, or the index of a registered one. `recordClass` overrides that of the upload. */
export type StatementRef = Uint8Array | { readonly entryIndex: number; readonly recordClass?: string | undefined };

/** A file that is whole in memory, and whose statement is in the log. */
export interface SmallFile extends Pick<BeginUploadOptions, "recordClass" | "contentType"> {
  readonly content: Uint8Array;
  readonly file: NonNullable<ObjectLabel["file"]>;
  readonly entryIndex: number;
  readonly actor: Actor;
}

/** The state of an upload. Its `id` becomes the object's. */
export interface Upload {
  readonly id: string;
  /** The offset of the next byte. All bytes before it are stored durably. */
  readonly offset: number;
  readonly size: number | undefined;
  /** Undefined if the uploader named none. */
  readonly recordClass: string | undefined;
  readonly contentType: string | undefined;
  readonly metadata: string;
  readonly who: string;
  /** Milliseconds of Unix time. */
  readonly createdAt: number;
  /** When the upload may be removed if there is no further activity; milliseconds of Unix time. */
  readonly expiresAt: number;
  /** Known once the upload is complete; then only its statement is missing. */
  readonly content: UploadContent | undefined;
}

/** Disposing of it cancels the upload, unless it has become an object. */
export type TemporaryUpload = Pick<Upload, "id"> & AsyncDisposable;

export type CompleteUpload = Upload & { readonly content: UploadContent };

/** A part of the content, or all of it. */
export interface ContentStream {
  readonly object: VaultObject;
  readonly start: number;
  /** The end of the range, exclusive. */
  readonly end: number;
  /** The bytes from `start` to `end`. Rejects with FATAL_CORRUPT at the first damaged segment. */
  readonly content: AsyncIterable<Uint8Array>;
}

export interface VaultQuery
  extends Omit<
    ObjectQuery,
    "timeWindow" | "subjectEnding" | "labelPartPrefix" | "holdOrderPrefix" | "retentionEndedBy"
  > {
  /**
   * A day such as 2026-12-18. It is compared with the time in a recording's name and with its file's date, or, if the
   * object has neither, with the time when it was stored.
   */
  readonly day?: string | undefined;
  /** The first and the last of a range of such days. */
  readonly from?: string | undefined;
  readonly to?: string | undefined;
  /** The IANA name of the time zone that the days are in. Default: UTC. */
  readonly timeZone?: string | undefined;
  /** Erased objects are listed only with `state`. */
  readonly case?: string | undefined;
  /** Only objects in one of the cases with these normalized numbers. */
  readonly permittedCases?: readonly string[] | undefined;
  /** Leaves out the papers that their registers hide from this requester. */
  readonly requester?: Requester | undefined;
  /** Words of the subject, file name, title, officer or notes. */
  readonly text?: string | undefined;
  readonly officer?: string | undefined;
  /** `due`: its retention is over, and nothing keeps it. */
  readonly disposal?: "due" | "approved" | undefined;
  /** Leaves out the proofs and sidecars of recordings. */
  readonly withoutParts?: boolean | undefined;
}

export type { VaultCase };

/** A recording with its proof and sidecars, or a document. Its holds, retention and cases are those of all its parts. */
export interface Exhibit {
  readonly object: VaultObject;
  /** Those that are not erased; of an erased exhibit, all. */
  readonly parts: readonly (VaultObject & { readonly role: "proof" | "sidecar" })[];
  readonly cases: readonly VaultCase[];
  /** Those of the object's holds that are only on one of its cases. */
  readonly caseHolds: readonly string[];
  /** The id of the exhibit that this one is a redacted copy of. */
  readonly sourceId: string | undefined;
  /** The ids of its redacted copies, newest first. Each is an exhibit of its own. */
  readonly redactedCopyIds: readonly string[];
  /** If its disposal is approved: when it will be erased, in whole seconds of Unix time. */
  readonly disposalAt: number | undefined;
}

export interface RemainingCopy extends VaultObject {
  /** It has the same content, or is a redacted copy, or the original of one. */
  readonly relation: "same" | "redacted" | "original";
}

export interface RemainingCopies {
  readonly copies: readonly RemainingCopy[];
  /** False if damaged data may hide further copies. */
  readonly isComplete: boolean;
}

/** Every change is safe to repeat. */
export interface CaseActions {
  /** Reads the cases one by one, by default newest first. It leaves out those that do not match the log. */
  iterateCases(order?: CaseOrder): AsyncIterable<ListedCase>;
  /** @throws UNAVAILABLE_MISMATCH, also if a case whose number is lost may be this one */
  findCase(number: string): Promise<VaultCase | undefined>;
  /** Makes the case unless it exists, and closes or reopens it if `isOpen` is given. */
  setCase(number: string, isOpen: boolean | undefined, actor: Actor): Promise<VaultCase>;
  /** Files an exhibit in a case, which is made unless it exists. */
  addCase(ref: string, number: string, actor: Actor): Promise<void>;
  /** The exhibit keeps the case's holds, as holds of its own. */
  removeCase(ref: string, number: string, actor: Actor): Promise<void>;
  /** Places a legal hold on a case, and so on every exhibit that is in it, now or later. @throws NOT_FOUND */
  holdCase(number: string, order: string, actor: Actor): Promise<VaultCase>;
  /** The exhibits' own holds remain. @throws NOT_FOUND if the case never had that hold */
  releaseCase(number: string, order: string, actor: Actor): Promise<VaultCase>;
  /** The orders that hold exhibits of the case, but not the case. It reads every exhibit. */
  listPartialHolds(caseFile: VaultCase): Promise<string[]>;
  /**
   * Makes an object a redacted copy of an exhibit, in that exhibit's present cases and record class. An upload is filed
   * by its `commitUpload` or, after a crash, by the next `sweep`.
   */
  fileWithSource(id: string, sourceRef: string, actor: Actor): Promise<void>;
  /** Runs the task while this notary can neither erase nor change the object's exhibit. @throws POLICY_ERASED */
  whileUnerased(ref: string, actor: Actor, task: () => Promise<void>): Promise<void>;
}

export interface DisposalActions {
  /** Safe to repeat. @throws POLICY_RETAINED as `erase` */
  approveDisposal(ref: string, actor: Actor): Promise<VaultObject>;
  stopDisposal(ref: string, actor: Actor): Promise<VaultObject>;
  /** Erases the exhibits whose approval has stood for seven days by a confirmed clock, and returns their number. */
  disposeApproved(): Promise<number>;
}

export interface VaultObjectPage {
  readonly objects: readonly VaultObject[];
  /** The value to pass as `beforeStoredIndex` to get the next page; undefined if this page is the last. */
  readonly next: number | undefined;
}

/** An event that is in the log, and whose effect failed. */
export interface UnfinishedEvent {
  /** The object's. */
  readonly id: string;
  readonly error: unknown;
}

export interface SweepSummary {
  /** Number of removed, abandoned uploads. */
  readonly uploads: number;
  /**
   * Number of storage ids whose segments were removed, since they belonged to no upload or object, or to an erased
   * object.
   */
  readonly orphans: number;
}

/**
 * `ref` names an object by its id (26 characters) or by the SHA-256 of its content (64 hexadecimal digits): if several
 * have the same content, the latest that was stored and not erased. Methods that change an object refuse a hash that
 * several objects have: CONFLICT_EXISTS, with `data.ids`.
 *
 * Errors of every method: NOT_FOUND, MALFORMED_REQUEST, POLICY_ERASED, UNAVAILABLE_STORAGE, UNAVAILABLE_KEYS,
 * UNAVAILABLE_MISMATCH, FATAL_CORRUPT. Methods that record an event also throw the log's PUSHBACK and UNAVAILABLE_*. No
 * error contains content or a key.
 */
export interface Vault extends LabelStore, CaseActions, DisposalActions {
  /** Upgrades the stored data to the current format; undefined if none needed that when the vault was opened. */
  readonly upgrade: (() => Promise<void>) | undefined;
  readonly papers: VaultPapers;
  recordClasses(): RecordClasses;
  /**
   * Adds a record class, or changes its retention. A longer one also applies to the objects that are already there, and
   * none is kept for less time than it was stored or reclassified with. Durable when it resolves.
   * @throws USAGE, USAGE_FILE, UNAVAILABLE_STORAGE
   */
  setRecordClass(name: string, retention: Retention): Promise<void>;
  /** The class of what the principal stores: a device's own, if an administrator gave it one; otherwise the wanted one. */
  chooseRecordClass(principal: Pick<Principal, "name" | "roles">, requestedClass?: string): Promise<string | undefined>;
  /**
   * The class of the entry's stored file, or else of the newest earlier version that was stored.
   * @throws MALFORMED_REQUEST if that class no longer exists
   */
  findVersionClass(entry: FoundEntry): Promise<string | undefined>;
  /** The key whose statements register custody events: the notary's own. */
  readonly custodyIssuer: string;
  /** The notary's earlier keys, each with the entry in which a later one replaced it. */
  readonly earlierIssuers?: readonly EarlierIssuer[] | undefined;

  /** @throws POLICY_TOO_LARGE; UNAVAILABLE_STORAGE if the disk has no room for that size */
  beginUpload(options: BeginUploadOptions): Promise<Upload>;

  /** Begins an upload whose id no client learns. If this process dies, it is soon removed. @throws as `beginUpload` */
  beginTemporaryUpload(options: Omit<BeginUploadOptions, "metadata">): Promise<TemporaryUpload>;

  /** Who started an upload. @throws NOT_FOUND, also when the upload has become an object */
  readUploader(uploadId: string): Promise<string>;

  /** The state of an upload. @throws NOT_FOUND, also when it has become an object */
  readUpload(uploadId: string): Promise<Upload>;

  /**
   * Adds content at an offset, hashed, encrypted and stored as it arrives. When it rejects because the connection broke
   * or the storage refused, what was stored by then counts: `readUpload` has the offset to resume at. A full disk
   * cancels the upload instead. The upload is complete when the declared size is reached.
   * @param isLast whether the content ends with this part, if no size was declared
   * @throws CONFLICT_UPLOAD (`data.offset` is the upload's offset), CONFLICT_LOCKED when another client is writing it,
   *   POLICY_TOO_LARGE beyond the declared size
   */
  appendToUpload(
    uploadId: string,
    offset: number,
    content: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
    options?: { readonly isLast?: boolean },
  ): Promise<Upload>;

  /**
   * Completes the content at its current length. Safe to repeat.
   * @throws CONFLICT_UPLOAD when it is shorter than its declared size
   */
  completeUpload(uploadId: string): Promise<CompleteUpload>;

  /** Cancels an upload. No error if it does not exist. */
  cancelUpload(uploadId: string): Promise<void>;

  /**
   * Binds a complete upload to a signed statement about the same content, and makes it visible: registers the
   * statement, then the custody event. Repeated, it returns the same object. If the upload repeats an earlier one, it is
   * removed, and the earlier object is returned, which has another id.
   * @throws VERIFY_DIGEST when the statement is about other content, CONFLICT_UPLOAD when the upload is not complete,
   *   NOT_FOUND when the object's content is lost, and the errors of `Notary.register` for refused statements
   */
  commitUpload(uploadId: string, statement: StatementRef, actor: Actor): Promise<VaultObject>;

  /** Uploads, labels and commits a file in one call. Calls that overlap share their writes. @throws as those steps */
  storeFile(file: SmallFile): Promise<VaultObject>;

  /**
   * Registers and stores a register's paper in one call, and returns its object's id. Calls that overlap share their
   * writes. After an error the paper may still become an object, so look for it before trying again.
   * @throws VERIFY_DIGEST when the given entry is about other content, and the errors of `NotaryIssuer.register`
   */
  storePaper(paper: NewPaper): Promise<string>;

  /**
   * Reads content; only the requested segments are decrypted. Recorded once per user, object and purpose in 15 minutes.
   * @param range `end` is exclusive; default: the end of the content
   */
  read(
    ref: string,
    actor: Actor,
    range?: { readonly start: number; readonly end?: number | undefined },
  ): Promise<ContentStream>;
  /** Reads all content for use outside the agency; recorded each time. */
  export(ref: string, actor: Actor): Promise<ContentStream>;
  /**
   * Records that the object leaves the agency in a package, or a later step of its disclosure. Repeating a step has no
   * effect, at whichever notary. Nor has repeating `exported` with the same `requestId`, for `repeatedRequestSeconds`.
   */
  logDisclosure(
    id: string,
    actor: Actor,
    act: Extract<CustodyAct, { action: "exported" } | { recipient: string }>,
  ): Promise<void>;
  /** Reads the bytes from `start` to before `end` without a record. Only for a package, which `logDisclosure` records. */
  readWithoutLogging(id: string, start: number, end: number): AsyncIterable<Uint8Array>;
  /** Whether a read has found the content damaged, since the last repair or clean audit. */
  isDamaged(id: string): boolean;

  /** Places a legal hold on the object's whole exhibit, with an order's name; safe to repeat. */
  hold(ref: string, order: string, actor: Actor): Promise<VaultObject>;
  /**
   * Removes the hold of that order; others remain.
   * @throws NOT_FOUND when the object has no hold of that order, POLICY_RETAINED when only its case has one
   */
  release(ref: string, order: string, actor: Actor): Promise<VaultObject>;
  /**
   * Destroys the content permanently: the wrapped data key is overwritten and the segments are removed. Safe to repeat.
   * A recording's parts go with it.
   * @throws POLICY_RETAINED when its exhibit or a redacted copy of it has a legal hold or an open case, or is retained;
   *   also for a register's paper
   */
  erase(ref: string, order: string, actor: Actor): Promise<VaultObject>;
  /**
   * As `erase`, for a paper whose register has decided on it. Its redacted copies are erased too.
   * @param logForRecord called first, once nothing is found to keep the paper
   */
  erasePaper(ref: string, order: string, actor: Actor, logForRecord?: () => Promise<void>): Promise<VaultObject>;
  /** @throws POLICY_RETAINED if anything keeps the paper, or one of its redacted copies */
  checkPaperErasable(id: string): Promise<void>;
  /** Tries to complete the erasures that are in the log, and returns those that still fail, and the disposals that keep failing. */
  finishErasures(): Promise<UnfinishedEvent[]>;
  /** Calls the listener with the id of each object that this notary erases. It must not reject. */
  onErased(listener: (id: string) => Promise<void>): void;
  /**
   * Gives the object a record class, and records that class's present retention in a custody event.
   * @throws POLICY_RETAINED when that would shorten its retention
   */
  reclassify(ref: string, recordClass: string, actor: Actor): Promise<VaultObject>;

  readObject(ref: string): Promise<VaultObject>;
  /**
   * The objects that were stored with this issuer's entries of that content and subject, newest first, also the erased
   * ones. None can be missing.
   */
  listStoredFor(file: Pick<Statement, "digest" | "issuer" | "subject">): Promise<VaultObject[]>;
  /** The exhibit that the object is, or is a part of. */
  readExhibit(ref: string): Promise<Exhibit>;
  /** As `readExhibit`, without the files that the upgrade has yet to separate from it. */
  readExhibitToDisclose(ref: string): Promise<Exhibit>;
  /** The stored copies that the object's erasure leaves, or has left. */
  findCopies(id: string): Promise<RemainingCopies>;
  /** Whether a redacted copy was made of this content, from whichever object and in whichever case. */
  hasRedactedCopy(object: VaultObject): Promise<boolean>;
  /** All exhibits of a case, newest first, also the erased ones. None can be missing. */
  listCaseExhibits(number: string): Promise<Exhibit[]>;
  /**
   * The object, if the principal has that permission everywhere or in one of its exhibit's cases. For a paper,
   * its register must allow it too.
   * @param isKeeping as for `VaultPapers.allows`
   * @throws NOT_FOUND, as for an unknown object, if they may not even read it; otherwise POLICY_FORBIDDEN
   */
  authorize(principal: Requester, permission: Permission, ref: string, isKeeping?: boolean): Promise<VaultObject>;
  /** Returns `ref`, or an id in place of a hash that also names a hidden paper. @throws NOT_FOUND, CONFLICT_EXISTS */
  skipHiddenPapers(requester: Requester, permission: Permission, ref: string, isKeeping?: boolean): Promise<string>;
  find(query: VaultQuery): Promise<VaultObjectPage>;
  /**
   * A page of all objects that were stored before that entry of the log, newest first. `unreadableCount` counts those
   * that the page lacks, because their rows are damaged or gone.
   */
  listAll(beforeIndex: number): Promise<VaultObjectPage & { readonly unreadableCount: number }>;
  /** The events by which a case was made, held, closed and reopened. @param id the case's */
  readCaseEvents(id: string): Promise<CustodyRecord[]>;
  /** How many objects are erased, according to the rows. */
  countErased(): Promise<number>;
  /** All custody events of the objects that have the id or hash, in the order of the log. */
  readCustodyEvents(ref: string): Promise<CustodyRecord[]>;
  /** The same, each with the cases that it may belong to. */
  readCustodyByCase(ref: string): Promise<AttributedRecord[]>;

  /** Completes the events that a crash or a full disk interrupted, and applies their effects. */
  recover(): Promise<void>;
  /** As `recover`, for the events that are in the log. It is cheap, and safe at any time. */
  finishLoggedEvents(): Promise<void>;
  /**
   * Completes what a crash interrupted, and removes abandoned uploads and unused segments, such as those of an object
   * whose key was destroyed just before a crash. Also runs `dispose`. To be run after each start, and daily.
   */
  sweep(): Promise<SweepSummary>;
  /** The part of `sweep` that removes the temporary uploads of dead processes. It is cheap. Returns their number. */
  sweepTemporaryUploads(): Promise<number>;
  /**
   * Re-wraps every data key with the newest key-encryption key; does not change content. May be interrupted and started
   * again.
   * @returns how many keys were re-wrapped
   * @throws FATAL_CORRUPT at the end, when some cannot be unwrapped; the others are re-wrapped by then
   */
  rewrap(onProgress?: (done: number, total: number) => void, signal?: AbortSignal): Promise<number>;
  /**
   * Creates a new key-encryption key, unless a rotation is unfinished, and re-wraps all data keys in the background, as
   * `rewrap` does. With `forget`, keys that are no longer needed are deleted at its end. Other notaries of the
   * database store nothing until they have the new keyring.
   */
  readonly rotateKeys: KeyRotation["rotate"];
  readonly readKeyState: KeyRotation["readKeyState"];
  /** Closes the catalogue and the object store, and wipes the memory. Running operations reject. */
  close(): Promise<void>;
}
