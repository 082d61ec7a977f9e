/**
 * When each paced witness was last asked, and what it answered. It is in `witness-pace.json`, or in the notes of a shared
 * database, so that the rate holds across restarts and changes of the leader.
 */
import { join } from "node:path";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { tryParseJson, v } from "@attestry/core/internal/schema";
import { readPrivateFile, replacePrivateFile } from "@attestry/platform/internal/system";
import type { SealedNotes } from "../peers/sealed-notes.ts";
import { openNote, type StateStore } from "../peers/state-store.ts";

export interface PaceRecord {
  /** When the last request was sent, in milliseconds of Unix time. */
  readonly askedAt: number;
  /** How long after that the witness wants no request. */
  readonly waitMs: number;
  /** The size at which the witness knows the log, as far as it has said. */
  readonly oldSize: number;
  /** The size of the newest stored checkpoint with its cosignature; 0 for none. */
  readonly cosignedSize: number;
  /** The time in that cosignature, in whole seconds of Unix time. */
  readonly time?: number | undefined;
  /** The code and the message of the last request's failure. */
  readonly code?: string | undefined;
  readonly problem?: string | undefined;
}

/** The records by the witnesses' addresses. Both methods throw UNAVAILABLE_STORAGE. */
export type PaceStore = StateStore<[string, PaceRecord][]>;

const recordSchema = v.object({
  askedAt: v.number(),
  waitMs: v.number(),
  oldSize: v.number(),
  cosignedSize: v.number(),
  time: v.optional(v.number()),
  code: v.optional(v.string()),
  problem: v.optional(v.string()),
});
const recordsSchema = v.array(v.tuple([v.string(), recordSchema]));

/**
 * A damaged file or note counts as empty: that costs one early request, and the next write mends it. Unlike in
 * `loadStateStore`, a failed save is an error, since no request may be sent whose time a restart would forget.
 */
export function createPaceStore(folder: string, notes: SealedNotes | undefined): PaceStore {
  if (notes !== undefined) return openNote(notes, "witness pace");
  const path = join(folder, "witness-pace.json");
  return {
    async read() {
      const text = await readPrivateFile(path).catch(fallbackIf(hasCode("NOT_FOUND"), "[]"));
      return tryParseJson(text, recordsSchema);
    },
    write: (records) => replacePrivateFile(path, `${JSON.stringify(records)}\n`),
  };
}
