/**
 * The journal of dropped files. A file is recorded before it is read, its statement is recorded before it is sent, and
 * its proof before it is shown. So a tab that is closed in between loses nothing. A page cannot store the files
 * themselves: the user must drop them again.
 */
import type { ErrorCode } from "@attestry/core";
import type { EntrySummary, RegisterOptions } from "@attestry/core/client";
import type { DeviceDatabase } from "./device-database.ts";

/** The settings for a file that is also to be stored in the vault. */
export interface StoreRequest {
  /** Default: the vault's default class. */
  readonly recordClass?: string;
}

/** The progress of storing a file in the vault. */
export interface StoreProgress extends StoreRequest {
  readonly statement: Uint8Array;
  /** SHA-256. */
  readonly digest: Uint8Array;
  /** The upload's address in the vault. */
  readonly upload?: string;
  /** The resulting object in the vault. */
  readonly object?: string;
  /** Why the vault refused it. */
  readonly refused?: ErrorCode;
}

interface JournalEntryBase {
  /** Increases with each file. */
  readonly id: number;
  readonly name: string;
  /** Bytes. */
  readonly size: number;
  /** The id of the tab that has the file, for as long as the file is needed. See `tab.ts`. */
  readonly tab?: string | undefined;
}

/** Dropped, but not signed yet. */
export interface DroppedEntry extends JournalEntryBase {
  readonly state: "dropped";
  /** Identifies the file when it is dropped again: see `sample-hash.ts`. */
  readonly sample: string;
  /** The record number; undefined for none. */
  readonly subject?: string | undefined;
  /** Files that were dropped together share this number. */
  readonly drop?: number | undefined;
  readonly keep?: StoreRequest | undefined;
}

/** Signed, but not answered yet. Sending the statement again is safe: it does not create a second entry. */
export interface SignedEntry extends JournalEntryBase {
  readonly state: "signed";
  readonly statement: Uint8Array;
  /** SHA-256. */
  readonly digest: Uint8Array;
  readonly keep?: StoreRequest;
  /** An existing log entry with the same content. If it is set, the statement is sent only if the user decides so. */
  readonly earlier?: EntrySummary;
  readonly decision?: DuplicateDecision;
  /** As `DroppedEntry.drop`. */
  readonly drop?: number | undefined;
  /** Set while the user has yet to answer the notary's refusal. */
  readonly refusal?: AnswerableRefusal | undefined;
  /** What the user has answered to earlier refusals. */
  readonly declared?: RegisterOptions;
}

/** The refusals that the user can overrule, each with the option that does so. */
export const overrulingOptions = { POLICY_NUMBER_TAKEN: "addPage", POLICY_WITHDRAWN: "revive" } as const;
export type AnswerableRefusal = keyof typeof overrulingOptions;

/** What to do about content that is in the log already: use its entry, or register it again. */
export type DuplicateDecision = "earlier" | "again";

export interface RegisteredEntry extends JournalEntryBase {
  readonly state: "registered";
  readonly index: number;
  readonly isNew: boolean;
  readonly proof: Uint8Array;
  /** Whether `verify()` accepted the notary's receipt. */
  readonly holds: boolean;
  readonly keep?: StoreProgress;
}

export interface RefusedEntry extends JournalEntryBase {
  readonly state: "refused";
  /** `WITHDRAWN`: the user chose the earlier entry, which is revoked or superseded. */
  readonly code: ErrorCode | "WITHDRAWN";
}

export type JournalEntry = DroppedEntry | SignedEntry | RegisteredEntry | RefusedEntry;

/** Whether the notary has yet to answer the file's statement, or its upload. */
export function isUnfinished(entry: JournalEntry): boolean {
  if (entry.state !== "registered") return entry.state !== "refused";
  return entry.keep !== undefined && entry.keep.object === undefined && entry.keep.refused === undefined;
}

export interface Journal {
  /** Reads the entries that are stored on this device, oldest first. */
  read(): Promise<JournalEntry[]>;
  /** Writes the entries atomically, after all earlier writes. */
  write(...entries: readonly JournalEntry[]): Promise<void>;
  delete(ids: readonly number[]): Promise<void>;
}

export function createJournal(database: DeviceDatabase): Journal {
  return {
    read: () => database.getAll<JournalEntry>("journal"),
    write: (...entries) => database.put("journal", ...entries),
    delete: (ids) => database.remove("journal", ids),
  };
}
