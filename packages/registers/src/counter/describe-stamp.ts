/** The stamp on each page of an instrument, as the profile words it. It is never translated. */

import type { InstrumentVersion } from "@attestry/core/client";
import { formatAmount } from "@attestry/core/internal/amount";
import { formatDay, formatTime, localeOf, type TimeStyle } from "@attestry/core/internal/format";
import { choiceLabel, formatStampLines, publishableGrantsOf, type StampLayout } from "@attestry/core/internal/register";
import { tryParseJson, v } from "@attestry/core/internal/schema";
import { zoneNameAt } from "@attestry/core/internal/time-zone";
import { formatMoney, isGranted, type MoneyWithCurrency } from "@attestry/core/register";
import type { Endorsement } from "@attestry/notary/internal/pdf";
import { officeLanguage, paperMessages } from "@attestry/notary/internal/pdf-text";
import { billOf, formatRecorded, type PaperInput, timeStyleOf } from "./paper-input.ts";

/**
 * Stored with an instrument's bill. A stamp that was handed out must look the same whenever it is printed again, so
 * instruments without this mark keep the 24-hour clock and amounts in the form "USD 10.00".
 */
export const stampFormatMark = { stampFormat: 2 } as const;
const markSchema = v.object({ stampFormat: v.literal(stampFormatMark.stampFormat) });

function formatTimeAsFirstReleased(seconds: number, { language, timeZone = "UTC" }: TimeStyle): string {
  const locale = localeOf(language);
  const options = { dateStyle: "long", timeStyle: "medium", hourCycle: "h23", timeZone } as const;
  return `${new Intl.DateTimeFormat(locale, options).format(seconds * 1000)} ${zoneNameAt(seconds, timeZone, locale)}`;
}

function stampTimeStyleOf(input: PaperInput): ReturnType<typeof timeStyleOf> {
  return timeStyleOf({ ...input, language: officeLanguage });
}

/** A line for the stamp if its pages are not those that were first recorded, and one if its fee is not. */
export function describeCorrections(input: PaperInput, versions: readonly InstrumentVersion[]): string[] {
  const describe = (text: string, version: InstrumentVersion | undefined): string[] =>
    version ? [`${text} ${formatDay(Date.parse(version.registeredAt) / 1000, stampTimeStyleOf(input))}`] : [];
  const lastRescan = versions.slice(1).findLast(({ scan }) => scan !== undefined);
  return [...describe("Scanned again", lastRescan), ...describe("Fee corrected", findCorrectedBill(versions))];
}

/** The last bill, unless it comes to the same total as the first. */
function findCorrectedBill(versions: readonly InstrumentVersion[]): InstrumentVersion | undefined {
  const bills = versions.filter(({ bill }) => bill !== undefined);
  return bills[0]?.bill?.total === bills.at(-1)?.bill?.total ? undefined : bills.at(-1);
}

/**
 * What a stamp and a receipt show: the values that the customer was handed, with the pages of today's scan. After a
 * correction of the fee, they show that fee, and the kind that it is for.
 */
export function stampedValuesOf(
  recorded: PaperInput["fieldValues"],
  current: PaperInput["fieldValues"],
  versions: readonly InstrumentVersion[],
): PaperInput["fieldValues"] {
  const values = { ...recorded, pages: current["pages"] };
  const bill = findCorrectedBill(versions)?.bill;
  if (bill === undefined) return values;

  const mark = tryParseJson(recorded["counter-bill"], markSchema);
  return { ...values, kind: current["kind"], "counter-bill": JSON.stringify({ ...bill, ...mark }) };
}

const paidEarlierSchema = v.object({ paidEarlier: v.number() });

/** Undefined unless the bill is that of an instrument that was recorded again. */
export function paidEarlierOf(billJson: string | undefined): number | undefined {
  return tryParseJson(billJson, paidEarlierSchema)?.paidEarlier;
}

/** An instrument that was recorded again has an empty bill, and its stamp shows what was paid the first time. */
export function stampedFeeOf(input: PaperInput): MoneyWithCurrency | undefined {
  const bill = billOf(input);
  const paidEarlier = paidEarlierOf(input.fieldValues["counter-bill"]);
  return bill && { amount: paidEarlier ?? bill.total, currency: bill.currency };
}

/** @param extraLines added on every page */
export function describeStamp(input: PaperInput, pages: number, extraLines: readonly string[] = []): Endorsement {
  const { rules, profile, notary, fieldValues, number } = input;
  const language = officeLanguage;
  const { lines, laterPages = { en: "{number}" }, ...frame } = profile.stamp as StampLayout;
  const fee = stampedFeeOf(input);
  const recorded = fieldValues["recorded"];
  const formats =
    tryParseJson(fieldValues["counter-bill"], markSchema) === undefined
      ? { time: formatTimeAsFirstReleased, money: formatMoney }
      : { time: formatTime, money: formatAmount };
  const publicValues = Object.entries(fieldValues).filter(([field]) =>
    isGranted(publishableGrantsOf(rules), "field", field),
  );
  const placeholders = {
    ...Object.fromEntries(
      publicValues.map(([field, value]) => [field, value && choiceLabel(profile, field, value, language)]),
    ),
    agency: notary.agency?.name ?? notary.origin,
    number,
    time: recorded && formatRecorded(recorded, stampTimeStyleOf(input), formats.time),
    pages: String(pages),
    fee: fee && formats.money(fee, language),
  };
  const linesForPage = (_: unknown, pageIndex: number): string[] => [
    ...formatStampLines(
      pageIndex === 0 ? lines : [laterPages],
      { ...placeholders, page: String(pageIndex + 1) },
      language,
    ),
    ...extraLines,
    ...(notary.agency?.isRehearsal ? [paperMessages[language].rehearsal.heading] : []),
  ];
  return {
    ...frame,
    title: `Instrument ${number}, as recorded`,
    linesByPage: Array.from({ length: pages }, linesForPage),
  };
}
