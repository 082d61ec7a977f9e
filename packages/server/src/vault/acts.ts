/**
 * Changes the state of objects: holds, record classes and erasure. Each change is first recorded as a custody event,
 * and the new state is derived from that event.
 */
import { AttestryError, type CustodyAct, checkCustodyText } from "@attestry/core";
import type { Logger } from "pino";
import { confirmClock } from "../log/unconfirmed-time.ts";
import type { Catalogue } from "./catalogue/catalogue.ts";
import { type LookUp, toVaultObject } from "./lookup.ts";
import { discard, type ObjectStore } from "./objects/object-store.ts";
import { checkActor, type Recorder } from "./recording.ts";
import { describeRetention, type RecordClasses, retainUntil } from "./retention.ts";
import type { ProvedObject } from "./state/reader.ts";
import type { Actor, Vault, VaultObject } from "./vault.ts";

export interface ActParts {
  readonly recorder: Recorder;
  readonly lookUp: LookUp;
  readonly catalogue: Pick<Catalogue, "removeLabel">;
  readonly objects: ObjectStore;
  readonly logger: Pick<Logger, "warn">;
  readonly recordClasses: () => RecordClasses;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
  readonly unconfirmedSeconds: () => number;
}

export function createActs(parts: ActParts): Pick<Vault, "hold" | "release" | "erase" | "reclassify" | "note"> {
  const { recorder, lookUp, recordClasses, now } = parts;

  /** Records an action on an object. Does nothing if `decide` returns no action. */
  async function act(
    ref: string,
    actor: Actor,
    decide: (object: ProvedObject) => CustodyAct | undefined,
  ): Promise<VaultObject> {
    checkActor(actor);
    const { id } = await lookUp.only(ref);
    return toVaultObject(await recorder.record(id, actor, decide));
  }

  return {
    async note(id, actor, noted) {
      await act(id, actor, (object) => {
        if (noted.action === "closed") return object.holds.includes(noted.order) ? noted : undefined;
        checkWhole(object);
        return noted.action === "disclosed" && object.holds.includes(noted.order) ? undefined : noted;
      });
    },

    async hold(ref: string, order: string, actor: Actor): Promise<VaultObject> {
      checkHoldOrder(order);
      return act(ref, actor, (object) => {
        checkWhole(object);
        return object.holds.includes(order) ? undefined : { action: "held", order };
      });
    },

    async release(ref: string, order: string, actor: Actor): Promise<VaultObject> {
      checkHoldOrder(order);
      return act(ref, actor, ({ holds }) => {
        if (!holds.includes(order)) throw new AttestryError("NOT_FOUND", "The object has no hold with this order.");
        return { action: "released", order };
      });
    },

    async reclassify(ref: string, recordClass: string, actor: Actor): Promise<VaultObject> {
      return act(ref, actor, (object) => {
        checkWhole(object);
        const until = retainUntil(recordClasses(), recordClass, object.storedAt);
        if (until < object.retainUntil) {
          const data = { recordClass: object.recordClass, retainUntil: object.retainUntil };
          const message = `The retention of ${recordClass} is shorter: ${object.recordClass} keeps the object ${describeRetention(object.retainUntil)}.`;
          throw new AttestryError("POLICY_RETAINED", message, { data });
        }
        return object.recordClass === recordClass
          ? undefined
          : { action: "reclassified", recordClass, retainUntil: until };
      });
    },

    async erase(ref: string, order: string, actor: Actor): Promise<VaultObject> {
      checkCustodyText(order, "order");
      const object = await act(ref, actor, (before) => {
        if (before.state === "erased") return undefined;
        checkErasable(before, now(), parts.unconfirmedSeconds());
        return { action: "erased", order };
      });
      // Erasing again also removes what was put back. The storage may retain the ciphertext, but its key is destroyed.
      const isGone = await discard(parts.objects, (await lookUp.latest(object.id)).storageId);
      await parts.catalogue
        .removeLabel(object.id)
        .catch((err: unknown) => parts.logger.warn({ err, id: object.id }, "an erased object's label was not removed"));
      return isGone ? object : { ...object, keptByStorage: true };
    },
  };
}

function checkHoldOrder(order: string): void {
  checkCustodyText(order, "order");
  if (!/^Disclosure [0-9a-f]{20}$/.test(order)) return;
  throw new AttestryError("MALFORMED_REQUEST", "A disclosure holds its exhibits until it expires or is withdrawn.");
}

function checkWhole({ state }: ProvedObject): void {
  if (state === "erased") throw new AttestryError("POLICY_ERASED");
}

/** @throws POLICY_RETAINED; `data` names the orders, or the class and the end of its retention */
function checkErasable(object: ProvedObject, now: number, unconfirmed: number): void {
  const { holds, recordClass, retainUntil: until, storedAt } = object;
  if (holds.length > 0) {
    const data = { holds: [...holds] };
    throw new AttestryError(
      "POLICY_RETAINED",
      `A legal hold prevents erasure: ${holds.join("; ")}. Release it first.`,
      { data },
    );
  }
  if (Math.max(now - unconfirmed, Math.min(storedAt, now)) >= until) return;
  const data = { recordClass, retainUntil: until };
  const kept = `the class ${recordClass} keeps this ${describeRetention(until)}`;
  const message =
    now < until
      ? `The retention period is not over: ${kept}.`
      : `Nothing confirms today's date, and ${kept}. ${confirmClock}`;
  throw new AttestryError("POLICY_RETAINED", message, { data });
}
