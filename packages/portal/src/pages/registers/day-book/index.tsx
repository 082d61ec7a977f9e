/** A register's day book, and its counts by kind and period. The address holds the days. */

import { AttestryError } from "@attestry/core";
import type { DayBook, DayBookLine, DayBookQuery, StepCounts, StepCountsQuery } from "@attestry/core/client";
import { formatAmount } from "@attestry/core/internal/amount";
import { formatCountsTable, formatDayBookTable, readDayBook } from "@attestry/core/internal/day-book";
import { localeOf } from "@attestry/core/internal/format";
import { describeBill, parseStepName } from "@attestry/core/internal/register";
import { parseMoney } from "@attestry/core/register";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { PageProps } from "../../../page-props.ts";
import { Breadcrumb } from "../../../parts/breadcrumb.tsx";
import { Button, SubmitButton } from "../../../parts/button.tsx";
import { FailureAlert } from "../../../parts/failure-alert.tsx";
import { ChoiceField, TextField } from "../../../parts/field.tsx";
import { saveFile } from "../../../parts/save-file.ts";
import { Table } from "../../../parts/table.tsx";
import { formatIsoDate, formatTimeZone, Time } from "../../../parts/time.tsx";
import { useShell } from "../../../shell.ts";
import { useAction } from "../../../use-action.ts";
import { useRemote } from "../../../use-remote.ts";
import { CounterPart, LostNumbersPart, useHasCounter } from "../counter/counter-part.tsx";
import { describeChange } from "../describe-change.ts";
import type { RegisterWords } from "../display-context.ts";
import { PassPrompt } from "../pass-prompt.tsx";
import { registers } from "../register-client.ts";
import { dayBookHref, readRoute, recordHref, searchHref } from "../register-hrefs.ts";
import { formatFieldValue, formatTerm, registerTitleOf, withRegisterTerms } from "../terms.ts";
import "../../../style/registers.scss";

const periods = ["day", "month", "year"] as const;

export function Page({ words: baseWords, route }: PageProps<RegisterWords>): VNode {
  const { language } = useShell();
  const { register } = readRoute(route);
  const words = withRegisterTerms(baseWords, register);
  const labels = words.history.dayBook;
  const { from, to, after, per: requestedPeriod } = Object.fromEntries(route.query);
  const days: DayBookQuery = { ...(from && { from }), ...(to && { to }) };
  const per = periods.find((period) => period === requestedPeriod) ?? "day";
  const { value, problem } = useRemote(
    () =>
      Promise.all([
        registers.dayBook(register, { ...days, ...(after && { after: Number(after) }) }),
        registers.counts(register, { ...days, per }),
      ]),
    `${register} ${route.query}`,
  );
  const [dayBook, counts] = value ?? [];
  const hasCounter = useHasCounter(register);
  const activeQuery = { from: dayBook?.from ?? from ?? "", to: dayBook?.to ?? to ?? "", per };
  return (
    <div class="registers">
      <Breadcrumb
        parents={[{ href: searchHref(register), label: registerTitleOf({ name: register, title: register }) }]}
      />
      <h1>{labels.title}</h1>
      {dayBook && (
        <p class="on-paper">
          <strong>
            {registerTitleOf({ name: register, title: register })}:{" "}
            {[...new Set([dayBook.from, dayBook.to])].map((day) => formatIsoDate(day, language)).join(" – ")}
          </strong>
        </p>
      )}
      {dayBook && <p class="intro">{labels.intro(formatTimeZone(language, dayBook.timeZone))}</p>}
      <DayRangeForm key={JSON.stringify(activeQuery)} words={words} register={register} initialValues={activeQuery} />
      {problem && <FailureAlert words={labels} error={problem} />}
      {problem?.code === "POLICY_FORBIDDEN" && <PassPrompt terms={words.terms} register={register} showsIfPublic />}
      {dayBook?.lost && <LostNumbersPart register={register} lost={dayBook.lost} />}
      <p role="status">
        {!value && !problem && words.loading}
        {dayBook?.incomplete ? labels.incomplete : dayBook?.lines.length === 0 && labels.nothing}
      </p>
      {dayBook && hasCounter && <CounterPart register={register} days={{ from: dayBook.from, to: dayBook.to }} />}
      {counts?.imported !== undefined && <p>{labels.imported(counts.imported.toLocaleString(localeOf(language)))}</p>}
      {counts && counts.counts.length > 0 && <CountsTable words={words} register={register} counts={counts} />}
      {dayBook && dayBook.lines.length > 0 && (
        <DayBookLines words={words} register={register} book={dayBook} hasCounter={hasCounter === true} />
      )}
      {dayBook?.next !== undefined && (
        <p>
          <a href={dayBookHref(register, { ...activeQuery, after: String(dayBook.next) })}>{labels.laterEntries}</a>
        </p>
      )}
    </div>
  );
}

interface DayBookPartProps {
  readonly words: RegisterWords;
  readonly register: string;
}

