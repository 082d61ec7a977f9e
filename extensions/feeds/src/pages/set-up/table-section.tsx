/** One table of a feed: how its file is named and laid out, and what its columns mean. */
import { guessAssignments, type TableDraft, type TableLayout, withWidth } from "@attestry/intake/feed";
import { Button } from "@attestry/portal/internal/parts";
import { type MappingTarget, TableMeanings } from "@attestry/portal/internal/registers";
import type { VNode } from "preact";
import { useId, useMemo, useState } from "preact/hooks";
import type { FeedWords } from "../feed-frame.tsx";
import { EmptyChoices } from "./empty-choices.tsx";
import { type FeedDraft, findSampleFile, sampleOf, textOf } from "./feed-draft.ts";
import { LayoutFields } from "./layout-fields.tsx";
import type { SampleNight } from "./sample-night.ts";

interface TableSectionProps {
  readonly words: FeedWords;
  readonly target: MappingTarget;
  readonly night: SampleNight;
  readonly draft: FeedDraft;
  readonly table: TableDraft;
  /** Changes with the sample. */
  readonly sampleCount: number;
  /** Is given undefined to leave the table out. */
  onChange(table: TableDraft | undefined): void;
}

export function TableSection({
  words: allWords,
  sampleCount,
  target,
  night,
  draft,
  table,
  onChange,
}: TableSectionProps): VNode {
  const id = useId();
  const { layout, assignments } = table;
  const { mapping, setUp: words } = allWords;
  const isFirst = table === draft.tables[0];
  const file = findSampleFile(night, table);
  const sample = useMemo(
    () => sampleOf(table, draft, night),
    [layout, draft.encoding, draft.dates, draft.datePattern, draft.firstYear, night],
  );
  // A text that no separator splits probably has fixed widths.
  const [opensLayout] = useState(file !== undefined && sample.columns.length === 1);
  function setLayout(next: TableLayout): void {
    const isText = file !== undefined && file.sheets === undefined && next.separator !== "";
    const nextLayout = isText ? withWidth(next, textOf(file, draft)) : next;
    // The columns of the earlier layout are gone, so their meanings are guessed again.
    const hasOtherColumns =
      next.sheet !== layout.sheet || (next.positions === undefined) !== (layout.positions === undefined);
    const isGuessed = file !== undefined && hasOtherColumns;
    onChange({ layout: nextLayout, assignments: isGuessed ? guessFor(nextLayout) : assignments });
  }
  function guessFor(next: TableLayout): TableDraft["assignments"] {
    const first = isFirst ? undefined : sampleOf(draft.tables[0] as TableDraft, draft, night);
    const nextSample = sampleOf({ assignments: [], layout: next }, draft, night);
    return guessAssignments(nextSample, { meanings: target.meanings, first, files: night.files });
  }
  return (
    <section aria-labelledby={id} class="feeds__table">
      <h3 id={id}>{file?.path ?? layout.file}</h3>
      <p>
        {isFirst ? words.firstTable : words.otherTable} {file === undefined && words.notInSample}
      </p>
      <details open={opensLayout}>
        <summary>{words.layout}</summary>
        <LayoutFields words={allWords} layout={layout} file={file} isFirst={isFirst} onChange={setLayout} />
      </details>
      <TableMeanings
        words={mapping}
        target={target}
        isFirst={isFirst}
        sample={sample}
        assignments={assignments}
        onChange={(next) => onChange({ layout, assignments: next })}
      />
      {file && layout.separator !== "" && (
        <EmptyChoices
          words={mapping}
          file={file}
          table={table}
          encoding={draft.encoding}
          sampleCount={sampleCount}
          onChange={onChange}
        />
      )}
      <p>
        <Button
          variant="unstyled"
          label={isFirst ? words.startOver : words.leaveOut}
          onClick={() => onChange(undefined)}
        />
      </p>
    </section>
  );
}
