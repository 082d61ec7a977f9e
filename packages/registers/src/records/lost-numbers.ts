/** The record numbers that a restore has lost, as the index lists them (docs/reference/recovery.md). */

import { AttestryError } from "@attestry/core";
import type { LostNumbers } from "@attestry/core/client";
import { findLostRange, formatSeriesNumber } from "@attestry/core/internal/register";
import type { Step } from "@attestry/core/register";
import { toIsoTime } from "@attestry/platform/internal/system";
import { newNumbersOf } from "../fields/field-faults.ts";
import type { ReadContext } from "../store/state/register-context.ts";

/** Oldest first. Some of the numbers may have been recorded again since. */
export async function listLostNumbers({ gaps }: Pick<ReadContext, "gaps">, register: string): Promise<LostNumbers[]> {
  return (await gaps.list(register)).flatMap(({ since, until, applications, recordSeries, instruments }) =>
    [...instruments, ...recordSeries.map((series) => ({ ...series, ...applications }))]
      .filter(({ from, to }) => from <= to)
      .map(({ pattern, digits, from, to, isExact }) => ({
        first: formatSeriesNumber({ pattern, digits }, from),
        last: formatSeriesNumber({ pattern, digits }, to),
        series: { pattern, digits, from, to },
        isExact,
        since: toIsoTime(since),
        until: toIsoTime(until),
      })),
  );
}

/** Takes the place of "there is no record", which the office cannot know. */
export function lostNumberError(number: string, { since, until, isExact }: LostNumbers): AttestryError {
  const message = `${number} is among the numbers that the agency lost between ${since} and ${until}. It ${isExact ? "was" : "may have been"} given out, and its record is not in the index. Ask the agency.`;
  return new AttestryError("NOT_FOUND", message, { data: { fault: "lost_number" } });
}

/**
 * Somebody may hold a paper with a lost number, so no other record may be opened under that number.
 * @throws MALFORMED_STEP
 */
export async function checkNoLostNumber(context: Pick<ReadContext, "gaps">, step: Step): Promise<void> {
  const newNumbers = newNumbersOf(step);
  const lost = newNumbers.length === 0 ? [] : await listLostNumbers(context, step.register);
  const number = newNumbers.find((candidate) => findLostRange(lost, candidate) !== undefined);
  if (number === undefined) return;
  const message = `${number} may have been given to a record that was lost in a restore. Let the agency assign a number, or import the lost record.`;
  throw new AttestryError("MALFORMED_STEP", message);
}
