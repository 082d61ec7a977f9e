/** What the audit and the repair compare the registers' rows with. */
import { equalBytes, sha256 } from "@attestry/core";
import {
  type DocumentSources,
  factNameOf,
  findByIds,
  type ItemId,
  type ItemSources,
  matchesFact,
  type TablesOf,
  unproved,
  waitForOtherWriters,
} from "@attestry/notary/internal/collections";
import type { Fact, NotaryState } from "@attestry/notary/internal/map";
import type { AnyTables, Sql } from "@attestry/platform/internal/db";
import { readPages, selectMax } from "@attestry/platform/internal/sql";
import type { ItemKind, ItemValues, RegisterStore } from "../../store/register-store.ts";
import type { KeyedSecrets } from "../../store/secrets/secrets.ts";
import {
  parseApplication,
  type RegisterApplication,
  unsignedSealContentOf,
} from "../../store/state/application-state.ts";
import type { BlindingSecret } from "../../store/state/blinding.ts";
import { createProver, type RegisterProver, readTally } from "../../store/state/register-prover.ts";
import { fromApplicationRow } from "../../store/tables/application-rows.ts";
import { readItems } from "../../store/tables/item-kinds.ts";
import { listPendingEntries, listPendingIds } from "../../store/tables/pending-entries.ts";
import type { RegisterTables } from "../../store/tables/register-schema.ts";
import { createRowChecks } from "../../upgrade/inspect-legacy-rows.ts";

export type InspectedValue<T> = T | undefined | typeof unproved;

export interface InspectorDeps {
  readonly store: RegisterStore;
  /** A backup's copy, which is only read. */
  readonly backup?: RegisterStore | undefined;
  readonly notaryState: NotaryState;
  readonly registers: readonly string[];
  readonly blinding: BlindingSecret;
  /** Undefined without the keyring's passphrase. */
  readonly secrets?: KeyedSecrets | undefined;
  /** False if that key of the names is damaged. */
  canUnwrapKey(wrappedKey: Uint8Array): Promise<boolean>;
  /** The item's value as the log's steps make it, if they do. */
  deriveValue?(item: ItemId): Promise<unknown>;
}

/** Serves one comparison of the tables. */
export interface RegisterInspector extends InspectorDeps, ItemSources, DocumentSources {
  readonly prover: RegisterProver;
  readItems<K extends ItemKind>(
    kind: K,
    register: string,
    ids: readonly string[],
  ): Promise<Map<string, InspectedValue<ItemValues[K]>>>;
  /** An application that is in the log, or has a valid seal. */
  readApplication(register: string, number: number): Promise<InspectedValue<RegisterApplication>>;
  /** Whether the fact's entry is still pending, as after a crash: the next start writes its rows. */
  awaitsRows(fact: Fact): Promise<boolean>;
  /** The items found so far whose rows do not match the log, by their facts' names. */
  readonly damagedItems: ReadonlyMap<string, ItemId<ItemKind>>;
  /** The records and applications of which a name or value is lost. */
  readonly incompleteItems: ItemId<ItemKind>[];
}

const pageSize = 400;

