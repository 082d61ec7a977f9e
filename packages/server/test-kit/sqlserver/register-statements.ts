/** The SQL that Kysely generates for every call to the registers' store, with and without rows found. */
import { encodeUtf8 } from "@attestry/core";
import { encodeErasure, encodeOrder, encodeStep, type RecordState } from "@attestry/core/register";
import { countRows, hasRows, selectMax, selectRows } from "../../../platform/src/db/sql/simple-queries.ts";
import { addMissingRows } from "../../../platform/src/db/sql/write-rows.ts";
import { createStorage } from "../../../platform/src/db/storage.ts";
import { dataFolder } from "../../../platform/src/folder/data-folder.ts";
import type { NamedStatement } from "../../../platform/test-kit/sqlserver/named-statement.ts";
import { recordingDatabase } from "../../../platform/test-kit/sqlserver/recorder.ts";
import {
  openRegisterStore,
  type PendingEntry,
  type RegisterStore,
  type StoredApplication,
} from "../../../registers/src/store/register-store.ts";
import type * as applications from "../../../registers/src/store/tables/application-queries.ts";
import {
  dropUnlogged,
  dropUnsignedBefore,
  listApplications,
  listUndecidedNumbers,
  listWaiting,
  readUnsignedApplication,
} from "../../../registers/src/store/tables/application-queries.ts";
import {
  type ItemKind,
  itemKinds,
  type RegisterItemChange,
  readItems,
  writeItem,
} from "../../../registers/src/store/tables/item-kinds.ts";
import type * as news from "../../../registers/src/store/tables/news-queries.ts";
import {
  claimDelivery,
  delayDelivery,
  deleteSentDeliveries,
  endDelivery,
  findNextDueTime,
  listDueDeliveries,
  listNews,
  readNews,
} from "../../../registers/src/store/tables/news-queries.ts";
import { addDeliveries } from "../../../registers/src/store/tables/news-rows.ts";
import type * as queue from "../../../registers/src/store/tables/pending-entries.ts";
import {
  addPendingEntries,
  commitPending,
  listPendingEntries,
  listPendingIds,
  putUnsignedApplication,
  withdrawPending,
} from "../../../registers/src/store/tables/pending-entries.ts";
import type * as records from "../../../registers/src/store/tables/record-queries.ts";
import {
  findDuplicates,
  findNthRecordAfter,
  findRecords,
  findRecordsByValue,
  scanRecords,
  searchRecords,
} from "../../../registers/src/store/tables/record-queries.ts";
import { registersSchema } from "../../../registers/src/store/tables/register-schema.ts";
import type * as secrets from "../../../registers/src/store/tables/secret-queries.ts";
import {
  findSecretDigests,
  putWrappedKey,
  readSecrets,
  readWrappedKey,
  replaceKey,
} from "../../../registers/src/store/tables/secret-queries.ts";
import type * as steps from "../../../registers/src/store/tables/step-queries.ts";
import {
  listRules,
  readHistories,
  readNewestStep,
  readSteps,
  readStepsAt,
  scanEntries,
  scanSteps,
} from "../../../registers/src/store/tables/step-queries.ts";

type Query = keyof (typeof applications & typeof news & typeof queue & typeof records & typeof secrets & typeof steps);

const hash = "a".repeat(64);
const [register, record, number, time] = ["land", "1", 1, 1_800_000_000] as const;
const bytes = new Uint8Array(32).fill(7);
const twoWords = [bytes, new Uint8Array(32).fill(8)];

const state: RecordState = {
  register,
  number: record,
  version: 2,
  since: 2,
  base: 2,
  state: "open",
  links: [],
  reliances: [],
  entries: [],
  holders: [{ party: hash, share: [1, 1] }],
  parcels: [{ number: "P" }],
  fields: [{ name: "place", digest: hash }],
  changed: { number, time },
};
const child: RecordState = { ...state, holders: [], parcels: [], fields: [{ name: "mother", digest: hash }] };

/** A row with every column that any statement selects. */
const row = (look_up: Uint8Array): Record<string, unknown> => ({
  register,
  record,
  number,
  time,
  look_up,
  last: 1,
  count: 1,
  id: 1,
  fence: 1,
  holder: "",
  follow: "f",
  entry: 1,
  state: JSON.stringify(state),
  after: "[]",
  supplied: "[]",
  notes: "",
  statement: bytes,
  approvals: "[]",
  applications: "[]",
  signed: "{}",
  text: "{}",
  digest: bytes,
  sealed: bytes,
  wrapped: bytes,
  bytes,
  step: bytes,
  due: 1,
  key: "k",
  reason: "",
  application: 1,
});

