/** Closes a counter's day: the numbers that were given, why one has no instrument, and the fees, line by line. */

import type { DayBookLine } from "@attestry/core/client";
import { formatAmount } from "@attestry/core/internal/amount";
import { readDayBook } from "@attestry/core/internal/day-book";
import { localeOf } from "@attestry/core/internal/format";
import {
  type Bill,
  cancelsRecord,
  feeCorrectionStepName,
  findLostRange,
  localize,
} from "@attestry/core/internal/register";
import { type MoneyWithCurrency, parseMoney } from "@attestry/core/register";
import type { VNode } from "preact";
import { type LabeledRow, LabeledRows } from "../../../parts/labeled-rows.tsx";
import { useShell } from "../../../shell.ts";
import { useRemote } from "../../../use-remote.ts";
import { registers } from "../register-client.ts";
import type { CounterWords } from "./counter-context.ts";
import { CounterError } from "./counter-error.tsx";
import { useLostNumbers } from "./lost-notices.tsx";

export interface DayBalanceProps {
  readonly words: CounterWords;
  readonly register: string;
  readonly days: { readonly from: string; readonly to: string };
}

const findFieldValue = ({ changes }: DayBookLine, field: string): string | undefined =>
  changes.find(({ verb, role }) => verb === "set" && role === field)?.text;

function formatSum(amounts: readonly MoneyWithCurrency[], language: string): string {
  const sums = Array.from(
    Map.groupBy(amounts, ({ currency }) => currency),
    ([currency, group]) =>
      formatAmount({ currency, amount: group.reduce((sum, { amount }) => sum + amount, 0) }, language),
  );
  return sums.join(" + ") || "0";
}

function toMoney(text: string | undefined): MoneyWithCurrency | undefined {
  const money = parseMoney(text ?? "");
  return typeof money === "string" || money.currency === undefined ? undefined : { ...money, currency: money.currency };
}

/** A corrected or canceled bill counts against the day of the correction, since that is when the money changes hands. */
function toReversal({ lines, total, currency }: Bill): Bill {
  return {
    currency,
    total: -total,
    lines: lines.map(({ label, count, amount }) => ({ label, count, amount: -amount })),
  };
}

/** Each fee goes to a fund of its own, so each has its own sum. Only staff get the bills. */
function sumByFee(bills: readonly Bill[], words: CounterWords, language: string): LabeledRow[] {
  const lines = bills.flatMap(({ lines: billLines, currency }) => billLines.map((line) => ({ ...line, currency })));
  return Array.from(
    Map.groupBy(lines, ({ label }) => localize(label, language)),
    ([label, group]) => {
      const exemptCount = group.filter(({ exemption }) => exemption !== undefined).length;
      const note = exemptCount > 0 ? words.charge.exemptCount(exemptCount) : undefined;
      return { label, value: formatSum(group, language), note };
    },
  );
}

export function DayBalance({ words: counterWords, register, days }: DayBalanceProps): VNode | null {
  const { language } = useShell();
  const words = counterWords.balance;
  const { value: dayBook, problem } = useRemote(
    () => readDayBook(registers, register, days),
    `${days.from} ${days.to}`,
  );
  const lost = useLostNumbers(register) ?? [];
  const numberedLines = dayBook?.lines.filter(({ name }) => name === "record" || name === "reject") ?? [];
  const corrections =
    dayBook?.lines.filter(({ name, previousFee }) => name === feeCorrectionStepName || previousFee) ?? [];
  if (dayBook?.incomplete || numberedLines.length + corrections.length === 0)
    return <CounterError words={counterWords} error={problem} />;
  const { record: recorded = [], reject: rejected = [] } = Object.groupBy(numberedLines, ({ name }) => name);
  const newLines = numberedLines.filter(({ record }) => findLostRange(lost, record) === undefined);
  const againCount = numberedLines.length - newLines.length;
  const recordingFees = recorded.flatMap((line) => toMoney(findFieldValue(line, "fee")) ?? []);
  const changes = corrections.flatMap((line) => {
    const [before, after] = [toMoney(line.previousFee), toMoney(findFieldValue(line, "fee"))];
    return before && after
      ? { line, before, after, difference: { ...after, amount: after.amount - before.amount } }
      : [];
  });
  const fees = [...recordingFees, ...changes.map(({ difference }) => difference)];
  const hiddenCount = recorded.length + corrections.length - fees.length;
  const bills = [
    ...recorded.flatMap(({ bill }) => bill ?? []),
    ...corrections.flatMap(({ bill, previousBill }) => (bill && previousBill ? [bill, toReversal(previousBill)] : [])),
  ];
  return (
    <section aria-labelledby="balance">
      <h2 id="balance">{words.title}</h2>
      <LabeledRows
        rows={[
          {
            label: words.numbers,
            value: [...new Set([newLines[0]?.record, newLines.at(-1)?.record])].join(" – ") || "–",
          },
          { label: words.recorded, value: recorded.length.toLocaleString(localeOf(language)) },
          ...(againCount > 0
            ? [{ label: counterWords.lost.recordedAgain.count, value: againCount.toLocaleString(localeOf(language)) }]
            : []),
          ...rejected.map((line) => ({
            label: words.rejected(line.record),
            value: findFieldValue(line, "reason") ?? counterWords.withheld,
          })),
          ...changes.map(({ line, before, after, difference }) => ({
            label: (cancelsRecord(line.name) ? words.canceled : counterWords.versions.corrected)(line.record),
            value: formatAmount(difference, language),
            note: counterWords.versions.change(formatAmount(before, language), formatAmount(after, language)),
          })),
          ...sumByFee(bills, counterWords, language),
          {
            label: words.total,
            value: <strong>{formatSum(fees, language)}</strong>,
            note: hiddenCount > 0 ? words.hiddenFees(hiddenCount) : undefined,
          },
        ]}
      />
    </section>
  );
}
