/** What a paper's statement says of its force (docs/format/standing.md). The log is public, so that is only what is public. */

import { sha256 } from "@attestry/core";
import { type StandingMarks, standingSubjects } from "@attestry/core/internal/proofs";
import { forceOf } from "@attestry/core/internal/register";
import { endOfDay } from "@attestry/core/internal/time-zone";
import { isGranted, type RecordState } from "@attestry/core/register";
import type { ReadContext } from "../store/state/register-context.ts";
import { readVisibility } from "./audience/read-visibility.ts";
import { anonymousViewer } from "./audience/viewer.ts";
import { lastDayOf } from "./record-expiry.ts";

/**
 * Returns a function that gives the subjects for the claim `also` of a file's statement.
 * @param listDigest for an extract that prints a list of instruments
 */
export async function readPaperSubjects(
  context: ReadContext,
  record: RecordState,
  listDigest?: string,
): Promise<(file: Uint8Array) => string[]> {
  const { rules } = context.ruleBook.current(record.register);
  const { publicGrants: grants } = await readVisibility(context, anonymousViewer, record);
  const isPublic = isGranted(grants, "record") && isGranted(grants, "state", record.state);
  const isLastDayPublic = isPublic && rules.expires !== undefined && isGranted(grants, "field", rules.expires);
  const lastDay = isLastDayPublic ? await lastDayOf(context, record) : undefined;
  const endsAt = lastDay ? endOfDay(lastDay, context.timeZone ?? "UTC") : Number.NaN;
  const marks: StandingMarks = {
    ...(isPublic && { force: forceOf(rules, record.state) }),
    ...(isPublic && (await context.kindOf(record.register).readPaperMarks(context, record))),
    ...(isPublic && isGranted(grants, "parcels") && listDigest && { list: listDigest }),
    ...(lastDay && Number.isInteger(endsAt) && { term: { lastDay, endsAt } }),
  };
  return (file) => standingSubjects(marks, sha256(file));
}
