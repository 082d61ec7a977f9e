/** The contract tests for every `RegisterStore` driver. A driver's test file calls `testRegisterStore` once. */
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { AttestryError, encodeHex, encodeUtf8, sha256 } from "@attestry/core";
import { encodeErasure, encodeOrder, encodeStep, type Hash, type RecordState } from "@attestry/core/register";
import { countRows, selectMax, selectRows } from "../../platform/src/db/sql/simple-queries.ts";
import { addMissingRows } from "../../platform/src/db/sql/write-rows.ts";
import type {
  EncryptedSecret,
  ItemKind,
  ItemValues,
  NewPendingEntry,
  PendingEntry,
  RegisterItemChange,
  RegisterStore,
  StoredApplication,
} from "../src/store/register-store.ts";
import { dropUnsignedBefore, listApplications, listWaiting } from "../src/store/tables/application-queries.ts";
import { readItems, writeItem } from "../src/store/tables/item-kinds.ts";
import {
  claimDelivery,
  delayDelivery,
  deleteSentDeliveries,
  endDelivery,
  findNextDueTime,
  listDueDeliveries,
  listNews,
  readNews,
} from "../src/store/tables/news-queries.ts";
import {
  addPendingEntries,
  commitPending,
  listPendingEntries,
  putUnsignedApplication,
  withdrawPending,
} from "../src/store/tables/pending-entries.ts";
import {
  findDuplicates,
  findNthRecordAfter,
  findRecords,
  findRecordsByValue,
  scanRecords,
  searchRecords,
} from "../src/store/tables/record-queries.ts";
import {
  findSecretDigests,
  putWrappedKey,
  readSecrets,
  readWrappedKey,
  replaceKey,
} from "../src/store/tables/secret-queries.ts";
import { listRules, readHistories, readSteps, scanEntries } from "../src/store/tables/step-queries.ts";

/** A test's register storage: `open` opens the same one each time. */
export interface RegisterFixture {
  open(): Promise<RegisterStore>;
}

const hash = (text: string): Hash => encodeHex(sha256(encodeUtf8(text)));
const register = "land";
const party = hash("A. Moreau");

function sampleRecord(number: string, changes: Partial<RecordState> = {}): RecordState {
  return {
    register,
    number,
    version: 1,
    since: 1,
    base: 1,
    state: "open",
    holders: [{ party, share: [1, 1] }],
    entries: [],
    parcels: [{ number: `P-${number}`, area: 500 }],
    fields: [{ name: "place", digest: hash(`place of ${number}`) }],
    links: [],
    reliances: [],
    changed: { number: 1, time: 1_800_000_000 },
    ...changes,
  };
}

function sampleSecret(text: string, lookUp?: string): EncryptedSecret {
  const found = lookUp === undefined ? undefined : sha256(encodeUtf8(lookUp));
  return { digest: sha256(encodeUtf8(text)), sealed: encodeUtf8(`sealed ${text}`), lookUp: found };
}

function pendingStep(number: number, ...after: RecordState[]): NewPendingEntry {
  return {
    kind: "step",
    register,
    number,
    statement: new Uint8Array(3),
    body: encodeUtf8(`step ${number}`),
    after,
    changes: [],
  };
}

/** @param also another record that the application touches */
function sampleApplication(
  number: number,
  record: string,
  changes: Partial<StoredApplication> = {},
  also?: string,
): StoredApplication {
  const close = also === undefined ? [] : [{ verb: "close", record: also, version: 1 } as const];
  const step = encodeStep({
    register,
    record,
    rules: hash("rules"),
    version: 1,
    name: "merge",
    change: close,
    instruments: [],
    applicant: party,
    at: { number, time: 1_800_000_000 },
  });
  const about = {
    register,
    number,
    record,
    time: 1_800_000_000,
    step,
    approvals: [],
    reason: "Signatures are missing.",
    reasonCode: "APPROVALS",
    supplied: [],
    signedAt: changes.state === "received" || changes.state === "refused" ? undefined : 1_800_000_001,
    decidedAt: undefined,
  };
  return { ...about, state: "waiting", ...changes };
}

/** Stores an application as the registers do: a `received` one with a seal, any other as an item. */
async function putApplication(
  store: RegisterStore,
  value: StoredApplication,
  secrets: readonly EncryptedSecret[] = [],
): Promise<void> {
  if (value.state === "received" || secrets.length > 0) await putUnsignedApplication(store, value, "c2VhbA==", secrets);
  if (value.state !== "received") await put(store, "application", String(value.number), value);
}

