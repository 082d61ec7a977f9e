/** The last part of a night: raises an alarm for each new difference, or one for all if there are too many to be true. */
import { createHash } from "node:crypto";
import type { FeedAlarm } from "@attestry/core/client";
import { isWithheld } from "../model/feed-target.ts";
import {
  type AlarmDetails,
  type MemberList,
  recordKeyOf,
  type StoredAlarm,
  type StoredNight,
} from "../store/feed-store.ts";
import { type ComparedCandidate, differenceOf, hasFileDifference, pageSize } from "./apply-export.ts";
import { type DifferingRow, isLoss, isTooMany, isTruncated, isWithdrawal } from "./classify-difference.ts";
import { listChangedParts, type NightContext, storeFiles, withoutValues } from "./night-context.ts";

type AlarmKind = FeedAlarm["kind"];

/** Returns how many pages the list has. */
export async function saveMembers(
  { store }: NightContext,
  list: MemberList,
  numbers: readonly string[],
): Promise<number> {
  const pageCount = Math.ceil(numbers.length / pageSize);
  for (let page = 0; page < pageCount; page++)
    await store.putMembers(list, page, numbers.slice(page * pageSize, (page + 1) * pageSize));
  return pageCount;
}

export interface AlarmRaiser {
  /** Notes that a difference has returned. */
  repeat(alarm: StoredAlarm, candidate: ComparedCandidate): Promise<void>;
  /** Raises the alarms for the scratch's list of that kind. */
  raiseAll(kind: AlarmKind): Promise<void>;
}

export interface AlarmDeps {
  readonly night: StoredNight;
  /** All of the feed's, oldest first. */
  readonly alarms: readonly StoredAlarm[];
  /** As in `NightRun`. */
  readonly knownAlarms: ReadonlyMap<string, StoredAlarm>;
  /** The size of the log when the last night before this one began. */
  readonly previousStartSize: number;
  readonly followedCount: number;
  /** Tells the people on duty. It is called first, so that a crash repeats a notice instead of losing it. */
  notify(kind: AlarmKind, count: number): Promise<void>;
}

