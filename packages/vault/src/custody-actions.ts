/**
 * Changes the state of exhibits: holds, record classes and erasure. Each change is first recorded as a custody event, and
 * the new state is derived from that event. The recording's event comes first, and covers its parts even if a crash
 * prevents theirs.
 */

import { AttestryError, type CustodyAct, type CustodyEvent, checkCustodyText } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { checkHoldOrder, disposalApprovalOf, filedIdsOf } from "@attestry/core/internal/orders";
import { secondsPerDay } from "@attestry/core/internal/units";
import { createKeyedLock } from "@attestry/core/lock";
import { confirmClockHint } from "@attestry/notary/internal/log";
import type { ObjectFacts } from "./catalogue/catalogue.ts";
import { checkActor } from "./custody-event-logger.ts";
import { isEventOfRequest } from "./event-cases.ts";
import type { ExhibitBinding } from "./exhibit-parts.ts";
import { checkNotPaper, type ExhibitGroup, type Exhibits, isUnerased, retainsLonger } from "./exhibits.ts";
import type { LabelSearch } from "./object-labels.ts";
import { checkNotErased, toVaultObject } from "./object-lookup.ts";
import { discardCiphertext } from "./objects/object-store.ts";
import { describeRetention, retentionEndFor } from "./retention.ts";
import type { ProvedObject } from "./state/object-reader.ts";
import type { Actor, Vault, VaultObject } from "./vault.ts";
import type { VaultDeps } from "./vault-deps.ts";

export interface CustodyActionDeps extends VaultDeps {
  readonly binding: ExhibitBinding;
  readonly labels: Pick<LabelSearch, "addErasingNote">;
  readonly exhibits: Pick<Exhibits, "loadGroup" | "redactedCopiesOf">;
  /** Whether an upgrade has yet to reach the object. Until then, not everything that keeps it is known. */
  awaitsUpgrade(id: string): Promise<boolean>;
  readonly erasureListeners: readonly ((id: string) => Promise<void>)[];
}

/** The operations that custody actions are made of. */
export interface CustodyOperations {
  /** Runs one action at a time on the exhibit of that object, and returns the object afterwards. */
  withExhibit(
    ref: string,
    actor: Actor,
    action: (exhibit: ExhibitGroup, target: ObjectFacts) => Promise<void>,
  ): Promise<VaultObject>;
  /** Does nothing if the object has that hold. @throws POLICY_ERASED */
  placeHold(id: string, order: string, actor: Actor): Promise<void>;
  /** Does nothing if the object lacks that hold, or is erased. */
  liftHold(id: string, order: string, actor: Actor): Promise<void>;
  /** Takes back the approval of the exhibit's disposal, if there is one. */
  stopDisposal(exhibit: ExhibitGroup, actor: Actor): Promise<void>;
  /**
   * As `stopDisposal`, and for a redacted copy also stops its original's. Call it whenever an exhibit gains protection.
   */
  cancelDisposals(exhibit: ExhibitGroup, actor: Actor): Promise<void>;
  /**
   * Why the exhibit cannot be erased now. `data` names the orders, the cases, or the class and the end of its retention.
   * If these protect a redacted copy, `data.release` names it: only the original shows that nothing else in it differs.
   */
  findRetentionError(exhibit: ExhibitGroup): Promise<AttestryError | undefined>;
  /** Returns what is left of the paper and its redacted copies. @throws POLICY_RETAINED if any of it is kept */
  listErasablePaperFiles(id: string): Promise<ObjectFacts[]>;
  /**
   * Erases an object, and then those of its parts that no other recording has. If that breaks off,
   * `finishPartErasures` finds the parts that are left.
   * @param check decides on the state that the erasure's event will follow
   * @returns false if the storage keeps ciphertext
   */
  eraseWithParts(
    target: ObjectFacts,
    order: string,
    actor: Actor,
    check?: (current: ObjectFacts) => void,
  ): Promise<boolean>;
}

/** Such a part can have no note. That must not prevent the erasure. */
const isKeyUnusable = hasCode("POLICY_ERASED", "UNAVAILABLE_MISMATCH", "FATAL_CORRUPT");

