/** Gives rows to every declared collection that has none, so that a new one is edited like the others. */
import { localPrincipal } from "../../../notary/src/access/roles.ts";
import { createDerivedStore, type DerivedCollection } from "../../../notary/src/log/state/derived-collection.ts";
import { createSealedStore, type SealedCollection } from "../../../notary/src/log/state/sealed-collection.ts";
import { auditedCollections } from "../../src/app/audited-collections.ts";
import type { RunningServer } from "../../src/app/server.ts";
import type { Row, Table, Tables } from "./tables.ts";

export async function fillCollections({ access }: RunningServer, tables: Tables): Promise<void> {
  const { sources, actions } = access;
  for (const collection of auditedCollections) {
    const table = tables.all.get(collection.table);
    if (table === undefined || (await table.read()).length > 0) continue;
    for (const row of [sampleRow(table, 1), sampleRow(table, 2)]) {
      if ("content" in collection) await createSealedStore(collection as SealedCollection<Row>, sources).add(row);
      if (!("isEventSourced" in collection)) continue;
      const change = await createDerivedStore(collection as DerivedCollection<Row>, sources).preparePut(row);
      await actions.perform(localPrincipal, { action: "vault-swept", facts: {}, ...change });
    }
  }
}

function sampleRow({ columns }: Table, number: number): Row {
  const sample = (column: string, type: string) =>
    /int/.test(type) ? 10 * number : /blob|bytea/.test(type) ? Buffer.of(number, 0) : `${column}-${number}0`;
  return Object.fromEntries(Object.entries(columns).map(([column, type]) => [column, sample(column, type)]));
}
