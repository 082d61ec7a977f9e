/** Whether a later export was taken before this one, so that it must not change or end any record. */

import { msPerDay } from "@attestry/core/internal/units";
import { sortNaturally } from "@attestry/intake/feed";
import type { StoredNight } from "../store/feed-store.ts";

type NightFacts = Pick<StoredNight, "name" | "exportedAt" | "digest" | "tablesDigest" | "set" | "writtenAtMs">;

export interface ExportKind {
  readonly isFull: boolean;
  /** Its name is that of a folder which the office uses for one night only. */
  readonly hasOwnFolder: boolean;
}

/** A mistyped year must not make every later set look older. A day is allowed for, since zones differ. */
const isDatedAhead = ({ set = "", startedAt }: StoredNight): boolean =>
  Date.parse(set.slice(0, 10)) > Date.parse(startedAt) + msPerDay;

/** The key of the newest dated set that was taken. */
export const findLastSet = (nights: readonly StoredNight[]): string | undefined =>
  nights.findLast((night) => night.state === "taken" && !isDatedAhead(night))?.set;

export const isEarlierSet = (set: string, other: string): boolean =>
  set !== other && sortNaturally([other, set])[0] === set;

/** Whether both nights have read the same tables, written at the same time. Their other files may differ. */
export const isSameExport = (night: NightFacts, other: NightFacts): boolean =>
  night.tablesDigest !== undefined &&
  night.tablesDigest === other.tablesDigest &&
  night.writtenAtMs === other.writtenAtMs;

export function isOlderExport(night: NightFacts, earlierNights: readonly StoredNight[], kind: ExportKind): boolean {
  const lastSet = findLastSet(earlierNights);
  if (night.set && lastSet) return isEarlierSet(night.set, lastSet);
  const taken = earlierNights.filter(({ state }) => state === "taken");
  const last = taken.at(-1);
  if (last === undefined || last.digest === night.digest || isSameExport(last, night)) return false;
  // A full export that was written anew says what the office has now, even if that is what it once had: deleting the
  // newest record leads there. Only a copy of an earlier night is older.
  const isCopy = ({ name, writtenAtMs }: StoredNight): boolean =>
    !kind.isFull || writtenAtMs === night.writtenAtMs || (kind.hasOwnFolder && name === night.name);
  return night.exportedAt < last.exportedAt || taken.some((other) => other.digest === night.digest && isCopy(other));
}
