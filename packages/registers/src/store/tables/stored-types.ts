/** The types that the store of registers takes and returns. */

import {
  type Hash,
  parcelsIn,
  partiesIn,
  type RecordState,
  type RegisterParty,
  type Step,
  type WrittenApproval,
} from "@attestry/core/register";
import type { StoredStep } from "../../model/history-step.ts";
import type { FollowersNote } from "../../model/register-kind.ts";

/** A stored record. */
export interface StoredRecord {
  readonly record: string;
  /** A `RecordState` as JSON. */
  readonly state: string;
}

/** A step, a rule file or an erasure. */
export interface StoredEntry {
  readonly entry: number;
  readonly bytes: Uint8Array;
}

export interface LoggedStep extends StoredStep {
  readonly register: string;
}

export interface StoredApplication {
  readonly register: string;
  readonly number: number;
  readonly record: string;
  /** When the application arrived: seconds of Unix time. */
  readonly time: number;
  /** From `encodeStep`. */
  readonly step: Uint8Array;
  readonly approvals: readonly StoredApproval[];
  /** The states are explained in `state/application-state.ts`. */
  readonly state: "received" | "waiting" | "submitted" | "registered" | "refused";
  /** Why the application waits or was refused, for people. */
  readonly reason: string;
  /** The reason as a code, for programs. */
  readonly reasonCode: string;
  /** The hashes in the step whose values came with the application. */
  readonly supplied: readonly Hash[];
  /** Oldest first; undefined, never empty, if there are none. */
  readonly notes?: readonly ApplicationNote[] | undefined;
  /** When the application first had priority, in seconds of Unix time. */
  readonly signedAt?: number | undefined;
  /** When it was decided, in seconds of Unix time. */
  readonly decidedAt?: number | undefined;
}

/** A document or request that was added to an application after it was lodged. `time` is in seconds of Unix time. */
export type ApplicationNote =
  /** An examiner's request for more documents. */
  | { readonly kind: "request"; readonly text: string; readonly time: number }
  /** The pseudo record numbers under which somebody follows a name in the step (`alerts/name-alerts.ts`). */
  | { readonly kind: "names"; readonly followed: readonly string[]; readonly time: number }
  | FollowersNote
  /** An official's answer to a question about the dates (`applications/questions.ts`). */
  | {
      readonly kind: "answer";
      readonly question: string;
      readonly text: string;
      readonly party: RegisterParty;
      readonly time: number;
    }
  | DocumentNote
  | OvertakenNote;

/** Another change came first, so the application's approvals no longer count (`applications/overtaken.ts`). */
export interface OvertakenNote {
  readonly kind: "overtaken";
  /** What has changed. */
  readonly cause: "record" | "rules";
  /** The version of the record that the approvals were given for. */
  readonly version: number;
  /** Who gave them. */
  readonly signers: readonly RegisterParty[];
  readonly time: number;
}

export interface DocumentNote {
  readonly kind: "document";
  readonly hash: Hash;
  readonly size: number;
  /** The id of the vault's object that contains the document. */
  readonly object: string;
  /** Who may read the document besides the examiners. */
  readonly by: readonly RegisterParty[];
  readonly time: number;
}

export type StoredApproval = WrittenApproval;

/**
 * An objection to an application. The application waits until the objection is withdrawn or a registrar dismisses it.
 */
export interface Objection {
  readonly register: string;
  readonly application: number;
  readonly party: RegisterParty;
  readonly reason: string;
  /** Seconds of Unix time. */
  readonly time: number;
  /** The objector's signature over the `answerHash` of the objection. */
  readonly signed: StoredApproval;
  /** How the objection ended; undefined while it is open. */
  readonly settled: string | undefined;
}

/** A court's order about records of a register. */
export interface StoredOrder {
  readonly register: string;
  readonly number: string;
  /** From `encodeOrder`. */
  readonly body: Uint8Array;
  readonly approvals: readonly StoredApproval[];
  /** When the order arrived: seconds of Unix time. */
  readonly time: number;
  /** Why the order is no longer in force; undefined while it is. */
  readonly ended: string | undefined;
  /** Numbers of the applications that the notary made under the order. */
  readonly applications: readonly number[];
}

/** The next version of a rule file, which waits for approvals. */
export interface StoredProposal {
  readonly register: string;
  /** The hash that approvers sign: `Rules.draft` of the proposed file. */
  readonly id: Hash;
  readonly text: string;
  readonly approvals: readonly StoredApproval[];
  /** Seconds of Unix time. */
  readonly time: number;
}

