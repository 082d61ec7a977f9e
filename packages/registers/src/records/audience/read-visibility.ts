/** Reads the facts for `decideVisibility`. They are read anew each time, so a restriction also holds for older records. */

import { isSealed } from "@attestry/core/internal/register";
import type { RecordState } from "@attestry/core/register";
import type { Viewer } from "../../model/viewer.ts";
import type { ReadContext } from "../../store/state/register-context.ts";
import { readNamedValues } from "../field-values.ts";
import type { HidingFacts } from "./visibility.ts";
import { decideVisibility, type RecordVisibility, secrecyOf } from "./visibility.ts";
import { isRemoved, isUnderReview, isUnpublished, needsRelease } from "./withdrawals.ts";

/**
 * Facts that are read only on request. `access`: also of a record that is secret or removed. `copy`: for `confirmsScan`.
 * `withdrawal`: the alarms and the history of a fed record. The other members about the image need all three.
 */
type ExtraFact = "access" | "copy" | "withdrawal";
export const imageFacts: readonly ExtraFact[] = ["access", "copy", "withdrawal"];

/**
 * Decrypts nothing of a sealed record, since an error from a damaged value would show that the record exists.
 * @throws UNAVAILABLE_MISMATCH
 */
export async function readVisibility(
  context: ReadContext,
  viewer: Viewer,
  record: RecordState,
  extraFacts: readonly ExtraFact[] = [],
): Promise<RecordVisibility> {
  const { rules } = context.ruleBook.current(record.register);
  const readValue = async (field?: string) => Object.values(await readNamedValues(context, record, [field]))[0];

  const confidential = isSealed(rules, record) ? undefined : await readValue(rules.visibility.confidentialBy);
  const known = { ...knownFactsOf(context, record), confidential };

  const isOpen = secrecyOf(rules, record, confidential) === "none" && !known.isRemoved;
  const { classifyRecord } = context.kindOf(record.register);
  const readsAccess = classifyRecord !== undefined && (isOpen || extraFacts.includes("access"));

  return decideVisibility(rules, viewer, record, {
    ...known,
    isUnpublished: await isUnpublished(context, record),
    ...(readsAccess && { access: await classifyRecord(context, record) }),
    ...(extraFacts.includes("copy") && { copy: await readValue("copy") }),
    ...(extraFacts.includes("withdrawal") && (await readWithdrawal(context, record))),
  });
}

/** Reads nothing. It is exact about seals and removals, and hides whatever one of the record's values could hide. */
export function visibilityWithoutValues(context: ReadContext, viewer: Viewer, record: RecordState): RecordVisibility {
  const { rules } = context.ruleBook.current(record.register);
  return decideVisibility(rules, viewer, record, knownFactsOf(context, record));
}

function knownFactsOf(context: ReadContext, record: RecordState): HidingFacts {
  const hasKinds = context.kindOf(record.register).classifyRecord !== undefined;
  return { isRemoved: isRemoved(context, record), access: hasKinds ? undefined : "public" };
}

async function readWithdrawal(context: ReadContext, record: RecordState): Promise<Partial<HidingFacts>> {
  const hasScan = record.fields.some(({ name }) => name === "counter-scan");
  return {
    isUnderReview: await isUnderReview(context, record),
    awaitsRelease: hasScan && (await needsRelease(context, record)),
  };
}
