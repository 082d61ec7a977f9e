/**
 * Earlier versions wrote case numbers into an object's label, as parts named `case …`. Each becomes a custody event, and
 * then its row is removed. A number counts only if it decrypts under the object's own key. Until then the object
 * cannot be erased.
 *
 * A part's name is `case BUCKET TAG`, both from the folded case number. BUCKET is the first three hexadecimal digits of
 * its SHA-256. TAG is the first 32 of its HMAC-SHA-256, under HKDF of the data key with an empty salt and the info
 * `attestry/vault-case`.
 */
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { caseFilingOrder } from "@attestry/core/internal/orders";
import type { CaseDeps } from "../case-actions.ts";
import type { Catalogue } from "../catalogue/catalogue.ts";
import type { Actor } from "../vault.ts";

const labelPrefix = "case ";
const upgradeActor: Actor = { who: "notary (upgrade)", purpose: "filed in this case by an earlier version" };

/** Whether `upgradeCaseLabels` has yet to change an object. @param id only this one */
export async function hasCaseLabels(catalogue: Catalogue, id?: string): Promise<boolean> {
  return (await catalogue.findLabels(labelPrefix, id)).length > 0;
}

/** Safe to interrupt and to repeat. An object that fails is logged, and keeps waiting. */
export async function upgradeCaseLabels(deps: CaseDeps): Promise<void> {
  for (const id of await deps.catalogue.findLabels(labelPrefix))
    await migrateCaseLabels(deps, id)
      .catch(fallbackIf(hasCode("NOT_FOUND", "POLICY_ERASED"), undefined)) // the audit names such a label
      .catch((err: unknown) => deps.logger.error({ err, id }, "an object's case numbers could not be upgraded"));
}

async function migrateCaseLabels(deps: CaseDeps, id: string): Promise<void> {
  const { catalogue, reader, lookup, labels, caseFiles, caseMembers, custody } = deps;
  for (const [part, value] of Object.entries(await labels.readParts(id))) {
    if (!part.startsWith(labelPrefix)) continue;
    const events = await reader.readEvents(await lookup.findLatest(id));
    const caseFile = await caseFiles.findOrCreate(String(value), upgradeActor);
    // A row that somebody has put back must not undo that the object was taken out of the case.
    const orders = caseFile.ids.map(caseFilingOrder);
    if (!events.some(({ event }) => event.action === "released" && orders.includes(event.order))) {
      await caseMembers.add(caseFile.id, id);
      await custody.placeHold(id, caseFilingOrder(caseFile.id), upgradeActor);
    }
    await catalogue.removeLabel(id, part);
  }
}
