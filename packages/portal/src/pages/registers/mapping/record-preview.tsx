/** The first records that a mapping makes, and the rows that it cannot take. */
import type { OldRecord } from "@attestry/core/client";
import type { BadRow } from "@attestry/intake/feed";
import type { VNode } from "preact";
import { type LabeledRow, LabeledRows } from "../../../parts/labeled-rows.tsx";
import { nameColumn } from "./column-field.tsx";
import type { MappingTarget, MappingWords } from "./mapping-target.ts";

interface RecordPreviewProps {
  readonly target: MappingTarget;
  readonly record: OldRecord;
  readonly files?: readonly string[];
}

export function RecordPreview({ target, record, files = [] }: RecordPreviewProps): VNode {
  const { number, state, fields = {}, entries = [], holders, parcels = [], refers = [] } = record;
  const toRow = (meaning: string, value = ""): LabeledRow | undefined =>
    value === ""
      ? undefined
      : { label: target.labelOf(meaning), value: <bdi>{target.formatValue(meaning, value)}</bdi> };
  const rows = [
    toRow("number", number),
    toRow("state", state),
    ...Object.entries(fields).map(([name, value]) => toRow(`field ${name}`, value)),
    ...entries.map(({ kind, name }) => toRow(`entry ${kind}`, name)),
    ...holders.map(({ name, share }) => toRow("holder", `${name}, ${share.join("/")}`)),
    ...parcels.map((parcel) => toRow("parcel", parcel.number)),
    toRow("refers", refers.join(", ")),
    toRow("file", files.join(", ")),
  ];
  return (
    <div class="feeds__record">
      <LabeledRows rows={rows} />
    </div>
  );
}

/** "night-cfn.txt, row 6, column 2". @param tableNames in the mapping's order */
export function describePlace(
  words: MappingWords,
  { table = 0, row, column }: Partial<Pick<BadRow, "table" | "row" | "column">>,
  tableNames: readonly string[],
): string {
  const parts = [tableNames[table], row !== undefined && words.row(row), column && nameColumn(words, column)];
  return parts.filter(Boolean).join(", ");
}

const maxListed = 50;

export function ShortList({
  words,
  lines,
}: {
  readonly words: MappingWords;
  readonly lines: readonly string[];
}): VNode | null {
  if (lines.length === 0) return null;
  return (
    <ul class="feeds__list">
      {lines.slice(0, maxListed).map((line, index) => (
        <li key={index}>{line}</li>
      ))}
      {lines.length > maxListed && <li>{words.more(lines.length - maxListed)}</li>}
    </ul>
  );
}
