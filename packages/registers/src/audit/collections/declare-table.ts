import { encodeHex } from "@attestry/core";
import type { CollectionDeclaration } from "@attestry/notary/internal/collections";
import { registersSchema } from "../../store/tables/register-schema.ts";

/** A table of the registers whose rows are named by their keys. */
export function declareTable<Row extends object>(
  table: string,
  key: CollectionDeclaration<Row>["key"],
): CollectionDeclaration<Row> {
  const keyOf = (row: object): [string, string][] =>
    key.flatMap((column): [string, string][] => {
      const value: unknown = Reflect.get(row, column);
      return value === undefined ? [] : [[column, value instanceof Uint8Array ? encodeHex(value) : String(value)]];
    });
  const describe = (row: object): string[] => keyOf(row).map((pair) => pair.join(" "));
  return {
    schema: registersSchema,
    table,
    key,
    findingKind: key.includes("record") ? "record" : "casework",
    describeRow: (row) => `a row of the registers' table ${table} (${describe(row).join(", ")})`,
    locationOf: (row) => ({ table, ...Object.fromEntries(keyOf(row)) }),
  };
}
