/** A question whose form is not sent until one of its answers is chosen. */
import type { ComponentChildren, VNode } from "preact";
import { useId } from "preact/hooks";

export interface RequiredChoiceProps<Value> {
  readonly question: ComponentChildren;
  readonly answers: readonly (readonly [value: Value, label: string])[];
  readonly value: Value | undefined;
  onChange(value: Value): void;
}

export function RequiredChoice<Value>({ question, answers, value, onChange }: RequiredChoiceProps<Value>): VNode {
  const name = useId();
  return (
    <fieldset class="choices">
      <legend>{question}</legend>
      {answers.map(([answer, label]) => (
        <label key={label}>
          <input type="radio" name={name} required checked={value === answer} onChange={() => onChange(answer)} />{" "}
          {label}
        </label>
      ))}
    </fieldset>
  );
}
