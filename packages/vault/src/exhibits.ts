/** An exhibit's state, from the proved state of all its parts; and who may see it. */

import { AttestryError } from "@attestry/core";
import { caseFilingOrder, disposalApprovalOf, filedIdsOf, legalHoldsOf } from "@attestry/core/internal/orders";
import { can, normalizeCaseNumber, type Permission, permittedCaseNumbers } from "@attestry/notary/internal/access";
import type { CaseFiles } from "./case-files.ts";
import type { CaseMembers } from "./case-members.ts";
import type { ObjectFacts } from "./catalogue/catalogue.ts";
import type { ExhibitBinding, ExhibitPart } from "./exhibit-parts.ts";
import { pickUnerased, toVaultObject } from "./object-lookup.ts";
import type { Requester } from "./papers/paper-owner.ts";
import { currentRetentionEnd } from "./retention.ts";
import type { ProvedObject } from "./state/object-reader.ts";
import type { Exhibit, Vault, VaultCase } from "./vault.ts";
import type { VaultDeps } from "./vault-deps.ts";

/** An object with everything whose holds, classes and cases cover it. */
export interface ExhibitGroup {
  /** The recording that the object is a part of, or else the object itself. */
  readonly mainObject: ObjectFacts;
  readonly parts: readonly ExhibitPart[];
  /** The main object, its parts, and any other recording that has the same part; the main object first. */
  readonly objects: readonly ObjectFacts[];
  readonly cases: readonly VaultCase[];
  /** The orders that hold one of the objects, or one of the cases. */
  readonly holds: readonly string[];
  /** The orders that hold one of the objects. */
  readonly ownHolds: readonly string[];
  /** The one that is kept longest. */
  readonly longestRetained: ObjectFacts;
  /** It belongs to a register, and so has no retention period and no disposal. */
  readonly isPaper: boolean;
}

/** All methods throw UNAVAILABLE_MISMATCH where they cannot be complete. */
export interface Exhibits
  extends Pick<Vault, "readExhibit" | "readExhibitToDisclose" | "listCaseExhibits" | "authorize" | "skipHiddenPapers"> {
  loadGroup(object: ObjectFacts): Promise<ExhibitGroup>;
  /** The redacted copies that are filed with the object, newest first, also the erased ones. */
  redactedCopiesOf(id: string): Promise<ProvedObject[]>;
  /** The objects that are filed in a case, newest first. */
  listFiledInCase(number: string): Promise<ProvedObject[]>;
}

export interface ExhibitDeps extends VaultDeps {
  readonly binding: ExhibitBinding;
  readonly caseFiles: CaseFiles;
  readonly caseMembers: CaseMembers;
}

/** Such an action on a part also affects every recording that has that part. */
const mutatingPermissions: readonly Permission[] = ["object:hold", "object:classify"];

export const isUnerased = ({ state }: ObjectFacts): boolean => state === "whole";

/** Whether one of the cases has one of these normalized numbers. */
export const includesCase = (cases: readonly VaultCase[], normalizedNumbers: readonly string[]): boolean =>
  cases.some(({ number }) => normalizedNumbers.includes(normalizeCaseNumber(number)));

