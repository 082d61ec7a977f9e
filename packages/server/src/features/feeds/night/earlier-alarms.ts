/** What an export shows about earlier alarms. An export that lacks a row, or its image, shows nothing about it. */

import { type FeedPast, listGoneAlarmIds } from "../store/feed-past.ts";
import { recordKeyOf, type StoredAlarm, type StoredNight } from "../store/feed-store.ts";
import { readReviewedMembers } from "../store/group-members.ts";
import { type NightRun, pageSize } from "./apply-export.ts";
import { isImageless } from "./fingerprint-cache.ts";
import type { NightContext } from "./night-context.ts";
import { saveMembers } from "./raise-alarms.ts";

const readSet = ({ scratch }: NightContext, list: "alarmed-numbers" | "repeated-alarms"): Set<string> =>
  new Set([...scratch.readPages<string>(list, pageSize)].flat());

function differsNoMore({ scratch }: NightContext, { kind }: StoredAlarm, number: string): boolean {
  const fingerprint = scratch.readFingerprint(number) ?? "";
  return scratch.isSeen(number) && fingerprint !== "" && !(kind === "file" && isImageless(fingerprint));
}

/** Stands in for a lost list, so that deleting it publishes nothing. */
async function listPossibleMembers({ definition, target, scratch }: NightContext): Promise<string[]> {
  if (definition.mapping.scope === "full") return Array.from(scratch.listFollowed(), ([number]) => number);
  const numbers: string[] = [];
  for await (const number of target.listNumbers()) numbers.push(number);
  for await (const number of target.listImportedNumbers?.() ?? []) numbers.push(number);
  return numbers;
}

/** Drops the members that have another alarm now, or differ no more. Returns the night's `memberPages`. */
export async function shortenAcceptedGroups(
  context: NightContext,
  { night, isOlder }: NightRun,
  past: FeedPast,
): Promise<StoredNight["memberPages"]> {
  const { definition, store } = context;
  const alarmed = readSet(context, "alarmed-numbers");
  const pageCounts: Record<string, number> = {};
  for (const group of past.alarms) {
    const isEmptied = (): boolean => past.nights.some(({ memberPages }) => memberPages?.[group.id] === 0);
    if (group.state !== "accepted" || group.memberPages === undefined || isEmptied()) continue;
    const members = await readReviewedMembers(store, definition.name, group, past);
    const remaining = (members ?? (await listPossibleMembers(context))).filter(
      (number) => !alarmed.has(number) && (isOlder || !differsNoMore(context, group, number)),
    );
    if (remaining.length === 0 || remaining.length !== members?.length)
      pageCounts[group.id] = await saveMembers(context, { alarm: group.id, night: night.id }, remaining);
  }
  return Object.keys(pageCounts).length > 0 ? pageCounts : undefined;
}

/** The alarms whose differences raise no new one. A rejection holds only until its difference has gone away. */
export function listKnownAlarms(past: FeedPast): StoredAlarm[] {
  const gone = listGoneAlarmIds(past);
  return past.alarms.filter(({ id, state }) => state === "open" || (state === "rejected" && !gone.has(id)));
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
  { isOlder, knownAlarms }: NightRun,
  past: FeedPast,
): Promise<StoredNight["goneByAlarm"]> {
  if (isOlder) return undefined;
  const gone = listGoneAlarmIds(past);
  const repeated = readSet(context, "repeated-alarms");
  const exportedKeys = listExportedKeys(context);
  const changes: Record<string, boolean> = {};
  for (const alarm of knownAlarms.values()) {
    if (gone.has(alarm.id) && repeated.has(alarm.id)) changes[alarm.id] = false;
    if (gone.has(alarm.id) || repeated.has(alarm.id)) continue;
    if (alarm.recordKey !== undefined && exportedKeys?.has(alarm.recordKey) === false) continue;
    const number = (await context.store.readAlarmDetails(alarm.id))?.number;
    const isGroup = alarm.count !== undefined;
    if (isGroup || (number !== undefined && differsNoMore(context, alarm, number))) changes[alarm.id] = true;
  }
  return Object.keys(changes).length > 0 ? changes : undefined;
}
