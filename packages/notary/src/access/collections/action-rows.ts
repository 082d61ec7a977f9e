/** Administrative actions: the table has every action whose hash is in the log, unchanged, and no other. */
import { encodeHex, sha256 } from "@attestry/core";
import type { Collection, RowExpectation } from "../../log/state/collection.ts";
import { type AccessRow, accessSchema } from "../access-schema.ts";
import { type AccessSources, type RecordedActions, readRecordedActions, signerOf } from "./recorded-actions.ts";

type Row = AccessRow<"actions">;

export const actionRows: Collection<Row, AccessSources> = {
  trust: "logged",
  schema: accessSchema,
  table: "actions",
  key: ["sequence"],
  findingKind: "act",
  describeRow: ({ entry_index: entry }) =>
    `the administrative action ${entry === null ? "without an entry" : `of entry ${entry}`}`,
  locationOf: ({ entry_index: entry }) => (typeof entry === "number" ? { entry } : {}),

  async *requiredRows(sources) {
    for (const [index, row] of (await readRecordedActions(sources)).rowsByEntry)
      if (row === undefined) yield { entry_index: index };
  },

  async getExpectation({ entry_index: claimedIndex = null }, { stored }, sources) {
    const recordedActions = await readRecordedActions(sources);
    const { rowsByEntry, entriesByEventHash } = recordedActions;
    if (stored === undefined)
      return claimedIndex === null ? { status: "absent" } : expectFromBackup(recordedActions, claimedIndex, true);
    const index = entriesByEventHash.get(encodeHex(sha256(stored.event)));
    if (index !== undefined) {
      if (rowsByEntry.get(index)?.sequence !== stored.sequence) return { status: "absent" };
      if (claimedIndex !== null) return { status: "present", row: { entry_index: index } };
      // A crash leaves a row without its entry, and the next start completes that action. With a single notary, only
      // the newest action needs that.
      const isCompletedAtStart =
        sources.storage.isShared || index === recordedActions.history.actions.at(-1)?.entryIndex;
      return isCompletedAtStart
        ? { status: "any" }
        : { status: "present", row: { entry_index: index }, isTolerated: true };
    }
    if (claimedIndex === null) return { status: "absent", isTolerated: true }; // it has not reached the log
    if (rowsByEntry.has(claimedIndex))
      return rowsByEntry.get(claimedIndex) === undefined
        ? expectFromBackup(recordedActions, claimedIndex, false)
        : { status: "absent" };
    const signer = await signerOf(sources.notaryState, { event: stored.event, entryIndex: claimedIndex });
    return { status: signer === "nobody" ? "absent" : "any" };
  },
};

/** An action whose event is in no stored row, from the backup. */
function expectFromBackup(
  { history, lostEntries }: RecordedActions,
  index: number,
  isMissing: boolean,
): RowExpectation<Row> {
  const { event, sequence } = history.actions.find(({ entryIndex }) => entryIndex === index) ?? {};
  if (event === undefined || sequence === undefined)
    return { status: isMissing && !lostEntries.has(index) ? "any" : "lost" };
  return { status: "present", row: { event, entry_index: index, ...(isMissing && { sequence }) } };
}
