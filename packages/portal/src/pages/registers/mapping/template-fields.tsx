/** Puts a value together from several columns and fixed texts, such as a year, a hyphen and a number. */
import { encodeTemplate, parseTemplate, type TableSample, type TemplatePart } from "@attestry/intake/feed";
import type { VNode } from "preact";
import { useId } from "preact/hooks";
import { Button } from "../../../parts/button.tsx";
import { ChoiceField, TextField } from "../../../parts/field.tsx";
import { ColumnField } from "./column-field.tsx";
import type { MappingWords } from "./mapping-target.ts";

interface TemplateFieldsProps {
  readonly words: MappingWords;
  readonly sample: TableSample;
  readonly template: string;
  onChange(template: string): void;
}

const formats = ["", "date", "year", "nonzero", ...[3, 4, 5, 6, 7, 8, 9, 10].map((digits) => `pad${digits}`)];

export function nameFormat(words: MappingWords, format: string): string {
  if (format.startsWith("pad")) return words.padded(format.slice(3));
  return words.formats[(format || "plain") as keyof MappingWords["formats"]];
}

export function TemplateFields({ words, sample, template, onChange }: TemplateFieldsProps): VNode {
  const id = useId();
  const { parts, after } = parseTemplate(template);
  const setParts = (next: readonly TemplatePart[]): void => onChange(encodeTemplate({ parts: next, after }));
  const addPart = (): void =>
    setParts([...parts, { before: parts.length > 0 ? "-" : "", column: sample.columns[0] ?? "1", format: "" }]);
  return (
    <>
      {parts.map((part, index) => {
        const update = (change: Partial<TemplatePart>): void =>
          setParts(parts.with(index, { ...part, ...change }).filter(({ column }) => column !== ""));
        return (
          <div key={index} class="feeds__fields">
            <TextField
              id={`${id}-before-${index}`}
              label={words.textBefore(index + 1)}
              value={part.before}
              onInput={(before) => update({ before })}
            />
            <ColumnField
              words={words}
              label={words.part(index + 1)}
              sample={sample}
              column={part.column}
              emptyLabel={words.none}
              onChange={(column) => update({ column })}
            />
            <ChoiceField
              id={`${id}-format-${index}`}
              label={words.format(index + 1)}
              options={[...new Set([...formats, part.format])].map((format) => [format, nameFormat(words, format)])}
              value={part.format}
              onChange={(format) => update({ format })}
            />
          </div>
        );
      })}
      <p>
        <Button label={words.addPart} onClick={addPart} />
      </p>
      <TextField
        id={`${id}-after`}
        label={parts.length > 0 ? words.textAfter : words.fixedText}
        value={after}
        onInput={(text) => onChange(encodeTemplate({ parts, after: text }))}
      />
    </>
  );
}
