/** Tells the registers which of their records are under review, which papers their alarms keep, and which kinds a mapping has only guessed. */
import { canHideRecords, feedStepNameOf, publicationOf, sealKind } from "@attestry/core/internal/register";
import type { Rules } from "@attestry/core/register";
import { badRowCodes, findKindSource, lacksSeal, listSealColumns } from "@attestry/intake/feed";
import { batchCalls } from "@attestry/platform/internal/system";
import type { FeedFacts } from "@attestry/registers/internal/store";
import type { FeedDefinition } from "../model/feed-definition.ts";
import { papersOf } from "../model/stored-papers.ts";
import { isRestored } from "./alarm-state.ts";
import { type FeedPast, readFeedPast } from "./feed-past.ts";
import { type FeedStore, listSampleIds, recordKeyOf, type StoredAlarm } from "./feed-store.ts";
import { putsUnderReview, readMembers } from "./group-members.ts";
import { findRecordKey } from "./record-key.ts";
import { readRefusalEntries } from "./refusal-list.ts";

type RecordTest = (number: string) => boolean;
type FactStore = Pick<
  FeedStore,
  | "listAlarms"
  | "listNights"
  | "readListPage"
  | "readLines"
  | "countAlarmChanges"
  | "readAlarmDetails"
  | "loadHasher"
  | "findDefinition"
>;

interface AlarmFacts {
  readonly isUnderReview: RecordTest;
  /** As `FeedFacts.findImageWithheldAt`. */
  readonly findImageWithheldAt: (number: string) => number | undefined;
  readonly listPapers: (number: string) => ReturnType<FeedFacts["listAlarmPapers"]>;
}

async function readOpenAlarms(store: FactStore, feed: string, past: FeedPast): Promise<RecordTest> {
  const members = new Set<string>();
  for (const group of past.alarms.filter(putsUnderReview)) {
    const list = await readMembers(store, group, past);
    if (list === undefined) return () => true;
    for (const [number] of list) members.add(number);
  }
  const alarms = past.alarms.filter(
    (alarm) => alarm.state === "open" && alarm.count === undefined && !isRestored(alarm, past),
  );
  if (alarms.length === 0) return (number) => members.has(number);
  const hashText = await store.loadHasher();
  const keys = new Set<string>();
  for (const alarm of alarms) {
    const key = await findRecordKey(store, feed, alarm);
    // The alarm may be any record's, and deleting its details must not publish that record again.
    if (key === undefined) return () => true;
    keys.add(key);
  }
  return (number) => members.has(number) || keys.has(recordKeyOf(hashText, feed, number));
}

/** The details are read only when they are first needed, since no public request needs them. */
function createPaperLister(store: FactStore, feed: string, { alarms }: FeedPast): AlarmFacts["listPapers"] {
  let filesByNumber: Map<string, string[]> | undefined;
  async function readFiles(): Promise<Map<string, string[]>> {
    const files = new Map<string, string[]>();
    for (const alarm of alarms)
      for (const id of alarm.count === undefined && alarm.state !== "accepted" ? [alarm.id] : listSampleIds(alarm)) {
        const { number, storedFiles } = (await store.readAlarmDetails(id)) ?? {};
        if (number !== undefined && storedFiles !== undefined)
          files.set(number, [...(files.get(number) ?? []), storedFiles]);
      }
    return files;
  }
  return async (number) => {
    filesByNumber ??= await readFiles();
    return (filesByNumber.get(number) ?? []).flatMap((storedFiles) => papersOf(feed, { storedFiles }));
  };
}

/** Only the details say what an alarm changes, so a group, or an alarm whose details are lost, may seal. */
async function loadSealTest(
  store: FactStore,
  { register, visibility }: Rules,
  past: FeedPast,
  sealColumns: readonly string[],
): Promise<RecordTest> {
  const alarms: StoredAlarm[] = [];
  for (const alarm of past.alarms.filter(({ kind }) => kind !== "vanished")) {
    const details = alarm.state === "open" && !alarm.count ? await store.readAlarmDetails(alarm.id) : undefined;
    if (details?.differences.some(({ name = "" }) => [sealKind, visibility.confidentialBy].includes(name)) ?? true)
      alarms.push(alarm);
  }
  const hasAlarm = await readOpenAlarms(store, register, { ...past, alarms });

  const entries = await readRefusalEntries(store, past.nights);
  // A bad date or status must not hide an order that is in force.
  const unread = entries.filter(({ refusal }) => {
    const isOtherCell = refusal?.column !== undefined && !sealColumns.includes(refusal.column);
    return !isOtherCell && badRowCodes.some((code) => code === refusal?.code);
  });
  const hasProblem = (name: string): boolean => entries.some((entry) => !entry.isDismissed && entry.problem === name);
  if (hasProblem("lost") || (hasProblem("unlisted") && unread.length > 0)) return () => true;

  const numbers = new Set(unread.map(({ number }) => number));
  return (number) => numbers.has(number) || hasAlarm(number);
}

