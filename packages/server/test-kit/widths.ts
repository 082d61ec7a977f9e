/** Lets a test log what versions up to 0.3.0 did, which checked no widths. */
import { readWidths } from "../../platform/src/db/sql/column-widths.ts";
import type { DatabaseSchema } from "../../platform/src/db/sql/schema-types.ts";

/** While `use` runs, this process knows no widths of the schema's columns. */
export async function withoutWidths<T>(schema: DatabaseSchema, use: () => Promise<T>): Promise<T> {
  const widths = (await readWidths(schema)) as Map<string, ReadonlyMap<string, number>>;
  const declared = [...widths];
  widths.clear();
  try {
    return await use();
  } finally {
    for (const [table, columns] of declared) widths.set(table, columns);
  }
}
