/**
 * The day book, and counts by kind and period. Both are about registered steps, by the days of the agency's time zone. At a
 * counter they are the day's work, so they leave out imported records.
 */

import { AttestryError } from "@attestry/core";
import type { DayBook, DayBookLine, DayBookQuery, StepCounts, StepCountsQuery } from "@attestry/core/client";
import { parseBill, parseStepName } from "@attestry/core/internal/register";
import { endOfDay, formatLocalDay, startOfDay } from "@attestry/core/internal/time-zone";
import { type Grants, isGranted, type Part, type RecordState } from "@attestry/core/register";
import { toIsoTime } from "@attestry/platform/internal/system";
import type { HistoryStep } from "../model/history-step.ts";
import type { Shown } from "../model/viewer.ts";
import { visibilityWithoutValues } from "../records/audience/read-visibility.ts";
import { readShownSteps } from "../records/audience/sealed-original.ts";
import { isUnderReview } from "../records/audience/withdrawals.ts";
import { readValueSetBy, setsField } from "../records/field-values.ts";
import { listLostNumbers } from "../records/lost-numbers.ts";
import { kindField } from "../records/mentions.ts";
import { describeChanges } from "../records/record-history.ts";
import { parseTimeKey, timeRange } from "../store/index/index-keys.ts";
import type { KeyRange } from "../store/index/segment-list.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import type { RegisterView } from "./register-view.ts";
import { checkDays } from "./search-register.ts";

const pageSize = 200;
const periodLengths = { day: 10, month: 7, year: 4 } as const;

/** The days that are asked for, by default today, and their range in the index. @throws MALFORMED_REQUEST */
function resolveDays(context: ReadContext, { rules }: RegisterView, query: Pick<DayBookQuery, "from" | "to">) {
  checkDays(query);
  const { timeZone = "UTC" } = context;
  const today = formatLocalDay(context.now(), timeZone);
  const { from = query.to ?? today, to = from > today ? from : today } = query;
  const start = startOfDay(from, timeZone);
  const range: KeyRange = timeRange(rules.register, start, endOfDay(to, timeZone) || context.now());
  return { range, start, days: { from, to, timeZone } };
}

/** The range without the keys of imported records. A million of those must not be read to find a day's first deed. */
function withoutImports({ searchIndex }: ReadContext, range: KeyRange): KeyRange[] {
  const ranges: [string, string][] = [];
  let openRange: [string, string] | undefined;
  for (const key of [...searchIndex.count(range).keys()].sort()) {
    if (parseStepName(parseTimeKey(key).name).isImported) openRange = undefined;
    else if (openRange !== undefined) openRange[1] = key;
    else {
      openRange = [key, key];
      ranges.push(openRange);
    }
  }
  return ranges;
}

/** The bill of a step that charges fees. A correction or a cancellation also has what was charged before it. */
async function readCharges(
  context: ReadContext,
  record: RecordState,
  stepsSoFar: readonly HistoryStep[],
  grants: Grants,
): Promise<Pick<DayBookLine, "bill" | "previousBill" | "previousFee">> {
  const step = stepsSoFar.at(-1);
  if (step === undefined || step.isImported || step.origin === "feed" || !setsField(step, "counter-bill")) return {};
  const read = (field: string, steps: readonly HistoryStep[]) =>
    isGranted(grants, "field", field) ? readValueSetBy(context, record, steps, field) : undefined;
  const toBill = (json: string) => parseBill(json) as NonNullable<DayBookLine["bill"]>;
  const bill = await read("counter-bill", stepsSoFar.slice(-1));
  const previousBill = await read("counter-bill", stepsSoFar.slice(0, -1));
  const previousFee = await read("fee", stepsSoFar.slice(0, -1));
  return {
    ...(bill && { bill: toBill(bill) }),
    ...(previousBill && { previousBill: toBill(previousBill) }),
    ...(previousFee && { previousFee }),
  };
}

/** A list of all steps would show a hidden record by its gap, so it is only for those from whom none is hidden. */
const requiredParts: readonly Part[] = ["record", "step"];

/**
 * The steps in the order of the log. A damaged one is an error, since a day book must not look whole without it.
 * @throws POLICY_FORBIDDEN, MALFORMED_REQUEST, UNAVAILABLE_MISMATCH
 */
