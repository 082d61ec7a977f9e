import assert from "node:assert/strict";
import { test } from "node:test";
import { registersSchema } from "../../store/tables/register-schema.ts";
import { documentCollections, historyCollection, itemTables, keyCollections } from "./register-collections.ts";

test("the audit and the repair compare every table of the registers, once", () => {
  const compared = [...documentCollections, historyCollection, ...keyCollections, ...itemTables.collections];
  const tables = Object.entries(registersSchema.tables).flatMap(([name, { isNotCopied }]) => (isNotCopied ? [] : name));
  assert.deepEqual(compared.map(({ table }) => table).sort(), tables.sort());
});
