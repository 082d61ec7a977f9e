/** Whether a paper holds today, as `decideStanding` says it (docs/format/standing.md). */
import type { EndReason } from "../../statement/standing-marks.ts";
import type { ChangedInstrument, LaterInstrument, OrderStatus } from "../api-types.ts";

/** Why, when and by whom a paper was ended. All but the reason may be unknown, or closed to the reader. */
export interface Ending {
  readonly reason: EndReason;
  /** ISO 8601. */
  readonly at?: string;
  /** The name of the signer or agency that ended it. */
  readonly by?: string;
  /** The number under which the release or the court's order is recorded. */
  readonly instrument?: string;
  /** The signer's own words. */
  readonly note?: string;
  /** For `expired`: the last day on which it held. */
  readonly lastDay?: string;
  /** The agency recorded the paper, or its record, in error. */
  readonly isMistake?: boolean;
  /**
   * For `replaced`: no later version exists, but the instruments that an extract lists have changed. These are the public
   * ones that are new or changed since the extract, and there may be none.
   */
  readonly changedInstruments?: readonly ChangedInstrument[];
  /** For a court's order. */
  readonly order?: OrderStatus;
}

/**
 * Why it is not known whether a paper holds:
 * - `unproven`: the verdict does not show that it is genuine
 * - `signer`: it was registered after its signer was revoked
 * - `stored`: it was only stored, and nobody has certified it
 * - `row`: it shows only what a guarded row held at the time of a scan
 * - `unvouched`: its log's keys are known only from the proof itself
 * - `other_notary`: its log is pinned, but the notary that the user named has shown other keys
 * - `not_asked`, `unanswered`: no notary was asked for revocations, or none answered
 * - `stale`: the status proof, the mirror or the newest block of a ledger's node is too old
 * - `register`: the register could not say what has become of its record
 * - `review`: the office's own system differs from its record, and an officer has yet to decide
 * - `later_instruments`: it is on record, and only a reader of the instruments that refer to it can tell
 * - `source`: nobody could say what has become of a document that it was made from, or that it certifies
 * - `content`: only its hash was given, and it may hold the proof of a document that has ended
 * - `pending`: its record is not in force yet
 * - `attachment`: a document inside it has ended, or is disputed
 */
export type UnknownCause =
  | "unproven"
  | "signer"
  | "stored"
  | "row"
  | "unvouched"
  | "other_notary"
  | "not_asked"
  | "unanswered"
  | "stale"
  | "register"
  | "review"
  | "later_instruments"
  | "source"
  | "content"
  | "pending"
  | "attachment";

/**
 * Whether a paper holds today. `disputed`: a register has recorded it, and another signer of it has withdrawn it. With
 * `isOnRecord`, `in_force` means only that a recorder has the instrument, and nothing that ends it or puts it in doubt.
 */
export type Standing = (
  | { readonly state: "in_force"; readonly lastDay?: string; readonly order?: OrderStatus; readonly isOnRecord?: true }
  | ({ readonly state: "ended" | "disputed" } & Ending)
  | { readonly state: "unknown"; readonly cause: UnknownCause }
) & {
  /** For a recorded instrument: those that refer to it. */
  readonly laterInstruments?: readonly LaterInstrument[];
};
