/** Imports an office's old index from its tables of documents, parties, parcels and references. */

import type { ImportAnswer, OldRecord } from "@attestry/core/client";
import { choiceLabel, profileLabelOf } from "@attestry/core/internal/register";
import {
  type IndexAnswers,
  type IndexTables,
  indexColumns,
  joinIndex,
  listIndexQuestions,
  type Table,
} from "@attestry/intake";
import type { VNode } from "preact";
import { useMemo, useState } from "preact/hooks";
import type { PageProps } from "../../../page-props.ts";
import { Button } from "../../../parts/button.tsx";
import { ChoiceField } from "../../../parts/field.tsx";
import { Progress } from "../../../parts/progress.tsx";
import type { Session } from "../../../session.ts";
import { useShell } from "../../../shell.ts";
import { useAction } from "../../../use-action.ts";
import { useRemote } from "../../../use-remote.ts";
import { createRegistersClient } from "../register-client.ts";
import type { CounterContext, CounterWords } from "./counter-context.ts";
import { CounterError } from "./counter-error.tsx";
import { CounterFrame } from "./counter-frame.tsx";
import { findEarlierDocuments } from "./find-earlier-documents.ts";
import { IndexTableField } from "./index-table-field.tsx";

const batchSize = 1000;
const maxListed = 50;

interface OldIndexProps {
  readonly words: CounterWords;
  readonly context: CounterContext;
  readonly session: Session;
}

export function Page({ words, route }: PageProps<CounterWords>): VNode {
  return (
    <CounterFrame words={words} route={route} title={words.links["old-index"]}>
      {(context, session) => <OldIndex words={words} context={context} session={session} />}
    </CounterFrame>
  );
}

function OldIndex({ words: counterWords, context, session }: OldIndexProps): VNode {
  const { language } = useShell();
  const words = counterWords.oldIndex;
  const { profile, rules } = context;
  const [tables, setTables] = useState<IndexTables>({});
  const [answers, setAnswers] = useState<IndexAnswers>({});
  const choices = { kind: rules.fields["kind"]?.of ?? [], role: context.roles };
  const questions = useMemo(() => listIndexQuestions(tables, answers, choices), [tables, answers]);
  const isAnswered = tables.documents && tables.parties && questions.every(({ answer }) => answer !== undefined);
  const allAnswers = useMemo(
    () => Object.fromEntries(questions.map(({ id, answer = "" }) => [id, answer])),
    [questions],
  );
  const [loadCount, setLoadCount] = useState(0);
  function setTable(name: keyof IndexTables, table: Table | undefined): void {
    setLoadCount((count) => count + 1);
    setTables(({ [name]: _replaced, ...others }) => (table === undefined ? others : { ...others, [name]: table }));
    const isAboutTable = (id: string): boolean => id.replace(/^numbers /, "").startsWith(`${name}.`);
    setAnswers((previous) => Object.fromEntries(Object.entries(previous).filter(([id]) => !isAboutTable(id))));
  }
  const renderQuestion = (id: string, label: string, options: readonly (readonly [string, string])[]): VNode => {
    const questionIndex = questions.findIndex((question) => question.id === id);
    const { answer, example } = questions[questionIndex] ?? {};
    const emptyOption = ["", answer === undefined ? counterWords.choose : words.none] as const;
    return (
      <ChoiceField
        key={id}
        id={`question-${questionIndex}`}
        label={label}
        hint={example && words.example(example)}
        options={[emptyOption, ...options]}
        value={answer ?? ""}
        onChange={(value) => setAnswers((previous) => ({ ...previous, [id]: value }))}
      />
    );
  };
  const codeQuestions = questions.flatMap(({ id }) => {
    const [, meaning, code = ""] = /^(kind|role|numbers) (.*)$/s.exec(id) ?? [];
    if (meaning === "kind")
      return renderQuestion(
        id,
        words.kindOf(code),
        choices.kind.map((kind) => [kind, choiceLabel(profile, "kind", kind, language)]),
      );
    if (meaning === "role")
      return renderQuestion(
        id,
        words.roleOf(code),
        choices.role.map((role) => [role, profileLabelOf(profile, "entries", role, language)]),
      );
    if (meaning === "numbers")
      return renderQuestion(
        id,
        words.numbers.question(words.tables[code.split(".")[0] as keyof IndexTables], allAnswers[code] ?? ""),
        Object.entries(words.numbers.answers),
      );
    return id === "dates" ? renderQuestion(id, words.dates, Object.entries(words.dateOrders)) : [];
  });
  return (
    <>
      <p class="intro">{words.intro}</p>
      {(Object.keys(indexColumns) as (keyof IndexTables)[]).map((name) => (
        <section key={name} aria-labelledby={`table-${name}`}>
          <h2 id={`table-${name}`}>{words.tables[name]}</h2>
          <IndexTableField words={counterWords} name={name} onTable={(table) => setTable(name, table)} />
          {tables[name] && <p role="status">{words.rows(tables[name].rows.length)}</p>}
          <div class="counter__names">
            {tables[name] &&
              (Object.keys(indexColumns[name].columns) as (keyof typeof words.columns)[]).map((meaning) =>
                renderQuestion(
                  `${name}.${meaning}`,
                  words.columns[meaning],
                  tables[name]?.columns.map((column) => [column, column]) ?? [],
                ),
              )}
          </div>
        </section>
      ))}
      {codeQuestions.length > 0 && tables.documents && <h2>{words.questions}</h2>}
      <div class="counter__names">{tables.documents && codeQuestions}</div>
      {isAnswered ? (
        <ImportPreview
          key={JSON.stringify([answers, loadCount])}
          words={counterWords}
          context={context}
          session={session}
          tables={tables}
          answers={allAnswers}
        />
      ) : (
        <p role="status">{words.incomplete}</p>
      )}
    </>
  );
}

