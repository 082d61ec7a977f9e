/**
 * The port to what a notary keeps of its registers. Steps and rule files in it are in the log; what is on its way there is pending. A
 * record is what its steps come to, kept so that nobody has to replay them to look at it.
 */
import type { Hash, Party, RecordState, WrittenApproval } from "@attestry/core/register";
import type { NewsStore } from "./news-store.ts";
import type { Secret, SecretStore } from "./secret-store.ts";

export type { Secret };

/** A record as it is kept. */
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

/** Something on its way into the log, with the signed statement that takes it there. */
export interface NewPending {
  /** `outdated`: that an extract no longer says what holds. */
  readonly kind: "rules" | "step" | "outdated" | "erasure";
  readonly register: string;
  /** The step's number; of an outdated extract, its entry in the log; of an erasure 0. */
  readonly number: number;
  readonly statement: Uint8Array;
  /** The rule file, the registered step, or the erasure; nothing of an extract. */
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
  /** As `encodeStep` gives it. */
  readonly step: Uint8Array;
  readonly approvals: readonly KeptApproval[];
  /** `received`: nobody who must approve has signed, so it holds up nothing. */
  readonly state: "received" | "waiting" | "registered" | "refused";
  /** Why it waits or was refused. */
  readonly reason: string;
}

export type KeptApproval = WrittenApproval;

/** Somebody objects to an application: it waits until they take that back, or a registrar sets it aside. */
export interface Objection {
  readonly register: string;
  readonly application: number;
  readonly party: Party;
  readonly reason: string;
  /** Seconds of Unix time. */
  readonly time: number;
  /** Over the `answerHash` of the objection. */
  readonly signed: KeptApproval;
  /** What ended it; undefined while it stands. */
  readonly settled: string | undefined;
}

export interface ObjectionStore {
  /** Adds it, or replaces what that party said before. */
  putObjection(objection: Objection): Promise<void>;
  /** Of a whole register: those that stand. */
  listOpenObjections(register: string): Promise<Objection[]>;
  /** To one application, the earliest first. */
  listObjections(register: string, application: number): Promise<Objection[]>;
}

/** A court's order about records of a register. */
export interface KeptOrder {
  readonly register: string;
  readonly number: string;
  /** As `encodeOrder` gives it. */
  readonly body: Uint8Array;
  readonly approvals: readonly KeptApproval[];
  /** When it came in: seconds of Unix time. */
  readonly time: number;
  /** Why it is no longer in force; undefined while it is. */
  readonly ended: string | undefined;
  /** Numbers of those that the notary made by it. */
  readonly applications: readonly number[];
}

export interface OrderStore {
  /** Adds it, or replaces what was kept of it. @param records that it names */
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
  /** Adds it, or replaces what was kept of it. */
  putProposal(proposal: Proposal): Promise<void>;
  /** The earliest first. */
  listProposals(register: string): Promise<Proposal[]>;
  dropProposals(register: string): Promise<void>;
}

/** Which records have a place or a holder's name, by the digests of these (`soughtFieldsOf`). */
export interface PlaceStore {
  /** Also records that said so once. */
  findPlaces(register: string, digests: readonly Uint8Array[]): Promise<string[]>;
}

/** Which records look like one another. */
export interface LikenessStore {
  /** Records that have two values or more in common with this one, as it is or as the application would have it; three at most. */
  findAlike(register: string, record: string, application: number): Promise<string[]>;
}

/** What is kept beside the records and applications. */
export interface CaseworkStore
  extends ObjectionStore,
    OrderStore,
    ProposalStore,
    NewsStore,
    PlaceStore,
    LikenessStore {}

/** An extract that was handed out. */
export interface Extract {
  readonly entry: number;
  readonly leafHash: Uint8Array;
  readonly register: string;
  readonly record: string;
  readonly version: number;
}

/** What a record is found by: its holders (`party:ID`) and its parcels (`parcel:NUMBER`). */
export function keysOf({ holders, parcels }: RecordState): string[] {
  return [...holders.map(({ party }) => `party:${party}`), ...parcels.map((parcel) => `parcel:${parcel.number}`)];
}

/**
 * What is written can be read at once, and is kept for good when `durably` resolves. Several notaries may share it: then each changes records
 * and applications only within `inTurn`. All throw UNAVAILABLE_STORAGE, FATAL_CORRUPT.
 */