export function createCustodyOperations(deps: CustodyActionDeps): CustodyOperations {
  const { eventLogger, lookup, binding, exhibits } = deps;
  const lock = createKeyedLock();

  const liftHold: CustodyOperations["liftHold"] = async (id, order, actor) =>
    void (await eventLogger.logEvent(id, actor, (object) =>
      isUnerased(object) && object.holds.includes(order) ? { action: "released", order } : undefined,
    ));

  async function findUpgradeError(objects: readonly ObjectFacts[]): Promise<AttestryError | undefined> {
    const keptError = (advice: string) =>
      new AttestryError("POLICY_RETAINED", `This record is kept until it is upgraded. ${advice}`);
    for (const object of objects.filter(isUnerased)) {
      if (await deps.awaitsUpgrade(object.id)) return keptError("Run attestry vault sweep, and see the notary's log.");
      if (await binding.isMisjoined(object)) return keptError("That runs by itself. See the check file-owners.");
    }
    return undefined;
  }

  async function findRetentionError(exhibit: ExhibitGroup): Promise<AttestryError | undefined> {
    const errorFor = (candidate: ExhibitGroup) => retentionErrorOf(candidate, deps.now(), deps.unconfirmedSeconds());
    const ownError = errorFor(exhibit) ?? (await findUpgradeError(exhibit.objects));
    if (ownError !== undefined || !isUnerased(exhibit.mainObject)) return ownError;
    for (const redactedCopy of (await exhibits.redactedCopiesOf(exhibit.mainObject.id)).filter(isUnerased)) {
      const { objects, ...copyExhibit } = await exhibits.loadGroup(redactedCopy);
      const copyError =
        (await findUpgradeError(objects)) ??
        errorFor({
          ...copyExhibit,
          objects: objects.filter((object) => retainsLonger(object, exhibit.longestRetained)),
        });
      if (copyError === undefined) continue;
      const message = `This original is needed to check its redacted copy ${redactedCopy.id}, which is kept. ${copyError.message}`;
      return new AttestryError("POLICY_RETAINED", message, { data: { ...copyError.data, release: redactedCopy.id } });
    }
    return undefined;
  }

  async function stopDisposal({ objects }: ExhibitGroup, actor: Actor): Promise<void> {
    for (const object of objects) {
      const { order } = disposalApprovalOf(object) ?? {};
      if (order !== undefined) await liftHold(object.id, order, actor);
    }
  }

  async function eraseObject(
    id: string,
    order: string,
    actor: Actor,
    prepare?: (current: ObjectFacts) => Promise<void>,
  ) {
    const { storageId } = await eventLogger.logEvent(id, actor, async (object) => {
      if (!isUnerased(object)) return undefined;
      const refusal = await findRetentionError(await exhibits.loadGroup(object));
      if (refusal !== undefined) throw refusal;
      await prepare?.(object);
      return { action: "erased", order };
    });
    // Erasing again also removes what was put back. The storage may retain the ciphertext, but its key is destroyed.
    const isCiphertextGone = await discardCiphertext(deps.objects, storageId);
    await deps.catalogue
      .removeLabel(id)
      .catch((err: unknown) => deps.logger.warn({ err, id }, "an erased object's label was not removed"));
    for (const listener of deps.erasureListeners) await listener(id);
    return isCiphertextGone;
  }

  return {
    liftHold,
    findRetentionError,
    async listErasablePaperFiles(id) {
      const files = await deps.papers.listUnerased(await lookup.findLatest(id));
      for (const file of files.toReversed()) {
        const refusal = await findRetentionError(await exhibits.loadGroup(file));
        if (refusal === undefined) continue;
        if (file.id === id) throw refusal;
        const message = `The redacted copy ${file.id} is kept. ${refusal.message}`;
        throw new AttestryError("POLICY_RETAINED", message, { data: { ...refusal.data, release: file.id } });
      }
      return files;
    },
    async withExhibit(ref, actor, action) {
      checkActor(actor);
      const initialObject = await lookup.findUnique(ref);
      await lock.run([(await exhibits.loadGroup(initialObject)).mainObject.id], async () => {
        const target = await lookup.findLatest(initialObject.id);
        await action(await exhibits.loadGroup(target), target);
      });
      return toVaultObject(await lookup.findLatest(initialObject.id));
    },
    async placeHold(id, order, actor) {
      await eventLogger.logEvent(id, actor, (object) => {
        checkNotErased(object);
        return object.holds.includes(order) ? undefined : { action: "held", order };
      });
    },
    stopDisposal,
    async cancelDisposals(exhibit, actor) {
      await stopDisposal(exhibit, actor);
      for (const id of filedIdsOf(exhibit.mainObject, "with record"))
        await stopDisposal(await exhibits.loadGroup(await lookup.findLatest(id)), actor);
    },
    async eraseWithParts(target, order, actor, check) {
      const recordingParts = await binding.partsOf(target);
      let isCiphertextGone = await eraseObject(target.id, order, actor, async (current) => {
        check?.(current);
        for (const { id } of recordingParts)
          await deps.labels.addErasingNote(id).catch(fallbackIf(isKeyUnusable, undefined));
      });
      for (const part of recordingParts)
        if (!(await binding.recordingsOf(part)).some(isUnerased))
          isCiphertextGone = (await eraseObject(part.id, order, actor)) && isCiphertextGone;
      return isCiphertextGone;
    },
  };
}

