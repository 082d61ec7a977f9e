/** Where a feed's records go. The feed decides what may change, and its target compares and writes. */
import type {
  FeedAlarm,
  FeedDifference,
  FeedObstacle,
  FeedRefusal,
  LedgerWait,
  OldRecord,
} from "@attestry/core/client";
import type { Principal } from "../../../access/roles.ts";
import type { FeedDefinition } from "./feed-definition.ts";

export interface ExportFile {
  /** Below the export's folder. */
  readonly path: string;
  readonly size: number;
  /** In hexadecimal. */
  readonly sha256: string;
}

/** What an export says of one record. It is plain JSON. */
export interface FeedItem {
  readonly record: OldRecord;
  /** The fields that the mapping fills in, and that are empty for this record. */
  readonly emptyFields?: readonly string[];
  /** In the order of their pages. Empty if the export has none, which says nothing about those that the record has. */
  readonly files: readonly ExportFile[];
  /** The export lacks the record, or says that it is deleted. Only its number is given. */
  readonly isRemoved: boolean;
  /** A keyed hash of `record` and `isRemoved`, which confirms no guess. */
  readonly fingerprint: string;
}

export interface ItemToWrite extends FeedItem {
  /** From `FeedTarget.storeFiles`; undefined if the files stay as they are. */
  readonly storedFiles?: string | undefined;
}

export type Comparison =
  /** The target has no such record. */
  | { readonly kind: "absent" }
  /** The target lacks the record and cannot take it, or has a different one that is not the feed's. */
  | { readonly kind: "refused"; readonly refusal: FeedRefusal }
  | {
      readonly kind: "same";
      /** Whether the record is the feed's, and is not removed. Only such a record can vanish. */
      readonly isFollowed: boolean;
      /** The record is erased, so an alarm must not keep its item. */
      readonly isErased?: boolean;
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
      /** Whether the change would show more of the record to the public. A mark in the export is not enough for that. */
      readonly mayDisclose?: boolean;
      /** Whether the item equals an earlier version of the record. */
      readonly isEarlierVersion: boolean;
    };

export interface TargetChange {
  readonly item: ItemToWrite;
  /** The `version` that was compared. */
  readonly version: string;
  /** Undefined for a correction that the export has marked. */
  readonly acceptedBy?: Principal | undefined;
}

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
  /** The numbers of the records that `isFollowed`. */
  listNumbers(): AsyncIterable<string>;
  /** One answer for each item. It changes nothing. */
  compare(items: readonly FeedItem[]): Promise<Comparison[]>;
  /**
   * Stores an item's files, where they count for nothing until `add` or `change` names them. Many calls run at once.
   * @param read throws if the content is not that of the file's hash
   */
  storeFiles(item: FeedItem, read: (file: ExportFile) => AsyncIterable<Uint8Array>): Promise<string | FeedRefusal>;
  /**
   * Adds records that were absent. One answer for each item.
   * @param isBacklog whether the records are the office's past, and so are no news to those who follow the whole target
   */
  add(items: readonly ItemToWrite[], isBacklog: boolean): Promise<(FeedRefusal | undefined)[]>;
  change(change: TargetChange): Promise<FeedRefusal | undefined>;
  /** One answer for each number, which may be that of no record. */
  readInsights(principal: Principal, numbers: readonly string[]): Promise<Insight[]>;
  /** The scan that `storeFiles` has made of the item's files, if the target keeps scans. */
  findScan?(item: ItemToWrite): FeedAlarm["newScan"];
  /** Erases what `storeFiles` has stored for an alarm, if its record is expunged. Safe to repeat. */
  eraseIfExpunged?(number: string, storedFiles: string): Promise<void>;
  /** Whether the principal may accept and reject this target's alarms. */
  mayDecide(principal: Principal): boolean;
}

/** Whether the item's values and files must not be kept, since they may be what was erased or sealed. */
export function isWithheld(comparison: Comparison): boolean {
  return comparison.kind === "different" && (comparison.obstacle === "erased" || comparison.obstacle === "signed");
}
