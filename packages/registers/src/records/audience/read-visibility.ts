/**
 * Reads the facts for `decideVisibility`. They are read anew each time, so a restriction also holds for what was recorded
 * before it. The three functions differ only in how much they read.
 */

import type { RecordState } from "@attestry/core/register";
import type { Viewer } from "../../model/viewer.ts";
import type { ReadContext } from "../../store/state/register-context.ts";
import { readNamedValues } from "../field-values.ts";
import { decideVisibility, type HidingFacts, type ImageVisibility, type RecordVisibility } from "./visibility.ts";
import { isRemoved, isUnderReview, needsRelease } from "./withdrawals.ts";

/** Decrypts nothing. It tells of seals and removals, and hides whatever one of the record's values could hide. */
export function visibilityWithoutValues(context: ReadContext, viewer: Viewer, record: RecordState): RecordVisibility {
  const { rules } = context.ruleBook.current(record.register);
  return decideVisibility(rules, viewer, record, { isRemoved: isRemoved(context, record) });
}

/** @throws UNAVAILABLE_MISMATCH */
export async function readVisibility(
  context: ReadContext,
  viewer: Viewer,
  record: RecordState,
): Promise<RecordVisibility> {
  const { rules } = context.ruleBook.current(record.register);
  return decideVisibility(rules, viewer, record, await readFacts(context, record));
}

/** Also reads the history of a record that a feed has brought, which a list need not do. @throws UNAVAILABLE_MISMATCH */
export async function readImageVisibility(
  context: ReadContext,
  viewer: Viewer,
  record: RecordState,
): Promise<RecordVisibility & ImageVisibility> {
  const { rules } = context.ruleBook.current(record.register);
  const hasScan = record.fields.some(({ name }) => name === "counter-scan");
  const image = {
    copy: (await readNamedValues(context, record, ["copy"]))["copy"],
    isUnderReview: await isUnderReview(context, record),
    awaitsRelease: hasScan && (await needsRelease(context, record)),
  };
  return decideVisibility(rules, viewer, record, { ...(await readFacts(context, record)), image });
}

async function readFacts(context: ReadContext, record: RecordState): Promise<HidingFacts> {
  const { confidentialBy } = context.ruleBook.current(record.register).rules.visibility;
  const [confidential] = Object.values(await readNamedValues(context, record, [confidentialBy]));
  const access = (await context.kindOf(record.register).classifyRecord?.(context, record)) ?? "public";
  return { isRemoved: isRemoved(context, record), values: { confidential, access } };
}
