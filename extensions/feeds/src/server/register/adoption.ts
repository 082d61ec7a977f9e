/** An adoption that was made in the office's own system. Its export shows only that a birth's parent has changed. */

import type { FeedDifference, OldRecord } from "@attestry/core/client";
import type { ChangeDraft } from "@attestry/core/internal/draft";
import { clearOriginal, feedStepNameOf, parseStepName, sealsOriginal } from "@attestry/core/internal/register";
import { type Change, hidesLink, type Rules, valuesIn } from "@attestry/core/register";
import { parentFields } from "@attestry/registers/internal/records";
import type { HistoryStep, ReadContext } from "@attestry/registers/internal/store";
import type { StoredRecord } from "./compare-record.ts";

export const adoptionStepName: string = feedStepNameOf("adoption");

/**
 * The feed's step for an adoption, if the register has one of its own. It lets one person do what that step asks of
 * several, so it exists only in rules that the officers have approved.
 * @param change what the feed's other steps may change
 */
export function createAdoptionStep(
  { steps }: Rules,
  states: readonly string[],
  change: readonly string[],
): Record<string, object> {
  const [, own] =
    Object.entries(steps).find(([name, rule]) => parseStepName(name).origin !== "feed" && sealsOriginal(rule)) ?? [];
  const from = states.filter((state) => own?.from.includes(state));
  if (own === undefined || from.length === 0) return {};
  // A sealing step must end every entry that it may end, and a mark such as "deceased" outlasts an adoption.
  const isEnding = (allowed: string): boolean => allowed.startsWith("end");
  const allowed = [...change.filter((one) => !isEnding(one)), ...own.change.filter(isEnding)];
  return { [adoptionStepName]: { from, change: allowed, needs: ["keeper"], ground: own.ground } };
}

/** Undefined unless a parent differs, in a register that knows adoptions. */
export function findAdoption(
  { steps }: Rules,
  state: string,
  differences: readonly FeedDifference[],
): "possible" | "unapproved" | undefined {
  if (!differences.some(({ part, name = "" }) => part === "field" && parentFields.includes(name))) return undefined;
  if (!Object.values(steps).some((rule) => sealsOriginal(rule) || hidesLink(rule))) return undefined;
  return steps[adoptionStepName]?.from.includes(state) ? "possible" : "unapproved";
}

/** Whether the differences would bring back a name of the sealed original. */
export async function repeatsOriginal(
  context: ReadContext,
  sealedSteps: readonly HistoryStep[],
  differences: readonly FeedDifference[],
): Promise<boolean> {
  if (sealedSteps.length === 0) return false;
  const digests = valuesIn(sealedSteps.flatMap(({ parsedStep }) => parsedStep.change)).flatMap(({ name, digest }) =>
    name === "name" || parentFields.includes(name) ? digest : [],
  );
  const findOpening = await (await context.loadSecrets()).decryptAll(digests);
  const names = digests.flatMap((digest) => findOpening(digest)?.value.toLowerCase() ?? []);
  return differences.some(({ after }) => after !== undefined && names.includes(after.toLowerCase()));
}

/** What an adoption adds to the row's `change`: the row's other values anew, and the removal of all that the row lacks. */
export function completeAdoption(
  { steps }: Rules,
  { record, values }: StoredRecord,
  row: OldRecord,
  change: readonly Change[],
  draft: ChangeDraft,
): Change[] {
  const rule = steps[adoptionStepName];
  const isSet = (field: string): boolean => change.some((one) => one.verb === "set" && one.field === field);
  const kept = Object.entries({ name: values["name"], ...row.fields }).flatMap(([field, value]) =>
    value === undefined || isSet(field) ? [] : draft.setField(field, value),
  );
  return rule === undefined ? [] : [...kept, ...clearOriginal(rule, record, [...change, ...kept], draft)];
}
