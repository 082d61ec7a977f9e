/** A mapping as form controls: which column has what. */

import { currencies } from "@attestry/core/register";
import { type ColumnPositions, hasShortYear } from "@attestry/intake/feed";
import { Fragment, type VNode } from "preact";
import { useState } from "preact/hooks";
import { ChoiceField, TextField, type TextFieldProps } from "../../../parts/field.tsx";
import { useShell } from "../../../shell.ts";
import { mappingWords as en } from "../../../words/en/register-mapping.ts";
import { mappingWords as es } from "../../../words/es/register-mapping.ts";
import type { ImportWords } from "../display-context.ts";
import { DatePatternFields } from "../mapping/date-pattern-fields.tsx";
import { EmptyFields } from "../mapping/empty-fields.tsx";
import { PositionsField } from "../mapping/positions-field.tsx";
import { formatTerm } from "../terms.ts";
import { ColumnTable } from "./column-table.tsx";
import { askUserSource, type FurtherHolder, type MappingFile, type MappingPart, withChange } from "./mapping-file.ts";
import {
  columnsIn,
  type FixedSource,
  type MappingSource,
  SourceField,
  type SourceFieldProps,
} from "./source-field.tsx";
import { StandingFields } from "./standing-fields.tsx";
import type { ImportReadResult } from "./use-import.ts";

type SourceFieldOptions = Pick<SourceFieldProps, "fixedSources" | "noneLabel" | "mayJoin" | "isDate">;

const joinable = { mayJoin: true };

interface MappingProps {
  readonly words: ImportWords;
  readonly readResult: ImportReadResult;
  /** The mapping in the settings; empty until something is changed. */
  readonly settingsMapping: string;
  /** Gets the whole mapping as JSON. */
  onChange(mapping: string): void;
}

