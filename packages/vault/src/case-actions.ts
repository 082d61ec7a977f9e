/** Cases: filing exhibits in them, and holding, closing and reopening them. */

import { AttestryError } from "@attestry/core";
import {
  caseClosedOrder,
  caseFilingOrder,
  checkHoldOrder,
  isDisclosureOrder,
  legalHoldsOf,
  sourceFilingOrder,
} from "@attestry/core/internal/orders";
import { normalizeCaseNumber } from "@attestry/notary/internal/access";
import type { CaseFiles } from "./case-files.ts";
import type { CaseMembers } from "./case-members.ts";
import type { CustodyOperations } from "./custody-actions.ts";
import { checkActor } from "./custody-event-logger.ts";
import { type Exhibits, includesCase, isUnerased } from "./exhibits.ts";
import type { LabelSearch } from "./object-labels.ts";
import { checkNotErased } from "./object-lookup.ts";
import { retentionEndFor } from "./retention.ts";
import type { Actor, CaseActions, Vault, VaultCase } from "./vault.ts";
import type { VaultDeps } from "./vault-deps.ts";

export interface CaseDeps extends VaultDeps {
  readonly custody: CustodyOperations;
  readonly exhibits: Exhibits;
  readonly caseFiles: CaseFiles;
  readonly caseMembers: CaseMembers;
  readonly labels: LabelSearch;
  readonly reclassify: Vault["reclassify"];
}

const maxCases = 50;

interface PendingFilings {
  /** Files the redacted copies that have become objects since `fileWithSource`. @param id only this one */
  finishFiling(id?: string): Promise<void>;
}

export function createCases(deps: CaseDeps): CaseActions & PendingFilings {
  const { custody, exhibits, caseFiles, caseMembers, labels } = deps;

  async function addCase(ref: string, number: string, actor: Actor): Promise<void> {
    await custody.withExhibit(ref, actor, async (exhibit, target) => {
      checkNotErased(target);
      if (includesCase(exhibit.cases, [normalizeCaseNumber(number)])) return;
      if (exhibit.cases.length >= maxCases)
        throw new AttestryError("MALFORMED_REQUEST", `An object has at most ${maxCases} cases. Remove one first.`);
      const { id, isOpen, holds } = await caseFiles.findOrCreate(number, actor);
      if (isOpen || holds.length > 0) await custody.cancelDisposals(exhibit, actor);
      await caseMembers.add(id, exhibit.mainObject.id);
      await custody.placeHold(exhibit.mainObject.id, caseFilingOrder(id), actor);
    });
  }

  async function cancelCaseDisposals(number: string, actor: Actor): Promise<void> {
    for (const { id } of (await exhibits.listFiledInCase(number)).filter(isUnerased))
      await custody.withExhibit(id, actor, (exhibit) => custody.cancelDisposals(exhibit, actor));
  }

  /** Checks a request to hold or release a case, and returns the case. */
  async function findCaseForOrder(number: string, order: string, actor: Actor): Promise<VaultCase> {
    checkActor(actor);
    checkHoldOrder(order);
    if (order === caseClosedOrder)
      throw new AttestryError("MALFORMED_REQUEST", "The vault uses this order's name itself. Give the order's number.");

    const caseFile = await caseFiles.findProvably(number);
    if (caseFile === undefined) throw new AttestryError("NOT_FOUND", "There is no such case. Check its number.");
    return caseFile;
  }

  async function finishFiling(onlyId?: string): Promise<void> {
    for (const { id, source: sourceId, actor } of await labels.listFilings(onlyId)) {
      if ((await deps.reader.readObject(id)) === undefined) continue;
      const { object: source, cases } = await exhibits.readExhibit(sourceId);
      const redactedCopy = await custody.withExhibit(id, actor, async () => {
        await caseMembers.add(source.id, id);
        await custody.placeHold(id, sourceFilingOrder(source.id), actor);
      });
      for (const { number } of cases) await addCase(id, number, actor);
      const hasClass = !(await deps.papers.isPaper(source));
      if (
        hasClass &&
        retentionEndFor(deps.recordClasses(), source.recordClass, redactedCopy.storedAt) >= redactedCopy.retainUntil
      )
        await deps.reclassify(id, source.recordClass, actor);
      await labels.removeFiling(id);
    }
  }

  return {
    finishFiling,
    addCase,

    async removeCase(ref, number, actor) {
      await custody.withExhibit(ref, actor, async ({ objects, cases }, target) => {
        checkNotErased(target);
        const caseFile = await caseFiles.findByNumber(number);
        if (caseFile === undefined || !includesCase(cases, [normalizeCaseNumber(number)])) return;

        // The holds come first, so that the exhibit is held at every moment.
        for (const order of caseFile.holds)
          for (const { id } of objects.filter(isUnerased))
            await custody.placeHold(id, order, { ...actor, caseId: caseFile.id });

        for (const caseId of caseFile.ids)
          for (const { id } of objects) await custody.liftHold(id, caseFilingOrder(caseId), actor);
      });
    },

    async holdCase(number, order, actor) {
      const { id } = await findCaseForOrder(number, order, actor);
      await custody.placeHold(id, order, actor);
      await cancelCaseDisposals(number, { ...actor, caseId: id });
      return caseFiles.getById(id);
    },

    async releaseCase(number, order, actor) {
      const { id } = await findCaseForOrder(number, order, actor);
      await deps.eventLogger.logEvent(id, actor, async (caseObject) => {
        if (caseObject.holds.includes(order)) return { action: "released", order };
        const events = await deps.reader.readEvents(caseObject);
        if (events.some(({ event }) => event.action === "released" && event.order === order)) return undefined;
        throw new AttestryError("NOT_FOUND", "The case has no hold with this order.");
      });
      return caseFiles.getById(id);
    },

    async listPartialHolds({ number, holds }) {
      const orders = (await exhibits.listFiledInCase(number)).filter(isUnerased).flatMap(legalHoldsOf);
      return [...new Set(orders)].filter((order) => !holds.includes(order) && !isDisclosureOrder(order)).sort();
    },

    async fileWithSource(id, sourceRef, actor) {
      checkActor(actor);
      const { object: source } = await exhibits.readExhibit(sourceRef);
      // A paper's erasure must find the copy, even if a crash or a deleted row prevents its filing.
      if (await deps.papers.isPaper(source)) await caseMembers.add(source.id, id);
      await labels.addFiling(id, { source: source.id, actor });
      await finishFiling(id);
    },

    async whileUnerased(ref, actor, task) {
      await custody.withExhibit(ref, actor, (_exhibit, target) => {
        checkNotErased(target);
        return task();
      });
    },

    iterateCases: caseFiles.iterate,
    findCase: caseFiles.findProvably,

    async setCase(number, isOpen, actor) {
      checkActor(actor);
      const caseFile = await caseFiles.findOrCreate(number, actor);
      if (isOpen === undefined || isOpen === caseFile.isOpen) return caseFile;
      if (!isOpen) await custody.placeHold(caseFile.id, caseClosedOrder, actor);
      else {
        // Each approval ends before the case is open, so that no notary can act on it afterwards.
        await cancelCaseDisposals(number, actor);
        await custody.liftHold(caseFile.id, caseClosedOrder, actor);
      }
      return { ...caseFile, isOpen };
    },
  };
}
