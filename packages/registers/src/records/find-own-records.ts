/** The records in which somebody has a right. */
import type { RecordState, RegisterParty } from "@attestry/core/register";
import type { ReadContext } from "../store/state/register-context.ts";
import { findRecordsByPartyKeys } from "./search-by-words.ts";

/** The maximum number of records that are listed for one person in one register. */
const maxOwnRecords = 1000;

/**
 * Returns the records sorted by number, without closed titles. The list may be incomplete while the index of a large
 * register is being built.
 */
export async function findRecordsOfParties(
  context: ReadContext,
  register: string,
  parties: readonly RegisterParty[],
): Promise<{ readonly records: RecordState[]; readonly isComplete: boolean }> {
  if (parties.length === 0) return { records: [], isComplete: true };
  const { held: heldStates } = context.ruleBook.current(register).rules;
  const { records, isComplete } = await findRecordsByPartyKeys(context, register, parties, maxOwnRecords);
  return { records: records.filter(({ state }) => heldStates.length === 0 || heldStates.includes(state)), isComplete };
}
