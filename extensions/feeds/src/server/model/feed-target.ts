/** Where a feed's records go. The feed decides what may change, and its target compares and writes. */
import type {
  FeedAlarm,
  FeedDifference,
  FeedObstacle,
  FeedRefusal,
  LedgerWait,
  OldRecord,
} from "@attestry/core/client";
import type { Principal } from "@attestry/notary/internal/access";
import type { FeedDefinition } from "./feed-definition.ts";

export interface ExportFile {
  /** Below the export's folder. */
  readonly path: string;
  readonly size: number;
  /** In hexadecimal. */
  readonly sha256: string;
}

/** The parts of a record that a mapping fills in, besides fields. An imported record may have more. */
export interface MappedParts {
  readonly holders: boolean;
  readonly parcels: boolean;
  readonly refers: boolean;
}

/** What an export says of one record. It is plain JSON. */
export interface FeedItem {
  readonly record: OldRecord;
  /** The fields that the mapping fills in, and that are empty for this record. */
  readonly emptyFields?: readonly string[];
  /** Default: all. */
  readonly mappedParts?: MappedParts;
  /** In the order of their pages. Empty if the export has none, which says nothing about those that the record has. */
  readonly files: readonly ExportFile[];
  /** The export repeats the files of its rows, and has none for this one. */
  readonly isImageWithheld?: boolean;
  /** The export lacks the record, or says that it is deleted. Only its number is given. */
  readonly isRemoved: boolean;
  /** A keyed hash of `record` and `isRemoved`, which confirms no guess. */
  readonly fingerprint: string;
}

export interface ItemToWrite extends FeedItem {
  /** From `FeedTarget.storeFiles`; undefined if the files stay as they are. */
  readonly storedFiles?: string | undefined;
}

/** `storedFiles` names the files in a form that only their target reads. It is a text, since an alarm stores it. */
export type StoreResult =
  | { readonly storedFiles: string; readonly refusal?: undefined }
  | { readonly storedFiles?: undefined; readonly refusal: FeedRefusal };

export type Comparison =
  /** The target has no such record. */
  | { readonly kind: "absent" }
  /** The target lacks the record and cannot take it, or has a different one that is not the feed's. */
  | { readonly kind: "refused"; readonly refusal: FeedRefusal }
  | {
      readonly kind: "same";
      /** Whether the record is the feed's, and is not removed. Only such a record can vanish. */
      readonly isFollowed: boolean;
      /** The item lacks the record's file, and no one has accepted that. */
      readonly lacksImage?: boolean;
      /** The record is erased, so an alarm must not keep its item. */
      readonly isErased?: boolean;
      /** The feed's last step was an adoption. */
      readonly isJustSealed?: boolean;
      /** The log entry by which the feed last wrote it without a person. A night that is resumed counts it. */
      readonly written?: { readonly entryIndex: number; readonly as: "added" | "corrected" } | undefined;
    }
  | {
      readonly kind: "different";
      /** Changes whenever the feed writes the record. */
      readonly version: string;
      /** Never empty. */
      readonly differences: readonly FeedDifference[];
      /** Why the record cannot be changed now. With `signed` and `erased`, nothing of the item is kept or shown. */
      readonly obstacle?: FeedObstacle["code"] | undefined;
      /** Set if the new values break the target's rules. */
      readonly refusal?: FeedRefusal | undefined;
      /** Whether the change would show more of the record to the public, revive an order or end one early. A mark is not enough for that. */
      readonly mayDisclose?: boolean;
      /** Whether a search that finds the record now might then miss it. A mark is not enough for that either. */
      readonly mayConceal?: boolean;
      /** Whether the new values may hide or end the record, or a part of it. */
      readonly mayWithdraw?: boolean;
      /** As for `same`. */
      readonly lacksImage?: boolean;
      /** Set if a birth's parent differs. Only a person can tell a correction from an adoption. */
      readonly adoption?: "possible" | "unapproved" | undefined;
      /** Whether an imported record gets its first file. That is an addition, and is listed only if nothing else differs. */
      readonly isFirstFile?: boolean;
      /** The log entry that last sealed the record's past. An alarm from before it must not keep its item. */
      readonly sealEntry?: number | undefined;
      readonly isEarlierVersion: boolean;
    };

export interface TargetChange {
  readonly item: ItemToWrite;
  /** The `version` that was compared. */
  readonly version: string;
  /** Undefined for a correction that the export has marked. */
  readonly acceptedBy?: Principal | undefined;
  readonly isAdoption?: boolean | undefined;
  /**
   * Set if nobody has looked at the new files, since they were accepted with many others. The earlier files then stay
   * valid, and the target refuses if it can tell that the new ones are more than a rewrite.
   */
  readonly keepsEarlierFiles?: boolean | undefined;
}

/** Why new records count as the office's past. A forger can make a night large, so followers of names still hear of that one. */
export type Backlog = "first-night" | "large-night";

/** What a person may learn of a record: that it exists, or also its values. */
export type Insight = "none" | "number" | "values";

/** Every write is safe to repeat, and to run on two notaries at once. A refusal is returned; other errors end the night. */
export interface FeedTarget {
  /**
   * Asks those who must approve the definition.
   * @param announce is called once the definition is known to fit, before anything changes
   * @throws MALFORMED_REQUEST, NOT_FOUND
   */
  propose(definition: FeedDefinition, announce: () => Promise<void>): Promise<void>;
  /** `proposal` is the id of what must still be approved. */
  readApproval(definition: FeedDefinition): Promise<{
    readonly isApproved: boolean;
    readonly proposal?: string;
    readonly ledgerWait?: LedgerWait | undefined;
  }>;
  /** The numbers of the records that `isFollowed`, and that the feed has written. */
  listNumbers(): AsyncIterable<string>;
  /** The numbers of the imported records that the feed has never written. Its exports need not cover them. */
  listImportedNumbers?(): AsyncIterable<string>;
  /** One answer for each item. It changes nothing. */
  compare(items: readonly ItemToWrite[]): Promise<Comparison[]>;
  /**
   * Stores an item's files, where they count for nothing until `add` or `change` names them. Many calls run at once.
   * @param read throws if the content is not that of the file's hash
   */
  storeFiles(item: FeedItem, read: (file: ExportFile) => AsyncIterable<Uint8Array>): Promise<StoreResult>;
  /**
   * Adds records that were absent. One answer for each item.
   * @param backlog set if the records are the office's past, and so are no news to those who follow the whole target
   */
  add(items: readonly ItemToWrite[], backlog: Backlog | undefined): Promise<(FeedRefusal | undefined)[]>;
  change(change: TargetChange): Promise<FeedRefusal | undefined>;
  /** One answer for each number, which may be that of no record. */
  readInsights(principal: Principal, numbers: readonly string[]): Promise<Insight[]>;
  /** The scan that `storeFiles` has made of the item's files, if the target keeps scans. */
  findScan?(item: ItemToWrite): FeedAlarm["newScan"];
  /** Erases what `storeFiles` has stored for an alarm, if its record is expunged. Safe to repeat. */
  eraseIfExpunged?(number: string, storedFiles: string): Promise<void>;
  mayDecide(principal: Principal): boolean;
}

/** Whether the item's values and files must not be kept, since they may be what was erased or sealed. */
export function isWithheld(comparison: Comparison): boolean {
  return comparison.kind === "different" && (comparison.obstacle === "erased" || comparison.obstacle === "signed");
}