export function createExhibits(deps: ExhibitDeps): Exhibits {
  const { reader, lookup, papers, binding, caseFiles, caseMembers } = deps;

  async function casesOf(objects: readonly ObjectFacts[]): Promise<VaultCase[]> {
    const ids = objects.flatMap((object) => filedIdsOf(object, "in case"));
    const cases = await Array.fromAsync(new Set(ids), caseFiles.getById);
    const distinctCases = new Map(cases.map((caseFile) => [normalizeCaseNumber(caseFile.number), caseFile]));
    return [...distinctCases.values()].sort((a, b) => (a.number < b.number ? -1 : 1));
  }

  async function loadGroup(object: ObjectFacts): Promise<ExhibitGroup> {
    const parentRecordings = await binding.recordingsOf(object);
    // A part that has outlived its recording is an exhibit by itself.
    const recordings = isUnerased(object) ? parentRecordings.filter(isUnerased) : parentRecordings;
    const isPaper = await papers.isPaper(object);
    const classes = deps.recordClasses();
    // A paper may be stored with the retention of a class, which does not apply to it.
    const withRetention = <File extends ObjectFacts>(file: File): File => ({
      ...file,
      retainUntil: isPaper ? file.storedAt : currentRetentionEnd(classes, file),
    });
    const [mainObject = withRetention(object), ...otherRecordings] = recordings.map(withRetention);
    const parts = (await binding.partsOf(mainObject)).map(withRetention);
    const objects = [mainObject, ...otherRecordings, ...parts];
    const liveObjects = [mainObject, ...objects.slice(1).filter(isUnerased)];
    const longestRetained = liveObjects.reduce((best, candidate) =>
      candidate.retainUntil > best.retainUntil ? candidate : best,
    );
    const cases = await casesOf(liveObjects);
    const ownHolds = liveObjects.flatMap(legalHoldsOf);
    const caseHolds = isUnerased(mainObject) ? cases.flatMap(({ holds }) => holds) : [];
    return {
      mainObject,
      parts,
      objects,
      isPaper,
      longestRetained,
      cases,
      holds: [...new Set([...ownHolds, ...caseHolds])].sort(),
      ownHolds,
    };
  }

  async function readNewestFirst(ids: Iterable<string>): Promise<ProvedObject[]> {
    const objects = await Array.fromAsync(new Set(ids), (id) => reader.readObject(id));
    return objects.filter((object) => object !== undefined).sort((a, b) => b.storedIndex - a.storedIndex);
  }

  async function listFiledInCase(number: string): Promise<ProvedObject[]> {
    const { ids = [] } = (await caseFiles.findProvably(number)) ?? {};
    const objects = await readNewestFirst((await Array.fromAsync(ids, (id) => caseMembers.list(id))).flat());
    return objects.filter((object) => ids.some((id) => object.holds.includes(caseFilingOrder(id))));
  }

  const redactedCopiesOf = async (id: string): Promise<ProvedObject[]> =>
    (await readNewestFirst(await caseMembers.list(id))).filter((redactedCopy) =>
      filedIdsOf(redactedCopy, "with record").includes(id),
    );

  async function describeExhibit(object: ObjectFacts): Promise<Exhibit> {
    const { mainObject, parts, cases, holds, ownHolds, longestRetained, isPaper } = await loadGroup(object);
    const { recordClass, retainUntil } = retainsLonger(longestRetained, mainObject) ? longestRetained : mainObject;
    return {
      object: { ...toVaultObject(mainObject), holds, recordClass, retainUntil },
      parts: parts.filter((part) => isUnerased(part) || !isUnerased(mainObject)).map((part) => ({ ...part, holds })),
      cases,
      caseHolds: holds.filter((order) => !ownHolds.includes(order)),
      sourceId: filedIdsOf(mainObject, "with record")[0],
      redactedCopyIds: (await redactedCopiesOf(mainObject.id)).map(({ id }) => id),
      disposalAt: isUnerased(mainObject) && !isPaper ? disposalTimeOf(mainObject) : undefined,
    };
  }

  async function coversEveryRecording(part: ObjectFacts, normalizedNumbers: readonly string[]): Promise<boolean> {
    for (const recording of (await binding.recordingsOf(part)).filter(isUnerased))
      if (!includesCase((await loadGroup(recording)).cases, normalizedNumbers)) return false;
    return true;
  }

  async function filterAllowed(
    requester: Requester,
    permission: Permission,
    objects: readonly ProvedObject[],
    isKeeping?: boolean,
  ) {
    const isAllowed = await Array.fromAsync(objects, (object) =>
      papers.allows(requester, permission, object, isKeeping),
    );
    const [first, ...others] = objects.filter((_, index) => isAllowed[index]);
    if (first === undefined) throw new AttestryError("NOT_FOUND", "The vault has no such object.");
    return [first, ...others] as const;
  }

  return {
    loadGroup,
    redactedCopiesOf,
    listFiledInCase,
    readExhibit: async (ref) => describeExhibit(await lookup.findLatest(ref)),
    async readExhibitToDisclose(ref) {
      const { mainObject } = await loadGroup(await lookup.findLatest(ref));
      const omittedIds = new Set<string>();
      for (const part of await binding.partsOf(mainObject))
        if (await binding.isMisjoined(part))
          for (const { id } of [part, ...(await binding.partsOf(part))]) omittedIds.add(id);

      // This comes second, since the upgrade may separate a file meanwhile, which then no longer counts as misjoined.
      const exhibit = await describeExhibit(await lookup.findLatest(ref));
      return { ...exhibit, parts: exhibit.parts.filter(({ id }) => !omittedIds.has(id)) };
    },
    async listCaseExhibits(number) {
      const exhibits = await Array.fromAsync(await listFiledInCase(number), describeExhibit);
      return [...new Map(exhibits.map((exhibit) => [exhibit.object.id, exhibit])).values()];
    },
    async skipHiddenPapers(requester, permission, ref, isKeeping) {
      const objects = await lookup.findAll(ref);
      const allowed = await filterAllowed(requester, permission, objects, isKeeping);
      if (allowed.length === objects.length) return ref;
      const isChange = permission === "object:erase" || mutatingPermissions.includes(permission);
      return ((isChange ? pickUnerased(allowed) : undefined) ?? allowed[0]).id;
    },
    async authorize(principal, permission, ref, isKeeping) {
      const objects = await filterAllowed(principal, permission, await lookup.findAll(ref), isKeeping);
      if (can(principal, permission)) return toVaultObject(objects[0]);
      let isVisible = can(principal, "object:read");
      for (const object of objects) {
        const { cases } = await loadGroup(object);
        const permittedCases = permittedCaseNumbers(principal, permission);
        if (
          includesCase(cases, permittedCases) &&
          (!mutatingPermissions.includes(permission) || (await coversEveryRecording(object, permittedCases)))
        )
          return toVaultObject(object);
        isVisible ||= includesCase(cases, permittedCaseNumbers(principal, "object:read"));
      }
      if (isVisible) throw new AttestryError("POLICY_FORBIDDEN");
      throw new AttestryError("NOT_FOUND", "The vault has no such object.");
    },
  };
}

/** When an approved disposal is due. Undefined also if the object's class has since been lengthened beyond that time. */
export function disposalTimeOf(mainObject: ExhibitGroup["mainObject"]): number | undefined {
  const notBefore = disposalApprovalOf(mainObject)?.notBefore;
  return notBefore !== undefined && notBefore >= mainObject.retainUntil ? notBefore : undefined;
}

/** @throws POLICY_RETAINED */
export function checkNotPaper({ isPaper }: ExhibitGroup): void {
  if (!isPaper) return;
  const message = "This file belongs to a register, so it has no class and no disposal.";
  throw new AttestryError("POLICY_RETAINED", message);
}

/** A part or redacted copy that is stored after its recording, with the same class and period, does not lengthen the retention. */
export function retainsLonger(part: ObjectFacts, main: ObjectFacts): boolean {
  const endsLater = part.retainUntil > Math.max(main.retainUntil, part.storedAt);
  const hasLongerPeriod = part.retainUntil - part.storedAt > main.retainUntil - main.storedAt;
  return endsLater && (hasLongerPeriod || part.recordClass !== main.recordClass);
}