function put<K extends ItemKind>(store: RegisterStore, kind: K, id: string, value: ItemValues[K]): Promise<void> {
  return store.write((on) => writeItem(on, { kind, register, id, value } as RegisterItemChange));
}

async function read<K extends ItemKind>(store: RegisterStore, kind: K, id: string): Promise<ItemValues[K] | undefined> {
  return (await readItems(store, kind, register, [id])).get(id);
}

/** @param records record numbers; an empty string stands for the whole register */
function follow(store: RegisterStore, id: string, ...records: string[]): Promise<void> {
  const followed = records.map((record) => ({ record, afterNumber: 0 }));
  return put(store, "subscription", id, { id, url: "https://bank.example", time: 1, followed });
}

const orderBody = encodeOrder({
  register,
  number: "17/26",
  records: ["1", "2"],
  changes: [],
  lifts: [],
});

/** A pending step that also changes its application's state to `registered`. */
function registering(application: StoredApplication, ...after: RecordState[]): NewPendingEntry {
  const value = { ...application, state: "registered" } as const;
  return {
    ...pendingStep(value.number, ...after),
    changes: [{ kind: "application", register, id: String(value.number), value }],
  };
}

/** Changes rows in every table that is ever changed, and leaves one step stored. */
export async function useRegisters(store: RegisterStore): Promise<void> {
  const change = async (): Promise<void> => {
    const about = { register, approvals: [], time: 1 };
    await putApplication(store, sampleApplication(1, "1", { state: "received" }, "2"), [sampleSecret("a")]);
    await putApplication(store, sampleApplication(1, "1", {}, "2"));
    await putApplication(store, sampleApplication(2, "1", { state: "received" }, "2"));
    await dropUnsignedBefore(store, 1_900_000_000);
    const pending = await addPendingEntries(
      store,
      [pendingStep(1, sampleRecord("1", { version: 2 })), pendingStep(2)],
      [],
    );
    await commitPending(store, pending.slice(0, 1), [0]);
    await withdrawPending(store, pending.slice(1));
    await put(store, "record", "1", sampleRecord("1", { version: 2 }));
    await put(store, "extracts", "1", [{ entry: 0, leafHash: new Uint8Array(32), register, record: "1", version: 1 }]);
    await put(store, "extracts", "1", []);
    await store.writeWithoutLock((on) => addMissingRows(on, "blinding", ["secret"], [{ secret: new Uint8Array(32) }]));
    const objection = { register, application: 1, party, reason: "", time: 1, signed: {} as never, settled: undefined };
    await put(store, "objections", "1", [objection]);
    await put(store, "order", "17/26", {
      ...about,
      number: "17/26",
      body: orderBody,
      ended: undefined,
      applications: [],
    });
    await put(store, "proposals", "", [{ ...about, id: hash("a"), text: "" }]);
    await put(store, "proposals", "", []);
    await follow(store, "f", "");
    await putApplication(store, sampleApplication(3, "1"));
    for (const one of await listDueDeliveries(store, 1, 9, 3600)) {
      await claimDelivery(store, one, 2);
      await delayDelivery(store, one, 3);
      await endDelivery(store, one, 1, "seal");
    }
    await deleteSentDeliveries(store, 2);
    await put(store, "subscription", "f", undefined);
    await putWrappedKey(store, new Uint8Array(1));
  };
  await store.withWriteLock(change, async () => {});
}

