/** The SQL that Kysely generates for every call to the registers' store, with and without rows found. */
import { encodeUtf8 } from "@attestry/core";
import { encodeErasure, encodeOrder, encodeStep, type RecordState } from "@attestry/core/register";
import { storageOf } from "../../src/db/storage.ts";
import { dataFolder } from "../../src/folder/data-folder.ts";
import { type ItemKind, items } from "../../src/registers/store/item-kinds.ts";
import { registersSchema } from "../../src/registers/store/schema.ts";
import { type Application, openRegisterStore, type Pending, type StoreMethods } from "../../src/registers/store.ts";
import type { NamedStatement } from "./named-statement.ts";
import { recordingDatabase } from "./recorder.ts";

const hash = "a".repeat(64);
const [register, record, number, time] = ["land", "1", 1, 1_800_000_000] as const;
const bytes = new Uint8Array(32).fill(7);
const twoWords = [bytes, new Uint8Array(32).fill(8)];

const state: RecordState = {
  ...{ register, number: record, version: 2, since: 2, base: 2, state: "open", links: [], reliances: [], entries: [] },
  holders: [{ party: hash, share: [1, 1] }],
  parcels: [{ number: "P" }],
  fields: [{ name: "place", digest: hash }],
  changed: { number, time },
};
const child: RecordState = { ...state, holders: [], parcels: [], fields: [{ name: "mother", digest: hash }] };

/** A row with every column that any statement selects. */
const row = (look_up: Uint8Array): Record<string, unknown> => ({
  ...{ register, record, number, time, look_up, last: 1, count: 1, id: 1, fence: 1, holder: "", follow: "f", entry: 1 },
  ...{
    state: JSON.stringify(state),
    after: "[]",
    supplied: "[]",
    notes: "",
    statement: bytes,
    approvals: "[]",
    applications: "[]",
    signed: "{}",
    text: "{}",
  },
  ...{ digest: bytes, sealed: bytes, wrapped: bytes, bytes, step: bytes, due: 1, key: "k", reason: "", application: 1 },
});

export async function registerStatements(made: Map<string, NamedStatement>): Promise<void> {
  for (const isFound of [false, true]) {
    const database = await recordingDatabase("registers", made, (text) => {
      if (text.includes('"part"')) return [{ version: registersSchema.migrations.length }];
      return isFound || /object_id\(|^select .*"register_turn"/i.test(text) ? twoWords.map(row) : [];
    });
    const store = await openRegisterStore(storageOf(dataFolder("no-data-folder"), database));
    await store.withWriteLock(
      () => callAll(store, isFound),
      async () => {},
    );
    await Promise.all([store.close(), database.close()]);
  }
}

/** @param isFound whether every read finds rows, so that no call may fail */
export async function callAll(store: StoreMethods, isFound: boolean): Promise<void> {
  const step = encodeStep({
    ...{
      register,
      record,
      rules: hash,
      version: 1,
      name: "merge",
      instruments: [],
      applicant: hash,
      at: { number, time },
    },
    change: [{ verb: "close", record: "2", version: 1 }],
  });
  const application: Application = {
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
  const pending: Pending = {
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
  const calls: Record<keyof typeof store, () => Promise<unknown>> = {
    listRules: () => store.listRules(),
    countRecords: () => store.countRecords(register),
    findRecords: () => Promise.all([["k"], ["k", "l"]].map((keys) => store.findRecords(register, keys, 5))),
    searchRecords: () => store.searchRecords(register, "1", 5),
    scanRecords: () => store.scanRecords(register, "", 5),
    skipRecords: () => store.skipRecords(register, "", 5),
    readHistories: () => store.readHistories(register, [record, "2"]),
    readSteps: () => store.readSteps(register, record),
    scanEntries: () => store.scanEntries(0, 5),
    scanSteps: () => store.scanSteps(0, 5),
    newestStep: () => store.newestStep(),
    addPending: () => store.addPending([pending], [secret]),
    listPending: () => store.listPending(),
    listPendingIds: () => store.listPendingIds(),
    settle: () => store.settle((["step", "rules", "erasure", "outdated"] as const).map((kind) => ({ ...pending, kind })), [1, 2, 3, 4]), // biome-ignore format: one line
    withdraw: () => store.withdraw([pending]),
    readSecrets: () => store.readSecrets([hash], { register, number }),
    findSecrets: () => store.findSecrets([bytes, bytes]),
    readKey: () => store.readKey(),
    putKey: () => store.putKey(encodeUtf8("key")),
    replaceKey: () => store.replaceKey({ wrapped: bytes, reseal: () => secret, added: [secret] }),
    listErasures: () => store.listErasures(register, record),
    readReceived: () => store.readReceived(register, number),
    lastReceived: () => store.lastReceived(register),
    putReceived: () => store.putReceived(application, "", [secret]),
    putItems: () =>
      store.putItems([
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
    async rows() {
      await store.rows.hasAny("secrets");
      await store.rows.find("places", { register, digest: bytes, record });
    },
    async readItems() {
      for (const kind of Object.keys(items) as ItemKind[]) await store.readItems(kind, register, ["1", "2"]);
    },
    async listApplications() {
      await store.listApplications(register, {}, 5);
      await store.listApplications(register, { record, state: "waiting", before: 9 }, 5);
    },
    async listWaiting() {
      await store.listWaiting(register);
      await store.listWaiting(register, [record, "2"]);
    },
    dropUnlisted: () => store.dropUnlisted(register, [1]),
    dropReceived: () => store.dropReceived(time),
    listBlindings: () => store.listBlindings(),
    addBlinding: () => store.addBlinding(bytes),
    async listNews() {
      await store.listNews(register, {}, 5);
      await store.listNews(register, { record, after: 1, before: 9 }, 5);
    },
    readNews: () => store.readNews(1),
    listFollows: () => store.listFollows(),
    listSealedFollows: () => store.listSealedFollows(),
    countFollows: () => store.countFollows(),
    queueAlerts: () => store.queueAlerts([{ follow: "f", news: 1 }]),
    dropSent: () => store.dropSent(time),
    listDue: () => store.listDue(time, 5, 3600),
    nextDue: () => store.nextDue(),
    take: () => store.take(delivery, time),
    delay: () => store.delay(delivery, time),
    delivered: () => store.delivered(delivery, 1).then(() => store.delivered(delivery, 1, "seal")),
    findPlaces: () => store.findPlaces(register, [bytes]),
    findAlike: () => store.findAlike(register, record, number),
  };
  // If nothing is found, some calls fail at the end; the statements that they ran before are still recorded.
  for (const call of Object.values(calls)) await (isFound ? call() : call().catch(() => {}));
}
