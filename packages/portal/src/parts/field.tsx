/** A form field: label, input, hint and error. Its style is `style/_field.scss`. */
import type { VNode } from "preact";

export interface TextFieldProps {
  /** Unique in the page; also the field's name. */
  readonly id: string;
  readonly label: string;
  readonly hint?: string;
  readonly error?: string | undefined;
  readonly value: string;
  /** Asks for a day, and gives it like 2026-11-02. */
  readonly isDay?: boolean;
  /** Asks for a day and a time, and gives them like 2026-11-02T16:00. */
  readonly isTime?: boolean;
  /** Gives it several lines, and room for a page of text. */
  readonly isLong?: boolean;
  onInput(value: string): void;
}

export interface ChoiceFieldProps {
  /** Unique in the page. */
  readonly id: string;
  readonly label: string;
  readonly options: readonly (readonly [value: string, label: string])[];
  readonly hint?: string | undefined;
  readonly error?: string | undefined;
  readonly value: string;
  onChange(value: string): void;
}

/** A choice from a few values. */
export function ChoiceField({ id, label, options, hint, error, value, onChange }: ChoiceFieldProps): VNode {
  return (
    <div class="field">
      <label class="field__label" for={id}>
        {label}
      </label>
      <select
        class="usa-select"
        id={id}
        value={value}
        aria-describedby={`${id}-hint ${id}-error`}
        aria-invalid={error !== undefined ? "true" : undefined}
        onChange={(event) => onChange(event.currentTarget.value)}
      >
        {options.map(([option, text]) => (
          <option key={option} value={option}>
            {text}
          </option>
        ))}
      </select>
      <Notes id={id} hint={hint} error={error} />
    </div>
  );
}

/** One line of text of at most 512 characters, unless it is long. */
export function TextField({ id, label, hint, error, value, isDay, isTime, isLong, onInput }: TextFieldProps): VNode {
  const Input = (isLong ? "textarea" : "input") as "input";
  return (
    <div class="field">
      <label class="field__label" for={id}>
        {label}
      </label>
      <Input
        class={isLong ? "usa-textarea" : "usa-input"}
        {...(isDay && { type: "date" as "text" })}
        {...(isTime && { type: "datetime-local" as "text" })}
        id={id}
        name={id}
        value={value}
        maxLength={isLong ? 4096 : 512}
        autocomplete="off"
        spellcheck={false}
        aria-describedby={`${id}-hint ${id}-error`}
        aria-invalid={error !== undefined ? "true" : undefined}
        onInput={(event) => onInput(event.currentTarget.value)}
      />
      <Notes id={id} hint={hint} error={error} />
    </div>
  );
}

function Notes({ id, hint, error }: Pick<ChoiceFieldProps, "id" | "hint" | "error">): VNode {
  return (
    <>
      <p class="field__hint" id={`${id}-hint`}>
        {hint}
      </p>
      <p class="field__error" id={`${id}-error`} role="alert">
        {error}
      </p>
    </>
  );
}
