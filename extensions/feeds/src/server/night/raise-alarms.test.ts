import { stub, testCases } from "../../../../../packages/server/test-kit/cases.ts";
import type { FeedItem } from "../model/feed-target.ts";
import type { AlarmDetails, StoredAlarm } from "../store/feed-store.ts";
import type { ComparedCandidate } from "./apply-export.ts";
import type { NightContext } from "./night-context.ts";
import { openNightScratch } from "./night-scratch.ts";
import { type AlarmDeps, createAlarmRaiser } from "./raise-alarms.ts";

/** By default, one row has another mother and another file than its record, for the first time. */
interface Case {
  readonly item?: Partial<FeedItem>;
  readonly comparison?: Partial<ComparedCandidate["comparison"]>;
  readonly earlierAlarm?: Partial<StoredAlarm>;
  /** The details of the alarm that the row repeats. */
  readonly repeats?: Partial<AlarmDetails>;
  readonly rowCount?: number;
  readonly isUnreadable?: boolean;
  readonly isReplay?: boolean;
}

const mother = { part: "field", name: "mother", before: "Ines", after: "Yara" } as const;

/** Resolves to the first details that are stored, and to the new alarms. */
async function raise(given: Case) {
  using scratch = openNightScratch();
  const row = stub<ComparedCandidate>({
    fingerprint: "row",
    item: { record: { number: "B-1" }, files: [{ size: 1 }], fingerprint: "row", ...given.item },
    comparison: { kind: "different", version: "1", differences: [mother, { part: "file" }], ...given.comparison },
  });
  const alarm = stub<StoredAlarm>({ id: "a", difference: "row", raisedSize: 10, ...given.earlierAlarm });
  const stored: AlarmDetails[] = [];
  const alarms: StoredAlarm[] = [];
  const context = stub<NightContext>({
    definition: { name: "births" },
    hashText: (text) => text,
    signal: { throwIfAborted() {} },
    tally: { add() {} },
    target: {
      compare: async (items) => items.map(() => row.comparison),
      storeFiles: async () => (given.isUnreadable ? { refusal: { code: "file_unreadable" } } : { storedFiles: "new" }),
    },
    store: {
      readLogSize: () => 20,
      putAlarm: async (_feed, raised) => void alarms.push(raised),
      putListPage: async () => {},
      readAlarmDetails: async () => ({ version: "1", item: row.item, storedFiles: "old", ...given.repeats }),
      putAlarmDetails: async (_id, details) => void stored.push(details),
    },
  });
  const deps = stub<AlarmDeps>({
    night: { id: "n" },
    past: { nights: [], alarms: given.earlierAlarm ? [alarm] : [] },
    knownAlarms: new Map(),
    followedCount: 100,
    isReplay: given.isReplay,
    notify: async () => {},
  });
  const raiser = createAlarmRaiser({ ...context, scratch }, deps);
  for (let count = 0; count < (given.rowCount ?? 1); count++) scratch.push("file", row);
  await (given.repeats ? raiser.repeat(alarm, row) : raiser.raiseAll("file"));
  return { details: stored[0], alarms };
}

const kept = (files?: string) => ({ keepsItem: true, obstacle: undefined, files });
const withheld = (obstacle: string, files?: string) => ({ keepsItem: false, obstacle, files });
const erased: Case = { comparison: { obstacle: "erased" } };
const sealed: Case = { comparison: { sealEntry: 10 }, earlierAlarm: {} };
testCases(
  "an alarm's copy of the row and its files",
  async (given: Case) => {
    const { details } = await raise(given);
    return (
      details && { keepsItem: details.item !== undefined, obstacle: details.obstacle?.code, files: details.storedFiles }
    );
  },
  {
    "is kept": [{}, kept("new")],
    "is kept while an application is pending": [{ comparison: { obstacle: "pending" } }, kept("new")],
    "is not kept for an erased record": [erased, withheld("erased")],
    "nor in a group's sample": [{ ...erased, rowCount: 21 }, withheld("erased")],
    "nor after a signed change": [{ comparison: { obstacle: "signed" } }, withheld("signed")],
    "nor with an unreadable file": [{ isUnreadable: true }, withheld("rules")],
    "nor if the row had an alarm before a seal": [sealed, withheld("erased")],
    "is kept if no alarm preceded the seal": [{ comparison: { sealEntry: 10 } }, kept("new")],
    "is kept if that alarm followed the seal": [{ ...sealed, earlierAlarm: { raisedSize: 11 } }, kept("new")],
    "is kept if that alarm had another row": [{ ...sealed, earlierAlarm: { difference: "other" } }, kept("new")],
    "is kept for a removal after a seal": [{ ...sealed, item: { isRemoved: true, files: [] } }, kept()],
    "has no unchanged file": [{ comparison: { differences: [mother] } }, kept()],
    "has a first file": [{ comparison: { differences: [mother], isFirstFile: true } }, kept("new")],
    "is not made when an older export is taken again": [{ isReplay: true }, undefined],
    "stays when the row returns": [{ repeats: {} }, kept("old")],
    "is renewed if the record has changed": [{ repeats: { version: "0" } }, kept("new")],
    "is renewed if it was lost": [{ repeats: { item: undefined } }, kept("new")],
    "is deleted after an erasure, but still names the files to erase": [
      { ...erased, repeats: {} },
      withheld("erased", "old"),
    ],
  },
);

testCases("an alarm's stored differences", async (given: Case) => (await raise(given)).details?.differences, {
  "have no values": [{}, [{ part: "field", name: "mother" }, { part: "file" }]],
});

/** A group of version 0.5.0 has no list of members. */
const oldGroup = { kind: "file", count: 21, state: "accepted", decidedSize: 15 } as const;
testCases(
  "the number of alarms for 21 rows",
  async (given: Case) => (await raise({ rowCount: 21, ...given })).alarms.length,
  {
    "is one": [{}, 1],
    "also if they differ alike": [{ comparison: { differences: [{ part: "file" }] } }, 1],
    "is 21 once an old group is accepted": [{ earlierAlarm: oldGroup }, 21],
    "not while that is open": [{ earlierAlarm: { ...oldGroup, state: "open" } }, 1],
    "not if that is of another kind": [{ earlierAlarm: { ...oldGroup, kind: "vanished" } }, 1],
    "not if that lists its members": [{ earlierAlarm: { ...oldGroup, hasMembers: true } }, 1],
  },
);
