/** Tells the registers which of their records are under review, and which kinds a mapping has only guessed. */
import { type FeedMapping, findKindSource } from "@attestry/intake/feed";
import { batchCalls } from "../../../platform/system/batch-calls.ts";
import type { FeedFacts } from "../../registers/store/state/register-context.ts";
import { type FeedStore, recordKeyOf } from "./feed-store.ts";
import { readReviewedMembers } from "./group-members.ts";

type RecordTest = (number: string) => boolean;
type FactStore = Pick<
  FeedStore,
  | "listAlarms"
  | "listNights"
  | "readMembers"
  | "countAlarmChanges"
  | "readAlarmDetails"
  | "loadHasher"
  | "findDefinition"
>;

async function readOpenAlarms(store: FactStore, feed: string): Promise<RecordTest> {
  const past = { nights: await store.listNights(feed), alarms: await store.listAlarms(feed) };
  const members = new Set<string>();
  for (const alarm of past.alarms) {
    const numbers = await readReviewedMembers(store, feed, alarm, past);
    if (numbers === undefined) return () => true;
    for (const number of numbers) members.add(number);
  }
  const alarms = past.alarms.filter(({ state, count }) => state === "open" && count === undefined);
  if (alarms.length === 0) return (number) => members.has(number);
  const hashText = await store.loadHasher();
  const keys = new Set(alarms.flatMap(({ recordKey }) => recordKey ?? []));
  for (const { id } of alarms.filter(({ recordKey }) => recordKey === undefined)) {
    const number = (await store.readAlarmDetails(id))?.number;
    // The alarm may be any record's, and deleting its details must not publish that record again.
    if (number === undefined) return () => true;
    keys.add(recordKeyOf(hashText, feed, number));
  }
  return (number) => members.has(number) || keys.has(recordKeyOf(hashText, feed, number));
}

export function createFeedFacts(store: FactStore): FeedFacts {
  const alarmsByFeed = new Map<string, { readonly changeCount: number; readonly has: RecordTest }>();
  const mappingsByGround = new Map<string, FeedMapping>();

  // A search asks once for each record that it finds.
  const loadOpenAlarms = batchCalls(async (feeds: readonly string[]) => {
    const changeCount = await store.countAlarmChanges();
    for (const feed of new Set(feeds))
      if (alarmsByFeed.get(feed)?.changeCount !== changeCount)
        alarmsByFeed.set(feed, { changeCount, has: await readOpenAlarms(store, feed) });
    return feeds.map((feed) => alarmsByFeed.get(feed)?.has as RecordTest);
  });

  async function findMapping(ground: string): Promise<FeedMapping | undefined> {
    const mapping = mappingsByGround.get(ground) ?? (await store.findDefinition(ground.replace(/^feed /, "")))?.mapping;
    if (mapping !== undefined) mappingsByGround.set(ground, mapping);
    return mapping;
  }

  return {
    hasOpenAlarm: async (register, number) => (await loadOpenAlarms(register))(number),
    async isKindGuessed(grounds, values) {
      const written = await findMapping(grounds.written);
      if (written !== undefined && findKindSource(written, values) !== "guess") return false;
      const current = await findMapping(grounds.current);
      return current === undefined || findKindSource(current, values) !== "listed-code";
    },
  };
}
