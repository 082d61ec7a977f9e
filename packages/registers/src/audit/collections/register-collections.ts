/** The registers' tables as collections, in the three groups in which they depend on each other. */

import { encodeUtf8 } from "@attestry/core";
import { fallbackIf, isRefusal } from "@attestry/core/internal/fallback";
import {
  erasureContentType,
  parseErasure,
  parseRules,
  recordsOf,
  rulesContentType,
  stepContentType,
} from "@attestry/core/register";
import {
  type Collection,
  type DocumentDeclaration,
  defineDocumentCollections,
  defineItemCollections,
  findByIds,
  type ItemDefinition,
  isLogged,
  parseOwnStatement,
  type ScannedCollections,
  unaccountedFinding,
  withItemScan,
  withRecheck,
} from "@attestry/notary/internal/collections";
import type { AnyTables, Sql } from "@attestry/platform/internal/db";
import { hasRows, readPages, selectRows } from "@attestry/platform/internal/sql";
import { parseHistoryStep } from "../../model/history-step.ts";
import { emptyIfThrows } from "../../store/state/index-updater.ts";
import { itemKinds } from "../../store/tables/item-kinds.ts";
import { type RegisterTables, registersSchema } from "../../store/tables/register-schema.ts";
import { readWrappedKey } from "../../store/tables/secret-queries.ts";
import { deliveriesCollection, newsCollection } from "./alert-collections.ts";
import { declareTable } from "./declare-table.ts";
import type { RegisterInspector } from "./register-inspector.ts";
import { appliedSecretsCollection, secretsCollection } from "./secret-collections.ts";

type TableCollection<T extends keyof RegisterTables> = Collection<RegisterTables[T], RegisterInspector>;

const rulesDocuments: DocumentDeclaration<RegisterTables["rules"]> = {
  ...declareTable("rules", ["entry"]),
  findingKind: "step",
  noun: "rule file",
  contentType: rulesContentType,
  bodyOf: ({ text }) => encodeUtf8(String(text)),
  toRow(body, entry) {
    const text = Buffer.from(body).toString();
    return { entry, register: parseRules(text).register, text };
  },
};

const stepDocuments: DocumentDeclaration<RegisterTables["steps"]> = {
  ...declareTable("steps", ["register", "number"]),
  findingKind: "step",
  noun: "step",
  contentType: stepContentType,
  bodyOf: ({ step }) => step,
  toRow(step, entry) {
    const { register, at } = parseHistoryStep({ number: 0, step, entry }).parsedStep;
    return { register, number: at.number, step, entry };
  },
};

const erasureDocuments: DocumentDeclaration<RegisterTables["erasures"]> = {
  ...declareTable("erasures", ["entry"]),
  findingKind: "step",
  noun: "erasure",
  contentType: erasureContentType,
  bodyOf: ({ body }) => body,
  toRow(body, entry) {
    const { register, record } = parseErasure(body);
    return { entry, register, record, body };
  },
};

/** What the log has the hashes of. */
export const documentCollections: readonly Collection<object, RegisterInspector>[] = defineDocumentCollections([
  rulesDocuments,
  stepDocuments,
  erasureDocuments,
]);

type TouchedRow = RegisterTables["touched"];

const keyTextOf = ({ register, record, number }: Partial<TouchedRow>): string =>
  JSON.stringify([register, record, number]);

/** A step that cannot be read touches nothing. */
function touchedRowsOf(rows: readonly object[]): TouchedRow[] {
  return (rows as RegisterTables["steps"][]).flatMap(({ register, number, step, entry }) => {
    const records = emptyIfThrows(() => recordsOf(parseHistoryStep({ number, step, entry }).parsedStep));
    return [...new Set(records)].map((record) => ({ register, record, number }));
  });
}

async function precheckTouchedRows(
  rows: readonly Partial<TouchedRow>[],
  { store }: RegisterInspector,
): Promise<boolean[]> {
  const expectedKeys = new Set<string>();
  for (const [register, registerRows] of Map.groupBy(rows, (row) => String(row.register))) {
    const stepRows = await findByIds(
      store,
      { table: "steps", idColumn: "number" },
      register,
      registerRows.map((row) => row.number),
    );
    for (const row of touchedRowsOf(stepRows)) expectedKeys.add(keyTextOf(row));
  }
  return rows.map((row) => expectedKeys.has(keyTextOf(row)));
}

