/** The columns of a table with fixed widths, as a person copies them from the layout's document. */
import { type ColumnPositions, formatPositions, parsePositions } from "@attestry/intake/feed";
import type { VNode } from "preact";
import { useEffect, useId, useState } from "preact/hooks";
import { TextField } from "../../../parts/field.tsx";
import { useDraft, useDraftState } from "../../../use-draft.ts";
import type { MappingWords } from "./mapping-target.ts";

interface PositionsFieldProps {
  readonly words: MappingWords;
  /** Tells the field's draft from that of another table on the page. */
  readonly tableName: string;
  readonly positions: ColumnPositions | undefined;
  /** Is called when the person leaves the field, unless a line is wrong. */
  onChange(positions: ColumnPositions | undefined): void;
}

export function PositionsField({ words, tableName, positions, onChange }: PositionsFieldProps): VNode {
  // The form around it has only the positions that were right when the person left the field.
  const draft = useDraft(`positions ${tableName}`);
  const [typedText, setTypedText] = useDraftState<string | undefined>(draft, "text", undefined);
  const [isWrong, setWrong] = useState(false);
  function commit(): void {
    if (typedText === undefined) return;
    const next = parsePositions(typedText);
    const isValid = next !== undefined || typedText.trim() === "";
    setWrong(!isValid);
    if (!isValid) return;
    draft.discard();
    setTypedText(undefined);
    onChange(next);
  }
  useEffect(commit, []);
  return (
    <div onChange={commit}>
      <TextField
        id={useId()}
        label={words.positions.label}
        hint={words.positions.hint}
        error={isWrong ? words.positions.wrong : undefined}
        isMultiline
        value={typedText ?? formatPositions(positions)}
        onInput={setTypedText}
      />
    </div>
  );
}
