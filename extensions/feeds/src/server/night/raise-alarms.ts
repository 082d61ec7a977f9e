/** The last part of a night: raises an alarm for each new difference, or one for a group of them. */
import { createHash } from "node:crypto";
import type { FeedAlarm } from "@attestry/core/client";
import { isWithheld } from "../model/feed-target.ts";
import {
  type AlarmDetails,
  listSampleIds,
  recordKeyOf,
  type StoredAlarm,
  type StoredNight,
} from "../store/feed-store.ts";
import { memberListOf } from "../store/group-members.ts";
import { putList } from "../store/refusal-list.ts";
import { applyAccepted } from "./apply-accepted.ts";
import { type ComparedCandidate, differenceOf, hasFileDifference } from "./apply-export.ts";
import { type DifferingRow, isLoss, isTooMany, isTruncated, isWithdrawal } from "./classify-difference.ts";
import { findPattern, isDeletion, listCommonPatterns } from "./difference-pattern.ts";
import { drawSample, toMember } from "./group-lists.ts";
import { type MatchDeps, matchGroups, readRows } from "./match-groups.ts";
import { listChangedParts, type NightContext, storeFiles, withoutValues } from "./night-context.ts";
import { pageSize } from "./night-scratch.ts";
import { areSingleAlarmsRequested } from "./upgrade/listless-groups.ts";

type AlarmKind = FeedAlarm["kind"];

/** The rows of one kind that no earlier alarm stands for. Withdrawals are kept apart, so that no damage hides them. */
interface GroupFacts {
  readonly kind: AlarmKind;
  readonly isWithdrawal: boolean;
  readonly pattern?: string;
}

const listNameOf = ({ kind, isWithdrawal }: GroupFacts) => `${isWithdrawal ? "withdrawn" : "other"} ${kind}` as const;

export interface AlarmRaiser {
  repeat(alarm: StoredAlarm, candidate: ComparedCandidate): Promise<void>;
  raiseAll(kind: AlarmKind): Promise<void>;
  listGroupIds(): string[] | undefined;
}

export interface AlarmDeps extends MatchDeps {
  readonly night: StoredNight;
  /** An older export is taken again unchanged. Later ones have settled those of its differences that no group has. */
  readonly isReplay?: boolean;
  /** Tells the people on duty. It is called first, so that a crash repeats a notice instead of losing it. */
  notify(kind: AlarmKind, count: number): Promise<void>;
}

