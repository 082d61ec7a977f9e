/** How a night describes a group's members, and finds a row in the lists of earlier groups. */
import { inChunks } from "@attestry/platform/internal/system";
import type { FeedPast } from "../store/feed-past.ts";
import { type GroupMember, sampleSize } from "../store/feed-store.ts";
import { readMembers } from "../store/group-members.ts";
import { differenceOf } from "./apply-export.ts";
import { type DifferingRow, isWithdrawal } from "./classify-difference.ts";
import type { NightContext } from "./night-context.ts";
import { pageSize } from "./night-scratch.ts";

/** A row that is marked as deleted has the same difference as one that has vanished, but belongs to another group. */
export function toMember(row: DifferingRow): GroupMember {
  const { item, comparison, fingerprint } = row;
  const difference = comparison === undefined ? fingerprint : differenceOf({ ...row, comparison });
  return [item.record.number, `${isWithdrawal(row) ? "w" : "o"}${difference.slice(0, 32)}`];
}

/** The rows with the lowest fingerprints. Those are keyed, so the export's writer cannot know which rows a person will see. */
export function drawSample(rows: Iterable<DifferingRow>): DifferingRow[] {
  const sample: DifferingRow[] = [];
  for (const row of rows) {
    sample.push(row);
    sample.sort((a, b) => (a.fingerprint < b.fingerprint ? -1 : 1)).splice(sampleSize);
  }
  return sample;
}

export async function loadKnownMembers({ store, scratch }: NightContext, past: FeedPast): Promise<void> {
  for (const group of past.alarms)
    for await (const members of inChunks((await readMembers(store, group, past)) ?? [], pageSize))
      for (const [, difference] of members) scratch.addMember(difference, group.id);
}

/** Call it after `loadKnownMembers`. */
export function findGroupId({ scratch }: NightContext, row: DifferingRow): string | undefined {
  return scratch.findGroupId(toMember(row)[1]);
}