/** Each step is in the history of every record that it changed. Otherwise a record could be set back with its history. */
const touchedCollection: TableCollection<"touched"> = {
  ...declareTable("touched", ["register", "record", "number"]),
  trust: "derived",
  precheck: precheckTouchedRows,
  describeRow: ({ register, record, number }) =>
    `step ${number} in the history of record ${record} of the register "${register}"`,
  async getExpectation(target, _copies, inspector) {
    const { register = "", number = 0 } = target;
    const [step] = await selectRows(inspector.store, "steps", { register, number });
    if (step !== undefined && !(await isLogged(inspector.notaryState, step.entry, stepContentType, step.step)))
      return { status: "any" };
    if ((await precheckTouchedRows([target], inspector))[0]) return { status: "present", row: target };
    return { status: "absent", finding: unaccountedFinding, mayBeNeeded: true };
  },
  async *requiredRows({ store }) {
    for await (const page of readPages(store as unknown as Sql<AnyTables>, stepDocuments))
      for (const [register, expectedRows] of Map.groupBy(touchedRowsOf(page), (row) => row.register)) {
        const records = [...new Set(expectedRows.map(({ record }) => record))];
        const storedKeys = new Set(
          (await findByIds(store, { table: "touched", idColumn: "record" }, register, records)).map(keyTextOf),
        );
        yield* expectedRows.filter((row) => !storedKeys.has(keyTextOf(row)));
      }
  },
};

export const historyCollection: Collection<object, RegisterInspector> =
  withRecheck<RegisterInspector>(touchedCollection);

/** Any secret may be stored: a crash can leave an unused one, and the log says which is in use. */
const blindingCollection: TableCollection<"blinding"> = {
  ...declareTable("blinding", ["secret"]),
  trust: "logged",
  findingKind: "storage",
  locationOf: () => ({ table: "blinding" }),
  describeRow: () => "the secret of the registers' facts",
  precheck: async (rows) => rows.map(() => true),
  async *requiredRows(inspector) {
    const secret = await inspector.blinding.readSecret().catch(fallbackIf(isRefusal, new Uint8Array()));
    if (secret !== undefined) yield { secret };
  },
  getExpectation: async (row) => (row.secret?.length ? { status: "present", row } : { status: "lost" }),
};

const secretsKeyCollection: TableCollection<"secrets_key"> = {
  ...declareTable("secrets_key", ["id"]),
  trust: "logged",
  findingKind: "storage",
  describeRow: () => "the key of the registers' names",
  async *requiredRows({ store }) {
    if ((await hasRows(store, "secrets")) || (await readWrappedKey(store)) !== undefined) yield { id: 1 };
  },
  async getExpectation({ id }, { stored }, { store, backup, canUnwrapKey }) {
    if (id !== 1) return { status: "absent", finding: unaccountedFinding, mayBeNeeded: true };
    for (const wrappedKey of [stored?.wrapped, await readWrappedKey(store), backup && (await readWrappedKey(backup))])
      if (wrappedKey !== undefined && (await canUnwrapKey(wrappedKey)))
        return { status: "present", row: { id, wrapped: wrappedKey } };
    return { status: "lost", finding: stored && { problem: "changed", description: "is damaged" } };
  },
};

/** What facts and names cannot be read without. */
export const keyCollections: readonly Collection<object, RegisterInspector>[] = [
  blindingCollection,
  secretsKeyCollection,
];

const pendingCollection: TableCollection<"pending"> = {
  ...declareTable("pending", ["place"]),
  trust: "sealed",
  async getExpectation(_target, { stored }, { notaryState }) {
    return stored === undefined || parseOwnStatement(notaryState, stored)
      ? { status: "any" }
      : { status: "absent", finding: unaccountedFinding };
  },
};

const kinds = itemKinds as unknown as Readonly<Record<string, ItemDefinition<unknown>>>;

/** The items' tables, and those that depend on items. */
export const itemTables: ScannedCollections<RegisterInspector> = withItemScan<RegisterInspector>(
  registersSchema,
  kinds,
  [
    ...defineItemCollections<RegisterInspector>(kinds, declareTable),
    ...[secretsCollection, appliedSecretsCollection, newsCollection, deliveriesCollection, pendingCollection],
  ],
);
