/**
 * Disposal: a custodian approves it, anybody who keeps the exhibit meanwhile stops it, and after a week the notary
 * erases the exhibit in the custodian's name. Every part has the approval, so a crash between two erasures forgets none.
 */

import { AttestryError } from "@attestry/core";
import { disposalApprovalOf, disposalApprovalOrder, disposalApprovalPrefix } from "@attestry/core/internal/orders";
import { secondsPerDay } from "@attestry/core/internal/units";
import { type CustodyOperations, unerasedObjectsOf } from "./custody-actions.ts";
import { checkNotPaper, isUnerased } from "./exhibits.ts";
import { checkNotErased } from "./object-lookup.ts";
import type { Actor, DisposalActions, UnfinishedEvent } from "./vault.ts";
import type { VaultDeps } from "./vault-deps.ts";

export interface DisposalDeps extends VaultDeps {
  readonly custody: CustodyOperations;
}

/** What a disposal's events name as their order. */
export const disposalOrder = "approved disposal";

/** Seconds in which an approval can be taken back. */
const gracePeriodSeconds = 7 * secondsPerDay;
const notaryActor: Actor = { who: "notary (disposal)", purpose: "the record is kept, so its disposal is stopped" };
const restoreActor: Actor = {
  ...notaryActor,
  purpose: "a backup was restored, so the disposal must be approved again",
};

interface Disposal extends DisposalActions {
  /** The approved disposals whose last two attempts by this process have failed. A single failure may be a busy lock. */
  listFailingDisposals(): Promise<UnfinishedEvent[]>;
}

export function createDisposal(deps: DisposalDeps): Disposal {
  const { custody, reader, lookup, now, unconfirmedSeconds, restoredEntryCount = 0, logger } = deps;
  /** Those of the last run, by the object's id. */
  let failures: ReadonlyMap<string, { readonly error: unknown; readonly isRepeated: boolean }> = new Map();

  /** Returns whether the object was erased. */
  async function disposeIfDue(id: string): Promise<boolean> {
    const object = await custody.withExhibit(id, notaryActor, async (exhibit, target) => {
      const { order, notBefore = 0 } = disposalApprovalOf(target) ?? {};
      if (order === undefined || !isUnerased(target)) return;
      if (exhibit.isPaper) return; // the upgrade cancels an approval for a paper, with a notice
      const { holds, cases, mainObject } = exhibit;
      const wasLengthened = mainObject.retainUntil > notBefore;
      const isProtected = holds.length > 0 || cases.some(({ isOpen }) => isOpen) || wasLengthened;
      const hasUnapprovedSidecar = exhibit.parts.some(
        (part) => part.role === "sidecar" && isUnerased(part) && disposalApprovalOf(part) === undefined,
      );
      if (isProtected || hasUnapprovedSidecar) return custody.stopDisposal(exhibit, notaryActor);
      if (mainObject.id !== id)
        return disposalApprovalOf(mainObject) ? undefined : custody.liftHold(id, order, notaryActor);
      const events = await reader.readEvents(await lookup.findLatest(id));
      const approvalRecord = events.findLast(({ event }) => event.action === "held" && event.order === order);
      // A backup may lack what ended an approval.
      if (approvalRecord === undefined || approvalRecord.entryIndex < restoredEntryCount)
        return custody.stopDisposal(exhibit, restoreActor);
      if (now() - unconfirmedSeconds() < notBefore) return;
      if ((await custody.findRetentionError(exhibit)) !== undefined) return custody.stopDisposal(exhibit, notaryActor);
      const { who, purpose } = approvalRecord.event;
      await custody.eraseWithParts(target, disposalOrder, { who, purpose }, ({ holds }) => {
        if (!holds.includes(order)) throw new AttestryError("POLICY_RETAINED", "The approval was taken back.");
      });
    });
    return !isUnerased(object);
  }

  return {
    approveDisposal: (ref, actor) =>
      custody.withExhibit(ref, actor, async (exhibit, target) => {
        checkNotErased(target);
        checkNotPaper(exhibit);
        const refusal = await custody.findRetentionError(exhibit);
        if (refusal !== undefined) throw refusal;
        if (disposalApprovalOf(exhibit.mainObject) !== undefined) return;
        await custody.stopDisposal(exhibit, actor); // of an interrupted approval
        const notBefore = now() + gracePeriodSeconds;
        for (const { id } of unerasedObjectsOf(exhibit).toReversed())
          await custody.placeHold(id, disposalApprovalOrder(id, notBefore), actor);
      }),

    stopDisposal: (ref, actor) =>
      custody.withExhibit(ref, actor, async (exhibit, target) => {
        checkNotErased(target);
        await custody.stopDisposal(exhibit, actor);
      }),

    async disposeApproved() {
      let erasedCount: number = 0;
      let cursor: number | undefined;
      const errors = new Map<string, unknown>();
      do {
        const page = await reader.find({
          state: "whole",
          holdOrderPrefix: disposalApprovalPrefix,
          beforeStoredIndex: cursor,
          limit: 200,
        });
        for (const { id } of page.objects)
          await disposeIfDue(id).then(
            (isErased) => (erasedCount += Number(isErased)),
            (err: unknown) => {
              errors.set(id, err);
              logger.error({ err, id }, "an approved disposal was not carried out");
            },
          );
        cursor = page.next;
      } while (cursor !== undefined);
      failures = new Map([...errors].map(([id, error]) => [id, { error, isRepeated: failures.has(id) }]));
      return erasedCount;
    },

    async listFailingDisposals() {
      const failing: UnfinishedEvent[] = [];
      for (const [id, { error, isRepeated }] of failures) {
        const object = isRepeated ? await reader.readObject(id) : undefined;
        if (object !== undefined && isUnerased(object) && disposalApprovalOf(object) !== undefined)
          failing.push({ id, error });
      }
      return failing;
    },
  };
}
