/** Recognizes a correction that was filed before, so that a repeated request files no duplicate. */

import { type AttestryError, decodeBase64Url } from "@attestry/core";
import type { ChangeDraft } from "@attestry/core/internal/draft";
import { isCorrectionName } from "@attestry/core/internal/register";
import { encodeStep, hashesIn, hashOfValue, parseStep, type RecordState, type Step } from "@attestry/core/register";
import type { RegisterApplication } from "../store/state/application-state.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { correctionError } from "./correction-error.ts";

/** One for an earlier version of the record can no longer be registered, and does not count. */
export async function findPendingCorrection(
  { reader }: ReadContext,
  { register, number, version }: RecordState,
): Promise<RegisterApplication | undefined> {
  const waiting = await reader.listWaiting(register, [number]);
  return waiting.find(({ step }) => isCorrectionName(step.name) && step.version === version);
}

/** Compares the values, since their hashes are salted. The reasons may differ. */
export async function hasSameEffect(
  context: ReadContext,
  pending: RegisterApplication,
  step: Step,
  { values }: ChangeDraft,
): Promise<boolean> {
  const findOpening = await (await context.loadSecrets()).decryptAll(hashesIn(pending.step.change), pending);
  const newValues = new Map(
    values.map(({ salt, field, value }) => [hashOfValue(decodeBase64Url(salt), field, value), value]),
  );

  function describeEffect({ name, change, at }: Step): string {
    const withoutReason = change.slice(0, -1);
    return JSON.stringify([name, withoutReason], (key, item) => {
      if (key === "ranks") return item.map((id: string) => id.replace(new RegExp(`^${at.number}\\.`), "new."));
      return key === "digest" || key === "party" ? (newValues.get(item) ?? findOpening(item)?.value ?? item) : item;
    });
  }

  // Parsing puts the members into the same order.
  return describeEffect(pending.step) === describeEffect(parseStep(encodeStep(step)));
}

export function pendingError({ number }: RegisterApplication): AttestryError {
  const message = `Another correction of this record is pending (application ${number}). Approve or refuse that one first.`;
  return correctionError("pending", message, { application: number });
}
