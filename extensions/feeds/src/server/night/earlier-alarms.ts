/** What an export shows about earlier alarms. An export that lacks a row, or its image, shows nothing about it. */
import { inChunks } from "@attestry/platform/internal/system";
import type { FeedPast } from "../store/feed-past.ts";
import { type GroupMember, recordKeyOf, type StoredAlarm, type StoredNight } from "../store/feed-store.ts";
import { countMembers, memberListOf, putsUnderReview, readMembers } from "../store/group-members.ts";
import { putList } from "../store/refusal-list.ts";
import type { NightRun } from "./apply-export.ts";
import { isImageless } from "./fingerprint-cache.ts";
import type { NightContext } from "./night-context.ts";
import { pageSize } from "./night-scratch.ts";
import { isListlessGroup } from "./upgrade/listless-groups.ts";

/**
 * An older export can only bring back what was lost, and only if it was written anew, as after a truncated one. It may be
 * an old folder that was copied again, so it does not overrule a person.
 */
function differsNoMore({ scratch }: NightContext, run: NightRun, alarm: StoredAlarm, number: string): boolean {
  if (run.isOlder && !(run.isRewritten && alarm.isLoss && alarm.state !== "accepted")) return false;
  const fingerprint = scratch.readFingerprint(number) ?? "";
  return scratch.isSeen(number) && fingerprint !== "" && !(alarm.kind === "file" && isImageless(fingerprint));
}

/** The alarms whose differences raise no new one. A rejection holds only until its difference has gone away. */
export function listKnownAlarms(past: FeedPast): StoredAlarm[] {
  return past.alarms.filter((alarm) => {
    if (alarm.hasMembers) return alarm.state !== "accepted" && countMembers(alarm, past) === alarm.count;
    return alarm.state === "open" || (alarm.state === "rejected" && !past.goneIds.has(alarm.id));
  });
}

/** Stands in for a lost list, so that deleting it publishes nothing. */
async function listPossibleMembers({ definition, target, scratch }: NightContext): Promise<GroupMember[]> {
  if (definition.mapping.scope === "full") return Array.from(scratch.listFollowed(), ([number]) => [number, ""]);
  const members: GroupMember[] = [];
  for await (const number of target.listNumbers()) members.push([number, ""]);
  for await (const number of target.listImportedNumbers?.() ?? []) members.push([number, ""]);
  return members;
}

/**
 * Whether a record's own alarm decides what its group was about. An alarm about a value says nothing about an image,
 * and whoever rejects the alarm of a truncated export has decided nothing about what the office has withdrawn.
 */
export function settlesMember(group: StoredAlarm, { kind, state, isLoss, raisedSize }: StoredAlarm): boolean {
  if (raisedSize <= group.raisedSize) return false;
  if (kind === "vanished" && state === "accepted") return true;
  if (isLoss && group.isWithdrawal) return state === "accepted" && kind === "file";
  return kind === group.kind || kind === "file" || group.kind === "vanished";
}

/** Drops the members that differ no more, or have another alarm now. Returns the night's `memberCounts`. */
export async function shortenGroups(
  context: NightContext,
  run: NightRun,
  past: FeedPast,
): Promise<StoredNight["memberCounts"]> {
  const { definition, store, scratch, hashText } = context;
  const alarms = await store.listAlarms(definition.name);
  const counts: Record<string, number> = {};
  for (const group of past.alarms) {
    if (countMembers(group, past) === 0) continue;
    const members = await readMembers(store, group, past);
    if (members === undefined && !putsUnderReview(group)) continue;
    const settledKeys = new Set(alarms.flatMap((alarm) => (settlesMember(group, alarm) && alarm.recordKey) || []));
    const isSettled = (number: string): boolean =>
      settledKeys.size > 0 && settledKeys.has(recordKeyOf(hashText, definition.name, number));
    // A record that was erased here is expected to vanish, and gets no alarm of its own.
    const isUnfollowed = (number: string): boolean =>
      group.kind === "vanished" && definition.mapping.scope === "full" && scratch.readFingerprint(number) === undefined;
    const done = new Set(scratch.readAll(`done ${group.id}`));
    // A night that was cut off may have written the member's files.
    const isCarriedOut = ([number, difference]: GroupMember): boolean =>
      group.state === "accepted" &&
      (done.has(number) || (difference !== "" && scratch.readFingerprint(number) === difference.slice(1)));
    const hasLaterGroup = ([, difference]: GroupMember): boolean =>
      difference !== "" && scratch.findGroupId(difference) !== group.id;
    const isLeft = ([number]: GroupMember): boolean =>
      !(differsNoMore(context, run, group, number) || isSettled(number) || isUnfollowed(number));
    const remaining: GroupMember[] = [];
    for await (const page of inChunks(members ?? (await listPossibleMembers(context)), pageSize))
      remaining.push(...page.filter((member) => isLeft(member) && !isCarriedOut(member) && !hasLaterGroup(member)));
    if (remaining.length === members?.length) continue;
    await putList(store, memberListOf(group.id, run.night.id), remaining);
    counts[group.id] = remaining.length;
  }
  return Object.keys(counts).length > 0 ? counts : undefined;
}

/** Undefined for a full export. A small night of changes must not read every earlier alarm. */
function listExportedKeys({ definition, scratch, hashText }: NightContext): Set<string> | undefined {
  if (definition.mapping.scope === "full") return undefined;
  const numbers = Array.from(scratch.listFollowed(), ([number]) => number).filter(scratch.isSeen);
  return new Set(numbers.map((number) => recordKeyOf(hashText, definition.name, number)));
}

/** Returns the night's `goneByAlarm`. */
export async function findGoneDifferences(
  context: NightContext,
  run: NightRun,
  { goneIds }: FeedPast,
): Promise<StoredNight["goneByAlarm"]> {
  const repeated = new Set(context.scratch.readAll("repeated-alarms"));
  const exportedKeys = listExportedKeys(context);
  const changes: Record<string, boolean> = {};
  for (const alarm of run.knownAlarms.values()) {
    if (goneIds.has(alarm.id) && repeated.has(alarm.id) && !run.isOlder) changes[alarm.id] = false;
    if (goneIds.has(alarm.id) || repeated.has(alarm.id) || alarm.hasMembers) continue;
    if (isListlessGroup(alarm) && !run.isOlder) changes[alarm.id] = true;
    if (alarm.recordKey !== undefined && exportedKeys?.has(alarm.recordKey) === false) continue;
    const number = (await context.store.readAlarmDetails(alarm.id))?.number;
    if (number !== undefined && differsNoMore(context, run, alarm, number)) changes[alarm.id] = true;
  }
  return Object.keys(changes).length > 0 ? changes : undefined;
}
