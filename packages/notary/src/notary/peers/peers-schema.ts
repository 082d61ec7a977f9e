/** The tables through which the notaries of a shared database know of each other. A data folder needs none. */
import type { DatabaseSchema, Migrator } from "@attestry/platform/internal/db";

/** A value as JSON, under the seal of the log's key. */
export interface SealedRow {
  name: string;
  content: string;
  seal: string;
}

export interface PeerTables {
  /** One row for each running notary, which it writes every second. */
  peer: SealedRow;
  /** Shared values that outlast the notary that wrote them: alarms, the last audit, reports of guards and devices. */
  note: SealedRow;
}

export const peerTables: readonly (keyof PeerTables)[] = ["peer", "note"];

async function createTables({ createTable }: Migrator): Promise<void> {
  for (const table of peerTables)
    await createTable(table, { columns: { name: "name", content: "long", seal: "name" }, key: ["name"] });
}

/** Backups and moves skip these tables: their lasting data is also in files in each data folder. */
const tableOptions = { allowedChanges: ["UPDATE", "DELETE"], isNotCopied: true } as const;

export const peersSchema: DatabaseSchema<PeerTables> = {
  name: "peers",
  title: "The list of notaries",
  tables: { peer: tableOptions, note: tableOptions },
  migrations: [{ up: createTables }],
};
