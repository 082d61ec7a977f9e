/**
 * What the notary's statement says of a paper's force: its last day, and why it is not in force (docs/format/standing.md).
 * Both are subjects in the claim `also`, where a verifier passes over those that it does not know.
 */
import { encodeHex } from "../bytes.ts";
import type { StatementClaims } from "./statement-claims.ts";

/** Why a genuine paper no longer holds. `closed` is for a register's final state that none of the others describes. */
export const endReasons = [
  "revoked",
  "replaced",
  "expired",
  "void",
  "released",
  "vacated",
  "suspended",
  "closed",
] as const;

export type EndReason = (typeof endReasons)[number];

/** Whether a record holds: in `full`, not yet (`pending`), or no longer, for that reason. */
export type Force = "full" | "pending" | EndReason;

/** A paper's last day in force, and the last second of that day in the agency's time zone. */
export interface Term {
  readonly lastDay: string;
  readonly endsAt: number;
}

export interface StandingMarks {
  readonly force?: Force;
  /** The number under which the order is recorded that has made the paper void. */
  readonly order?: string;
  readonly term?: Term;
  /** The record is a counter's instrument. */
  readonly isInstrument?: true;
  /** The record is of land, although it has no parcels to show that. */
  readonly isLand?: true;
  /** The fingerprint of the list of instruments that an extract of land prints. */
  readonly list?: string;
  /** It is a redacted copy whose original, or whose content, was only stored. */
  readonly isCopyOfStored?: true;
}

/** What a register's paper says of its record, as of the day of issue. */
export interface PaperRecord {
  /** Absent if the proof does not show it. */
  readonly force?: Force;
  /** The last day in force, like 2027-01-31. */
  readonly lastDay?: string;
  /** The last second of that day in the agency's time zone, if the statement names it. */
  readonly endsAt?: number;
  /** Set for a counter's instrument, which another instrument can release without changing its record. */
  readonly isInstrument?: true;
  /** Set for an extract of land, which a recorded instrument can outdate without changing the record. */
  readonly isLand?: true;
  /** Set for an extract whose statement says that it prints a list of instruments. */
  readonly listsInstruments?: true;
}

/** The content type of the notary's statements that end a register's paper. They are about its entry's leaf hash. */
export const outdatedContentType = "application/vnd.attestry.register-outdated";

/** @param digest the statement's own payload, so that no two statements share a subject */
export function standingSubjects(marks: StandingMarks, digest: Uint8Array): string[] {
  const { force = "full", order, term, isInstrument, isLand, list, isCopyOfStored } = marks;
  const hash = encodeHex(digest);
  return [
    ...(force === "full" ? [] : [`force:${force}:${order === undefined ? "" : `${order}:`}${hash}`]),
    ...(term === undefined ? [] : [`until:${term.lastDay}:${term.endsAt}:${hash}`]),
    ...(isInstrument ? [`on-record:${hash}`] : []),
    ...(isCopyOfStored ? [`of-stored:${hash}`] : []),
    ...(isLand ? [`land:${hash}`] : []),
    ...(list === undefined ? [] : [`lists:${list}:${hash}`]),
  ];
}

/** A force that this version does not know reads as `closed`, and so never as in force. */
export function standingMarksOf({ also = [] }: Pick<StatementClaims, "also">): StandingMarks {
  const findMark = (pattern: RegExp): string[] => also.flatMap((subject) => pattern.exec(subject)?.slice(1) ?? []);
  const [force, order] = findMark(/^force:([^:]+):(?:(.+):)?[0-9a-f]{64}$/);
  const [lastDay, endsAt] = findMark(/^until:(\d{4}-\d\d-\d\d):(-?\d{1,12}):[0-9a-f]{64}$/);
  const [list] = findMark(/^lists:([0-9a-f]{32}):[0-9a-f]{64}$/);
  return {
    ...(findMark(/^on-record:([0-9a-f]{64})$/).length > 0 && { isInstrument: true }),
    ...(findMark(/^land:([0-9a-f]{64})$/).length > 0 && { isLand: true }),
    ...(findMark(/^of-stored:([0-9a-f]{64})$/).length > 0 && { isCopyOfStored: true }),
    ...(list !== undefined && { list }),
    ...(force !== undefined && { force: force === "pending" ? force : toEndReason(force) }),
    ...(order !== undefined && { order }),
    ...(lastDay !== undefined && { term: { lastDay, endsAt: Number(endsAt) } }),
  };
}

export function toEndReason(word: string): EndReason {
  return endReasons.find((reason) => reason === word) ?? "closed";
}
