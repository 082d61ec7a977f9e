/** Decides which extracts no longer say what the recorder's index says (docs/format/standing.md). */
import type { RecordStanding } from "@attestry/core/client";
import { standingMarksOf } from "@attestry/core/internal/proofs";
import type { RecordState } from "@attestry/core/register";
import { listDigestOf } from "../../records/extracts/list-digest.ts";
import type { ReadContext } from "../../store/state/register-context.ts";
import type { ParcelLists } from "../recorder/parcel-instruments.ts";

/**
 * The entry below which the record's extracts are replaced. An extract with a fingerprint of its list is compared with
 * today's list. For any other, each later change among the instruments counts.
 */
export async function findInstrumentsChanged(
  { reader, issuer }: ReadContext,
  { register, number }: RecordState,
  { indexes, lastChange, formerSpans, isSettled }: ParcelLists,
): Promise<RecordStanding["instrumentsChanged"]> {
  if (indexes.length === 0) return undefined;
  const digest = listDigestOf(indexes);
  let oldestCurrent = Number.POSITIVE_INFINITY;
  for (const { entry } of ((await reader.readItem("extracts", register, number)) ?? []).toReversed()) {
    const { statement } = await issuer.notaryState.log.readEntry(entry);
    if (statement.extract === undefined) continue;
    const { list } = standingMarksOf(statement);
    const isChangedSince = entry < (lastChange?.entryIndex ?? 0);
    const mayListFormer = formerSpans.some(({ from, to }) => from < entry && entry < to);
    // While the list is in doubt, the answer says so, and calls no extract replaced by that alone.
    const isOutdated = list === undefined ? isChangedSince || mayListFormer : isSettled && list !== digest;
    if (!isOutdated) oldestCurrent = entry;
    else if (lastChange && isChangedSince && lastChange.entryIndex <= oldestCurrent) return lastChange;
    // The time of the change would point to an instrument that the public no longer finds on this land.
    else return { entryIndex: entry + 1 };
  }
  return lastChange && lastChange.entryIndex > oldestCurrent ? { entryIndex: oldestCurrent } : lastChange;
}