async function readAlarmFacts(store: FactStore, feed: string): Promise<AlarmFacts> {
  const past = await readFeedPast(store, feed);
  const isUnderReview = await readOpenAlarms(store, feed, past);
  const listPapers = createPaperLister(store, feed, past);
  const withholding = past.alarms.filter(
    ({ id, state, withholdsImage }) => state === "rejected" && withholdsImage && !past.goneIds.has(id),
  );
  if (withholding.length === 0) return { isUnderReview, listPapers, findImageWithheldAt: () => undefined };
  const hashText = await store.loadHasher();
  const sizesByKey = new Map(withholding.map(({ recordKey, raisedSize }) => [recordKey, raisedSize]));
  return {
    isUnderReview,
    listPapers,
    findImageWithheldAt: (number) => sizesByKey.get(recordKeyOf(hashText, feed, number)),
  };
}

export function createFeedFacts(store: FactStore): FeedFacts {
  const alarmsByFeed = new Map<string, { readonly changeCount: number; readonly facts: AlarmFacts }>();
  const doubtsByFacts = new WeakMap<AlarmFacts, Map<string, ReturnType<FeedFacts["readSealDoubts"]>>>();
  const definitionsByGround = new Map<string, FeedDefinition>();

  // A search asks once for each record that it finds.
  const loadAlarmFacts = batchCalls(async (feeds: readonly string[]) => {
    const changeCount = await store.countAlarmChanges();
    for (const feed of new Set(feeds))
      if (alarmsByFeed.get(feed)?.changeCount !== changeCount)
        alarmsByFeed.set(feed, { changeCount, facts: await readAlarmFacts(store, feed) });
    return feeds.map((feed) => alarmsByFeed.get(feed)?.facts as AlarmFacts);
  });

  async function findDefinition(ground: string): Promise<FeedDefinition | undefined> {
    const definition = definitionsByGround.get(ground) ?? (await store.findDefinition(ground.replace(/^feed /, "")));
    if (definition !== undefined) definitionsByGround.set(ground, definition);
    return definition;
  }

  async function loadSealDoubts(rules: Rules): ReturnType<FeedFacts["readSealDoubts"]> {
    const past = await readFeedPast(store, rules.register);
    const nights = past.nights.filter(({ state }) => state !== "unreadable");
    // A night without a cache has only added late files.
    const lastExport = nights.findLastIndex(({ state, cache }) => state === "taken" && cache !== undefined);
    const used = await Array.fromAsync(nights.slice(Math.max(lastExport, 0)), (night) =>
      findDefinition(`feed ${night.definition}`),
    );

    const current = await findDefinition(rules.steps[feedStepNameOf("entry")]?.ground ?? "");
    const sealColumns = current === undefined ? [] : listSealColumns(rules, current.mapping);
    return {
      awaitsExport: used.some((definition) => definition === undefined || lacksSeal(rules, definition.mapping)),
      maySeal: sealColumns.length > 0 ? await loadSealTest(store, rules, past, sealColumns) : () => false,
    };
  }

  return {
    async readSealDoubts(rules) {
      if (!canHideRecords(rules)) return undefined;
      const loads = doubtsByFacts.getOrInsert(await loadAlarmFacts(rules.register), new Map());
      return loads
        .getOrInsertComputed(rules.terms, () => loadSealDoubts(rules))
        .catch((error) => {
          loads.delete(rules.terms);
          throw error;
        });
    },
    hasOpenAlarm: async (register, number) => (await loadAlarmFacts(register)).isUnderReview(number),
    findImageWithheldAt: async (register, number) => (await loadAlarmFacts(register)).findImageWithheldAt(number),
    listAlarmPapers: async (register, number) => (await loadAlarmFacts(register)).listPapers(number),
    async needsChoice(rules) {
      const ground = rules.steps[feedStepNameOf("entry")]?.ground;
      if (ground === undefined) return false;

      const definition = await findDefinition(ground);
      if (definition === undefined || lacksSeal(rules, definition.mapping)) return true;
      return definition.publishes !== "records" && publicationOf(rules) !== "proofs";
    },
    async isKindGuessed(grounds, values) {
      const written = (await findDefinition(grounds.written))?.mapping;
      if (written !== undefined && findKindSource(written, values) !== "guess") return false;
      const current = (await findDefinition(grounds.current))?.mapping;
      return current === undefined || findKindSource(current, values) !== "listed-code";
    },
  };
}
