/** The last part of a night: raises an alarm for each new difference, or one for all if there are too many to be true. */
import { createHash } from "node:crypto";
import type { FeedAlarm } from "@attestry/core/client";
import { isWithheld } from "../model/feed-target.ts";
import type { FeedPast } from "../store/feed-past.ts";
import {
  type AlarmDetails,
  type GroupMember,
  recordKeyOf,
  type StoredAlarm,
  type StoredNight,
} from "../store/feed-store.ts";
import { type ComparedCandidate, differenceOf, hasFileDifference, pageSize } from "./apply-export.ts";
import { type DifferingRow, isLoss, isTooMany, isTruncated, isWithdrawal } from "./classify-difference.ts";
import { saveMembers, toMember } from "./group-lists.ts";
import { matchGroups, readRows } from "./match-groups.ts";
import { listChangedParts, type NightContext, storeFiles, withoutValues } from "./night-context.ts";

type AlarmKind = FeedAlarm["kind"];

/** The rows of one kind that no earlier alarm stands for. Withdrawals are kept apart, so that no damage hides them. */
interface NewRows {
  readonly kind: AlarmKind;
  readonly isWithdrawal: boolean;
}

const listNameOf = ({ kind, isWithdrawal }: NewRows) => `${isWithdrawal ? "withdrawn" : "other"} ${kind}` as const;

export interface AlarmRaiser {
  /** Notes that a difference has returned. */
  repeat(alarm: StoredAlarm, candidate: ComparedCandidate): Promise<void>;
  /** Raises the alarms for the scratch's list of that kind. */
  raiseAll(kind: AlarmKind): Promise<void>;
}

export interface AlarmDeps {
  readonly night: StoredNight;
  readonly past: FeedPast;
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
  const { night, past, followedCount } = deps;
  const { alarms } = past;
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
    facts: Pick<StoredAlarm, "kind" | "difference" | "count" | "hasMembers" | "isWithdrawal" | "isLoss">,
    details: AlarmDetails,
    members: readonly GroupMember[] = [],
  ): Promise<StoredAlarm> {
    const id = hashText(`alarm ${night.id} ${facts.difference}`).slice(0, 32);
    await saveMembers(context, { alarm: id }, members);
    const alarm: StoredAlarm = {
      ...facts,
      id,
      state: "open",
      night: night.id,
      raisedAt: night.startedAt,
      raisedSize: store.readLogSize(),
      ...(details.number !== undefined && { recordKey: keyOf(details.number) }),
    };
    await store.putAlarmDetails(id, details);
    await store.putAlarm(definition.name, alarm);
    return alarm;
  }

  const listPages = (rows: NewRows, firstPage: number) =>
    Iterator.from(scratch.readPages<DifferingRow>(listNameOf(rows), pageSize)).drop(firstPage);
  const listRows = (rows: NewRows, firstPage: number) => listPages(rows, firstPage).flatMap((page) => page.values());
  const groupDetails = { differences: [], lastSeenAt: night.startedAt };

  async function raiseOneForAll(rows: NewRows, firstPage: number): Promise<void> {
    const hasher = createHash("sha256");
    for (const { fingerprint } of listRows(rows, firstPage)) hasher.update(fingerprint);
    const difference = hashText(hasher.digest("hex"));
    const members = Array.from(listRows(rows, firstPage), toMember);
    // Only this finds a group whose list is lost.
    const known = deps.knownAlarms.get(difference);
    let alarm = known?.isWithdrawal === rows.isWithdrawal ? known : undefined;
    if (alarm === undefined) await deps.notify(rows.kind, members.length);
    else await store.putAlarmDetails(alarm.id, groupDetails);
    if (alarm !== undefined) await saveMembers(context, { alarm: alarm.id }, members);
    const isAllLost = listRows(rows, firstPage).every(isLoss);
    const facts = { ...rows, difference, count: members.length, hasMembers: true, isLoss: isAllLost };
    alarm ??= await raise(facts, groupDetails, members);
    for (const row of listRows(rows, firstPage)) addLine(alarm, row);
  }

  async function raiseEach(rows: NewRows): Promise<void> {
    const { kind } = rows;
    let hasNotified = false;
    for (const page of listPages(rows, 0).take(1)) {
      const comparisons = await target.compare(page.map(({ item }) => item));
      for (const [index, uncompared] of page.entries()) {
        signal.throwIfAborted();
        const comparison = comparisons[index];
        if (comparison?.kind !== "different") {
          if (kind === "vanished") scratch.unfollow(uncompared.item.record.number);
          continue;
        }
        if (!hasNotified) await deps.notify(kind, scratch.countOf(listNameOf(rows)));
        hasNotified = true;
        const candidate = { ...uncompared, comparison };
        const facts = { kind, difference: differenceOf(candidate), isLoss: isLoss(candidate) };
        addLine(await raise(facts, await describe(candidate)), candidate);
      }
    }
  }

  async function raiseNew(rows: NewRows): Promise<void> {
    const count = scratch.countOf(listNameOf(rows));
    const isAskedFor = alarms.some(
      ({ kind, state, decidedSize = 0, isWithdrawal = rows.isWithdrawal, ...alarm }) =>
        alarm.count !== undefined &&
        kind === rows.kind &&
        isWithdrawal === rows.isWithdrawal &&
        state === "accepted" &&
        decidedSize > deps.previousStartSize,
    );
    const isDamaged =
      isTooMany(count, followedCount) || isTruncated([...listRows(rows, 0).filter(isLoss)].length, followedCount);
    if (isDamaged && !isAskedFor) return raiseOneForAll(rows, 0);
    await raiseEach(rows);
    // Alarms can never be deleted, so at most one page of them is raised, even at a person's request.
    if (count > pageSize) await raiseOneForAll(rows, 1);
  }

  /** Counts the rows that an earlier group stands for, and sets the others aside. */
  async function sortRows(kind: AlarmKind): Promise<void> {
    const { groups, findGroup } = await matchGroups(context, deps, kind);
    for await (const row of readRows(context, kind)) {
      const group = findGroup(row);
      if (group === undefined) scratch.push(listNameOf({ kind, isWithdrawal: isWithdrawal(row) }), row);
      else addLine(group, row);
    }
    for (const { id } of groups) {
      await store.putAlarmDetails(id, groupDetails);
      scratch.push("repeated-alarms", id);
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
    },
    async raiseAll(kind) {
      await sortRows(kind);
      await raiseNew({ kind, isWithdrawal: true });
      await raiseNew({ kind, isWithdrawal: false });
    },
  };
}
