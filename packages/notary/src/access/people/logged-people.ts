/** The staff according to the log, so that an edited row of the staff does not lock out citizens' keys or programs. */
import { createDerivedStore } from "../../log/state/derived-collection.ts";
import type { AccessRow } from "../access-schema.ts";
import { personRows } from "../collections/person-rows.ts";
import type { RunningSources } from "../collections/recorded-actions.ts";

/** @throws UNAVAILABLE_MISMATCH if a lost action is about the staff */
export async function listLoggedPeople(sources: RunningSources): Promise<AccessRow<"people">[]> {
  const { lostEntries, writtenRows } = await sources.readHistory();
  if (lostEntries.length > 0) await createDerivedStore(personRows, sources).read({ id: "" });
  const writes = writtenRows.get(personRows.table)?.rows.values() ?? [];
  return [...writes].flatMap(({ row }) => (row === undefined ? [] : [row as AccessRow<"people">]));
}
