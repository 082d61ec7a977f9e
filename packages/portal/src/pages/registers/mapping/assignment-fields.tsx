/** One meaning of a table: its column, or how it is put together from several, and what its codes stand for. */
import {
  type Assignment,
  encodeTemplate,
  type FeedValue,
  guessCodes,
  isMark,
  type Meaning,
  parseTemplate,
  readSampleValues,
  type TableSample,
  templateFor,
  templateOf,
} from "@attestry/intake/feed";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Button } from "../../../parts/button.tsx";
import { CodeFields, MarkFields } from "./code-fields.tsx";
import { ColumnField } from "./column-field.tsx";
import type { MappingWords } from "./mapping-target.ts";
import { TemplateFields } from "./template-fields.tsx";

interface AssignmentFieldsProps {
  readonly words: MappingWords;
  readonly meaning: Meaning;
  readonly sample: TableSample;
  readonly assignment: Assignment;
  onChange(assignment: Assignment): void;
  /** Undefined if the table needs this meaning, so that it cannot be removed. */
  readonly onRemove: (() => void) | undefined;
}

const firstColumnOf = (value: FeedValue = ""): string => parseTemplate(templateOf(value)).parts[0]?.column ?? "";
const toTemplate = (column: string): string => column && `{${column}}`;

export function AssignmentFields({
  words,
  meaning,
  sample,
  assignment,
  onChange,
  onRemove,
}: AssignmentFieldsProps): VNode {
  const { key, label, choices } = meaning;
  const { value, detail = "" } = assignment;
  const template = templateOf(value);
  const { parts, after } = parseTemplate(template);
  const isOneColumn = template === "" || (parts.length === 1 && parts[0]?.before === "" && after === "");
  const [isExpanded, setExpanded] = useState(false);
  const showsParts = isExpanded || !isOneColumn;
  const hasCodes = choices !== undefined && key !== "party";
  const setValue = (next: FeedValue): void => onChange({ ...assignment, value: next });
  const setDetail = (next: FeedValue): void => onChange({ ...assignment, detail: next });
  function setTemplate(from: string): void {
    setExpanded(showsParts);
    if (hasCodes) setValue(from.includes("{") ? guessCodes(sample, from, meaning, true) : from);
    else setValue(typeof value === "string" ? from : { ...value, from });
  }
  function setColumn(column: string): void {
    const [part] = parts;
    setTemplate(
      column && (part ? encodeTemplate({ parts: [{ ...part, column }], after }) : templateFor(meaning, column)),
    );
  }
  const firstRows = { ...sample, rows: sample.rows.slice(0, 50) };
  const example = showsParts ? readSampleValues(firstRows, template).find(Boolean) : undefined;
  return (
    <fieldset class="feeds__meaning">
      <legend>{label}</legend>
      {Object.hasOwn(words.hints, key) && <p class="field__hint">{words.hints[key as keyof typeof words.hints]}</p>}
      {showsParts && <TemplateFields words={words} sample={sample} template={template} onChange={setTemplate} />}
      {example && <p>{words.example(example)}</p>}
      <div class="feeds__fields">
        {!showsParts && (
          <ColumnField
            words={words}
            label={words.column}
            sample={sample}
            column={firstColumnOf(value)}
            onChange={setColumn}
          />
        )}
        {key === "number" && (showsParts || typeof value === "object") && (
          <ColumnField
            words={words}
            label={words.fallback}
            sample={sample}
            column={typeof value === "string" ? "" : firstColumnOf(value.or)}
            emptyLabel={words.refuseRow}
            onChange={(column) => setValue({ from: template, ...(column && { or: toTemplate(column) }) })}
          />
        )}
        {key === "party" && (
          <ColumnField
            words={words}
            label={words.roleColumn}
            sample={sample}
            column={firstColumnOf(detail)}
            onChange={(column) => setDetail(guessCodes(sample, toTemplate(column), meaning, true))}
          />
        )}
        {key === "holder" && (
          <ColumnField
            words={words}
            label={words.shareColumn}
            sample={sample}
            column={firstColumnOf(detail)}
            emptyLabel={words.equalShares}
            onChange={(column) => setDetail(toTemplate(column))}
          />
        )}
      </div>
      {hasCodes && parts.length > 0 && (
        <CodeFields words={words} sample={sample} meaning={meaning} value={value} onChange={setValue} />
      )}
      {key === "party" && choices && templateOf(detail) !== "" && (
        <CodeFields words={words} sample={sample} meaning={meaning} value={detail} onChange={setDetail} />
      )}
      {isMark(key) && <MarkFields words={words} value={value} onChange={setValue} />}
      <p class="feeds__links">
        {isOneColumn && (
          <Button
            variant="unstyled"
            label={isExpanded ? words.fewer : words.combine}
            aria-expanded={isExpanded}
            onClick={() => setExpanded(!isExpanded)}
          />
        )}
        {onRemove && <Button variant="unstyled" label={words.remove} onClick={onRemove} />}
      </p>
    </fieldset>
  );
}
