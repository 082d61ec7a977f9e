/** A parent who declares a birth becomes entitled to its certificates, and is asked only for their own name. */
import type { Party, Rules } from "@attestry/core/register";
import type { VNode } from "preact";
import { TextField } from "../../../parts/field.tsx";
import type { StepForm } from "./options.ts";
import type { PartProps } from "./part.ts";

/** Officials get the whole form, since they declare for others. */
export function isDeclarant({ isForParties, adds }: StepForm, { officials }: Rules, own: Party | undefined): boolean {
  return (
    isForParties &&
    adds.includes("entitled") &&
    !Object.values(officials)
      .flat()
      .includes(own ?? "")
  );
}

export function DeclarantPart({ words: { declarant }, draft, change }: PartProps): VNode {
  return (
    <section aria-labelledby="declarant">
      <h2 id="declarant">{declarant.heading}</h2>
      <TextField
        id="whose-name"
        label={declarant.name}
        hint={declarant.hint}
        value={draft.whose.name}
        onInput={(name) => change({ whose: { code: "", name } })}
      />
    </section>
  );
}

const usualOrder = ["name", "date-of-birth", "place-of-birth", "sex", "mother", "father", "parent"];

/** The form as a parent gets it: the child first, and without the office's marginal note. */
export function declaredBy(form: StepForm): StepForm {
  const others = form.sets.filter((field) => field !== "note" && !usualOrder.includes(field));
  return { ...form, sets: [...usualOrder.filter((field) => form.sets.includes(field)), ...others] };
}