/** For how long a repeated request for an export gets no event of its own. */
export const repeatedRequestSeconds = secondsPerDay;

type CustodyActions = Pick<
  Vault,
  "hold" | "release" | "erase" | "erasePaper" | "checkPaperErasable" | "reclassify" | "logDisclosure"
>;

export function createCustodyActions(
  { eventLogger, reader, recordClasses, now }: VaultDeps,
  custody: CustodyOperations,
): CustodyActions {
  /** It is asked for the very state that the new event would follow, so of two notaries only one records the act. */
  async function isRecorded(object: ProvedObject, { requestId }: Actor, act: CustodyAct): Promise<boolean> {
    const isSameAct = (event: CustodyEvent): boolean =>
      "order" in act
        ? "order" in event && event.order === act.order
        : requestId !== undefined &&
          now() < event.time + repeatedRequestSeconds &&
          isEventOfRequest(event, object.header, requestId);
    return (await reader.readEvents(object)).some(({ event }) => event.action === act.action && isSameAct(event));
  }

  async function erase(
    ref: string,
    order: string,
    actor: Actor,
    prepare: (exhibit: ExhibitGroup, target: ObjectFacts) => void | Promise<void>,
  ): Promise<VaultObject> {
    checkCustodyText(order, "order");
    let isCiphertextGone = true;
    const object = await custody.withExhibit(ref, actor, async (exhibit, target) => {
      await prepare(exhibit, target);
      isCiphertextGone = await custody.eraseWithParts(target, order, actor);
    });
    return isCiphertextGone ? object : { ...object, keptByStorage: true };
  }

  return {
    async logDisclosure(id, actor, event) {
      await custody.withExhibit(id, actor, async (exhibit) => {
        if (event.action === "disclosed") await custody.cancelDisposals(exhibit, actor);
        await eventLogger.logEvent(id, actor, async (object) => {
          if (event.action === "closed") return object.holds.includes(event.order) ? event : undefined;
          if (event.action !== "disclosed" && (await isRecorded(object, actor, event))) return undefined;
          checkNotErased(object);
          return event.action === "disclosed" && object.holds.includes(event.order) ? undefined : event;
        });
      });
    },

    async hold(ref, order, actor) {
      checkHoldOrder(order);
      return custody.withExhibit(ref, actor, async (exhibit, target) => {
        checkNotErased(target);
        await custody.cancelDisposals(exhibit, actor);
        for (const { id } of unerasedObjectsOf(exhibit)) await custody.placeHold(id, order, actor);
      });
    },

    async release(ref, order, actor) {
      checkHoldOrder(order);
      return custody.withExhibit(ref, actor, async ({ objects, holds, ownHolds }) => {
        if (!holds.includes(order)) throw new AttestryError("NOT_FOUND", "The object has no hold with this order.");
        if (!ownHolds.includes(order)) {
          const message =
            "This hold is on the whole case. Release it on the case's page, or with attestry vault release --case.";
          throw new AttestryError("POLICY_RETAINED", message, { data: { holds: [order] } });
        }
        for (const { id } of objects.toReversed()) await custody.liftHold(id, order, actor);
      });
    },

    reclassify: (ref, recordClass, actor) =>
      custody.withExhibit(ref, actor, async (exhibit, target) => {
        checkNotErased(target);
        checkNotPaper(exhibit);
        const retentionEndOf = ({ storedAt }: ObjectFacts): number =>
          retentionEndFor(recordClasses(), recordClass, storedAt);
        const checkNotShorter = (object: ObjectFacts): void => {
          if (retentionEndOf(object) >= object.retainUntil) return;
          const data = { recordClass: object.recordClass, retainUntil: object.retainUntil };
          const message = `The retention of ${recordClass} is shorter: ${object.recordClass} keeps the object ${describeRetention(object.retainUntil)}.`;
          throw new AttestryError("POLICY_RETAINED", message, { data });
        };
        unerasedObjectsOf(exhibit).forEach(checkNotShorter);
        const isUnchanged = (object: ObjectFacts): boolean =>
          object.recordClass === recordClass && object.retainUntil === retentionEndOf(object);
        if (!isUnchanged(exhibit.mainObject) || !isUnchanged(target)) await custody.cancelDisposals(exhibit, actor);
        for (const { id } of unerasedObjectsOf(exhibit))
          await eventLogger.logEvent(id, actor, (object) => {
            checkNotErased(object);
            checkNotShorter(object);
            if (isUnchanged(object)) return undefined;
            return { action: "reclassified", recordClass, retainUntil: retentionEndOf(object) };
          });
      }),

    erase: (ref, order, actor) => erase(ref, order, actor, checkNotPaper),

    checkPaperErasable: async (id) => void (await custody.listErasablePaperFiles(id)),

    async erasePaper(ref, order, actor, logForRecord) {
      const paper = await erase(ref, order, actor, async (_exhibit, { id }) => {
        const files = await custody.listErasablePaperFiles(id);
        if (files.length > 0) await logForRecord?.();
        // The copies go first, so that a failure leaves none behind a paper that looks erased.
        for (const file of files) if (file.id !== id) await custody.eraseWithParts(file, order, actor);
      });
      // Another notary may have stored a copy meanwhile.
      for (const file of await custody.listErasablePaperFiles(paper.id))
        await custody.eraseWithParts(file, order, actor);
      return paper;
    },
  };
}

