/** What an old index would become, and the button that imports it. */
import type { ImportAnswer } from "@attestry/core/client";
import { type IndexProblem, type IndexTable, readIndex } from "@attestry/intake";
import type { DayOrder, TableDraft } from "@attestry/intake/feed";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Button } from "../../../parts/button.tsx";
import { Progress } from "../../../parts/progress.tsx";
import type { Session } from "../../../session.ts";
import { useAction } from "../../../use-action.ts";
import { useRemote } from "../../../use-remote.ts";
import type { CounterWords } from "../counter/counter-context.ts";
import { CounterError } from "../counter/counter-error.tsx";
import type { MappingTarget, MappingWords } from "../mapping/mapping-target.ts";
import { describePlace, RecordPreview, ShortList } from "../mapping/record-preview.tsx";
import { createRegistersClient } from "../register-client.ts";
import { findEarlierDocuments } from "./find-earlier-documents.ts";

const batchSize = 1000;

interface ImportPreviewProps {
  readonly words: CounterWords;
  readonly mapping: MappingWords;
  readonly session: Session;
  readonly target: MappingTarget;
  readonly tables: readonly (IndexTable & TableDraft)[];
  /** SHA-256 of the file of documents. It lets the office cancel the import as a whole. */
  readonly source: string | undefined;
  readonly dates: DayOrder;
}

export function ImportPreview({
  words: counterWords,
  mapping,
  session,
  target,
  tables,
  source,
  dates,
}: ImportPreviewProps): VNode {
  const words = counterWords.oldIndex;
  const client = createRegistersClient(session);
  const { busy, error, run } = useAction();
  const [totals, setTotals] = useState<ImportAnswer & { readonly sentCount: number }>();
  const [tryCount, setTryCount] = useState(0);
  const [bookCount, setBookCount] = useState(0);
  const { value: result, problem } = useRemote(async () => {
    const first = await readIndex(tables, dates);
    setBookCount(first.unknownBooks.length);
    const earlierDocuments = await findEarlierDocuments(client, target.name, first.unknownBooks);
    return earlierDocuments.length > 0 ? readIndex(tables, dates, earlierDocuments) : first;
  }, String(tryCount));
  if (problem !== undefined)
    return (
      <>
        <CounterError words={counterWords} error={problem} />
        <Button label={words.books.retry} onClick={() => setTryCount(tryCount + 1)} />
      </>
    );
  if (result === undefined)
    return <p role="status">{bookCount > 0 ? words.books.searching(bookCount) : counterWords.loading}</p>;
  const { records, problems } = result;
  async function send(): Promise<void> {
    let runningTotals: NonNullable<typeof totals> = { sentCount: 0, imported: 0, unchanged: 0, refused: [] };
    setTotals(undefined);
    while (runningTotals.sentCount < records.length) {
      const batch = records.slice(runningTotals.sentCount, runningTotals.sentCount + batchSize);
      const { imported, unchanged, refused } = await client.importRecords(target.name, {
        records: batch,
        ...(source && { source }),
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
  const tableNames = tables.map(({ layout }) => layout.file);
  const isOwnWarning = (why: IndexProblem["why"]): why is keyof typeof words.why => why in words.why;
  function explain({ why }: IndexProblem): string {
    if (isOwnWarning(why)) return words.why[why];
    return why === "twice" || why === "no_document"
      ? mapping.refusals[why]
      : `${mapping.refusals[why]} ${words.leftOut}`;
  }
  return (
    <section aria-labelledby="preview">
      <h2 id="preview">{words.ready(records.length)}</h2>
      {records.slice(0, 3).map((record) => (
        <RecordPreview key={record.number} target={target} record={record} />
      ))}
      {problems.length > 0 && <h3>{words.problems}</h3>}
      <ShortList
        words={mapping}
        lines={problems.map((each) => `${describePlace(mapping, each, tableNames)} (${each.cells}): ${explain(each)}`)}
      />
      {records.length > 0 && <Button variant="primary" label={words.submit} onClick={() => busy || void run(send)} />}
      {busy && <Progress label={words.sending} fraction={(totals?.sentCount ?? 0) / records.length} />}
      <CounterError words={counterWords} error={error} />
      <p role="status">{totals && !busy && words.done(totals.imported, totals.unchanged, totals.refused.length)}</p>
      <ShortList
        words={mapping}
        lines={
          totals?.refused.map(({ number, reason, why }) => `${number}: ${reason === "EXISTS" ? words.exists : why}`) ??
          []
        }
      />
    </section>
  );
}
