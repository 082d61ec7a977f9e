/** Cases: filing exhibits in them, closing and reopening them. */

import { AttestryError } from "@attestry/core";
import { caseClosedOrder, caseFilingOrder, sourceFilingOrder } from "@attestry/core/internal/orders";
import { normalizeCaseNumber } from "@attestry/notary/internal/access";
import type { CaseFiles } from "./case-files.ts";
import type { CaseMembers } from "./case-members.ts";
import type { CustodyOperations } from "./custody-actions.ts";
import { checkActor } from "./custody-event-logger.ts";
import { type Exhibits, includesCase, isUnerased } from "./exhibits.ts";
import type { LabelSearch } from "./object-labels.ts";
import { checkNotErased } from "./object-lookup.ts";
import { retentionEndFor } from "./retention.ts";
import type { Actor, CaseActions, Vault } from "./vault.ts";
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
      const { id, isOpen } = await caseFiles.findOrCreate(number, actor);
      if (isOpen) await custody.cancelDisposals(exhibit, actor);
      await caseMembers.add(id, exhibit.mainObject.id);
      await custody.placeHold(exhibit.mainObject.id, caseFilingOrder(id), actor);
    });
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
      await custody.withExhibit(ref, actor, async ({ objects }, target) => {
        checkNotErased(target);
        for (const caseId of (await caseFiles.findByNumber(number))?.ids ?? [])
          for (const { id } of objects) await custody.liftHold(id, caseFilingOrder(caseId), actor);
      });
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
        for (const { id } of (await exhibits.listFiledInCase(number)).filter(isUnerased))
          await custody.withExhibit(id, actor, (exhibit) => custody.cancelDisposals(exhibit, actor));
        await custody.liftHold(caseFile.id, caseClosedOrder, actor);
      }
      return { ...caseFile, isOpen };
    },
  };
}
