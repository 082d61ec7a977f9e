/** How a table's file is named and laid out. */
import type { TableLayout } from "@attestry/intake/feed";
import { Checkbox, ChoiceField, TextField } from "@attestry/portal/internal/parts";
import { PositionsField } from "@attestry/portal/internal/registers";
import type { VNode } from "preact";
import { useId } from "preact/hooks";
import type { FeedWords } from "../feed-frame.tsx";
import type { SampleFile } from "./sample-night.ts";

interface LayoutFieldsProps {
  readonly words: FeedWords;
  readonly layout: TableLayout;
  readonly file: SampleFile | undefined;
  readonly isFirst: boolean;
  onChange(layout: TableLayout): void;
}

export function LayoutFields({
  words: { mapping, setUp: words },
  layout,
  file,
  isFirst,
  onChange,
}: LayoutFieldsProps): VNode {
  const id = useId();
  const { separator = ",", sheet } = layout;
  const { positions, ...withoutPositions } = layout;
  const { skipLines, ...withoutSkipLines } = layout;
  const isText = file === undefined ? sheet === undefined : file.sheets === undefined;
  const sheetNames = [...new Set([...(file?.sheets ?? []).map(({ name }) => name), ...(sheet ? [sheet] : [])])];
  const update = (change: Partial<TableLayout>): void => onChange({ ...layout, ...change });
  const renderCheckbox = (member: "hasHeader" | "hasQuotes" | "isOptional", byDefault: boolean): VNode => (
    <p>
      <Checkbox
        label={words[member]}
        isChecked={layout[member] ?? byDefault}
        onChange={(isOn) => update({ [member]: isOn })}
      />
    </p>
  );
  function setSkipLines(text: string): void {
    const count = Number(text.replace(/\D/g, "").slice(0, 3));
    onChange({ ...withoutSkipLines, ...(count > 0 && { skipLines: count }) });
  }
  return (
    <>
      <TextField
        id={`${id}-file`}
        label={words.fileName}
        hint={words.fileNameHint}
        value={layout.file}
        onInput={(name) => update({ file: name })}
      />
      {sheetNames.length > 1 && (
        <ChoiceField
          id={`${id}-sheet`}
          label={words.sheet}
          options={sheetNames.map((name) => [name, name] as const)}
          value={sheet ?? sheetNames[0] ?? ""}
          onChange={(name) => update({ sheet: name })}
        />
      )}
      {isText && positions === undefined && (
        <>
          <p>
            <Checkbox
              label={words.tabs}
              isChecked={separator === "\t"}
              onChange={(isTab) => update({ separator: isTab ? "\t" : "," })}
            />
          </p>
          {separator !== "\t" && (
            <TextField
              id={`${id}-separator`}
              label={words.separator}
              value={separator}
              onInput={(text) => update({ separator: text.replaceAll('"', "").slice(0, 8) })}
            />
          )}
          {renderCheckbox("hasQuotes", true)}
        </>
      )}
      {positions === undefined && renderCheckbox("hasHeader", true)}
      {isText && (
        <>
          <TextField
            id={`${id}-skip`}
            label={words.skipLines}
            hint={words.skipLinesHint}
            value={String(skipLines ?? "")}
            onInput={setSkipLines}
          />
          <PositionsField
            words={mapping}
            tableName={layout.file}
            positions={positions}
            onChange={(next) => onChange({ ...withoutPositions, ...(next && { positions: next }) })}
          />
        </>
      )}
      {!isFirst && renderCheckbox("isOptional", false)}
    </>
  );
}
