/** The staff. Each row is carried by the action that changed it. */
import { type DerivedCollection, derived } from "../../log/state/derived.ts";
import { type AccessRow, accessSchema } from "../schema.ts";

export const personRows: DerivedCollection<AccessRow<"people">> = derived({
  schema: accessSchema,
  table: "people",
  key: ["id"],
  record: "storage",
  name: ({ id }) => `staff member ${id}`,
});
