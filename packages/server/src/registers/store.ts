/**
 * The storage port for a notary's registers. Its steps and rule files are in the log; those not yet there are pending.
 * A record is the result of its steps, stored so that reading it needs no replay.
 */
import type { Hash, Party, RecordState, WrittenApproval } from "@attestry/core/register";
import type { NewsStore } from "./news-store.ts";
import type { Secret, SecretStore } from "./secret-store.ts";

export type { Secret };

/** A stored record. */
export interface KeptRecord {
  readonly record: string;
  /** A `RecordState` as JSON. */
  readonly state: string;
}

/** A step, a rule file or an erasure. */
export interface KeptEntry {
  readonly entry: number;
  readonly bytes: Uint8Array;
}

/** An item waiting to enter the log, with its signed statement. */
export interface NewPending {
  /** `outdated`: marks an extract as no longer current. */
  readonly kind: "rules" | "step" | "outdated" | "erasure";
  readonly register: string;
  /** The step's number; for an outdated extract, its log entry; for an erasure, 0. */
  readonly number: number;
  readonly statement: Uint8Array;
  /** The rule file, the registered step, or the erasure; empty for an extract. */
  readonly body: Uint8Array;
  /** The records as they are after the step, its own first. */
  readonly after: readonly RecordState[];
}

export interface Pending extends NewPending {
  /** They are settled in this order. */
  readonly place: number;
}

/** A step that is in the log. */
export interface KeptStep {
  /** The number of its application. */
  readonly number: number;
  /** The registered step's bytes. */
  readonly step: Uint8Array;
  readonly entry: number;
}

export interface LoggedStep extends KeptStep {
  readonly register: string;
}

export interface RecordHistory {
  readonly steps: readonly KeptStep[];
  readonly keys: readonly string[];
}

export interface DerivedStep {
  readonly number: number;
  /** The records as they are after the step, its own first. */
  readonly after: readonly RecordState[];
}

export interface KeptRules {
  readonly register: string;
  readonly text: string;
  readonly entry: number;
}

export interface Application {
  readonly register: string;
  readonly number: number;
  readonly record: string;
  /** When it came in: seconds of Unix time. */
  readonly time: number;
  /** From `encodeStep`. */
  readonly step: Uint8Array;
  readonly approvals: readonly KeptApproval[];
  /** `received`: no required approver has signed, so it blocks nothing. */
  readonly state: "received" | "waiting" | "registered" | "refused";
  /** Why it waits or was refused. */
  readonly reason: string;
}

export type KeptApproval = WrittenApproval;

/** An objection to an application, which waits until the objection is withdrawn or a registrar dismisses it. */
export interface Objection {
  readonly register: string;
  readonly application: number;
  readonly party: Party;
  readonly reason: string;
  /** Seconds of Unix time. */
  readonly time: number;
  /** Over the `answerHash` of the objection. */
  readonly signed: KeptApproval;
  /** What ended it; undefined while it is open. */
  readonly settled: string | undefined;
}

export interface ObjectionStore {
  /** Adds it, or replaces that party's earlier objection. */
  putObjection(objection: Objection): Promise<void>;
  /** The open objections of a whole register. */
  listOpenObjections(register: string): Promise<Objection[]>;
  /** The objections to one application, oldest first. */
  listObjections(register: string, application: number): Promise<Objection[]>;
}

/** A court's order about records of a register. */
export interface KeptOrder {
  readonly register: string;
  readonly number: string;
  /** From `encodeOrder`. */
  readonly body: Uint8Array;
  readonly approvals: readonly KeptApproval[];
  /** When it came in: seconds of Unix time. */
  readonly time: number;
  /** Why it is no longer in force; undefined while it is. */
  readonly ended: string | undefined;
  /** Numbers of the applications that the notary made under it. */
  readonly applications: readonly number[];
}

export interface OrderStore {
  /** Inserts or replaces it. @param records the records that it names */
  putOrder(order: KeptOrder, records: readonly string[]): Promise<void>;
  readOrder(register: string, number: string): Promise<KeptOrder | undefined>;
  /** All that name the record. */
  listOrders(register: string, record: string): Promise<KeptOrder[]>;
}

/** The next version of a rule file, which waits for approvals. */
export interface Proposal {
  readonly register: string;
  /** What is signed: the file's `draft`. */
  readonly id: Hash;
  readonly text: string;
  readonly approvals: readonly KeptApproval[];
  /** Seconds of Unix time. */
  readonly time: number;
}

export interface ProposalStore {
  /** Inserts or replaces it. */
  putProposal(proposal: Proposal): Promise<void>;
  /** The earliest first. */
  listProposals(register: string): Promise<Proposal[]>;
  dropProposals(register: string): Promise<void>;
}

/** Finds records by the digest of a place or a holder's name (`soughtFieldsOf`). */
export interface PlaceStore {
  /** Includes records that had the value in the past. */
  findPlaces(register: string, digests: readonly Uint8Array[]): Promise<string[]>;
}

/** Finds possible duplicates among records. */
export interface LikenessStore {
  /** Records that have two values or more in common with this one, as it is or as the application would have it; three at most. */
  findAlike(register: string, record: string, application: number): Promise<string[]>;
}

/** Auxiliary data, besides records and applications. */
export interface CaseworkStore
  extends ObjectionStore,
    OrderStore,
    ProposalStore,
    NewsStore,
    PlaceStore,
    LikenessStore {}

