/**
 * The counter's numbers. They follow each other without a gap, whatever other applications the register gets: a number is
 * used up only by the step that opens its record. Only a restore leaves a gap (`../numbers/`).
 */

import { AttestryError, encodeHex, encodeUtf8, sha256 } from "@attestry/core";
import { formatSeriesNumber, type NumberSeries, parseSeriesNumber } from "@attestry/core/internal/register";
import { formatLocalDay } from "@attestry/core/internal/time-zone";
import type { Hash, Rules } from "@attestry/core/register";
import { isCurrentScan } from "../records/record-scans.ts";
import { lastSkippedInstrumentOf, type NumberGap, type YearSeries } from "../store/state/gap-store.ts";
import type { ReadContext } from "../store/state/register-context.ts";

export const numberDigits = 6;
export const maxInstrumentCount: number = 10 ** numberDigits - 1;

export const yearOf = ({ timeZone }: Pick<ReadContext, "timeZone">, seconds: number): number =>
  Number(formatLocalDay(seconds, timeZone ?? "UTC").slice(0, 4));

/** The counter's numbers of that year. */
export function seriesOf({ numbers }: Pick<Rules, "numbers">, year: number): YearSeries {
  const pattern = numbers.replaceAll("{year}", String(year));
  return { pattern, digits: numberDigits, ...(pattern !== numbers && { year: String(year) }) };
}

/** The highest count that is in use, also by an imported record, or else `least`. */
export async function findHighestCount(
  { reader }: Pick<ReadContext, "reader">,
  register: string,
  series: NumberSeries,
  least = 0,
): Promise<number> {
  const formatNumber = (count: number): string => formatSeriesNumber(series, count);
  const matchesPattern = (number: string): boolean =>
    (parseSeriesNumber(series, number) ?? Infinity) <= maxInstrumentCount;
  let low = least;
  let high = maxInstrumentCount;
  while (low < high) {
    const middle = (low + high) >> 1;
    const { records, damagedNumbers } = await reader.scanRecords(register, formatNumber(middle), 4);
    if ([...records.map(({ number }) => number), ...damagedNumbers].some(matchesPattern)) low = middle + 1;
    else high = middle;
  }
  // The table only suggests where the numbers end. That the next one is free needs proof.
  while ((await reader.readRecord(register, formatNumber(low + 1))) !== undefined) low += 1;
  return low;
}

/** The number after the highest that is in use, or that a gap has. Call it while all registers are locked. */
export async function findNextInstrumentNumber(
  context: ReadContext,
  register: string,
  now: number,
  gaps: readonly NumberGap[] = [],
): Promise<string> {
  const series = seriesOf(context.ruleBook.current(register).rules, yearOf(context, now));
  const highest = await findHighestCount(context, register, series, lastSkippedInstrumentOf(gaps, series.year));
  if (highest < maxInstrumentCount) return formatSeriesNumber(series, highest + 1);
  throw new AttestryError(
    "POLICY_TOO_LARGE",
    `All numbers like ${formatSeriesNumber(series, 1)} are used. Change "numbers" in the rules.`,
  );
}

const reservationContentType = "application/vnd.attestry.register-draw";
const subjectOf = (register: string, idempotencyKey: string): string =>
  `draw ${encodeHex(sha256(encodeUtf8(`draw ${register} ${idempotencyKey}`)))}`;

/**
 * Notes in the log that a request is about to get a number, so that a retry finds it, after a crash too.
 * @param idempotencyKey what the request is recognized by
 */
export async function logNumberReservation(
  { issuer, ruleBook }: ReadContext,
  register: string,
  idempotencyKey: string,
  applicationNumber: number,
): Promise<void> {
  const claims = {
    contentType: reservationContentType,
    subject: subjectOf(register, idempotencyKey),
    also: [`application ${applicationNumber}`],
  };
  await issuer.register(
    encodeUtf8(`${ruleBook.current(register).rules.hash} ${claims.subject} ${applicationNumber}`),
    claims,
  );
}

/**
 * The records that earlier requests with that key have opened or changed. After a crash, another request may have got its
 * application's number, so the step must have the request's idempotency key among its instruments.
 */
export async function listReservedNumbers(
  { issuer, reader }: ReadContext,
  register: string,
  idempotencyKey: string,
): Promise<string[]> {
  const numbers = new Set<string>();
  for (const index of await issuer.notaryState.listEventIndexes(
    reservationContentType,
    subjectOf(register, idempotencyKey),
  )) {
    const [applicationSubject = ""] = (await issuer.notaryState.log.readEntry(index)).statement.also ?? [];
    const application = await reader.readApplication(register, Number(applicationSubject.split(" ")[1]));
    if (application?.state === "registered" && application.step.instruments.includes(idempotencyKey))
      numbers.add(application.record);
  }
  return [...numbers];
}

/** The instrument whose current scan is this file. A file that was replaced, or recorded in error, belongs to none. */
export async function findScanOwner(
  context: ReadContext,
  register: string,
  saltedHash: Hash,
): Promise<string | undefined> {
  for (const number of await listReservedNumbers(context, register, saltedHash))
    if (isCurrentScan(await context.reader.readSteps(register, number), saltedHash)) return number;
  return undefined;
}
