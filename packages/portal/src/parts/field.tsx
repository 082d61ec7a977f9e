/** A form field: label, input, hint and error. Its style is `style/_field.scss`. */
import type { VNode } from "preact";

export interface FieldProps {
  /** Unique in the page. */
  readonly id: string;
  readonly label: string;
  readonly hint?: string | undefined;
  readonly error?: string | undefined;
}

export interface TextFieldProps extends FieldProps {
  readonly value: string;
  /** Asks for a day, and gives it like 2026-11-02. */
  readonly isDate?: boolean;
  /** Asks for a day and a time, and gives them like 2026-11-02T16:00. */
  readonly isDateTime?: boolean;
  /** Gives it several lines, and room for a page of text. */
  readonly isMultiline?: boolean;
  /** If it asks for something of the user's own, which the browser may then fill in (WCAG 2.1, 1.3.5). */
  readonly autocomplete?: "name" | "email" | "one-time-code";
  onInput(value: string): void;
}

export interface ChoiceFieldProps extends FieldProps {
  readonly options: readonly (readonly [value: string, label: string])[];
  readonly value: string;
  onChange(value: string): void;
}

/** The attributes that tie a control to its label, hint and error. */
type ControlProps = Readonly<Record<"id" | "aria-describedby", string>> & {
  readonly "aria-invalid": "true" | undefined;
};

/** A field around any control. */
export function Field({
  id,
  label,
  hint,
  error,
  children,
}: FieldProps & { children(controlProps: ControlProps): VNode }): VNode {
  return (
    <div class="field">
      <label class="field__label" for={id}>
        {label}
      </label>
      {children({
        id,
        "aria-describedby": `${id}-hint ${id}-error`,
        "aria-invalid": error === undefined ? undefined : "true",
      })}
      <p class="field__hint" id={`${id}-hint`}>
        {hint}
      </p>
      <p class="field__error" id={`${id}-error`} role="alert">
        {error}
      </p>
    </div>
  );
}

/** A choice from a few values. */
export function ChoiceField({ options, value, onChange, ...field }: ChoiceFieldProps): VNode {
  return (
    <Field {...field}>
      {(controlProps) => (
        <select
          {...controlProps}
          class="usa-select"
          value={value}
          onChange={(event) => onChange(event.currentTarget.value)}
        >
          {options.map(([option, text]) => (
            <option key={option} value={option}>
              {text}
            </option>
          ))}
        </select>
      )}
    </Field>
  );
}

/** One line of text of at most 512 characters, unless it is long. Its id is also its name. */
export function TextField({
  value,
  isDate,
  isDateTime,
  isMultiline,
  autocomplete,
  onInput,
  ...field
}: TextFieldProps): VNode {
  const Input = (isMultiline ? "textarea" : "input") as "input";
  return (
    <Field {...field}>
      {(controlProps) => (
        <Input
          {...controlProps}
          class={isMultiline ? "usa-textarea" : "usa-input"}
          {...(isDate && { type: "date" as "text" })}
          {...(isDateTime && { type: "datetime-local" as "text" })}
          name={field.id}
          value={value}
          maxLength={isMultiline ? 4096 : 512}
          autocomplete={autocomplete ?? "off"}
          spellcheck={false}
          onInput={(event) => onInput(event.currentTarget.value)}
        />
      )}
    </Field>
  );
}
