/** The example of contributing/stored-state.md, which a test compares with this file and then runs. */
import { accessSchema } from "../../notary/src/access/access-schema.ts";
import { type DerivedCollection, defineDerivedCollection } from "../../notary/src/log/state/derived-collection.ts";
import type { Migration } from "../../platform/src/db/sql/schema-types.ts";

export const addStaff: Migration = {
  up: ({ createTable }) =>
    createTable("staff", { columns: { id: "id", office: "name", since: "integer" }, key: ["id"] }),
  isOptionalForReaders: true, // an audit still opens a database without it
};

export const staff: DerivedCollection<{ id: string; office: string; since: number }> = defineDerivedCollection({
  schema: accessSchema,
  table: "staff",
  key: ["id"],
  findingKind: "storage",
  describeRow: ({ id }) => `staff member ${id}`,
});
