/** The staff. Each row is carried by the action that changed it. */
import { type DerivedCollection, defineDerivedCollection } from "../../log/state/derived-collection.ts";
import { type AccessRow, accessSchema } from "../access-schema.ts";

export const personRows: DerivedCollection<AccessRow<"people">> = defineDerivedCollection({
  schema: accessSchema,
  table: "people",
  key: ["id"],
  findingKind: "storage",
  describeRow: ({ id }) => `staff member ${id}`,
});
