/** The columns of a table with fixed widths, as a person copies them from the layout's document. */
import { type ColumnPositions, formatPositions, parsePositions } from "@attestry/intake/feed";
import type { VNode } from "preact";
import { useId, useState } from "preact/hooks";
import { TextField } from "../../../../parts/field.tsx";
import type { MappingWords } from "../mapping-target.ts";

interface PositionsFieldProps {
  readonly words: MappingWords;
  readonly positions: ColumnPositions | undefined;
  /** Is called when the person leaves the field, unless a line is wrong. */
  onChange(positions: ColumnPositions | undefined): void;
}

export function PositionsField({ words, positions, onChange }: PositionsFieldProps): VNode {
  const [text, setText] = useState(formatPositions(positions));
  const [isWrong, setWrong] = useState(false);
  function commit(): void {
    const next = parsePositions(text);
    const isValid = next !== undefined || text.trim() === "";
    setWrong(!isValid);
    if (isValid) onChange(next);
  }
  return (
    <div onChange={commit}>
      <TextField
        id={useId()}
        label={words.positions.label}
        hint={words.positions.hint}
        error={isWrong ? words.positions.wrong : undefined}
        isMultiline
        value={text}
        onInput={setText}
      />
    </div>
  );
}