export function createAlarmRaiser(context: NightContext, deps: AlarmDeps): AlarmRaiser {
  const { definition, target, store, scratch, tally, hashText, signal } = context;
  const { night, alarms } = deps;
  const keyOf = (number: string): string => recordKeyOf(hashText, definition.name, number);

  /** Whether the row had an alarm before the record's past was sealed, and so may name the former parents. */
  function precedesSeal(candidate: ComparedCandidate): boolean {
    const { sealEntry } = candidate.comparison;
    if (sealEntry === undefined) return false;
    return alarms.some(
      ({ difference, raisedSize }) => difference === differenceOf(candidate) && raisedSize <= sealEntry,
    );
  }

  async function describe(candidate: ComparedCandidate): Promise<AlarmDetails> {
    const { item, comparison } = candidate;
    const { version, differences, obstacle } = comparison;
    const facts = {
      number: item.record.number,
      differences: withoutValues(differences),
      lastSeenAt: night.startedAt,
      version,
    };
    if (obstacle !== undefined && isWithheld(comparison)) return { ...facts, obstacle: { code: obstacle } };
    if (!item.isRemoved && precedesSeal(candidate)) return { ...facts, obstacle: { code: "erased" } };
    const bringsFiles = hasFileDifference(differences) || comparison.isFirstFile;
    const storedFiles = bringsFiles ? await storeFiles(context, item) : undefined;
    // A file that was swapped for something unreadable is an alarm too.
    if (typeof storedFiles === "object") return { ...facts, obstacle: { code: "rules" } };
    return { ...facts, storedFiles, item: { ...item, storedFiles } };
  }

  function addLine({ id, state }: StoredAlarm, { item, comparison }: DifferingRow): void {
    const changed = comparison && { changed: listChangedParts(comparison.differences) };
    tally.add({
      outcome: state === "rejected" ? "rejected" : "alarming",
      number: item.record.number,
      alarm: id,
      ...changed,
    });
  }

  async function raise(
    facts: Pick<StoredAlarm, "kind" | "difference" | "count" | "withdrawnCount" | "isLoss">,
    details: AlarmDetails,
    members: readonly string[] = [],
  ): Promise<StoredAlarm> {
    const id = hashText(`alarm ${night.id} ${facts.difference}`).slice(0, 32);
    const memberPages = await saveMembers(context, { alarm: id }, members);
    const alarm: StoredAlarm = {
      ...facts,
      id,
      state: "open",
      night: night.id,
      raisedAt: night.startedAt,
      raisedSize: store.readLogSize(),
      ...(memberPages > 0 && { memberPages }),
      ...(details.number !== undefined && { recordKey: keyOf(details.number) }),
    };
    await store.putAlarmDetails(id, details);
    await store.putAlarm(definition.name, alarm);
    return alarm;
  }

  const listPages = (kind: AlarmKind, firstPage: number) =>
    Iterator.from(scratch.readPages<DifferingRow>(kind, pageSize)).drop(firstPage);

  function listNumbers(kind: AlarmKind, firstPage: number, matches: (row: DifferingRow) => boolean): string[] {
    const rows = listPages(kind, firstPage).flatMap((page) => page.filter(matches));
    return Array.from(rows, ({ item }) => item.record.number);
  }

  async function raiseOneForAll(kind: AlarmKind, firstPage: number): Promise<void> {
    const count = scratch.countOf(kind) - firstPage * pageSize;
    const hasher = createHash("sha256");
    for (const page of listPages(kind, firstPage)) for (const { fingerprint } of page) hasher.update(fingerprint);
    const difference = hashText(hasher.digest("hex"));
    const details = { differences: [], lastSeenAt: night.startedAt };
    let alarm = deps.knownAlarms.get(difference);
    if (alarm === undefined) await deps.notify(kind, count);
    else await store.putAlarmDetails(alarm.id, details);
    const withdrawn = listNumbers(kind, firstPage, isWithdrawal);
    // Missing rows and images are withdrawn too, once a person says that the export is right.
    const missing = kind === "changed" ? [] : listNumbers(kind, firstPage, (row) => !isWithdrawal(row));
    const members = withdrawn.concat(missing);
    // This restores a lost list.
    if (alarm?.memberPages !== undefined) await saveMembers(context, { alarm: alarm.id }, members);
    if (alarm !== undefined) scratch.push("repeated-alarms", alarm.id);
    alarm ??= await raise({ kind, difference, count, withdrawnCount: withdrawn.length }, details, members);
    if (alarm.memberPages !== undefined) for (const number of withdrawn) scratch.push("alarmed-numbers", number);
    for (const page of listPages(kind, firstPage)) for (const candidate of page) addLine(alarm, candidate);
  }

  async function raiseEach(kind: AlarmKind): Promise<void> {
    let hasNotified = false;
    for (const page of listPages(kind, 0).take(1)) {
      const comparisons = await target.compare(page.map(({ item }) => item));
      for (const [index, uncompared] of page.entries()) {
        signal.throwIfAborted();
        const comparison = comparisons[index];
        if (comparison?.kind !== "different") {
          if (kind === "vanished") scratch.unfollow(uncompared.item.record.number);
          continue;
        }
        if (!hasNotified) await deps.notify(kind, scratch.countOf(kind));
        hasNotified = true;
        const candidate = { ...uncompared, comparison };
        const facts = { kind, difference: differenceOf(candidate), ...(isLoss(candidate) && { isLoss: true }) };
        addLine(await raise(facts, await describe(candidate)), candidate);
        if (kind !== "vanished") scratch.push("alarmed-numbers", candidate.item.record.number);
      }
    }
  }

  return {
    async repeat(alarm, candidate) {
      const details = await store.readAlarmDetails(alarm.id);
      const isCurrent = details?.item !== undefined && !isWithheld(candidate.comparison);
      const { version } = candidate.comparison;
      await store.putAlarmDetails(
        alarm.id,
        isCurrent && details.version === version
          ? { ...details, lastSeenAt: night.startedAt }
          : { storedFiles: details?.storedFiles, ...(await describe(candidate)) },
      );
      addLine(alarm, candidate);
      scratch.push("repeated-alarms", alarm.id);
      if (alarm.kind === "file" || (alarm.kind === "changed" && !candidate.comparison.lacksImage))
        scratch.push("alarmed-numbers", candidate.item.record.number);
    },
    async raiseAll(kind) {
      const isAskedFor = alarms.some(
        ({ count, state, decidedSize = 0, ...alarm }) =>
          count !== undefined && alarm.kind === kind && state === "accepted" && decidedSize > deps.previousStartSize,
      );
      const isDamaged =
        isTooMany(scratch.countOf(kind), deps.followedCount) ||
        isTruncated(listNumbers(kind, 0, isLoss).length, deps.followedCount);
      if (isDamaged && !isAskedFor) return raiseOneForAll(kind, 0);
      await raiseEach(kind);
      // Alarms can never be deleted, so at most one page of them is raised, even at a person's request.
      if (scratch.countOf(kind) > pageSize) await raiseOneForAll(kind, 1);
    },
  };
}
