/** Closes a counter's day: the numbers that were given, why one has no instrument, and the fees, line by line. */
import type { DayBookLine } from "@attestry/core/client";
import { formatAmount } from "@attestry/core/internal/amount";
import { readDayBook } from "@attestry/core/internal/day-book";
import { type Bill, localize } from "@attestry/core/internal/register";
import { type MoneyWithCurrency, parseMoney } from "@attestry/core/register";
import type { VNode } from "preact";
import { type LabeledRow, LabeledRows } from "../../../parts/labeled-rows.tsx";
import { useShell } from "../../../shell.ts";
import { useRemote } from "../../../use-remote.ts";
import { registers } from "../register-client.ts";
import type { CounterWords } from "./counter-context.ts";
import { CounterError } from "./counter-error.tsx";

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
  const numberedLines = dayBook?.lines.filter(({ name }) => name === "record" || name === "reject") ?? [];
  if (dayBook?.incomplete || numberedLines.length === 0) return <CounterError words={counterWords} error={problem} />;
  const { record: recorded = [], reject: rejected = [] } = Object.groupBy(numberedLines, ({ name }) => name);
  const fees = recorded
    .map((line) => parseMoney(findFieldValue(line, "fee") ?? ""))
    .filter((fee): fee is MoneyWithCurrency => typeof fee !== "string");
  return (
    <section aria-labelledby="balance">
      <h2 id="balance">{words.title}</h2>
      <LabeledRows
        rows={[
          {
            label: words.numbers,
            value: [...new Set([numberedLines[0]?.record, numberedLines.at(-1)?.record])].join(" – "),
          },
          { label: words.recorded, value: recorded.length.toLocaleString(language) },
          ...rejected.map((line) => ({
            label: words.rejected(line.record),
            value: findFieldValue(line, "reason") ?? counterWords.withheld,
          })),
          ...sumByFee(
            recorded.flatMap(({ bill }) => bill ?? []),
            counterWords,
            language,
          ),
          {
            label: words.total,
            value: <strong>{formatSum(fees, language)}</strong>,
            note: fees.length < recorded.length ? words.hiddenFees(recorded.length - fees.length) : undefined,
          },
        ]}
      />
    </section>
  );
}