/** An issued extract. */
export interface StoredExtract {
  readonly entry: number;
  readonly leafHash: Uint8Array;
  readonly register: string;
  readonly record: string;
  readonly version: number;
}

/** A record's search keys: its holders (`party:ID`) and its parcels (`parcel:NUMBER`). */
export function recordSearchKeysOf({ holders, parcels }: RecordState): string[] {
  return [...holders.map(({ party }) => `party:${party}`), ...parcels.map((parcel) => `parcel:${parcel.number}`)];
}

/** A value that a salted hash stands for, encrypted. */
export interface EncryptedSecret {
  /** The hash, 32 bytes. */
  readonly digest: Uint8Array;
  readonly sealed: Uint8Array;
  /** The value's search key; undefined if the value is not searchable. */
  readonly lookUp: Uint8Array | undefined;
  /** The `ValueOpening.tag` of a party's name that was just encrypted. It has no column: it is inside `ciphertext`. */
  readonly tag?: Uint8Array;
}

export interface KeyReplacement {
  readonly wrappedKey: Uint8Array;
  /** Re-encrypts a stored secret with the new key, and keeps its digest. */
  reencrypt(digest: Uint8Array, ciphertext: Uint8Array): EncryptedSecret;
  /** Further secrets to store, encrypted with the new key. */
  readonly extraSecrets: readonly EncryptedSecret[];
}

/**
 * The event that an examiner has asked for more, or that another change has overtaken the application. The number is a
 * position in the application's notes.
 */
export type NoteEvent = `${"asked" | "overtaken"} ${number}`;

/** An event: an application's change of state, or a note that its parties are told of. */
export interface NewsItem {
  /** Increasing. */
  readonly id: number;
  readonly register: string;
  readonly record: string;
  readonly application: number;
  /** `waiting`: the application was lodged, and one of its parties has signed it. */
  readonly state: "waiting" | "registered" | "refused" | NoteEvent;
  /** Why the application was refused. */
  readonly reason: string;
  /** Seconds of Unix time. */
  readonly time: number;
}

/** A subscription to alerts, by webhook or by mail. */
export interface Subscriber {
  readonly id: string;
  readonly url: string;
  readonly time: number;
}

/** A subscription with the records that it follows. */
export interface Subscription extends Subscriber {
  /**
   * Sorted by record, which is empty for the whole register. `afterNumber` was the register's highest application
   * number when the subscription began to follow that record.
   */
  readonly followed: readonly { readonly record: string; readonly afterNumber: number }[];
}

/** An event that has not been delivered to a subscriber yet. */
export interface Delivery {
  readonly id: number;
  readonly follow: string;
  readonly news: number;
  readonly attempts: number;
  /** Seconds of Unix time. */
  readonly due: number;
}

/** Orders by time, and within a second by a key, so that every database gives one order. */
export function byTime<T extends { readonly time: number }>(keyOf: (item: T) => string): (a: T, b: T) => number {
  return (a, b) => a.time - b.time || (keyOf(a) < keyOf(b) ? -1 : 1);
}

export function parcelsOpenedBy({ change }: Pick<Step, "change">): string[] {
  return parcelsIn(change).map(({ number }) => number);
}

/** A pseudo record number. A subscription follows it to get alerts about applications that name this party. */
export const partyTargetOf = (party: RegisterParty): string => `key:${party}`;

/** The pseudo record numbers of an application's parties and names. */
export function partyTargetsOf({ applicant, change }: Step, notes: readonly ApplicationNote[] = []): string[] {
  const names = notes.flatMap((note) => (note.kind === "names" ? note.followed : []));
  return [...[...new Set([applicant, ...partiesIn(change)])].map(partyTargetOf), ...names];
}

/** The subscriptions in other registers that are told when an instrument's step is registered. */
export function landFollowersOf(
  { notes = [] }: Pick<StoredApplication, "notes">,
  event: string,
): { readonly register: string; readonly id: string }[] {
  if (event !== "registered") return [];
  return notes.flatMap((note) =>
    note.kind === "land-followers" ? note.followers.map((id) => ({ register: note.register, id })) : [],
  );
}

export const byRecord = (a: { record: string }, b: { record: string }): number => (a.record < b.record ? -1 : 1);
