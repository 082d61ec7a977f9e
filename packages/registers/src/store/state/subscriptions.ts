/**
 * Subscriptions to alerts are items like any other: the log has a fact about each, and one about each record's list of
 * followers. Facts are blinded, so the log shows neither an address nor which record is followed.
 */

import { decodeUtf8, encodeUtf8, isAttestryError } from "@attestry/core";
import type { RecordState } from "@attestry/core/register";
import type { Fact, Proved } from "@attestry/notary/internal/map";
import type { Subscriber, Subscription } from "../register-store.ts";
import { byRecord } from "../tables/stored-types.ts";
import { type RegisterDraft, type RegisterProver, readTally, updateDraft } from "./register-prover.ts";

/** The record number under which somebody follows a whole register. */
export const wholeRegisterTarget = "";

/** What a subscription to a name follows (`alerts/name-alerts.ts`). */
const isNameTarget = (record: string): boolean => /^name:[\da-f]{4}$/.test(record);
/** Each version of this fact is a name's target whose followers have changed. */
const nameChangesFactName = (register: string): string => `name followers ${register}`;

export interface CheckedFollowers {
  readonly target: string;
  /** Those that match the log. */
  readonly subscriptions: readonly Proved<Subscription>[];
  /** Whether the log has no others. */
  readonly isIntact: boolean;
}

/** A new or existing subscription, and the records to add to those that it follows. */
export interface FollowRequest {
  readonly follow: Subscriber;
  readonly records: readonly string[];
}

/** If an item does not match the log, the first two methods throw UNAVAILABLE_MISMATCH, and the others leave it out. */
export interface SubscriptionReader {
  /** Undefined if the subscription has ended. */
  readSubscription(register: string, id: string): Promise<Proved<Subscription> | undefined>;
  /** All subscriptions that follow the record. */
  listSubscriptions(register: string, record: string): Promise<Proved<Subscription>[]>;
  /** The ids of the subscriptions that follow any of these records. */
  listFollowers(register: string, records: readonly string[]): Promise<string[]>;
  readSubscriptions(register: string, ids: readonly string[]): Promise<Proved<Subscription>[]>;
  checkFollowers(register: string, targets: readonly string[]): Promise<CheckedFollowers[]>;
  /** One target for each subscription to a name that has begun or ended, oldest first, without the first `knownCount`. */
  listChangedNameTargets(register: string, knownCount: number): Promise<string[]>;
}

export function createSubscriptionReader(prover: RegisterProver): SubscriptionReader {
  const { checkItems, readItems, readMatchingValues, listVersionsAfter } = prover;
  return {
    readSubscription: async (register, id) => (await readItems("subscription", register, [id]))[0]?.value,
    async listSubscriptions(register, record) {
      const [followers] = await readItems("followers", register, [record]);
      return (await readItems("subscription", register, followers?.value ?? [])).flatMap(({ value }) => value ?? []);
    },
    listFollowers: async (register, records) => [
      ...new Set((await readMatchingValues("followers", register, records)).flat()),
    ],
    readSubscriptions: (register, ids) => readMatchingValues("subscription", register, ids),
    async checkFollowers(register, targets) {
      const lists = await checkItems("followers", register, targets);
      const idLists = lists.map((list) => (isAttestryError(list) ? undefined : (list.value ?? [])));
      const found = await readMatchingValues(
        "subscription",
        register,
        idLists.flatMap((ids) => ids ?? []),
      );
      const subscriptionsById = new Map(found.map((subscription) => [subscription.id, subscription]));
      return targets.map((target, position) => {
        const ids = idLists[position];
        const subscriptions = ids?.flatMap((id) => subscriptionsById.get(id) ?? []) ?? [];
        return { target, subscriptions, isIntact: subscriptions.length === ids?.length };
      });
    },
    async listChangedNameTargets(register, knownCount) {
      const versions = await listVersionsAfter({ name: nameChangesFactName(register), version: knownCount });
      return versions.map(({ value }) => decodeUtf8(value).trimEnd());
    },
  };
}

