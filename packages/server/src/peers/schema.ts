/** The tables through which the notaries of a shared database know of each other. A data folder needs none. */
import type { Migrator, Schema } from "../db/sql/schema.ts";

/** A value as JSON, under the seal of the log's key. */
export interface SealedRow {
  name: string;
  content: string;
  seal: string;
}

export interface PeerTables {
  /** One row for each running notary, which it writes every second. */
  peer: SealedRow;
  /** What notaries tell each other beyond their own lives: alarms, the last audit, reports of guards and devices. */
  note: SealedRow;
}

export const peerTables: readonly (keyof PeerTables)[] = ["peer", "note"];

async function createTables({ createTable }: Migrator): Promise<void> {
  for (const table of peerTables)
    await createTable(table, { columns: { name: "name", content: "long", seal: "name" }, key: ["name"] });
}

/** Backups and moves skip these tables: what lasts of them is also in files of each data folder. */
const facts = { may: ["UPDATE", "DELETE"], isNotCopied: true } as const;

export const peersSchema: Schema<PeerTables> = {
  name: "peers",
  title: "The list of notaries",
  tables: { peer: facts, note: facts },
  migrations: [{ up: createTables }],
};
