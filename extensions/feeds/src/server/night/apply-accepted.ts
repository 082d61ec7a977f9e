/**
 * Carries out a person's acceptance of a group. A group keeps neither values nor files, since a damaged export could fill
 * the disk with them. So its records change when an export has the accepted differences.
 */
import type { FeedAlarm } from "@attestry/core/client";
import type { Principal } from "@attestry/notary/internal/access";
import type { StoredAlarm } from "../store/feed-store.ts";
import { type ComparedCandidate, hasFileDifference, toCached } from "./apply-export.ts";
import type { DifferingRow } from "./classify-difference.ts";
import { findPattern } from "./difference-pattern.ts";
import { listChangedParts, type NightContext, storeFiles } from "./night-context.ts";

/** Returns false if the record cannot take the change, which then gets an alarm of its own. */
async function changeRecord(
  context: NightContext,
  group: StoredAlarm,
  acceptedBy: Principal,
  candidate: ComparedCandidate,
): Promise<boolean> {
  const { target, scratch, tally, hashText } = context;
  const { item, comparison } = candidate;
  const { version, differences } = comparison;
  const pattern = findPattern(candidate);
  if (pattern === undefined || hashText(pattern) !== group.pattern) return false;
  const { storedFiles, refusal } = hasFileDifference(differences) ? await storeFiles(context, item) : {};
  if (refusal !== undefined) return false;
  const keepsEarlierFiles = storedFiles !== undefined;
  if (await target.change({ item: { ...item, storedFiles }, version, acceptedBy, keepsEarlierFiles })) return false;
  const { number } = item.record;
  if (item.isRemoved) scratch.unfollow(number);
  else scratch.follow(number, toCached(candidate, comparison));
  tally.add({ outcome: "corrected", number, alarm: group.id, changed: listChangedParts(differences) });
  return true;
}

/**
 * Changes the records that the group's decision covers, and pushes the others to the list `uncovered KIND`.
 * The group's rows are in the list `accepted ID`.
 */
export async function applyAccepted(context: NightContext, group: StoredAlarm, kind: FeedAlarm["kind"]): Promise<void> {
  const { definition, target, store, scratch, signal } = context;
  const decider = group.acceptedBy && { ...group.acceptedBy, roles: new Set(group.acceptedBy.roles) };
  let checkedCount: number | undefined;
  /** A person can stop the rest by rejecting the group, which then stands for them again. */
  async function isStillAccepted(): Promise<boolean> {
    const changeCount = await store.countAlarmChanges();
    if (changeCount === checkedCount) return true;
    checkedCount = changeCount;
    return (await store.listAlarms(definition.name)).some(({ id, state }) => id === group.id && state === "accepted");
  }
  for (const page of scratch.readPages<DifferingRow>(`accepted ${group.id}`)) {
    const numbers = page.map(({ item }) => item.record.number);
    const insights = decider === undefined ? [] : await target.readInsights(decider, numbers);
    const comparisons = await target.compare(page.map(({ item }) => item));
    for (const [index, row] of page.entries()) {
      signal.throwIfAborted();
      if (!(await isStillAccepted())) return;
      const comparison = comparisons[index];
      const mayChange = decider !== undefined && insights[index] === "values" && comparison?.kind === "different";
      if (!mayChange || !(await changeRecord(context, group, decider, { ...row, comparison })))
        scratch.push(`uncovered ${kind}`, row);
      scratch.push(`done ${group.id}`, numbers[index]);
    }
  }
}
