/**
 * Decides which names may be shown for a record's parties. Anybody can copy a party or a hash from another record into
 * a step, so a name counts only if it was given for this record or a predecessor: imported, sent with an application,
 * or that of a key which has signed one of the steps.
 */
import { partyOf, type RecordState, type RegisterParty } from "@attestry/core/register";
import { importedHashesOf } from "../store/state/imported-step.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { decryptRecordTexts } from "./record-texts.ts";
import { readRelatedSteps } from "./related-steps.ts";

/**
 * @param viewerParties the reader's keys, whose names they may always see
 * @throws UNAVAILABLE_MISMATCH
 */
export async function decryptSuppliedNames(
  context: ReadContext,
  record: RecordState,
  viewerParties: readonly RegisterParty[],
): Promise<ReadonlyMap<RegisterParty, string>> {
  const { reader } = context;
  const steps = await readRelatedSteps(reader, record);
  const hashes = await Promise.all(
    steps.map(async ({ number, isImported, parsedStep, registeredStep }) => {
      if (isImported) return importedHashesOf(parsedStep.change);
      const { supplied = [] } = (await reader.readApplication(record.register, number)) ?? {};
      return [...supplied, ...registeredStep.approvals.map(({ key }) => partyOf(key))];
    }),
  );
  const allowedHashes = new Set([...viewerParties, ...hashes.flat()]);
  return (await decryptRecordTexts(context, [record], ["names"], (hash) => allowedHashes.has(hash)))(record).names;
}
