/** A mapping as form controls: which column has what. */

import { currencies } from "@attestry/core/register";
import { fieldNameOf } from "@attestry/intake";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { ChoiceField, TextField, type TextFieldProps } from "../../../parts/field.tsx";
import { Tick } from "../../../parts/tick.tsx";
import { useShell } from "../../../shell.ts";
import type { ImportWords } from "../context.ts";
import { say } from "../terms.ts";
import { columnsIn, type Fixed, type Source, SourceField, type SourceFieldProps } from "./source-field.tsx";
import type { Read } from "./use-import.ts";

type Part = Exclude<keyof ImportWords["parts"], "address" | "outline"> | "areaUnit";
type Further = { readonly holder?: Source | undefined; readonly share?: Source | undefined };

type MappingFile = { readonly [part in Part | "jointHolders"]?: Source | undefined } & {
  readonly furtherHolders?: readonly Further[] | undefined;
  readonly holderSeparator?: string | undefined;
  readonly doubtfulNames?: string | undefined;
  readonly inForce?: readonly string[] | undefined;
  readonly fields?: Readonly<Record<string, Source | undefined>>;
};

type Looks = Pick<SourceFieldProps, "fixed" | "none" | "mayJoin" | "isDate">;

const asked = { text: "?" };
const joined = { mayJoin: true };

/** Whether a field only keeps a column, and means nothing to the register. */
const isOwnField = ({ fields }: Read, name: string): boolean => ![...fields, "address", "outline"].includes(name);

interface MappingProps {
  readonly words: ImportWords;
  readonly read: Read;
  /** The mapping in the settings; empty until something is changed. */
  readonly given: string;
  /** Gets the whole mapping as JSON. */
  onChange(mapping: string): void;
}

export function MappingFields({ words, read, given, onChange }: MappingProps): VNode {
  const { language } = useShell();
  // Reading a large file again takes seconds. A choice made meanwhile must not undo the one before.
  const [edited, setEdited] = useState<string>();
  const mapping: MappingFile = JSON.parse(edited === given ? given : read.mapping);
  // A column that gets a meaning is no longer imported as an extra field under its own name.
  const change = ({ fields, ...parts }: MappingFile, taken?: Source): void => {
    const kept = Object.entries(mapping.fields ?? {}).filter(
      ([name, source]) => !isOwnField(read, name) || !columnsIn(source).some((one) => columnsIn(taken).includes(one)),
    );
    const next = { ...mapping, ...parts, fields: { ...Object.fromEntries(kept), ...fields } };
    const text = JSON.stringify({ ...next, number: next.number ?? [] }, undefined, 2);
    setEdited(text);
    onChange(text);
  };
  const control = (
    id: string,
    label: string,
    source: Source | undefined,
    changed: (next: Source | undefined) => MappingFile,
    looks?: Looks,
  ): VNode => (
    <SourceField
      key={id}
      id={`column-${id}`}
      {...{ words, label, source, columns: read.columns, ...looks }}
      onChange={(next) => change(changed(next), next)}
    />
  );
  const part = (name: Part, looks?: Looks): VNode => {
    const label = name === "areaUnit" ? words.areaUnit : words.parts[name];
    return control(name, label, mapping[name], (next) => withPart(mapping, name, next, read.entries[0]), looks);
  };
  const field = (name: string, label: string, looks?: Looks): VNode =>
    control(`field-${name}`, label, mapping.fields?.[name], (next) => ({ fields: { [name]: next } }), looks);
  const dayOrder = (id: string, source: Source | undefined, changed: (next: Source) => MappingFile): VNode | false =>
    typeof source === "object" &&
    "date" in source && (
      <ChoiceField
        key={id}
        id={`order-${id}`}
        label={words.dayOrder.label(columnsIn(source).join(", "))}
        options={Object.entries(words.dayOrder.options)}
        value={source.order ?? ""}
        onChange={(order) => change(changed({ ...source, order: order || undefined }))}
      />
    );
  const dayOrders = Object.entries(mapping.fields ?? {}).map(([name, source], at) =>
    dayOrder(`field${at}`, source, (next) => ({ fields: { [name]: next } })),
  );
  const byRow = typeof mapping.number === "object" && "row" in mapping.number ? mapping.number.row : undefined;
  const prefix: string = byRow ?? (Array.isArray(mapping.number) ? mapping.number[0]?.text : undefined) ?? "";
  const numbered = (text: string, source: Source | undefined): MappingFile => {
    if (typeof source === "object" && "row" in source)
      return { number: { row: byRow === undefined ? source.row : text } };
    const columns = columnsIn(source);
    return { number: text === "" || columns.length === 0 ? columns : [{ text }, ...columns] };
  };
  const inForce = mapping.inForce?.join(", ") ?? "";
  const withInForce = (text: string): MappingFile => ({
    inForce: text.trim() === "" ? undefined : text.split(",").map((one) => one.trim()),
  });
  const number = (
    <>
      {control(
        "number",
        words.parts.number,
        mapping.number,
        (next) => numbered(byRow === undefined ? prefix : "", next),
        {
          ...joined,
          fixed: [[{ row: byRow ?? "OLD-" }, words.byRow]],
        },
      )}
      <LateField
        key={prefix}
        id="row-prefix"
        {...words.rowPrefix}
        value={prefix}
        onChange={(text) => change(numbered(text, mapping.number))}
      />
      {part("state")}
      {mapping.state && (
        <LateField
          key={inForce}
          id="in-force"
          {...words.inForce}
          value={inForce}
          onChange={(text) => change(withInForce(text))}
        />
      )}
    </>
  );
  const ruled = read.fields
    .filter((name) => !(read.hasHolders && ["name", "address", "outline"].includes(name)))
    .map((name) => field(name, say(words.terms.fields, name), { ...joined, isDate: read.dates.includes(name) }));
  const others = <OtherColumns words={words} read={read} mapping={mapping} onChange={(fields) => change({ fields })} />;
  if (!read.hasHolders)
    return (
      <>
        <div class="import__fields">
          {number}
          {ruled}
          {dayOrders}
        </div>
        {others}
      </>
    );

  const further: Further[] = [
    ...columnsIn(mapping.jointHolders).map((holder) => ({ holder })),
    ...(mapping.furtherHolders ?? []),
  ];
  const withFurther = (at: number, changed: Further): MappingFile => {
    const all = further.toSpliced(at, 1, { ...further[at], ...changed }).filter(({ holder }) => holder !== undefined);
    return { jointHolders: undefined, furtherHolders: all.length > 0 ? all : undefined };
  };
  const choice = (name: "holderSeparator" | "doubtfulNames"): VNode => {
    const { label, options } = words[name];
    const value = mapping[name] ?? "";
    return (
      <ChoiceField
        id={name}
        label={label}
        options={Object.entries(value in options ? options : { ...options, [value]: `“${value}”` })}
        value={value}
        onChange={(next) => change({ [name]: next || undefined })}
      />
    );
  };
  const names = new Intl.DisplayNames([language], { type: "currency" });
  const money = currencies().map((text): Fixed => [{ text }, `${text} · ${names.of(text)}`]);
  const units = Object.entries(words.areaUnits).map(([text, label]): Fixed => [{ text }, label]);
  const kinds = read.entries.map((text): Fixed => [{ text }, words.inEveryRow(say(words.terms.entries, text))]);
  return (
    <>
      <div class="import__fields">
        {number}
        {part("parcel", joined)}
        {part("area", joined)}
        {mapping.area && part("areaUnit", { fixed: units })}
        {field("address", words.parts.address, joined)}
        {field("outline", words.parts.outline)}
        {ruled}
        {dayOrders}
      </div>
      <h3>{words.holders}</h3>
      <div class="import__fields">
        {part("holder", joined)}
        {part("share", joined)}
        {choice("holderSeparator")}
        {choice("doubtfulNames")}
      </div>
      {[...further, {}].map(({ holder, share }: Further, at) => (
        <div key={at} class="import__fields">
          {control(
            `holder${at + 2}`,
            words.nthHolder(at + 2),
            holder,
            (next) => withFurther(at, { holder: next }),
            joined,
          )}
          {holder &&
            control(`share${at + 2}`, words.nthShare(at + 2), share, (next) => withFurther(at, { share: next }), {
              ...joined,
              none: words.withFirst,
            })}
        </div>
      ))}
      <h3>{words.entries}</h3>
      <div class="import__fields">
        {part("entryHolder", joined)}
        {part("entry", { fixed: kinds })}
        {part("amount")}
        {mapping.amount && part("currency", { fixed: [[asked, words.ownCurrency], ...money], none: words.noCurrency })}
        {mapping.entry && part("until")}
        {mapping.entry && part("text", joined)}
        {dayOrder("until", mapping.until, (until) => ({ until }))}
      </div>
      {others}
    </>
  );
}

