/** The records in which somebody has a right. */
import type { RecordState, RegisterParty } from "@attestry/core/register";
import { exactRange, indexKeyOf } from "../store/index/index-keys.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { isRecordParty } from "./audience/viewer-grants.ts";
import { findCandidates } from "./search-by-words.ts";

/** The maximum number of records that are listed for one person in one register. */
const maxOwnRecords = 1000;

/**
 * The records in which these keys have a share or an entry, sorted by number, without closed titles. While `isComplete`
 * is false, the index is still being built, and records in which they have only an entry may be missing.
 */
export async function findRecordsOfParties(
  context: ReadContext,
  register: string,
  parties: readonly RegisterParty[],
): Promise<{ readonly records: RecordState[]; readonly isComplete: boolean }> {
  if (parties.length === 0) return { records: [], isComplete: true };
  const { held: heldStates } = context.ruleBook.current(register).rules;
  const isComplete = await context.searchIndex.catchUp();

  const partyKeys = parties.map((party) => `party:${party}`);
  const { knownItems: heldNumbers } = await context.reader.findRecords(register, partyKeys, maxOwnRecords);
  const candidates = new Set(heldNumbers);
  const keyCondition = parties.map((party) => exactRange(indexKeyOf(register, "key", party)));
  for await (const numbers of findCandidates(context, [keyCondition])) {
    for (const number of numbers) candidates.add(number);
    if (candidates.size >= heldNumbers.length + maxOwnRecords) break;
  }

  const records = await context.reader.readIntactRecords(register, [...candidates].sort().slice(0, maxOwnRecords));
  const isOpen = ({ state }: RecordState): boolean => heldStates.length === 0 || heldStates.includes(state);
  return { records: records.filter((record) => isRecordParty({ parties }, [record]) && isOpen(record)), isComplete };
}
