/** Finds and removes triggers and their like in a shared database. The notary creates none of these things. */
import { AttestryError, isAttestryError } from "@attestry/core";
import { plantedQuery } from "./postgres/planted-query.ts";
import type { Database } from "./shared/shared-database.ts";
import type { DatabaseSchema } from "./sql/schema-types.ts";
import { plantedQueries } from "./sqlserver/planted-queries.ts";

export interface PlantedObject {
  /** Such as "trigger", "rule" or "policy". */
  readonly type: string;
  readonly name: string;
  /** The table or view that it belongs to; empty for a function or operator. */
  readonly table: string;
  readonly definition: string;
  /** The statement that removes it. It takes the table's owner. */
  readonly removal: string;
}

/** In an order in which they can be removed. Any user may ask. @throws UNAVAILABLE_STORAGE */
export async function findForeignCode(database: Database): Promise<PlantedObject[]> {
  const queries = database.kind === "postgres" ? [plantedQuery] : plantedQueries;
  return (await Array.fromAsync(queries, (query) => database.read(query))).flat().map((row) => {
    const [type = "", name = "", table = "", definition = "", removal = ""] = row.slice(-5).map(String);
    return { type, name, table, definition, removal };
  });
}

/** "the trigger "x" on the table y" */
export function describeForeignCode({ type, name, table }: PlantedObject): string {
  return `the ${type} "${name}"${table === "" || type === "view" || type === "synonym" ? "" : ` on the table ${table}`}`;
}

/** Whether it is a view or synonym under the name of one of the notary's tables. Removing that would leave no table. */
export function replacesTable({ type, name }: PlantedObject, schemas: readonly DatabaseSchema[]): boolean {
  const tables = schemas.flatMap(({ tables }) => Object.entries(tables));
  return (
    ["view", "synonym"].includes(type) && tables.some(([tableName, { sharedName = tableName }]) => sharedName === name)
  );
}

/** PostgreSQL's state, and SQL Server's numbers, for a statement that the user has no right to. */
export const permissionErrorCodes: readonly unknown[] = ["42501", 229, 1088, 3701];

/** @throws USAGE when the user is not the owner; UNAVAILABLE_STORAGE */
export async function removeForeignCode(database: Database, planted: PlantedObject): Promise<void> {
  await database.query(planted.removal).catch((cause: unknown) => {
    if (!isAttestryError(cause) || !permissionErrorCodes.includes(cause.data["sqlState"] ?? cause.data["sqlError"]))
      throw cause;
    const message = `Only its owner can remove ${describeForeignCode(planted)}. Run this as the database's administrator, then repair again: ${planted.removal}`;
    throw new AttestryError("USAGE", message, { cause });
  });
}
