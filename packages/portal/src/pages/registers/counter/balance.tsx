/** Closes a counter's day: the numbers that were given, why one has no instrument, and the total of the fees. */
import type { DayBookLine } from "@attestry/core/client";
import { readDayBook } from "@attestry/core/internal/day-book";
import { formatMoney, type MoneyWithCurrency, parseMoney } from "@attestry/core/register";
import type { VNode } from "preact";
import { Rows } from "../../../parts/rows.tsx";
import { useRemote } from "../../../remote.ts";
import { useShell } from "../../../shell.ts";
import { registers } from "../api.ts";
import type { CounterWords } from "./desk.ts";
import { Refusal } from "./refusal.tsx";

export interface BalanceProps {
  readonly words: CounterWords;
  readonly register: string;
  readonly days: { readonly from: string; readonly to: string };
}

const fieldIn = ({ changes }: DayBookLine, field: string): string | undefined =>
  changes.find(({ verb, role }) => verb === "set" && role === field)?.text;

export function Balance({ words: all, register, days }: BalanceProps): VNode | null {
  const [{ language }, words] = [useShell(), all.balance];
  const { value: book, problem } = useRemote(() => readDayBook(registers, register, days), `${days.from} ${days.to}`);
  const given = book?.lines.filter(({ name }) => name === "record" || name === "reject") ?? [];
  if (book?.incomplete || given.length === 0) return <Refusal words={all} error={problem} />;
  const { record: recorded = [], reject: rejected = [] } = Object.groupBy(given, ({ name }) => name);
  const fees = recorded.map((line) => parseMoney(fieldIn(line, "fee") ?? ""));
  const known = fees.filter((fee): fee is MoneyWithCurrency => typeof fee !== "string");
  const totals = Array.from(
    Map.groupBy(known, ({ currency }) => currency),
    ([currency, some]) =>
      formatMoney({ currency, amount: some.reduce((sum, { amount }) => sum + amount, 0) }, language),
  );
  return (
    <section aria-labelledby="balance">
      <h2 id="balance">{words.title}</h2>
      <Rows
        rows={[
          { label: words.numbers, value: [...new Set([given[0]?.record, given.at(-1)?.record])].join(" – ") },
          { label: words.recorded, value: recorded.length.toLocaleString(language) },
          ...rejected.map((line) => ({
            label: words.rejected(line.record),
            value: fieldIn(line, "reason") ?? all.withheld,
          })),
          {
            label: words.total,
            value: totals.join(" + ") || "0",
            note: known.length < fees.length ? words.unknown(fees.length - known.length) : undefined,
          },
        ]}
      />
    </section>
  );
}
