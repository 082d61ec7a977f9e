/** Asks, for each text such as NULL or NA in a column, whether it means that there is no value. */
import type { PlaceholderChoice } from "@attestry/intake";
import type { VNode } from "preact";
import { Checkbox, toggleItem } from "../../../parts/checkbox.tsx";
import { nameColumn } from "./column-field.tsx";
import type { MappingWords } from "./mapping-target.ts";

interface EmptyFieldsProps {
  readonly words: MappingWords;
  readonly choices: readonly PlaceholderChoice[];
  /** The mapping's lists, by column. */
  readonly empty: Readonly<Record<string, readonly string[]>> | undefined;
  onChange(empty: Record<string, readonly string[]>): void;
}

export function EmptyFields({ words, choices, empty, onChange }: EmptyFieldsProps): VNode | null {
  if (choices.length === 0) return null;
  // A mapping's first list changes the default of the other columns, so each gets the list that is shown.
  const shown = [...Map.groupBy(choices, ({ column }) => column)].map(([column, texts]) => [
    column,
    texts.flatMap(({ text, isEmpty }) => (isEmpty ? text : [])),
  ]);
  const lists: Record<string, readonly string[]> = { ...Object.fromEntries(shown), ...empty };
  return (
    <fieldset class="choices">
      <legend>{words.empty.legend}</legend>
      <p class="field__hint">{words.empty.hint}</p>
      {choices.map(({ column, text, count }) => (
        <Checkbox
          key={`${column} ${text}`}
          label={words.empty.choice(text, nameColumn(words, column), count)}
          isChecked={lists[column]?.includes(text) === true}
          onChange={(isEmpty) => onChange({ ...lists, [column]: toggleItem(lists[column] ?? [], text, isEmpty) })}
        />
      ))}
    </fieldset>
  );
}