/** An issued extract. */
export interface Extract {
  readonly entry: number;
  readonly leafHash: Uint8Array;
  readonly register: string;
  readonly record: string;
  readonly version: number;
}

/** A record's search keys: its holders (`party:ID`) and its parcels (`parcel:NUMBER`). */
export function keysOf({ holders, parcels }: RecordState): string[] {
  return [...holders.map(({ party }) => `party:${party}`), ...parcels.map((parcel) => `parcel:${parcel.number}`)];
}

/**
 * Writes are readable at once, and durable when `durably` resolves. Several notaries may share it: then each changes
 * records and applications only within `inTurn`. All throw UNAVAILABLE_STORAGE, FATAL_CORRUPT.
 */
export interface RegisterStore extends CaseworkStore, SecretStore {
  /** Where it is, for messages: "registers.db". */
  readonly location: string;
  /** Whether other notaries may use it too. */
  readonly isShared: boolean;
  /** Resolves once all writes so far are synced; concurrent writes share a sync. */
  durably<T>(act: () => Promise<T>): Promise<T>;
  /**
   * Runs a change while no other notary makes one; several of this one may run at the same time.
   * @param catchUp runs first when another notary may have written since this one's last turn
   */
  inTurn<T>(change: () => Promise<T>, catchUp: () => Promise<void>): Promise<T>;

  /** The oldest first. @param after only those of later entries in the log */
  listRules(after?: number): Promise<KeptRules[]>;
  /** The register's highest application number; 0 for none. */
  lastNumber(register: string): Promise<number>;

  /** Stores items as pending, with the values behind their hashes. */
  addPending(pending: readonly NewPending[], secrets: readonly Secret[]): Promise<readonly Pending[]>;
  listPending(): Promise<Pending[]>;
  /** Replaces a pending item's signed statement. */
  signAnew(pending: Pending, statement: Uint8Array): Promise<void>;
  /** Marks them as registered at those log entries: they take effect, and erasures are carried out. */
  settle(pending: readonly Pending[], entries: readonly number[]): Promise<void>;
  /** Discards pending items that the log refuses. */
  withdraw(pending: readonly Pending[]): Promise<void>;

  readRecord(register: string, record: string): Promise<RecordState | undefined>;
  /** The records that exist, in any order. */
  readRecords(register: string, records: readonly string[]): Promise<RecordState[]>;
  countRecords(register: string): Promise<number>;
  /** The records that any of these parties (`party:ID`) or parcels (`parcel:NUMBER`) is in, in the order of their numbers. */
  findRecords(register: string, keys: readonly string[], limit: number): Promise<string[]>;
  /** Records whose number, or whose parcel's number, has this prefix; the former first. */
  searchRecords(register: string, begins: string, limit: number): Promise<string[]>;
  /** Stored records, ordered by number. */
  scanRecords(register: string, after: string, limit: number): Promise<KeptRecord[]>;
  /** The number of the record at this offset after another one; undefined if there are too few. */
  skipRecords(register: string, after: string, count: number): Promise<string | undefined>;
  /** All steps that changed a record, in log order, which may differ from the order of arrival. */
  readSteps(register: string, record: string): Promise<KeptStep[]>;
  /** As `readSteps` and `keysOf`, for many records at once. */
  readHistories(register: string, records: readonly string[]): Promise<ReadonlyMap<string, RecordHistory>>;
  /** Steps, rule files and erasures by their entries in the log. */
  scanEntries(after: number, limit: number): Promise<KeptEntry[]>;
  /** By their entries in the log. */
  scanSteps(after: number, limit: number): Promise<LoggedStep[]>;
  /** The last one in the log. */
  newestStep(): Promise<LoggedStep | undefined>;
  /** Stores the state derived from existing steps, replacing what is stored for these records. */
  putDerived(register: string, steps: readonly DerivedStep[]): Promise<void>;
  /** A record's stored search keys. */
  keysOf(register: string, record: string): Promise<string[]>;

  /** A record's erasures, oldest first: each as from `encodeErasure`, with its log entry. */
  listErasures(register: string, record: string): Promise<{ readonly body: Uint8Array; readonly entry: number }[]>;
  /** Purges erased data from the file and its side files; a database server does that on its own schedule. */
  purge(): Promise<void>;

  readApplication(register: string, number: number): Promise<Application | undefined>;
  /**
   * Inserts or replaces it.
   * @param secrets the values behind its step's hashes: permanent once it is registered, deleted if it is refused
   */
  putApplication(application: Application, secrets?: readonly Secret[]): Promise<void>;
  /** Newest first, without those that no party has signed. */
  listApplications(
    register: string,
    which: {
      readonly record?: string | undefined;
      readonly state?: Application["state"] | undefined;
      readonly before?: number | undefined;
    },
    limit: number,
  ): Promise<Application[]>;
  /** Waiting applications, oldest first: those that touch any of these records, or all of the register. */
  listWaiting(register: string, records?: readonly string[]): Promise<Application[]>;
  /** Deletes unsigned applications from before that time, with their secrets. Runs at most once a minute. */
  dropReceived(before: number): Promise<void>;

  addExtract(extract: Extract): Promise<void>;
  /** Extracts that the log has not yet marked as outdated, of one record or of all. */
  listOutdated(of?: { readonly register: string; readonly record: string }): Promise<Extract[]>;
  close(): Promise<void>;
}
