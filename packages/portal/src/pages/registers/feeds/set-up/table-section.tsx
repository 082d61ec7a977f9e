/** One table of a feed: how its file is named and laid out, and what its columns mean. */
import { type TableDraft, type TableLayout, withWidth } from "@attestry/intake/feed";
import type { VNode } from "preact";
import { useId, useMemo } from "preact/hooks";
import { Button } from "../../../../parts/button.tsx";
import { Checkbox } from "../../../../parts/checkbox.tsx";
import { TextField } from "../../../../parts/field.tsx";
import type { FeedWords } from "../feed-frame.tsx";
import type { FeedTarget } from "../feed-target.ts";
import { TableMeanings } from "../mapping/table-meanings.tsx";
import { type FeedDraft, findSampleFile, sampleOf, textOf } from "./feed-draft.ts";
import type { SampleNight } from "./sample-night.ts";

interface TableSectionProps {
  readonly words: FeedWords;
  readonly target: FeedTarget;
  readonly night: SampleNight;
  readonly draft: FeedDraft;
  readonly table: TableDraft;
  /** Is given undefined to leave the table out. */
  onChange(table: TableDraft | undefined): void;
}

export function TableSection({
  words: { mapping, setUp: words },
  target,
  night,
  draft,
  table,
  onChange,
}: TableSectionProps): VNode {
  const id = useId();
  const { layout, assignments } = table;
  const { separator = "," } = layout;
  const isFirst = table === draft.tables[0];
  const file = findSampleFile(night, table);
  const sample = useMemo(() => sampleOf(table, draft, night), [layout, draft.encoding, night]);
  function setLayout(change: Partial<TableLayout>): void {
    const next = { ...layout, ...change };
    onChange({ assignments, layout: file && next.separator !== "" ? withWidth(next, textOf(file, draft)) : next });
  }
  return (
    <section aria-labelledby={id} class="feeds__table">
      <h3 id={id}>{file?.path ?? layout.file}</h3>
      <p>
        {isFirst ? words.firstTable : words.otherTable} {file === undefined && words.notInSample}
      </p>
      <details>
        <summary>{words.layout}</summary>
        <TextField
          id={`${id}-file`}
          label={words.fileName}
          hint={words.fileNameHint}
          value={layout.file}
          onInput={(name) => onChange({ assignments, layout: { ...layout, file: name } })}
        />
        <p>
          <Checkbox
            label={words.tabs}
            isChecked={separator === "\t"}
            onChange={(isTab) => setLayout({ separator: isTab ? "\t" : "," })}
          />
        </p>
        {separator !== "\t" && (
          <TextField
            id={`${id}-separator`}
            label={words.separator}
            value={separator}
            onInput={(text) => setLayout({ separator: text.replaceAll('"', "").slice(0, 8) })}
          />
        )}
        <p>
          <Checkbox
            label={words.hasHeader}
            isChecked={layout.hasHeader !== false}
            onChange={(hasHeader) => setLayout({ hasHeader })}
          />
        </p>
        <p>
          <Checkbox
            label={words.hasQuotes}
            isChecked={layout.hasQuotes !== false}
            onChange={(hasQuotes) => setLayout({ hasQuotes })}
          />
        </p>
        {!isFirst && (
          <p>
            <Checkbox
              label={words.isOptional}
              isChecked={layout.isOptional === true}
              onChange={(isOptional) => setLayout({ isOptional })}
            />
          </p>
        )}
      </details>
      <TableMeanings
        words={mapping}
        target={target}
        isFirst={isFirst}
        sample={sample}
        assignments={assignments}
        onChange={(next) => onChange({ layout, assignments: next })}
      />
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