export function readDayBook(context: ReadContext, view: RegisterView, query: DayBookQuery): Promise<Shown<DayBook>> {
  const registerKind = context.kindOf(view.rules.register);
  return view.describeAllRecords(requiredParts, async () => {
    const { reader, searchIndex } = context;
    const { range, start, days } = resolveDays(context, view, query);
    const isCaughtUp = await searchIndex.catchUp();
    const ranges = registerKind.listsImports ? [range] : withoutImports(context, range);
    const entries = searchIndex.find([ranges], { after: query.after, maxCount: pageSize + 1 });
    const page = entries.slice(0, pageSize);
    const storedSteps = await searchIndex.readStepsAt(page);
    const isComplete = (await searchIndex.checkComplete(start)) && isCaughtUp;
    if (storedSteps.length < page.length) throw new AttestryError("UNAVAILABLE_MISMATCH");

    async function describeLine({
      entry,
      parsedStep: { record: number },
    }: HistoryStep): Promise<DayBookLine | undefined> {
      const { register } = view.rules;
      const record = await reader.readRecord(register, number);
      const history = record === undefined ? [] : await readShownSteps(context, record);
      const index = history.findIndex((step) => step.entry === entry);
      const step = history[index];
      if (record === undefined || step === undefined) throw new AttestryError("UNAVAILABLE_MISMATCH");
      // No value hides anything from staff, so a damaged one must not stop their day book.
      const known = visibilityWithoutValues(context, view.viewer, record);
      const { listGrants: recordGrants, isHiddenBySeal } = isGranted(known.listGrants, "field")
        ? known
        : await view.visibilityOf(record);
      if (isHiddenBySeal) return undefined;
      const changes =
        (await describeChanges(context, record, history, recordGrants, (candidate) => candidate === step))[index] ?? [];
      const { name } = step.parsedStep;
      const { entered } = step.registeredStep;
      const kind = registerKind.labelStep(
        name,
        changes.findLast(({ verb, role }) => verb === "set" && role === kindField)?.text,
      );
      const times = { registeredAt: toIsoTime(entered), day: formatLocalDay(entered, days.timeZone) };
      return {
        application: step.number,
        record: number,
        name,
        kind,
        ...times,
        entryIndex: entry,
        changes,
        ...((await isUnderReview(context, record)) && { isUnderReview: true }),
        ...(await readCharges(context, record, history.slice(0, index + 1), recordGrants)),
      };
    }

    const dayOf = (time: string): string => formatLocalDay(Date.parse(time) / 1000, days.timeZone);
    const lost = (await listLostNumbers(context, view.rules.register)).filter(
      ({ since, until }) => dayOf(since) <= days.to && days.from <= dayOf(until),
    );
    return {
      ...days,
      ...(lost.length > 0 && { lost }),
      lines: (await Promise.all(storedSteps.map(describeLine))).filter((line) => line !== undefined),
      ...(entries.length > pageSize && { next: page.at(-1) as number }),
      ...(!isComplete && { incomplete: true }),
    };
  });
}

/**
 * Counts in the index, whose steps were compared with the log when they were added: reading a year's steps again would
 * take minutes.
 * @throws POLICY_FORBIDDEN, MALFORMED_REQUEST, UNAVAILABLE_MISMATCH
 */
export function countSteps(
  context: ReadContext,
  view: RegisterView,
  query: StepCountsQuery,
): Promise<Shown<StepCounts>> {
  const registerKind = context.kindOf(view.rules.register);
  return view.describeAllRecords([...requiredParts, "count"], async (grants) => {
    const { range, start, days } = resolveDays(context, view, query);
    const isCaughtUp = await context.searchIndex.catchUp();
    // An index that is behind may not yet have processed the erasure of a kind.
    const seesKinds = isCaughtUp && isGranted(grants, "field", kindField);
    const countsById = new Map<string, StepCounts["counts"][number]>();
    const periodsByTime = new Map<number, string>();
    let imported = 0;
    for (const [key, count] of context.searchIndex.count(range)) {
      const { time, name, kind: indexedKind } = parseTimeKey(key);
      if (parseStepName(name).isImported && !registerKind.listsImports) {
        imported += count;
        continue;
      }
      const period =
        periodsByTime.get(time) ?? formatLocalDay(time, days.timeZone).slice(0, periodLengths[query.per ?? "day"]);
      periodsByTime.set(time, period);
      const kind = registerKind.labelStep(name, seesKinds ? indexedKind : undefined);
      const id = `${period} ${kind}`;
      countsById.set(id, { period, kind, count: count + (countsById.get(id)?.count ?? 0) });
    }
    const isComplete = (await context.searchIndex.checkComplete(start)) && isCaughtUp;
    const counts = [...countsById.keys()].sort().flatMap((id) => countsById.get(id) ?? []);
    return { ...days, counts, ...(imported > 0 && { imported }), ...(!isComplete && { incomplete: true }) };
  });
}
