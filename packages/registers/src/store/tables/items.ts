/**
 * The kinds of item in a register: each export declares one, under its name. To add one, declare it here and add its
 * table (contributing/stored-state.md).
 */
import { decodeHex, encodeHex } from "@attestry/core";
import {
  hashesIn,
  parseOrder,
  parseRegisteredStep,
  parseStep,
  type RecordState,
  recordsOf,
} from "@attestry/core/register";
import { findByIds, type ItemDefinition } from "@attestry/notary/internal/collections";
import { comparedFieldsOf } from "../../fields/duplicate-fields.ts";
import { indexedFieldsOf } from "../../fields/place-fields.ts";
import { otherRecordsOf } from "../../fields/stored-step.ts";
import { listWaiting } from "./application-queries.ts";
import { fromApplicationRow, groupNumbersById, toApplicationRow, writeApplicationEffects } from "./application-rows.ts";
import type { RegisterTables } from "./register-schema.ts";
import { readSteps } from "./step-queries.ts";
import { parseJsonColumn } from "./store-types.ts";
import {
  byRecord,
  byTime,
  type Objection,
  parcelsOpenedBy,
  partyTargetsOf,
  recordSearchKeysOf,
  type StoredApplication,
  type StoredExtract,
  type StoredOrder,
  type StoredProposal,
  type Subscription,
} from "./stored-types.ts";

type RegisterItem<Value> = ItemDefinition<Value, RegisterTables>;
type Rows<T extends keyof RegisterTables> = readonly RegisterTables[T][];

const createDigestRowMapper =
  (fieldsOf: (record: RecordState) => RecordState["fields"]) => (state: RecordState, register: string) =>
    fieldsOf(state).map(({ digest }) => ({ register, digest: decodeHex(digest), record: state.number }));

/** By its number. It is the result of its steps, stored so that reading it needs no replay. */
export const record: RegisterItem<RecordState> = {
  idKinds: ["record"],
  tables: [
    {
      table: "records",
      key: ["register", "record"],
      idColumn: "record",
      rows: (state, register) => [{ register, record: state.number, state: JSON.stringify(state) }],
    },
  ],
  parse([row]: Rows<"records">) {
    const storedState = row && parseJsonColumn<RecordState | null>(row.state);
    return storedState?.number === row?.record ? (storedState ?? undefined) : undefined;
  },
  indexes: [
    {
      table: "found_by",
      key: ["register", "key", "record"],
      idColumn: "record",
      rows: (state, register) => recordSearchKeysOf(state).map((key) => ({ register, key, record: state.number })),
    },
    {
      table: "likenesses",
      key: ["register", "record", "digest"],
      idColumn: "record",
      rows: createDigestRowMapper(comparedFieldsOf),
    },
    {
      table: "places",
      key: ["register", "digest", "record"],
      idColumn: "record",
      lookupColumn: "digest",
      rows: createDigestRowMapper(indexedFieldsOf),
      // A record's earlier places and names stay, since they cannot be found from the record.
      isAppendOnly: true,
      isFromEarlierValue: async (sql, { register, record, digest }: RegisterTables["places"]) =>
        (await readSteps(sql, register, record)).some(({ step }) =>
          hashesIn(parseStep(parseRegisteredStep(step).step).change).has(encodeHex(digest)),
        ),
    },
  ],
  references: ({ parcels }) => ({ titles: parcels.map(({ number }) => number) }),
};

/** By parcel: the numbers of the records that have it, open or closed; sorted. */
export const titles: RegisterItem<readonly string[]> = {
  tables: [],
  async read(sql, register, parcels) {
    const keys = parcels.map((parcel) => `parcel:${parcel}`);
    const rows = (await findByIds(
      sql,
      { table: "found_by", idColumn: "key" },
      register,
      keys,
    )) as RegisterTables["found_by"][];
    const byParcel = Map.groupBy(rows, ({ key }) => key.slice("parcel:".length));
    return new Map(parcels.map((parcel) => [parcel, (byParcel.get(parcel) ?? []).map((row) => row.record).sort()]));
  },
};

/** By its number. One that no concerned party has signed has the same rows, but a seal in place of a fact. */
export const application: RegisterItem<StoredApplication> = {
  idKinds: ["application"],
  tables: [
    {
      table: "applications",
      key: ["register", "number"],
      idColumn: "number",
      hasNumericId: true,
      rows: (value) => [toApplicationRow(value)],
    },
  ],
  parse: ([row]: Rows<"applications">) => row && fromApplicationRow(row),
  indexes: [
    {
      table: "also_about",
      key: ["register", "record", "number"],
      idColumn: "number",
      hasNumericId: true,
      isAppendOnly: true,
      rows: ({ step, number }, register) => otherRecordsOf(step).map((record) => ({ register, record, number })),
    },
  ],
  references({ step: bytes, state, notes }) {
    const step = parseStep(bytes);
    const isPending = state === "waiting" || state === "submitted";
    return { followers: partyTargetsOf(step, notes), claims: isPending ? parcelsOpenedBy(step) : [] };
  },
  afterWrite: (sql, _id, value) => writeApplicationEffects(sql, value),
};

/** By application, oldest first. */
export const objections: RegisterItem<readonly Objection[]> = {
  idKinds: ["application"],
  tables: [
    {
      table: "objections",
      key: ["register", "application", "party"],
      idColumn: "application",
      hasNumericId: true,
      rows: (values, register) =>
        values.map(({ application, party, reason, time, signed, settled = null }) => {
          return { register, application, party, reason, time, signed: JSON.stringify(signed), settled };
        }),
    },
  ],
  parse: (rows: Rows<"objections">) =>
    rows
      .map((row): Objection => ({ ...row, signed: parseJsonColumn(row.signed), settled: row.settled ?? undefined }))
      .sort(byTime(({ party }) => party)),
};