export function MappingFields({ words, readResult, settingsMapping, onChange }: MappingProps): VNode {
  const { language } = useShell();
  const mappingWords = { en, es }[language];
  // Reading a large file again takes seconds. A choice made meanwhile must not undo the one before.
  const [editedMapping, setEditedMapping] = useState<string>();
  const mapping: MappingFile = JSON.parse(editedMapping === settingsMapping ? settingsMapping : readResult.mapping);
  const updateMapping = (change: MappingFile, claimedSource?: MappingSource): void => {
    const next = withChange(mapping, change, columnsIn(claimedSource));
    const text = JSON.stringify({ ...next, number: next.number ?? [] }, undefined, 2);
    setEditedMapping(text);
    onChange(text);
  };
  const renderSource = (
    id: string,
    label: string,
    source: MappingSource | undefined,
    toPatch: (next: MappingSource | undefined) => MappingFile,
    options?: SourceFieldOptions,
  ): VNode => (
    <SourceField
      key={id}
      id={`column-${id}`}
      words={words}
      label={label}
      source={source}
      columns={readResult.columns}
      {...options}
      onChange={(next) => updateMapping(toPatch(next), next)}
    />
  );
  const renderPart = (name: MappingPart, options?: SourceFieldOptions): VNode => {
    const label = name === "areaUnit" ? words.areaUnit : words.parts[name];
    return renderSource(
      name,
      label,
      mapping[name],
      (next) => withPart(mapping, name, next, readResult.entryKinds[0]),
      options,
    );
  };
  const renderField = (name: string, label: string, options?: SourceFieldOptions): VNode =>
    renderSource(`field-${name}`, label, mapping.fields?.[name], (next) => ({ fields: { [name]: next } }), options);
  const renderDayOrder = (
    id: string,
    source: MappingSource | undefined,
    toPatch: (next: MappingSource) => MappingFile,
  ): VNode | false =>
    typeof source === "object" &&
    "date" in source && (
      <Fragment key={id}>
        <ChoiceField
          id={`order-${id}`}
          label={words.dayOrder.label(columnsIn(source).join(", "))}
          options={Object.entries(words.dayOrder.options)}
          value={source.order ?? ""}
          onChange={(order) => updateMapping(toPatch({ ...source, order: order || undefined }))}
        />
        <DatePatternFields
          id={`date-${id}`}
          words={mappingWords}
          label={`${columnsIn(source).join(", ")}: ${mappingWords.datePattern}`}
          pattern={source.pattern}
          firstYear={source.firstYear}
          onChange={(pattern, firstYear) => {
            if (!hasShortYear(pattern)) updateMapping(toPatch({ ...source, pattern, firstYear: undefined }));
            else if (firstYear !== undefined) updateMapping(toPatch({ ...source, pattern, firstYear }));
          }}
        />
      </Fragment>
    );
  const dayOrders = Object.entries(mapping.fields ?? {}).map(([name, source], index) =>
    renderDayOrder(`field${index}`, source, (next) => ({ fields: { [name]: next } })),
  );
  const rowPrefix = typeof mapping.number === "object" && "row" in mapping.number ? mapping.number.row : undefined;
  const prefix: string = rowPrefix ?? (Array.isArray(mapping.number) ? mapping.number[0]?.text : undefined) ?? "";
  const withNumber = (text: string, source: MappingSource | undefined): MappingFile => {
    if (typeof source === "object" && "row" in source)
      return { number: { row: rowPrefix === undefined ? source.row : text } };
    const columns = columnsIn(source);
    return { number: text === "" || columns.length === 0 ? columns : [{ text }, ...columns] };
  };
  const { endField, confidentialField } = readResult.standing;
  const numberFields = (
    <>
      {renderSource(
        "number",
        words.parts.number,
        mapping.number,
        (next) => withNumber(rowPrefix === undefined ? prefix : "", next),
        {
          ...joinable,
          fixedSources: [[{ row: rowPrefix ?? "OLD-" }, words.byRow]],
        },
      )}
      <CommitOnChangeField
        key={prefix}
        id="row-prefix"
        {...words.rowPrefix}
        value={prefix}
        onChange={(text) => updateMapping(withNumber(text, mapping.number))}
      />
    </>
  );
  const ruleFields = readResult.fields
    .filter((name) => name !== endField && name !== confidentialField)
    .filter((name) => !(readResult.hasHolders && ["name", "address", "outline"].includes(name)))
    .map((name) =>
      renderField(name, formatTerm(words.terms.fields, name), {
        ...joinable,
        isDate: readResult.dateFields.includes(name),
      }),
    );
  // With other columns, nothing of the earlier mapping applies.
  const setPositions = (positions: ColumnPositions | undefined): void =>
    mapping.positions && positions
      ? updateMapping({ positions })
      : onChange(positions ? JSON.stringify({ number: [], positions }) : "");
  const shared = { words, readResult, mapping, onChange: updateMapping };
  const otherColumns = (
    <>
      <StandingFields {...shared} />
      <ColumnTable {...shared} />
      <EmptyFields
        words={mappingWords}
        choices={readResult.placeholders}
        empty={mapping.empty}
        onChange={(empty) => updateMapping({ empty })}
      />
      {readResult.isText && (
        <details open={readResult.columns.length === 1 || mapping.positions !== undefined}>
          <summary>{mappingWords.positions.summary}</summary>
          <PositionsField
            words={mappingWords}
            tableName="import"
            positions={mapping.positions}
            onChange={setPositions}
          />
        </details>
      )}
    </>
  );
  if (!readResult.hasHolders)
    return (
      <>
        <div class="import__fields">
          {numberFields}
          {ruleFields}
          {dayOrders}
        </div>
        {otherColumns}
      </>
    );

  const furtherHolders: FurtherHolder[] = [
    ...columnsIn(mapping.jointHolders).map((holder) => ({ holder })),
    ...(mapping.furtherHolders ?? []),
  ];
  const withFurtherHolder = (index: number, patch: FurtherHolder): MappingFile => {
    const holders = furtherHolders
      .toSpliced(index, 1, { ...furtherHolders[index], ...patch })
      .filter(({ holder }) => holder !== undefined);
    return { jointHolders: undefined, furtherHolders: holders.length > 0 ? holders : undefined };
  };
  const renderChoice = (name: "holderSeparator" | "doubtfulNames"): VNode => {
    const { label, options } = words[name];
    const value = mapping[name] ?? "";
    return (
      <ChoiceField
        id={name}
        label={label}
        options={Object.entries(value in options ? options : { ...options, [value]: `“${value}”` })}
        value={value}
        onChange={(next) => updateMapping({ [name]: next || undefined })}
      />
    );
  };
  const currencyNames = new Intl.DisplayNames([language], { type: "currency" });
  const currencyOptions = currencies().map((text): FixedSource => [{ text }, `${text} · ${currencyNames.of(text)}`]);
  const unitOptions = Object.entries(words.areaUnits).map(([text, label]): FixedSource => [{ text }, label]);
  const entryKindOptions = readResult.entryKinds.map(
    (text): FixedSource => [{ text }, words.inEveryRow(formatTerm(words.terms.entries, text))],
  );
  return (
    <>
      <div class="import__fields">
        {numberFields}
        {renderPart("area", joinable)}
        {mapping.area && renderPart("areaUnit", { fixedSources: unitOptions })}
        {renderField("address", words.parts.address, joinable)}
        {renderField("outline", words.parts.outline)}
        {ruleFields}
        {dayOrders}
      </div>
      <h3>{words.holders}</h3>
      <div class="import__fields">
        {renderPart("holder", joinable)}
        {renderPart("share", joinable)}
        {renderChoice("holderSeparator")}
        {renderChoice("doubtfulNames")}
      </div>
      {[...furtherHolders, {}].map(({ holder, share }: FurtherHolder, index) => (
        <div key={index} class="import__fields">
          {renderSource(
            `holder${index + 2}`,
            words.nthHolder(index + 2),
            holder,
            (next) => withFurtherHolder(index, { holder: next }),
            joinable,
          )}
          {holder &&
            renderSource(
              `share${index + 2}`,
              words.nthShare(index + 2),
              share,
              (next) => withFurtherHolder(index, { share: next }),
              {
                ...joinable,
                noneLabel: words.jointWithFirst,
              },
            )}
        </div>
      ))}
      <h3>{words.entries}</h3>
      <div class="import__fields">
        {renderPart("entryHolder", joinable)}
        {renderPart("entry", { fixedSources: entryKindOptions })}
        {renderPart("amount")}
        {mapping.amount &&
          renderPart("currency", {
            fixedSources: [[askUserSource, words.currencyFromAmounts], ...currencyOptions],
            noneLabel: words.noCurrency,
          })}
        {mapping.entry && renderPart("until")}
        {mapping.entry && renderPart("text", joinable)}
        {renderDayOrder("until", mapping.until, (until) => ({ until }))}
      </div>
      {otherColumns}
    </>
  );
}

/** The change that maps a part, with the parts that depend on it. */
function withPart(
  { entry, currency, amount }: MappingFile,
  name: MappingPart,
  source: MappingSource | undefined,
  defaultEntry = "",
): MappingFile {
  // Another area column has another unit. The user is asked for it, unless the heading or the outlines show it.
  if (name === "area") return { area: source, areaUnit: source && askUserSource };
  // Without a currency, whole amounts would be read as cents.
  if (name === "amount") return { amount: source, currency: amount ? currency : (currency ?? askUserSource) };
  if (name === "entryHolder" && source) return { entryHolder: source, entry: entry ?? { text: defaultEntry } };
  return { [name]: source };
}

/** Reports its text when it is complete, since each change reads the files again. */
function CommitOnChangeField({
  onChange,
  ...field
}: Omit<TextFieldProps, "onInput"> & { onChange(text: string): void }): VNode {
  const [text, setText] = useState(field.value);
  return (
    <div onChange={() => onChange(text)}>
      <TextField {...field} value={text} onInput={setText} />
    </div>
  );
}
