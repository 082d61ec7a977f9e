/** Reads a table's whole file, proposes what is empty in its columns, and lets a person change that. */
import {
  countFilePlaceholders,
  findColumnUse,
  findEmptyTexts,
  type TableDraft,
  withProposedEmpty,
} from "@attestry/intake/feed";
import { useRemote } from "@attestry/portal/internal/app";
import { EmptyFields, type MappingWords } from "@attestry/portal/internal/registers";
import type { VNode } from "preact";
import { useEffect } from "preact/hooks";
import { readChunks, type SampleFile } from "./sample-night.ts";

interface EmptyChoicesProps {
  readonly words: MappingWords;
  readonly file: SampleFile;
  readonly table: TableDraft;
  readonly encoding: string | undefined;
  /** Changes with the sample. */
  readonly sampleCount: number;
  onChange(table: TableDraft): void;
}

export function EmptyChoices({ words, file, table, encoding, sampleCount, onChange }: EmptyChoicesProps): VNode | null {
  const { empty, ...format } = table.layout;
  const { value: tally, problem } = useRemote(
    () => countFilePlaceholders(readChunks(file.whole), table, encoding),
    JSON.stringify([format, encoding, sampleCount]),
  );
  useEffect(() => {
    const proposed = tally === undefined ? table : withProposedEmpty(table, tally);
    if (proposed !== table) onChange(proposed);
  }, [tally, table]);
  if (tally === undefined) return <p>{problem === undefined ? words.empty.reading : words.empty.unread}</p>;
  const choices = tally.counts.flatMap((count) =>
    findColumnUse(table, count.column) === undefined
      ? []
      : { ...count, isEmpty: findEmptyTexts(empty, count.column)?.includes(count.text) === true },
  );
  return (
    <EmptyFields
      words={words}
      choices={choices}
      empty={empty}
      onChange={(next) => onChange({ ...table, layout: { ...table.layout, empty: next } })}
    />
  );
}
