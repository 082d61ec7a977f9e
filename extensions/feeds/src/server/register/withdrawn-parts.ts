/** What a change in an export would take from the public. */

import type { FeedDifference } from "@attestry/core/client";
import {
  accessOfRecord,
  hasPublicCopies,
  kindFields,
  parcelRole,
  publishableGrantsOf,
  withoutProofsOnly,
} from "@attestry/core/internal/register";
import { isGranted, type Rules } from "@attestry/core/register";
import {
  dayField,
  findHiddenValues,
  isPlaceholder,
  isRespelling,
  listMentions,
  readSearchedFields,
  setsField,
} from "@attestry/registers/internal/records";
import type { HistoryStep, ReadContext } from "@attestry/registers/internal/store";
import { type StoredRecord, sealingKinds } from "./compare-record.ts";

/** An office that gives only proofs may publish later, and its withdrawals must count then. */
const mayPublishImages = (rules: Rules): boolean => hasPublicCopies(withoutProofsOnly(rules));

export const hasPublicImage = (rules: Rules, { values }: StoredRecord): boolean =>
  mayPublishImages(rules) && ["whole", "redacted"].includes(values["copy"] ?? "");

/**
 * Whether these steps have brought a file whose loss no one has accepted. The step that accepts a loss has no file, and
 * withholds the image or has the `rewriteMark`.
 */
export function hasFedFile(steps: readonly HistoryStep[]): boolean {
  const isAboutFiles = (step: HistoryStep): boolean =>
    step.origin === "feed" && (step.documents.length > 0 || step.isRewrite || setsField(step, "copy"));
  return Boolean(steps.findLast(isAboutFiles)?.documents.length);
}

/** Whether a word such as CONFIDENTIAL replaces a value. The record's image would still show that value. */
export function masksValue(differences: readonly FeedDifference[]): boolean {
  return differences.some(
    ({ before, after = "" }) => before !== undefined && isPlaceholder(after) && !isPlaceholder(before),
  );
}

/** Whether the office has once removed the record, or has masked a value of it. A file that comes now may show what it took back. */
export function hasWithdrawn({ record, names, values }: StoredRecord, history: readonly HistoryStep[]): boolean {
  if (history.some(({ feedKind }) => feedKind === "removal")) return true;
  const parties = [...record.entries, ...record.holders].map(({ party }) => party && names.nameOf(party));
  return history.length > 1 && [...parties, ...Object.values(values)].some((text) => text && isPlaceholder(text));
}

/** Whether a role is left with fewer parties, as when a table of names is empty, or has only the row that has changed. */
const removesParty = (differences: readonly FeedDifference[]): boolean =>
  differences.some(({ part, before, after }) => (part === "entry" || part === "holder") && before && !after);

/** Whether the changed values may mask a value, seal or restrict the record, or end it. */
export async function mayWithdraw(
  context: ReadContext,
  { register, visibility, expires }: Rules,
  { values }: StoredRecord,
  differences: readonly FeedDifference[],
): Promise<boolean> {
  const newValues = differences.filter(({ after }) => after !== undefined);
  const hidesOrEnds = newValues.some(({ part, name = "" }) => {
    if (part === "field") return name === visibility.confidentialBy || name === expires;
    return part === "state" || (part === "entry" && sealingKinds.includes(name));
  });
  if (hidesOrEnds || masksValue(differences)) return true;
  const newKinds = newValues.filter(({ part, name = "" }) => part === "field" && kindFields.includes(name));
  if (newKinds.length === 0) return false;
  const profile = await context.profiles.readParsed(register);
  const kinds = Object.fromEntries(newKinds.map(({ name, after }) => [name, after]));
  return accessOfRecord(profile, { ...values, ...kinds }) !== "public";
}

/**
 * Whether a public search that finds the record now might miss it, or its image, afterwards.
 * A respelled name is still found by its
 * former spelling, but only a role's first respelling passes: a letter each night would add up to another name.
 */
export async function mayConceal(
  context: ReadContext,
  rules: Rules,
  { record }: StoredRecord,
  history: readonly HistoryStep[],
  differences: readonly FeedDifference[],
): Promise<boolean> {
  // Staff search a register that the public cannot.
  if (removesParty(differences)) return true;
  // With proofs only, a file's verdict follows from the same values, and the office may publish them later.
  const grants = publishableGrantsOf(rules);
  if (mayPublishImages(rules) && masksValue(differences)) return true;
  const searchedFields = await readSearchedFields(context, rules.register);
  const former = findHiddenValues(context, record, history, grants);
  const respelledRoles = listMentions(record, history).flatMap(({ role, hashes }) =>
    hashes.some((hash) => former.get(hash)?.feedKind === "correction") ? role : [],
  );
  return differences.some(({ part, name = part, before, after = "" }) => {
    if (part === "reference") return rules.kind === "recorder" && isGranted(grants, "links");
    if (part === "field") {
      if (!isGranted(grants, "field", name)) return false;
      if (kindFields.includes(name) || name === dayField) return true;
      if (!searchedFields.includes(name)) return false;
    } else if ((part !== "entry" && part !== "holder") || !isGranted(grants, "names")) return false;
    if (before === undefined) return false;
    // Former spellings are searched only for those who see the history.
    const mayRespell = name !== parcelRole && isGranted(grants, "step") && !respelledRoles.includes(name);
    return !(mayRespell && isRespelling(before, after));
  });
}
