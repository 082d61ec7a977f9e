/**
 * Makes a file an exhibit of its own that is neither subtitles nor positions. Versions up to 0.7.0 joined such a file to
 * the recording of the same name.
 */
import { caseFilingOrder, filedIdsOf, isDisclosureOrder, legalHoldsOf } from "@attestry/core/internal/orders";
import type { VaultComponents } from "@attestry/vault/internal/start";
import type { ObjectFacts } from "@attestry/vault/internal/tables";
import {
  type Actor,
  currentRetentionEnd,
  type ExhibitGroup,
  isUnerased,
  retainsLonger,
  separatedFactOf,
  stateOnce,
} from "@attestry/vault/internal/vault";

const actor: Actor = {
  who: "notary (upgrade)",
  purpose: "an earlier version joined a file and a recording by their names",
};

/** Safe to repeat. Each side first gets all that kept it while they were one. */
export async function separateIfMisjoined(vault: VaultComponents, file: ObjectFacts): Promise<void> {
  const { binding, custody, exhibits, issuer } = vault;
  if (!(await binding.isMisjoined(file))) return;
  await custody.withExhibit(file.id, actor, async (exhibit, target) => {
    if (isUnerased(target)) {
      await custody.stopDisposal(exhibit, actor);
      for (const recording of (await binding.recordingsOf(target)).filter(isUnerased))
        await copyProtection(vault, await exhibits.loadGroup(recording), recording.id);
      await copyProtection(vault, exhibit, target.id);
    }
    await stateOnce(issuer, separatedFactOf(file.id));
  });
}

async function copyProtection(
  { custody, caseMembers, eventLogger, recordClasses }: VaultComponents,
  { objects, longestRetained }: ExhibitGroup,
  id: string,
): Promise<void> {
  for (const object of objects.filter(isUnerased)) {
    // A disclosure holds each file that it serves, and would never release another.
    for (const order of legalHoldsOf(object)) if (!isDisclosureOrder(order)) await custody.placeHold(id, order, actor);
    for (const caseId of filedIdsOf(object, "in case")) {
      await caseMembers.add(caseId, id);
      await custody.placeHold(id, caseFilingOrder(caseId), actor);
    }
  }
  const { recordClass, retainUntil } = longestRetained;
  await eventLogger.logEvent(id, actor, (object) => {
    const current = { ...object, retainUntil: currentRetentionEnd(recordClasses(), object) };
    return retainsLonger(longestRetained, current) ? { action: "reclassified", recordClass, retainUntil } : undefined;
  });
}
