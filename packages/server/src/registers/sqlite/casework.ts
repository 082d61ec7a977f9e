/**
 * The tables added to `registers.db` after its first version. They are created when a file is opened, so files of
 * earlier versions keep working.
 */

import type { DatabaseSync } from "node:sqlite";
import type { CaseworkStore } from "../store.ts";
import type { AtOnce } from "./at-once.ts";
import { likenessMethods, likenessTables } from "./likeness.ts";
import { newsMethods, newsTables } from "./news.ts";
import { objectionMethods, objectionTables } from "./objections.ts";
import { orderMethods, orderTables } from "./orders.ts";
import { placeMethods, placeTables } from "./places.ts";
import { proposalMethods, proposalTables } from "./proposals.ts";
import type { Queries } from "./queries.ts";

/** Adds the tables that are missing. @throws UNAVAILABLE_STORAGE */
export function addCaseworkTables(database: DatabaseSync): void {
  database.exec(objectionTables + orderTables + proposalTables + newsTables + placeTables + likenessTables);
}

export function caseworkMethods(queries: Queries): AtOnce<CaseworkStore> {
  return {
    ...objectionMethods(queries),
    ...orderMethods(queries),
    ...proposalMethods(queries),
    ...newsMethods(queries),
    ...placeMethods(queries),
    ...likenessMethods(queries),
  };
}
