/** What is specific to PostgreSQL. */

export { encodeBigintArray, encodeByteaArray } from "../db/postgres/binary-arrays.ts";
export { mayHaveExecuted } from "../db/postgres/postgres-errors.ts";
export { postgresRights } from "../db/postgres/postgres-rights.ts";
export { readReplicas } from "../db/postgres/read-replicas.ts";
