/** The import settings: how the files are read, and what each column means. */
import type { VNode } from "preact";
import { ChoiceField, TextField } from "../../../parts/field.tsx";
import type { ImportWords } from "../context.ts";
import type { Read } from "./use-import.ts";
import type { Choices, Settings } from "./worker.ts";

interface SettingsProps {
  readonly words: ImportWords;
  /** Undefined until the files could be read. */
  readonly read: Read | undefined;
  readonly choices: Choices;
  readonly settings: Settings;
  readonly isJoined: boolean;
  /** Shows the settings that are rarely needed. */
  readonly isOpen: boolean;
  onInput(settings: Settings): void;
  onCheck(settings: Settings): void;
}

type Sources = Readonly<Record<string, unknown>>;
type MappingFile = Sources & { readonly fields?: Sources };

const members = ["number", "holder", "share", "parcel", "area"] as const;
const fields = ["address", "outline"] as const;
const askedUnit = { text: "?" };

export function SettingsForm({
  words,
  read,
  choices,
  settings,
  isJoined,
  isOpen,
  onInput,
  onCheck,
}: SettingsProps): VNode {
  const text = (name: Exclude<keyof ImportWords["settings"], keyof Choices>): VNode => (
    <TextField
      key={name}
      id={name}
      {...words.settings[name]}
      value={settings[name]}
      onInput={(value) => onInput({ ...settings, [name]: value })}
    />
  );
  // Another sheet or layer has other columns, so what was said about the last one's is dropped.
  const choice = (name: keyof Choices, found = ""): VNode | undefined =>
    choices[name] && (
      <ChoiceField
        id={name}
        label={words.settings[name].label}
        options={[["", words.notChosen], ...choices[name].map((one) => [one, one] as const)]}
        value={settings[name] || found}
        onChange={(next) => onCheck({ ...settings, [name]: next, headerRows: "", mapping: "" })}
      />
    );
  const submit = (event: Event): void => {
    event.preventDefault();
    onCheck(settings);
  };
  const mapping: MappingFile = JSON.parse(read?.mapping ?? "{}");
  const column = (name: keyof ImportWords["parts"], source: unknown): VNode => {
    const value = typeof source === "string" ? source : source === undefined ? "" : JSON.stringify(source);
    const known = [...new Set([...(read?.columns ?? []), value])].filter((one) => one !== "");
    return (
      <ChoiceField
        key={name}
        id={`column-${name}`}
        label={words.parts[name]}
        options={[["", words.noColumn], ...known.map((one) => [one, one] as const)]}
        value={value}
        onChange={(next) => onCheck({ ...settings, mapping: JSON.stringify(remap(mapping, name, next), undefined, 2) })}
      />
    );
  };
  const unit = (mapping["areaUnit"] as { readonly text?: string } | undefined)?.text;
  const setUnit = (next: string): void =>
    onCheck({ ...settings, mapping: JSON.stringify({ ...mapping, areaUnit: { text: next } }, undefined, 2) });
  return (
    <form onSubmit={submit}>
      {choice("sheet", read?.sheet)}
      {choice("layer")}
      {isJoined && text("on")}
      {read && (
        <>
          <h2>{words.columns}</h2>
          {read.header && <p>{words.header(read.header)}</p>}
          <div class="import__fields">
            {members.slice(0, read.hasHolders ? undefined : 1).map((name) => column(name, mapping[name]))}
            {unit !== undefined && (
              <ChoiceField
                id="area-unit"
                label={words.areaUnit}
                options={Object.entries(words.areaUnits)}
                value={unit}
                onChange={setUnit}
              />
            )}
            {read.hasHolders && fields.map((name) => column(name, mapping.fields?.[name]))}
          </div>
        </>
      )}
      <details open={isOpen}>
        <summary>{words.more}</summary>
        <div class="import__fields">{(["headerRows", "crs", "encoding", "decimal"] as const).map(text)}</div>
        <label class="field__label" for="mapping">
          {words.mapping}
        </label>
        <textarea
          class="usa-textarea"
          id="mapping"
          spellcheck={false}
          value={settings.mapping || (read?.mapping ?? "")}
          onInput={(event) => onInput({ ...settings, mapping: event.currentTarget.value })}
        />
      </details>
      <button type="submit" class="usa-button usa-button--outline">
        {words.check}
      </button>
    </form>
  );
}

/** Maps `name` to a column. That column is then no longer imported as an extra field under its own name. */
function remap({ fields: kept = {}, ...parts }: MappingFile, name: string, column: string): MappingFile {
  const others = Object.fromEntries(Object.entries(kept).filter(([field]) => field !== column));
  // When another area column is chosen, its unit is reset. The user is asked for it, unless the column's heading or the
  // outlines show it.
  const chosen = { [name]: column || undefined, ...(name === "area" && { areaUnit: column ? askedUnit : undefined }) };
  return fields.some((field) => field === name)
    ? { ...parts, fields: { ...others, ...chosen } }
    : { ...parts, ...chosen, fields: others };
}