export function createInspector(deps: InspectorDeps): RegisterInspector {
  const { store, backup, notaryState, blinding } = deps;
  const damagedItems = new Map<string, ItemId<ItemKind>>();
  /** For each damaged item, what `findIntactValue` has found. Cached, since it is needed for each of the item's rows. */
  const intactValues = new Map<string, unknown>();
  let isStopped = false;
  const waitForWrites = async (): Promise<void> => {
    if (!isStopped) isStopped = !(await waitForOtherWriters(() => listPendingIds(store))); // if the notary is stopped, wait only once
    await notaryState.log.refresh();
  };
  const prover = createProver({ store, notaryState, blinding, waitForWrites });
  const rowChecks = createRowChecks({ store, notaryState, prover });

  async function awaitsRows({ index }: Fact): Promise<boolean> {
    if (index === undefined) return false;
    const { signature } = (await notaryState.log.readEntry(index)).statement;
    return (await listPendingEntries(store)).some(({ statement }) =>
      Buffer.from(statement).includes(Buffer.from(signature)),
    );
  }

  /** The value of an item whose rows do not match the log, from another copy that does. */
  async function findIntactValue(item: ItemId<ItemKind>): Promise<unknown> {
    const [fact] = (await prover.readFacts([factNameOf(item)])) as [Fact];
    if (await awaitsRows(fact)) return unproved;
    damagedItems.set(fact.name, item);
    const backupValue = backup && (await readItems(backup, item.kind, item.register, [item.id])).get(item.id);
    const copy = matchesFact(fact, backupValue) ? backupValue : await deps.deriveValue?.(item);
    intactValues.set(fact.name, matchesFact(fact, copy) ? copy : unproved);
    return intactValues.get(fact.name);
  }

  /** The applications that have a valid seal, each with that seal. */
  async function readSealed(register: string, ids: readonly string[]): Promise<Map<string, unknown>> {
    const sealed = new Map<string, unknown>();
    const rows = await findByIds(
      store,
      { table: "applications", idColumn: "number", hasNumericId: true },
      register,
      ids,
    );
    for (const row of rows as RegisterTables["applications"][]) {
      const value = fromApplicationRow(row);
      if (row.seal && (await rowChecks.hasValidSeal(unsignedSealContentOf(value), String(row.seal))))
        sealed.set(String(row.number), { ...value, seal: row.seal });
    }
    return sealed;
  }

  async function inspectItems(
    kind: ItemKind,
    register: string,
    requestedIds: readonly string[],
  ): Promise<Map<string, unknown>> {
    const copyOf = (id: string): unknown => intactValues.get(factNameOf({ kind, register, id }));
    const ids: string[] = [];
    const cachedIds: string[] = [];
    for (const id of new Set(requestedIds)) (copyOf(id) === undefined ? ids : cachedIds).push(id);
    // Sealed rows are read first, so that an application which enters the log meanwhile is found.
    const values = kind === "application" ? await readSealed(register, ids) : new Map<string, unknown>();
    for (const id of cachedIds) values.set(id, copyOf(id));
    for (const [position, result] of (await prover.checkItems(kind, register, ids)).entries()) {
      const id = ids[position] as string;
      values.set(
        id,
        result instanceof Error ? await findIntactValue({ kind, register, id }) : (result.value ?? values.get(id)),
      );
    }
    return values;
  }

  const readInspectedItems = inspectItems as RegisterInspector["readItems"];
  const tablesOf = (tables: RegisterStore) => (async () => tables) as TablesOf; // all collections have one schema

  return {
    ...deps,
    prover,
    readItems: readInspectedItems,
    damagedItems,
    incompleteItems: [],
    ...rowChecks,
    waitForWrites,
    awaitsRows,
    tablesOf: tablesOf(store),
    backupTablesOf: backup && tablesOf(backup),
    isPending: async (digest) => (await listPendingEntries(store)).some(({ body }) => equalBytes(sha256(body), digest)),
    async readApplication(register, number) {
      const value = (await readInspectedItems("application", register, [String(number)])).get(String(number));
      return value === undefined || value === unproved ? value : parseApplication(value);
    },
    async listRegisters() {
      // A register can be followed before the log has its rules.
      const followed = await store.db.selectFrom("followed").select("register").distinct().execute();
      return [...new Set([...deps.registers, ...followed.map(({ register }) => String(register))])];
    },
    async *listIds(register) {
      // The records are those of the steps, which are compared with the log before.
      const touchedTable = { table: "touched", key: ["record", "number"], where: { register } } as const;
      for await (const page of readPages(store as unknown as Sql<AnyTables>, touchedTable))
        yield ["record", page.map((row) => String(row["record"]))];
      const { lastApplicationNumber } = await readTally(prover, register);
      const maxNumber = Math.max(
        lastApplicationNumber,
        Math.min(await selectMax(store, "applications", "number", { register }), lastApplicationNumber + 100_000),
      );
      for (let from = 1; from <= maxNumber; from += pageSize)
        yield [
          "application",
          Array.from({ length: Math.min(pageSize, maxNumber + 1 - from) }, (_, offset) => String(from + offset)),
        ];
      yield ["register", [""]];
    },
  };
}