/** The change that maps a part, with the parts that depend on it. */
function withPart(
  { entry, currency, amount }: MappingFile,
  name: Part,
  source: Source | undefined,
  usualEntry = "",
): MappingFile {
  if (name === "state") return { state: source, inForce: undefined };
  // Another area column has another unit. The user is asked for it, unless the heading or the outlines show it.
  if (name === "area") return { area: source, areaUnit: source && asked };
  // Without a currency, whole amounts would be read as cents.
  if (name === "amount") return { amount: source, currency: amount ? currency : (currency ?? asked) };
  if (name === "entryHolder" && source) return { entryHolder: source, entry: entry ?? { text: usualEntry } };
  return { [name]: source };
}

interface OtherColumnsProps extends Pick<MappingProps, "words" | "read"> {
  readonly mapping: MappingFile;
  onChange(fields: NonNullable<MappingFile["fields"]>): void;
}

/** The columns without a meaning in the register: each is kept as a field of its own, or left out. */
function OtherColumns({ words, read, mapping: { fields = {}, ...parts }, onChange }: OtherColumnsProps): VNode | null {
  const isOwn = (name: string): boolean => isOwnField(read, name);
  const meant = [
    ...[parts.jointHolders, ...Object.keys(words.parts).map((name) => parts[name as Part]), parts.areaUnit],
    ...(parts.furtherHolders ?? []).flatMap(({ holder, share }) => [holder, share]),
    ...Object.entries(fields).flatMap(([name, source]) => (isOwn(name) ? [] : [source])),
  ].flatMap(columnsIn);
  const columns = [...new Set(read.columns)].filter((column) => column !== "" && !meant.includes(column));
  if (columns.length === 0) return null;
  return (
    <fieldset class="choices">
      <legend>{words.otherColumns}</legend>
      {columns.map((column) => {
        const kept = Object.keys(fields).find((name) => columnsIn(fields[name]).includes(column));
        const name = kept ?? fieldNameOf(column, (one) => one in fields || !isOwn(one));
        return (
          <Tick
            key={column}
            label={words.keep(column)}
            isOn={kept !== undefined}
            onChange={(isOn) => onChange({ [name]: isOn ? column : undefined })}
          />
        );
      })}
    </fieldset>
  );
}

/** Reports its text when it is complete, since each change reads the files again. */
function LateField({ onChange, ...field }: Omit<TextFieldProps, "onInput"> & { onChange(text: string): void }): VNode {
  const [text, setText] = useState(field.value);
  return (
    <div onChange={() => onChange(text)}>
      <TextField {...field} value={text} onInput={setText} />
    </div>
  );
}
