/** A small write to the registers' tables, for tests of who may write when. */
import { readItems, writeItem } from "../src/store/tables/item-kinds.ts";
import type { RegisterSql } from "../src/store/tables/store-types.ts";

const readProposals = async (sql: RegisterSql) => (await readItems(sql, "proposals", "land", [""])).get("") ?? [];

export async function listProposalIds(sql: RegisterSql): Promise<string[]> {
  return (await readProposals(sql)).map(({ id }) => id).sort();
}

export async function propose(transaction: RegisterSql, id: string): Promise<void> {
  const value = [...(await readProposals(transaction)), { register: "land", id, text: "", approvals: [], time: 1 }];
  await writeItem(transaction, { kind: "proposals", register: "land", id: "", value });
}
