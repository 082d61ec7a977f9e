/** Makes a photo an exhibit of its own, which versions up to 0.5.0 had joined to the recording of the same name. */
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

const actor: Actor = { who: "notary (upgrade)", purpose: "an earlier version joined a photo and a recording" };

/** Safe to repeat. Each side first gets all that kept it while they were one. */
export async function separatePhoto(vault: VaultComponents, photo: ObjectFacts): Promise<void> {
  const { binding, custody, exhibits, issuer } = vault;
  if ((await binding.recordingsOf(photo)).length === 0) return;
  await custody.withExhibit(photo.id, actor, async (exhibit, target) => {
    if (isUnerased(target)) {
      await custody.stopDisposal(exhibit, actor);
      for (const recording of (await binding.recordingsOf(target)).filter(isUnerased))
        await copyProtection(vault, await exhibits.loadGroup(recording), recording.id);
      await copyProtection(vault, exhibit, target.id);
    }
    await stateOnce(issuer, separatedFactOf(photo.id));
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