/** @param skip why the tests cannot run here, when they cannot */
export function testRegisterStore(
  driver: string,
  createFixture: (t: TestContext) => Promise<RegisterFixture>,
  skip?: string | undefined,
): void {
  type Run = (store: RegisterStore, fixture: RegisterFixture) => Promise<void>;
  const promise = (behaviour: string, run: Run): void =>
    void test(`${driver}: ${behaviour}`, { skip: skip ?? false }, async (t) => {
      const fixture = await createFixture(t);
      const store = await fixture.open();
      t.after(() => store.close());
      await store.durably(() =>
        store.withWriteLock(
          () => run(store, fixture),
          async () => {},
        ),
      );
      await store.purge();
    });

  /** Marks the pending entries as registered in the log, starting at that entry. */
  const settle = async (
    store: RegisterStore,
    entry: number,
    ...pending: NewPendingEntry[]
  ): Promise<readonly PendingEntry[]> => {
    const added = await addPendingEntries(store, pending, []);
    await commitPending(
      store,
      added,
      added.map((_, at) => entry + at),
    );
    return added;
  };

  promise(
    "a logged step takes effect, and its record is found by its number, its current holders and its parcels",
    async (store) => {
      const first = ["4711", "4711a", "ÄB 1", "äb 2", "\uff11"].map((number, at) =>
        pendingStep(at + 1, sampleRecord(number)),
      );
      const pending = await addPendingEntries(store, first, [sampleSecret("a"), sampleSecret("a")]);
      assert.deepEqual(await listPendingEntries(store), pending);
      assert.deepEqual(await read(store, "record", "4711"), undefined);
      await commitPending(store, pending, [10, 11, 12, 13, 14]);
      assert.deepEqual([await listPendingEntries(store), await countRows(store, "records", { register })], [[], 5]);
      assert.deepEqual(await read(store, "record", "4711"), sampleRecord("4711"));

      const old = `party:${party}`;
      const buyer = hash("B. Diaz");
      const sold = sampleRecord("4711", {
        version: 2,
        since: 2,
        holders: [{ party: buyer, share: [1, 1] }],
        parcels: [],
      });
      const change = { ...pendingStep(6, sold, sampleRecord("4712")), body: encodeUtf8("sale") };
      await settle(store, 20, change);
      assert.deepEqual(await read(store, "record", "4711"), sold);
      assert.deepEqual(await findRecords(store, register, [`party:${buyer}`, "parcel:P-4712"], 9), ["4711", "4712"]);
      assert.deepEqual(await findRecords(store, register, [old], 2), ["4711a", "4712"]);
      assert.deepEqual(await findRecords(store, register, ["parcel:P-4711"], 9), []);
      assert.deepEqual(
        (await selectRows(store, "found_by", { register, record: "4711" })).map(({ key }) => key),
        [`party:${buyer}`],
      );
      assert.deepEqual(await findRecords(store, "births", [old], 9), []);
      assert.deepEqual(
        (await readSteps(store, register, "4711")).map(({ number, entry }) => [number, entry]),
        [
          [1, 10],
          [6, 20],
        ],
      );
      const histories = await readHistories(store, register, ["4711", "4712", "none"]);
      assert.deepEqual(
        ["4711", "4712", "none"].map((record) => histories.get(record)?.map(({ number }) => number) ?? []),
        [[1, 6], [6], []],
      );
      const places = ["4712", "4711a"].map((number) => sha256(encodeUtf8(`place of ${number}`)));
      assert.deepEqual(await findRecordsByValue(store, register, places), ["4711a", "4712"]);
    },
  );

  promise("records are sorted by their numbers as text, and found by a prefix", async (store) => {
    const numbers = ["10", "9", "A1", "a1", "Ä1", "\uff11"];
    await settle(store, 0, ...numbers.map((number, at) => pendingStep(at + 1, sampleRecord(number))));
    const scanned = await scanRecords(store, register, "", 10);
    assert.deepEqual(
      scanned.map(({ record }) => record),
      numbers,
    );
    assert.deepEqual(JSON.parse(scanned[0]?.state ?? ""), sampleRecord("10"));
    assert.deepEqual((await scanRecords(store, register, "A1", 1))[0]?.record, "a1");
    assert.deepEqual(
      [await findNthRecordAfter(store, register, "", 3), await findNthRecordAfter(store, register, "", 7)],
      ["A1", undefined],
    );
    assert.deepEqual(await searchRecords(store, register, "A", 9), ["A1"]);
    assert.deepEqual(await searchRecords(store, register, "P-", 2), ["10", "9"]);
    assert.deepEqual(await searchRecords(store, register, "P-\uff11", 2), ["\uff11"]);
    assert.deepEqual(await searchRecords(store, register, "P-%", 2), []);
    const many = Array.from({ length: 2500 }, (_, at) => `none ${at}`);
    assert.deepEqual((await readItems(store, "record", register, [...many, "9"])).size, 1);
  });

  promise("steps, rule files and erasures are read by their log entries, and erased values are gone", async (store) => {
    const rules: NewPendingEntry = { ...pendingStep(1), kind: "rules", body: encodeUtf8("{ü}") };
    const erased = encodeErasure({ register, record: "1", digests: [hash("a")], order: hash("order"), time: 9 });
    await addPendingEntries(store, [], [sampleSecret("a", "name"), sampleSecret("b", "name"), sampleSecret("c")]);
    assert.equal((await findSecretDigests(store, [sha256(encodeUtf8("name")), new Uint8Array(32)])).length, 2);
    await settle(store, 5, rules, pendingStep(1, sampleRecord("1")));
    const [{ place = 0 } = {}, other] = await addPendingEntries(
      store,
      [{ ...pendingStep(0), kind: "erasure", body: erased }, pendingStep(2)],
      [],
    );
    const [erasure] = await listPendingEntries(store);
    assert.equal(erasure?.place, place);
    await withdrawPending(store, [other as PendingEntry]);
    await commitPending(store, [erasure as PendingEntry], [8]);
    const entries = await scanEntries(store, 4, 10);
    assert.deepEqual(
      entries.map(({ entry, bytes }) => [entry, encodeHex(bytes)]),
      [
        [5, encodeHex(encodeUtf8("{ü}"))],
        [6, encodeHex(encodeUtf8("step 1"))],
        [8, encodeHex(erased)],
      ],
    );
    assert.deepEqual(
      (await scanEntries(store, 5, 1)).map(({ entry }) => entry),
      [6],
    );
    assert.deepEqual({ ...(await listRules(store))[0] }, { register, text: "{ü}", entry: 5 });
    assert.deepEqual([...(await readSecrets(store, [hash("a"), hash("b")])).keys()], [hash("b")]);
    assert.deepEqual(
      (await selectRows(store, "erasures", { register, record: "1" })).map(({ entry }) => entry),
      [8],
    );
    const key = new Uint8Array(40).fill(1);
    assert.deepEqual(
      [await readWrappedKey(store), await putWrappedKey(store, key), await putWrappedKey(store, new Uint8Array(40))],
      [undefined, key, key],
    );
  });

  promise("a new key replaces every secret, or none", async (store) => {
    const names = Array.from({ length: 1001 }, (_, at) => `name ${at}`);
    const old = await putWrappedKey(store, new Uint8Array(40));
    const wrappedKey = new Uint8Array(40).fill(1);
    const of = { register, number: 1 };
    await addPendingEntries(
      store,
      [],
      names.map((name) => sampleSecret(name, "old")),
    );
    await putApplication(store, sampleApplication(1, "1"), [sampleSecret("applied")]);
    await follow(store, "f", "");
    assert.deepEqual(
      (await selectRows(store, "follows")).map(({ id }) => id),
      ["f"],
    );
    const stored = async (): Promise<unknown[]> => {
      const found = await readSecrets(store, [...names, "applied", "added"].map(hash), of);
      const marks = new Set([...found.values()].map((sealed) => String.fromCharCode(...sealed.subarray(0, 2))));
      const byOld = await findSecretDigests(store, [sha256(encodeUtf8("old"))]);
      return [encodeHex((await readWrappedKey(store)) ?? new Uint8Array()), found.size, [...marks], byOld.length];
    };
    const reencrypt = (digest: Uint8Array, sealed: Uint8Array): EncryptedSecret => {
      const again = Uint8Array.of(...encodeUtf8("+"), ...sealed);
      return { digest, sealed: again, lookUp: undefined };
    };
    const extraSecrets = [reencrypt(sampleSecret("added").digest, encodeUtf8("s"))];
    const failing: typeof reencrypt = (digest, sealed) => {
      if (encodeHex(digest) === hash("applied")) throw new AttestryError("FATAL_CORRUPT");
      return reencrypt(digest, sealed);
    };
    await assert.rejects(replaceKey(store, { wrappedKey, reencrypt: failing, extraSecrets }), {
      code: "FATAL_CORRUPT",
    });
    assert.deepEqual(await stored(), [encodeHex(old), 1002, ["se"], 1001]);
    assert.equal(await replaceKey(store, { wrappedKey, reencrypt, extraSecrets }), 1002);
    assert.deepEqual(await stored(), [encodeHex(wrappedKey), 1003, ["+s"], 0]);
  });

  promise(
    "pending applications are listed in order, also under their other records; their values are stored or deleted",
    async (store) => {
      const name = sampleSecret("name");
      const gone = sampleSecret("gone");
      await putApplication(store, sampleApplication(1, "1", { state: "received" }, "2"), [name]);
      await putApplication(store, sampleApplication(2, "2", { state: "received" }), [gone]);
      assert.deepEqual([await listWaiting(store, register), await listApplications(store, register, {}, 9)], [[], []]);
      await putApplication(store, sampleApplication(2, "2"));
      await putApplication(store, sampleApplication(1, "1", {}, "2"));
      const numbersOf = (found: readonly StoredApplication[]): number[] => found.map(({ number }) => number);
      assert.deepEqual(numbersOf(await listWaiting(store, register)), [1, 2]);
      assert.deepEqual(numbersOf(await listWaiting(store, register, ["2"])), [1, 2]);
      assert.deepEqual(numbersOf(await listWaiting(store, register, ["1", "3"])), [1]);
      assert.deepEqual(numbersOf(await listApplications(store, register, { record: "2" }, 9)), [2]);
      assert.deepEqual(numbersOf(await listApplications(store, register, { before: 2, state: "waiting" }, 9)), [1]);
      assert.deepEqual(await read(store, "application", "1"), sampleApplication(1, "1", {}, "2"));

      const known = async (one: EncryptedSecret, number?: number): Promise<number> =>
        (await readSecrets(store, [encodeHex(one.digest)], number === undefined ? undefined : { register, number }))
          .size;
      assert.deepEqual([await known(name), await known(name, 1), await known(gone, 2)], [0, 1, 1]);
      await settle(store, 0, registering(sampleApplication(1, "1", {}, "2"), sampleRecord("1")));
      await putApplication(store, sampleApplication(2, "2", { state: "refused", reason: "no" }));
      assert.deepEqual([await known(name), await known(gone, 2)], [1, 0]);
      assert.deepEqual((await read(store, "application", "1"))?.state, "registered");
      await putApplication(store, sampleApplication(7, "1", { state: "received" }));
      assert.equal(await selectMax(store, "applications", "number", { register }), 7);
      await dropUnsignedBefore(store, 1_900_000_000);
      assert.equal(await read(store, "application", "7"), undefined);
    },
  );

  promise("each follower gets each event once and in order, and only one notary claims a delivery", async (store) => {
    await follow(store, "f", "2");
    await follow(store, "all", "");
    await putApplication(store, sampleApplication(1, "1", { state: "received" }, "2"));
    await putApplication(store, sampleApplication(1, "1", {}, "2"));
    await putApplication(store, sampleApplication(1, "1", { reason: "still" }, "2"));
    await putApplication(store, sampleApplication(2, "3", { state: "refused" }));
    await settle(store, 0, registering(sampleApplication(1, "1", {}, "2"), sampleRecord("1")));
    const news = await listNews(store, register, {}, 9);
    assert.deepEqual(
      news.map(({ application, state }) => [application, state]),
      [
        [1, "registered"],
        [1, "waiting"],
      ],
    );
    assert.deepEqual(await listNews(store, register, { record: "2" }, 9), news);
    assert.deepEqual(await listNews(store, register, { after: news[1]?.id }, 9), news.slice(0, 1));
    assert.deepEqual(await readNews(store, news[0]?.id ?? 0), news[0]);

    const due = await listDueDeliveries(store, 5, 9, 3600);
    assert.deepEqual(new Set(due.map((one) => one.follow)), new Set(["f", "all"]));
    const [first] = due;
    assert.ok(first);
    assert.deepEqual([await claimDelivery(store, first, 50), await claimDelivery(store, first, 50)], [true, false]);
    assert.deepEqual([(await listDueDeliveries(store, 5, 9, 3600)).length, await findNextDueTime(store)], [1, 0]);
    await delayDelivery(store, first, 10_000);
    assert.equal((await listDueDeliveries(store, 60, 9, 3600)).length, 2, "a time too far ahead counts as due");
    await claimDelivery(store, { ...first, due: 10_000 }, 60);
    assert.equal((await listDueDeliveries(store, 60, 9, 3600)).find(({ id }) => id === first.id)?.attempts, 1);
    await endDelivery(store, first, 60, "seal");
    const [other, next] = await listDueDeliveries(store, 60, 9, 3600);
    assert.deepEqual([other?.due, next?.due, next?.follow, next?.news], [0, 60, first.follow, news[0]?.id]);
    const countSent = async (): Promise<number> => (await selectRows(store, "deliveries", { sent_at: 60 })).length;
    await deleteSentDeliveries(store, 60);
    assert.equal(await countSent(), 1);
    await deleteSentDeliveries(store, 61);
    assert.equal(await countSent(), 0);
    await follow(store, "f", "2", "4", "5");
    await put(store, "subscription", "all", undefined);
    assert.equal(await countRows(store, "follows"), 1);
    assert.deepEqual(
      [...(await readItems(store, "followers", register, ["", "4"]))],
      [
        ["", []],
        ["4", ["f"]],
      ],
    );
    await putApplication(store, sampleApplication(3, "5"));
    assert.equal((await listDueDeliveries(store, 60, 9, 3600)).length, 1);
  });

  promise("objections, orders, proposals and extracts are stored until they are settled", async (store) => {
    const signed = { kind: "key", key: "a", signature: "b" } as unknown as StoredApplication["approvals"][number];
    const objection = { register, application: 1, party, reason: "mine", time: 1, signed, settled: undefined };
    const order = {
      register,
      number: "17/26",
      body: orderBody,
      approvals: [signed],
      time: 2,
      ended: undefined,
      applications: [],
    };
    const proposal = { register, id: hash("p"), text: "{}", approvals: [], time: 3 };
    const extract = { entry: 3, leafHash: new Uint8Array(32), register, record: "1", version: 1 };
    const roundTrip = async <K extends ItemKind>(kind: K, id: string, ...values: ItemValues[K][]): Promise<void> => {
      for (const value of values) {
        const change = { kind, register, id, value } as RegisterItemChange;
        await addPendingEntries(store, [{ ...pendingStep(0), kind: "state", changes: [change] }], []);
        await commitPending(store, await listPendingEntries(store), [0]);
        assert.deepEqual((await readItems(store, kind, register, [id])).get(id), value);
      }
    };
    await roundTrip("objections", "1", [objection], [{ ...objection, settled: "withdrawn" }], []);
    await roundTrip("order", "17/26", order, { ...order, ended: "lifted", applications: [4] });
    assert.deepEqual([...(await readItems(store, "orders", register, ["2", "3"])).values()], [["17/26"], []]);
    await roundTrip("proposals", "", [{ ...proposal, text: "before" }], [proposal], []);
    await roundTrip("extracts", "1", [extract], [extract, { ...extract, entry: 4 }], [{ ...extract, entry: 4 }], []);
  });

  promise(
    "records that share two values are possible duplicates; records that share only one are not",
    async (store) => {
      const child = (number: string, ...values: string[]): RecordState => {
        const fields = values.map((value, at) => ({
          name: ["name", "mother", "date-of-birth"][at] ?? "",
          digest: hash(number + value),
        }));
        return sampleRecord(number, { holders: [], parcels: [], fields });
      };
      const born = [
        child("1", "Ana", "Eva", "2026"),
        child("2", "Ana", "Eva", "2025"),
        child("3", "Ana", "Ida", "2024"),
      ];
      const secrets = born.flatMap(({ number }, at) =>
      [["Ana", "Eva", "2026"], ["Ana", "Eva", "2025"], ["Ana", "Ida", "2024"]][at]?.map((value) => sampleSecret(number + value, value)) ?? [],
    ); // biome-ignore format: a table
      const pending = await addPendingEntries(
        store,
        born.map((record, at) => pendingStep(at + 1, record)),
        secrets,
      );
      await commitPending(store, pending, [0, 1, 2]);
      assert.deepEqual(await findDuplicates(store, register, "1", 99), ["2"]);
      assert.deepEqual(await findDuplicates(store, register, "3", 99), []);
      await putApplication(store, sampleApplication(9, "4", { state: "received" }), [
        sampleSecret("x", "Ida"),
        sampleSecret("y", "2024"),
      ]);
      assert.deepEqual(await findDuplicates(store, register, "4", 9), ["3"]);
    },
  );

  promise("if one of several concurrent writes fails, the others still succeed", async (store, fixture) => {
    const withoutUrl = { id: "4", url: null as never, time: 1, followed: [] };
    const outcomes = await Promise.allSettled([
      follow(store, "1"),
      follow(store, "2"),
      put(store, "subscription", "4", withoutUrl),
      follow(store, "3"),
    ]);
    assert.deepEqual(
      outcomes.map(({ status }) => status),
      ["fulfilled", "fulfilled", "rejected", "fulfilled"],
    );
    assert.equal(await countRows(store, "follows"), 3);
    await store.durably(async () => {});
    if (!store.isShared) return;
    const other = await fixture.open();
    assert.equal(await countRows(other, "follows"), 3);
    await other.close();
  });
}