/** The recording and its parts, as far as they are not erased. */
export const unerasedObjectsOf = ({ mainObject, parts }: ExhibitGroup): ObjectFacts[] =>
  [mainObject, ...parts].filter(isUnerased);

function retentionErrorOf(
  { holds, cases, objects }: ExhibitGroup,
  now: number,
  unconfirmedSeconds: number,
): AttestryError | undefined {
  const retainedError = (message: string, data: Record<string, string | number | string[]>) =>
    new AttestryError("POLICY_RETAINED", message, { data });
  if (holds.length > 0)
    return retainedError(`A legal hold prevents erasure: ${holds.join("; ")}. Release it first.`, {
      holds: [...holds],
    });
  const openCases = cases.filter(({ isOpen }) => isOpen).map(({ number }) => number);
  if (openCases.length > 0)
    return retainedError(`An open case keeps this: ${openCases.join("; ")}. Close it, or take the record out.`, {
      cases: openCases,
    });
  const [longestRetained] = objects
    .filter(
      (object) =>
        isUnerased(object) && Math.max(now - unconfirmedSeconds, Math.min(object.storedAt, now)) < object.retainUntil,
    )
    .sort((a, b) => b.retainUntil - a.retainUntil);
  if (longestRetained === undefined) return undefined;
  const { recordClass, retainUntil: retentionEnd } = longestRetained;
  const retentionText = `the class ${recordClass} keeps this ${describeRetention(retentionEnd)}`;
  const message =
    now < retentionEnd
      ? `The retention period is not over: ${retentionText}.`
      : `Nothing confirms today's date, and ${retentionText}. ${confirmClockHint}`;
  return retainedError(message, { recordClass, retainUntil: retentionEnd });
}