export function createAlarmRaiser(context: NightContext, deps: AlarmDeps): AlarmRaiser {
  const { definition, target, store, scratch, tally, hashText, signal } = context;
  const { night, past, followedCount } = deps;
  const { alarms } = past;
  const keyOf = (number: string): string => recordKeyOf(hashText, definition.name, number);
  const idOf = (difference: string): string => hashText(`alarm ${night.id} ${difference}`).slice(0, 32);
  const groupIds = new Set<string>();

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
    const { storedFiles, refusal } = bringsFiles ? await storeFiles(context, item) : {};
    // A file that was swapped for something unreadable is an alarm too.
    if (refusal !== undefined) return { ...facts, obstacle: { code: "rules" } };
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

  /** Store its details first. */
  async function raise(
    facts: Omit<StoredAlarm, "id" | "state" | "night" | "raisedAt" | "raisedSize">,
  ): Promise<StoredAlarm> {
    const alarm: StoredAlarm = {
      ...facts,
      id: idOf(facts.difference),
      state: "open",
      night: night.id,
      raisedAt: night.startedAt,
      raisedSize: store.readLogSize(),
    };
    await store.putAlarm(definition.name, alarm);
    return alarm;
  }

  const listRows = scratch.readAll<DifferingRow>;

  async function compareRows(rows: readonly DifferingRow[]): Promise<ComparedCandidate[]> {
    const comparisons = await target.compare(rows.map(({ item }) => item));
    return rows.flatMap((row, index) => {
      const comparison = comparisons[index];
      if (comparison?.kind === "different") return { ...row, comparison };
      if (row.item.isRemoved) scratch.unfollow(row.item.record.number);
      return [];
    });
  }

  async function noteGroup(id: string): Promise<void> {
    groupIds.add(id);
    await store.putAlarmDetails(id, { differences: [], lastSeenAt: night.startedAt });
  }

  async function raiseGroup(facts: GroupFacts, listMembers: () => IteratorObject<DifferingRow>): Promise<void> {
    const hasher = createHash("sha256");
    for (const { fingerprint } of listMembers()) hasher.update(fingerprint);
    const difference = hashText(hasher.digest("hex"));
    const members = Array.from(listMembers(), toMember);
    // Only this finds a group whose list is lost.
    const known = deps.knownAlarms.get(difference);
    let group = known?.isWithdrawal === facts.isWithdrawal ? known : undefined;
    if (group === undefined) await deps.notify(facts.kind, members.length);
    const id = group?.id ?? idOf(difference);
    await putList(store, memberListOf(id), members);
    for (const [, memberDifference] of members) scratch.addMember(memberDifference, id);
    const sampleIds = listSampleIds({ id, count: members.length, hasMembers: true });
    for (const [index, candidate] of (await compareRows(drawSample(listMembers()))).entries())
      await store.putAlarmDetails(sampleIds[index] as string, await describe(candidate));
    await noteGroup(id);
    group ??= await raise({
      ...facts,
      difference,
      count: members.length,
      hasMembers: true,
      isLoss: listMembers().every(isLoss),
    });
    for (const row of listMembers()) addLine(group, row);
  }

  async function raiseEach(kind: AlarmKind, rows: readonly DifferingRow[]): Promise<void> {
    const candidates = await compareRows(rows);
    if (candidates.length > 0) await deps.notify(kind, candidates.length);
    for (const candidate of candidates) {
      signal.throwIfAborted();
      const difference = differenceOf(candidate);
      await store.putAlarmDetails(idOf(difference), await describe(candidate));
      const recordKey = keyOf(candidate.item.record.number);
      addLine(await raise({ kind, difference, recordKey, isLoss: isLoss(candidate) }), candidate);
    }
  }

  function areTooMany(rows: Iterable<DifferingRow>): boolean {
    let count = 0;
    let lossCount = 0;
    for (const row of rows) {
      count += 1;
      if (isLoss(row)) lossCount += 1;
    }
    return isTooMany(count, followedCount) || isTruncated(lossCount, followedCount);
  }

  /** The rows that differ alike get a group of their own, so that no other difference passes with them. */
  async function raiseNew(facts: GroupFacts): Promise<void> {
    const list = listNameOf(facts);
    // Only very many differences point to a damaged export. Fewer put their records under review.
    const isDamaged = areTooMany(listRows(list));
    const isWithdrawal = facts.isWithdrawal || !isDamaged;
    // Only a comparison shows that a vanished record was erased here, or cannot be removed.
    const compared = isDamaged ? undefined : await compareRows([...listRows(list)]);
    const listNew = (): IteratorObject<DifferingRow> => compared?.values() ?? listRows(list);

    // Unless there are too many, a person must see each swapped file and each changed value.
    const patterns = listCommonPatterns(listNew()).filter((pattern) => isDamaged || isDeletion(pattern));
    for (const pattern of patterns)
      await raiseGroup({ ...facts, isWithdrawal, pattern: hashText(pattern) }, () =>
        listNew().filter((row) => findPattern(row) === pattern),
      );
    const listOthers = () => listNew().filter((row) => !patterns.includes(findPattern(row) ?? ""));
    if (areSingleAlarmsRequested(past, facts.kind))
      for (const row of listOthers()) scratch.push(`uncovered ${facts.kind}`, row);
    else if (areTooMany(listOthers())) await raiseGroup(facts, listOthers);
    else await raiseEach(facts.kind, [...listOthers()]);
  }

  /** Alarms can never be deleted, so at most one page of them is raised, even at a person's request. */
  async function raiseUncovered(kind: AlarmKind): Promise<void> {
    const list = `uncovered ${kind}` as const;
    await raiseEach(kind, [...listRows(list).take(pageSize)]);
    for (const isWanted of [true, false]) {
      const listRest = () =>
        listRows(list)
          .drop(pageSize)
          .filter((row) => isWithdrawal(row) === isWanted);
      if (!listRest().next().done) await raiseGroup({ kind, isWithdrawal: isWanted }, listRest);
    }
  }

  /** Counts the rows that an earlier group stands for, carries out those of an accepted one, and sets the others aside. */
  async function sortRows(kind: AlarmKind): Promise<void> {
    const { groups, findGroup } = await matchGroups(context, deps, kind);
    for await (const row of readRows(context, kind)) {
      const group = findGroup(row);
      if (group === undefined && deps.isReplay) tally.add({ outcome: "outdated", number: row.item.record.number });
      else if (group === undefined) scratch.push(listNameOf({ kind, isWithdrawal: isWithdrawal(row) }), row);
      else if (group.state === "accepted") scratch.push(`accepted ${group.id}`, row);
      else addLine(group, row);
    }
    for (const group of groups)
      if (group.state === "accepted") await applyAccepted(context, group, kind);
      else {
        await noteGroup(group.id);
        scratch.push("repeated-alarms", group.id);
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
      await raiseUncovered(kind);
    },
    listGroupIds: () => (groupIds.size > 0 ? [...groupIds] : undefined),
  };
}
