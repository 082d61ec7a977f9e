/** Chooses one column of a table. Each is shown with a value of the sample, since a table may have no header. */
import { findColumn, isUsableColumn, type TableSample } from "@attestry/intake/feed";
import type { VNode } from "preact";
import { useId } from "preact/hooks";
import { ChoiceField } from "../../../parts/field.tsx";
import type { MappingWords } from "./mapping-target.ts";

interface ColumnFieldProps {
  readonly words: MappingWords;
  readonly label: string;
  readonly sample: TableSample;
  /** Empty for none. */
  readonly column: string;
  /** What the empty choice is called. */
  readonly emptyLabel?: string;
  onChange(column: string): void;
}

export const nameColumn = (words: MappingWords, column: string): string =>
  /^\d+$/.test(column) ? words.columnAt(column) : column;

export function ColumnField({ words, label, sample, column, emptyLabel, onChange }: ColumnFieldProps): VNode {
  const options = sample.columns.flatMap((name, index) => {
    const example = sample.rows.find((cells) => cells[index])?.[index]?.slice(0, 30);
    const text = example === undefined ? nameColumn(words, name) : `${nameColumn(words, name)}: ${example}`;
    return isUsableColumn(name) ? [[name, text] as const] : [];
  });
  const known = sample.columns[findColumn(sample, column)];
  const isLost = column !== "" && known === undefined;
  return (
    <ChoiceField
      id={useId()}
      label={label}
      error={isLost ? words.lostColumn : undefined}
      options={[
        ["", emptyLabel ?? words.choose],
        ...options,
        ...(isLost ? [[column, nameColumn(words, column)] as const] : []),
      ]}
      value={known ?? column}
      onChange={onChange}
    />
  );
}