export interface RegisterStore extends CaseworkStore, SecretStore {
  /** Where it is, for messages: "registers.db". */
  readonly location: string;
  /** Whether other notaries may use it too. */
  readonly isShared: boolean;
  /** Resolves once all that was written meanwhile is synced: writes that come together are synced together. */
  durably<T>(act: () => Promise<T>): Promise<T>;
  /**
   * Runs a change while no other notary makes one; several of this one may run at the same time.
   * @param catchUp runs first when another notary may have written since this one's last turn
   */
  inTurn<T>(change: () => Promise<T>, catchUp: () => Promise<void>): Promise<T>;

  /** The oldest first. @param after only those of later entries in the log */
  listRules(after?: number): Promise<KeptRules[]>;
  /** The highest number that an application of the register has; 0 for none. */
  lastNumber(register: string): Promise<number>;

  /** Keeps what is to go into the log, with the values that hashes in it stand for. */
  addPending(pending: readonly NewPending[], secrets: readonly Secret[]): Promise<readonly Pending[]>;
  listPending(): Promise<Pending[]>;
  /** Replaces the statement that takes it into the log. */
  signAnew(pending: Pending, statement: Uint8Array): Promise<void>;
  /** They are in the log, as those entries: from now on they count, and what is to be erased is gone. */
  settle(pending: readonly Pending[], entries: readonly number[]): Promise<void>;
  /** Forgets what the log does not take. */
  withdraw(pending: readonly Pending[]): Promise<void>;

  readRecord(register: string, record: string): Promise<RecordState | undefined>;
  /** Those that there are, in any order. */
  readRecords(register: string, records: readonly string[]): Promise<RecordState[]>;
  countRecords(register: string): Promise<number>;
  /** The records that any of these parties (`party:ID`) or parcels (`parcel:NUMBER`) is in, in the order of their numbers. */
  findRecords(register: string, keys: readonly string[], limit: number): Promise<string[]>;
  /** Records whose own number or whose parcel's number begins so, the former first. */
  searchRecords(register: string, begins: string, limit: number): Promise<string[]>;
  /** Records as they are kept, in the order of their numbers. */
  scanRecords(register: string, after: string, limit: number): Promise<KeptRecord[]>;
  /** The number of the record that comes so many places after another one; undefined when there are not so many. */
  skipRecords(register: string, after: string, places: number): Promise<string | undefined>;
  /** All that changed a record, in the order of the log: what arrived first may have had to wait. */
  readSteps(register: string, record: string): Promise<KeptStep[]>;
  /** What `readSteps` and `keysOf` give, of many records at once. */
  readHistories(register: string, records: readonly string[]): Promise<ReadonlyMap<string, RecordHistory>>;
  /** Steps, rule files and erasures by their entries in the log. */
  scanEntries(after: number, limit: number): Promise<KeptEntry[]>;
  /** By their entries in the log. */
  scanSteps(after: number, limit: number): Promise<LoggedStep[]>;
  /** The last one that the log took. */
  newestStep(): Promise<LoggedStep | undefined>;
  /** Keeps what steps come to that are there already: instead of what is kept of these records. */
  putDerived(register: string, steps: readonly DerivedStep[]): Promise<void>;
  /** What a record is found by, as it is kept. */
  keysOf(register: string, record: string): Promise<string[]>;

  /** What lawful orders have erased of a record, the earliest first: each as `encodeErasure` gives it, and its entry in the log. */
  listErasures(register: string, record: string): Promise<{ readonly body: Uint8Array; readonly entry: number }[]>;
  /** Leaves nothing of what was erased in a file or beside it; a database does that in its own time. */
  purge(): Promise<void>;

  readApplication(register: string, number: number): Promise<Application | undefined>;
  /**
   * Adds it, or replaces what was kept of it.
   * @param secrets what hashes in its step stand for: kept with it, for good once it is registered, and forgotten when it is refused
   */
  putApplication(application: Application, secrets?: readonly Secret[]): Promise<void>;
  /** The newest first, without those that nobody concerned has signed. */
  listApplications(
    register: string,
    which: {
      readonly record?: string | undefined;
      readonly state?: Application["state"] | undefined;
      readonly before?: number | undefined;
    },
    limit: number,
  ): Promise<Application[]>;
  /** Those that wait, the earliest first: all that touch any of these records, or all of the register. */
  listWaiting(register: string, records?: readonly string[]): Promise<Application[]>;
  /** Forgets what nobody signed, from before that time, with its secrets. It looks once a minute at most. */
  dropReceived(before: number): Promise<void>;

  addExtract(extract: Extract): Promise<void>;
  /** Extracts of which the log does not say yet that the record has changed since: of a record, or of all. */
  listOutdated(of?: { readonly register: string; readonly record: string }): Promise<Extract[]>;
  close(): Promise<void>;
}