export async function registerStatements(made: Map<string, NamedStatement>): Promise<void> {
  for (const isFound of [false, true]) {
    const database = await recordingDatabase("registers", made, (text) => {
      if (text.includes('"part"')) return [{ version: registersSchema.migrations.length }];
      return isFound || /object_id\(|^select .*"register_turn"/i.test(text) ? twoWords.map(row) : [];
    });
    const store = await openRegisterStore(createStorage(dataFolder("no-data-folder"), database));
    await store.withWriteLock(
      () => callAll(store, isFound),
      async () => {},
    );
    await Promise.all([store.close(), database.close()]);
  }
}

/** @param isFound whether every read finds rows, so that no call may fail */
export async function callAll(store: RegisterStore, isFound: boolean): Promise<void> {
  const step = encodeStep({
    register,
    record,
    rules: hash,
    version: 1,
    name: "merge",
    instruments: [],
    applicant: hash,
    at: { number, time },
    change: [{ verb: "close", record: "2", version: 1 }],
  });
  const application: StoredApplication = {
    register,
    number,
    record,
    time,
    step,
    approvals: [],
    state: "waiting",
    reason: "",
    reasonCode: "APPROVALS",
    supplied: [],
    signedAt: time,
  };
  const body = encodeErasure({ register, record, digests: [hash], order: hash, time });
  const pending: PendingEntry = {
    place: 1,
    kind: "step",
    register,
    number,
    statement: bytes,
    body,
    after: [state, child],
    changes: [],
  };
  const secret = { digest: bytes, sealed: bytes, lookUp: undefined };
  const orderBody = encodeOrder({ register, number: record, records: [record], changes: [], lifts: [] });
  const order = { register, number: record, body: orderBody, approvals: [], time, ended: undefined, applications: [] };
  const objection = {
    register,
    application: 1,
    party: hash,
    reason: "",
    time,
    signed: {} as never,
    settled: undefined,
  };
  const delivery = { id: 1, follow: "f", news: 1, attempts: 0, due: 1 };
  const writeAll = (changes: readonly RegisterItemChange[]) =>
    store.write(async (on) => {
      for (const change of changes) await writeItem(on, change);
    });
  const calls: Record<Query | "plain" | "writeItem" | "readItems", () => Promise<unknown>> = {
    listRules: () => listRules(store),
    findRecords: () => Promise.all([["k"], ["k", "l"]].map((keys) => findRecords(store, register, keys, 5))),
    searchRecords: () => searchRecords(store, register, "1", 5),
    scanRecords: () => scanRecords(store, register, "", 5),
    findNthRecordAfter: () => findNthRecordAfter(store, register, "", 5),
    readHistories: () => readHistories(store, register, [record, "2"]),
    readSteps: () => readSteps(store, register, record),
    scanEntries: () => scanEntries(store, 0, 5),
    scanSteps: () => scanSteps(store, 0, 5),
    readStepsAt: () => readStepsAt(store, [1, 2]),
    readNewestStep: () => readNewestStep(store),
    addPendingEntries: () => addPendingEntries(store, [pending], [secret]),
    listPendingEntries: () => listPendingEntries(store),
    listPendingIds: () => listPendingIds(store),
    commitPending: () =>
      commitPending(
        store,
        (["step", "rules", "erasure", "outdated"] as const).map((kind) => ({ ...pending, kind })),
        [1, 2, 3, 4],
      ),
    withdrawPending: () => withdrawPending(store, [pending]),
    readSecrets: () => readSecrets(store, [hash], { register, number }),
    findSecretDigests: () => findSecretDigests(store, [bytes, bytes]),
    readWrappedKey: () => readWrappedKey(store),
    putWrappedKey: () => putWrappedKey(store, encodeUtf8("key")),
    replaceKey: () => replaceKey(store, { wrappedKey: bytes, reencrypt: () => secret, extraSecrets: [secret] }),
    readUnsignedApplication: () => readUnsignedApplication(store, register, number),
    putUnsignedApplication: () => putUnsignedApplication(store, application, "", [secret]),
    writeItem: () =>
      writeAll([
        { kind: "application", register, id: "1", value: { ...application, state: "registered" } },
        { kind: "objections", register, id: "1", value: [objection] },
        {
          kind: "subscription",
          register,
          id: "f",
          value: { id: "f", url: "u", time, followed: [{ record, afterNumber: 0 }] },
        },
        { kind: "subscription", register, id: "f", value: undefined },
        { kind: "order", register, id: record, value: order },
        { kind: "proposals", register, id: "", value: [{ register, id: hash, text: "", approvals: [], time }] },
        {
          kind: "extracts",
          register,
          id: record,
          value: [{ entry: 1, leafHash: bytes, register, record, version: 1 }],
        },
      ]),
    async plain() {
      await countRows(store, "records", { register });
      await selectMax(store, "applications", "number", { register });
      await store.writeWithoutLock((on) => addMissingRows(on, "blinding", ["secret"], [{ secret: bytes }]));
      await store.write((on) => addDeliveries(on, [{ follow: "f", news: 1 }]));
      await selectRows(store, "erasures", { register, record });
      await hasRows(store, "secrets");
      await selectRows(store, "places", { register, digest: bytes, record });
    },
    async readItems() {
      for (const kind of Object.keys(itemKinds) as ItemKind[]) await readItems(store, kind, register, ["1", "2"]);
    },
    async listApplications() {
      await listApplications(store, register, {}, 5);
      await listApplications(store, register, { record, state: "waiting", before: 9 }, 5);
    },
    listUndecidedNumbers: () => listUndecidedNumbers(store, register),
    async listWaiting() {
      await listWaiting(store, register);
      await listWaiting(store, register, [record, "2"]);
    },
    dropUnlogged: () => dropUnlogged(store, register, [1]),
    dropUnsignedBefore: () => dropUnsignedBefore(store, time),
    async listNews() {
      await listNews(store, register, {}, 5);
      await listNews(store, register, { record, after: 1, before: 9 }, 5);
    },
    readNews: () => readNews(store, 1),
    deleteSentDeliveries: () => deleteSentDeliveries(store, time),
    listDueDeliveries: () => listDueDeliveries(store, time, 5, 3600),
    findNextDueTime: () => findNextDueTime(store),
    claimDelivery: () => claimDelivery(store, delivery, time),
    delayDelivery: () => delayDelivery(store, delivery, time),
    endDelivery: () => endDelivery(store, delivery, 1).then(() => endDelivery(store, delivery, 1, "seal")),
    findRecordsByValue: () => findRecordsByValue(store, register, [bytes]),
    findDuplicates: () => findDuplicates(store, register, record, number),
  };
  // If nothing is found, some calls fail at the end; the statements that they ran before are still recorded.
  for (const call of Object.values(calls)) await (isFound ? call() : call().catch(() => {}));
}