/** By record: the numbers of the pending applications that touch it, ascending. */
export const line: RegisterItem<readonly number[]> = {
  idKinds: ["record"],
  tables: [],
  read: async (sql, register, ids) => groupNumbersById(ids, await listWaiting(sql, register, ids), recordsOf),
};

/** By parcel: the numbers of the submitted applications that give it to a title, ascending. */
export const claims: RegisterItem<readonly number[]> = {
  tables: [],
  async read(sql, register, ids) {
    const submitted = (await listWaiting(sql, register)).filter(({ state }) => state === "submitted");
    return groupNumbersById(ids, submitted, parcelsOpenedBy);
  },
};

/** By its number. */
export const order: RegisterItem<StoredOrder> = {
  tables: [
    {
      table: "orders",
      key: ["register", "number"],
      idColumn: "number",
      rows({ number, body, time, ended = null, ...lists }, register) {
        const [approvals, applications] = [lists.approvals, lists.applications].map((list) => JSON.stringify(list));
        return [{ register, number, body, time, ended, approvals, applications }];
      },
    },
  ],
  parse([row]: Rows<"orders">) {
    if (row === undefined) return undefined;
    const { approvals, ended, applications } = row;
    return {
      ...row,
      approvals: parseJsonColumn(approvals),
      ended: ended ?? undefined,
      applications: parseJsonColumn(applications),
    };
  },
  indexes: [
    {
      table: "ordered",
      key: ["register", "record", "number"],
      idColumn: "number",
      lookupColumn: "record",
      isAppendOnly: true,
      rows: ({ body, number }, register) => parseOrder(body).records.map((record) => ({ register, record, number })),
    },
  ],
};

/** By record: the numbers of the orders that name it; sorted. */
export const orders: RegisterItem<readonly string[]> = {
  idKinds: ["record"],
  tables: [{ table: "ordered", idColumn: "record" }],
  parse: (rows: Rows<"ordered">) => rows.map(({ number }) => number).sort(),
  references: (order) => ({ order }),
};

/** The earliest first. */
export const proposals: RegisterItem<readonly StoredProposal[]> = {
  idKinds: ["register"],
  tables: [
    {
      table: "proposals",
      key: ["register", "id"],
      rows: (values, register) =>
        values.map(({ id, text, approvals, time }) => ({
          register,
          id,
          text,
          approvals: JSON.stringify(approvals),
          time,
        })),
    },
  ],
  parse: (rows: Rows<"proposals">) =>
    rows
      .map((row): StoredProposal => ({ ...row, approvals: parseJsonColumn(row.approvals) }))
      .sort(byTime(({ id }) => id)),
};

/** By record: its erasures, each encoded by `encodeErasure`, oldest first. */
export const erasures: RegisterItem<readonly Uint8Array[]> = {
  idKinds: ["record"],
  tables: [{ table: "erasures", idColumn: "record" }],
  parse: (rows: Rows<"erasures">) => rows.toSorted((a, b) => a.entry - b.entry).map(({ body }) => body),
};

/** By record: its extracts that are not outdated, oldest first. */
export const extracts: RegisterItem<readonly StoredExtract[]> = {
  idKinds: ["record"],
  tables: [
    {
      table: "extracts",
      key: ["entry"],
      idColumn: "record",
      zeroColumn: "is_outdated",
      rows: (values, register) =>
        values.map(({ entry, leafHash, record, version }) => {
          return { entry, leaf_hash: leafHash, register, record, version, is_outdated: 0 };
        }),
    },
  ],
  parse: (rows: Rows<"extracts">) =>
    rows
      .map(({ entry, leaf_hash: leafHash, register, record, version }) => ({
        entry,
        leafHash,
        register,
        record,
        version,
      }))
      .sort((a, b) => a.entry - b.entry),
};

/** By its id; undefined once it has ended. A row of `followed` that has a seal is not upgraded yet, and is in no item. */
export const subscription: RegisterItem<Subscription | undefined> = {
  tables: [
    {
      table: "follows",
      key: ["id"],
      idColumn: "id",
      hasGlobalId: true,
      rows: ({ id, url, time }) => [{ id, url, time }],
    },
    {
      table: "followed",
      key: ["register", "record", "follow"],
      idColumn: "follow",
      hasGlobalId: true,
      rows: ({ id: follow, followed }, register) =>
        followed.map(({ record, afterNumber }) => ({ register, record, follow, after_number: afterNumber, seal: "" })),
    },
  ],
  parse([follow]: Rows<"follows">, rows: Rows<"followed">) {
    const followed = rows.flatMap(({ record, after_number, seal }) =>
      seal ? [] : { record, afterNumber: after_number },
    );
    return follow && { ...follow, followed: followed.sort(byRecord) };
  },
  async afterWrite({ db }, id, value) {
    if (value === undefined) await db.deleteFrom("deliveries").where("follow", "=", id).execute();
  },
};

/** By record, or by an empty id for the whole register: the ids of the subscriptions that follow it; sorted. */
export const followers: RegisterItem<readonly string[]> = {
  idKinds: ["record", "register"],
  tables: [{ table: "followed", idColumn: "record" }],
  parse: (rows: Rows<"followed">) => rows.flatMap(({ follow, seal }) => (seal ? [] : follow)).sort(),
  references: (subscription) => ({ subscription }),
};