interface ImportPreviewProps extends OldIndexProps {
  readonly tables: IndexTables;
  readonly answers: IndexAnswers;
}

function ImportPreview({
  words: counterWords,
  context: { register, profile },
  session,
  tables,
  answers,
}: ImportPreviewProps): VNode {
  const { language } = useShell();
  const words = counterWords.oldIndex;
  const { busy, error, run } = useAction();
  const [totals, setTotals] = useState<ImportAnswer & { readonly sentCount: number }>();
  const firstJoin = useMemo(() => joinIndex(tables, answers), []);
  const [lookUpCount, setLookUpCount] = useState(0);
  const { value: earlierDocuments, problem: lookUpError } = useRemote(
    () => findEarlierDocuments(createRegistersClient(session), register, firstJoin.unknownBooks),
    String(lookUpCount),
  );
  const { records, problems } = useMemo(
    () => (earlierDocuments?.length ? joinIndex(tables, answers, earlierDocuments) : firstJoin),
    [earlierDocuments],
  );
  async function send(): Promise<void> {
    let runningTotals: NonNullable<typeof totals> = { sentCount: 0, imported: 0, unchanged: 0, refused: [] };
    setTotals(undefined);
    while (runningTotals.sentCount < records.length) {
      const batch = records.slice(runningTotals.sentCount, runningTotals.sentCount + batchSize);
      const { imported, unchanged, refused } = await createRegistersClient(session).importRecords(register, {
        records: batch,
      });
      runningTotals = {
        sentCount: runningTotals.sentCount + batch.length,
        imported: runningTotals.imported + imported,
        unchanged: runningTotals.unchanged + unchanged,
        refused: [...runningTotals.refused, ...refused],
      };
      setTotals(runningTotals);
    }
  }
  const renderList = (lines: readonly string[]): VNode => (
    <ul>
      {[...lines.slice(0, maxListed), ...(lines.length > maxListed ? [words.more(lines.length - maxListed)] : [])].map(
        (line) => (
          <li key={line}>{line}</li>
        ),
      )}
    </ul>
  );
  const describeRecord = ({ number, fields = {}, entries = [], refers = [] }: OldRecord): string =>
    [
      number,
      choiceLabel(profile, "kind", fields["kind"] ?? "", language),
      fields["recorded"],
      ...entries.map(({ kind, name }) => `${profileLabelOf(profile, "entries", kind, language)}: ${name}`),
      ...refers.map((reference) => `${counterWords.refersTo}: ${reference}`),
    ].join(" · ");
  if (lookUpError !== undefined)
    return (
      <>
        <CounterError words={counterWords} error={lookUpError} />
        <Button label={words.books.retry} onClick={() => setLookUpCount(lookUpCount + 1)} />
      </>
    );
  if (earlierDocuments === undefined)
    return <p role="status">{words.books.searching(firstJoin.unknownBooks.length)}</p>;
  return (
    <section aria-labelledby="preview">
      <h2 id="preview">{words.ready(records.length)}</h2>
      {renderList(records.slice(0, 5).map(describeRecord))}
      {problems.length > 0 && <h3>{words.problems}</h3>}
      {renderList(
        problems.map(
          ({ table, row, cells, why }) => `${words.tables[table]}, ${words.row(row)} (${cells}): ${words.why[why]}`,
        ),
      )}
      {records.length > 0 && <Button variant="primary" label={words.submit} onClick={() => busy || void run(send)} />}
      {busy && <Progress label={words.sending} fraction={(totals?.sentCount ?? 0) / records.length} />}
      <CounterError words={counterWords} error={error} />
      <p role="status">{totals && !busy && words.done(totals.imported, totals.unchanged, totals.refused.length)}</p>
      {renderList(
        totals?.refused.map(({ number, reason, why }) => `${number}: ${reason === "EXISTS" ? words.exists : why}`) ??
          [],
      )}
    </section>
  );
}