interface SubscriptionDraftContext {
  readonly draft: RegisterDraft;
  readonly prover: RegisterProver;
}

export function followsAny({ followed }: Subscription, records: readonly string[]): boolean {
  return followed.some(({ record }) => records.includes(record));
}

/** The write lock must cover the records, so that `afterNumber` separates earlier applications from later ones. */
export async function draftSubscriptions(
  { draft, prover }: SubscriptionDraftContext,
  register: string,
  requests: readonly FollowRequest[],
): Promise<void> {
  const afterNumber = (await readTally(prover, register)).lastApplicationNumber;
  await draft.load(
    "subscription",
    register,
    requests.map(({ follow }) => follow.id),
  );
  for (const { follow, records } of requests) {
    const { id, url, time } = follow;
    const item = { kind: "subscription", register, id } as const;
    const alreadyFollowed = draft.get(item)?.followed ?? [];
    const addedRecords = records.filter(
      (record) => !alreadyFollowed.some((followedRecord) => followedRecord.record === record),
    );
    const followed = [...alreadyFollowed, ...addedRecords.map((record) => ({ record, afterNumber }))].sort(byRecord);
    draft.set(item, { id, url, time, followed });
  }
  const pairs = requests.flatMap(({ follow, records }) => records.map((record) => ({ record, id: follow.id })));
  for (const [record, recordPairs] of Map.groupBy(pairs, (pair) => pair.record))
    await updateDraft(draft, { kind: "followers", register, id: record }, (ids = []) =>
      [...new Set([...ids, ...recordPairs.map(({ id }) => id)])].sort(),
    );
  await draftNameChanges({ draft, prover }, register, pairs);
}

export async function draftUnsubscribe(context: SubscriptionDraftContext, register: string, id: string): Promise<void> {
  const { draft } = context;
  const item = { kind: "subscription", register, id } as const;
  await draft.load(item.kind, register, [id]);
  for (const { record } of draft.get(item)?.followed ?? [])
    await updateDraft(draft, { kind: "followers", register, id: record }, (ids = []) =>
      ids.filter((followerId) => followerId !== id),
    );
  await draftNameChanges(context, register, draft.get(item)?.followed ?? []);
  draft.set(item, undefined);
}

/** States the change in the subscription's own entry, so that no notary learns of one without the other. */
async function draftNameChanges(
  { draft, prover }: SubscriptionDraftContext,
  register: string,
  followed: readonly { readonly record: string }[],
): Promise<void> {
  const targets = followed.map(({ record }) => record).filter(isNameTarget);
  if (targets.length === 0) return;
  const [{ name, version }] = (await prover.readFacts([nameChangesFactName(register)])) as [Fact];
  for (const [offset, target] of targets.entries())
    draft.addFact({ name, version: version + offset }, encodeUtf8(target.padEnd(32)));
}

/**
 * The followers of a title that is split or merged also follow its successors. This is part of the step's entry, since
 * an entry of its own would show that the title has followers.
 * @param recordsAfter the records as they are after a step, its own first
 */
export async function draftSuccessorFollowers(
  context: SubscriptionDraftContext,
  recordsAfter: readonly RecordState[],
): Promise<void> {
  const { draft } = context;
  const [primaryRecord, ...otherRecords] = recordsAfter;
  const successors = otherRecords.filter(({ version }) => version === 1).map(({ number }) => number);
  if (primaryRecord === undefined || successors.length === 0) return;
  const { register } = primaryRecord;
  const predecessors = recordsAfter.map(({ number }) => number).filter((number) => !successors.includes(number));
  await draft.load("followers", register, predecessors);
  const ids = [...new Set(predecessors.flatMap((id) => draft.get({ kind: "followers", register, id }) ?? []))];
  await draft.load("subscription", register, ids);
  const subscriptions = ids.flatMap((id) => draft.get({ kind: "subscription", register, id }) ?? []);
  await draftSubscriptions(
    context,
    register,
    subscriptions.map((follow) => ({ follow, records: successors })),
  );
}