function DayRangeForm({
  words,
  register,
  initialValues,
}: DayBookPartProps & { readonly initialValues: Record<keyof StepCountsQuery, string> }): VNode {
  const { navigate } = useShell();
  const { dayBook: labels, filter } = words.history;
  const [values, setValues] = useState(initialValues);
  const submit = (event: Event): void => {
    event.preventDefault();
    navigate(dayBookHref(register, values));
  };
  return (
    <form class="registers__days" onSubmit={submit}>
      <TextField
        id="from"
        label={filter.from}
        isDate
        value={values.from}
        onInput={(from) => setValues({ ...values, from })}
      />
      <TextField id="to" label={filter.to} isDate value={values.to} onInput={(to) => setValues({ ...values, to })} />
      <ChoiceField
        id="per"
        label={labels.countBy}
        options={periods.map((per) => [per, labels.periods[per]])}
        value={values.per}
        onChange={(per) => setValues({ ...values, per })}
      />
      <SubmitButton label={labels.show} />
    </form>
  );
}

/** A kind is a step's name, or a value of the field `kind`. */
function formatKind({ terms }: RegisterWords, kind: string): string {
  const isStep = Object.hasOwn(terms.steps, kind) || parseStepName(kind).origin === "feed";
  return isStep ? formatTerm(terms.steps, kind) : (formatFieldValue(terms, kind) ?? kind);
}

const saveCsv = (table: string, name: string): void => saveFile(new Blob([table], { type: "text/csv" }), `${name}.csv`);

function CountsTable({
  words,
  register,
  counts: stepCounts,
}: DayBookPartProps & { readonly counts: StepCounts }): VNode {
  const { language } = useShell();
  const { dayBook: labels } = words.history;
  const { counts, from, to, incomplete } = stepCounts;
  return (
    <section aria-labelledby="counts">
      <h2 id="counts">{labels.counts}</h2>
      <Table class="day-book" columns={[labels.columns.period, labels.columns.kind, labels.columns.count]}>
        {counts.map(({ period, kind, count }) => (
          <tr key={`${period} ${kind}`}>
            <td>{formatIsoDate(period, language) ?? period}</td>
            <td>{formatKind(words, kind)}</td>
            <td>{count.toLocaleString(localeOf(language))}</td>
          </tr>
        ))}
        <tr>
          <th scope="row" colSpan={2}>
            {labels.total}
          </th>
          <td>{counts.reduce((sum, { count }) => sum + count, 0).toLocaleString(localeOf(language))}</td>
        </tr>
      </Table>
      {!incomplete && (
        <Button
          label={labels.saveCounts}
          onClick={() => saveCsv(formatCountsTable(stepCounts), `${register}-counts-${from}-${to}`)}
        />
      )}
    </section>
  );
}

function DayBookLines({
  words,
  register,
  book: { lines, from, to, incomplete },
  hasCounter,
}: DayBookPartProps & { readonly book: DayBook; readonly hasCounter: boolean }): VNode {
  const { language } = useShell();
  const { dayBook: labels } = words.history;
  const { columns } = labels;
  const saveAction = useAction();
  const saveAll = async (): Promise<void> => {
    const fullBook = await readDayBook(registers, register, { from, to });
    if (fullBook.incomplete) throw new AttestryError("UNAVAILABLE_STORAGE", labels.incomplete);
    saveCsv(formatDayBookTable(fullBook), `${register}-day-book-${from}-${to}`);
  };
  return (
    <section aria-labelledby="lines">
      <h2 id="lines">{labels.lines}</h2>
      <Table
        class="day-book"
        columns={[columns.time, columns.record, columns.kind, columns.changes, ...(hasCounter ? [columns.fees] : [])]}
      >
        {lines.map((line) => (
          <tr key={line.application}>
            <td>
              <Time at={line.registeredAt} />
            </td>
            <td>
              <a href={recordHref(register, line.record)}>{line.record}</a>
              {line.isUnderReview && <div class="registers__small">{words.history.review.heading}</div>}
            </td>
            <td>
              {formatKind(words, line.kind)}
              {!hasCounter && <div class="registers__small">{words.record.application(line.application)}</div>}
            </td>
            <td class="day-book__changes">
              {line.changes
                .filter(({ verb, role }) => !hasCounter || verb !== "set" || !repeatsColumn(line, role))
                .map((change, index) => (
                  <div key={index}>{describeChange(words, change, language)}</div>
                ))}
            </td>
            {hasCounter && <FeeCell line={line} />}
          </tr>
        ))}
      </Table>
      {saveAction.error && <FailureAlert words={labels} error={saveAction.error} />}
      {!incomplete && (
        <Button label={labels.saveLines} disabled={saveAction.busy} onClick={() => void saveAction.run(saveAll)} />
      )}
    </section>
  );
}

/** Whether a counter's field says what another column of its row does, or nothing of the day's work. */
function repeatsColumn({ name }: DayBookLine, field: string): boolean {
  return field === "recorded" || (name === "record" && ["kind", "fee", "copy"].includes(field));
}

/** The public gets the total, and staff each line too. A correction has its difference, so that the column adds up. */
function FeeCell({ line: { changes, bill, previousFee } }: { readonly line: DayBookLine }): VNode {
  const { language } = useShell();
  const total = parseMoney(changes.find(({ verb, role }) => verb === "set" && role === "fee")?.text ?? "");
  const previous = parseMoney(previousFee ?? "");
  if (typeof total === "object" && typeof previous === "object")
    return (
      <td>
        <strong>{formatAmount({ ...total, amount: total.amount - previous.amount }, language)}</strong>
      </td>
    );
  return (
    <td>
      {typeof total === "object" && <strong>{formatAmount(total, language)}</strong>}
      {bill &&
        describeBill(bill, language).map(({ label, value, note }, index) => (
          <div key={index} class="registers__small">
            {label}: {value} {note && `· ${note}`}
          </div>
        ))}
    </td>
  );
}
