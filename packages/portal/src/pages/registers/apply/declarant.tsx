/** Whoever applies for a record of their own, such as a parent or a café, is asked only for their own name. */
import type { RegisterParty, Rules } from "@attestry/core/register";
import type { VNode } from "preact";
import { TextField } from "../../../parts/field.tsx";
import type { FormPartProps } from "./part-props.ts";
import type { StepForm } from "./step-forms.ts";

/** The kind of entry by which the applicant of a new record later takes steps on it, or gets its certificate. */
export function findOwnEntryKind(
  { addableKinds, rule }: StepForm,
  { steps, entries, certificates }: Rules,
): string | undefined {
  const needs = Object.values(steps).flatMap((step) => step.needs.flat());
  const isForParties = Object.values(certificates).some((certificate) => certificate.for === "parties");
  const isPlain = (kind: string): boolean => entries[kind]?.burdens === false && entries[kind].stops.length === 0;
  return addableKinds.find(
    (kind) => rule.from.includes("none") && isPlain(kind) && (isForParties || needs.includes(kind)),
  );
}

/** Officials get the whole form, since they apply for others. */
export function isDeclarant(form: StepForm, rules: Rules, ownParty: RegisterParty | undefined): boolean {
  const isOfficial = Object.values(rules.officials).some((holders) => holders.includes(ownParty ?? ""));
  return (
    form.isForParties &&
    !isOfficial &&
    (form.hasHolders ? !form.hasShares : findOwnEntryKind(form, rules) !== undefined)
  );
}

export function DeclarantPart({
  words: { declarant, apply },
  form,
  rules,
  draft,
  errors,
  updateDraft,
}: FormPartProps): VNode {
  const hasCertificates = Object.values(rules.certificates).some((certificate) => certificate.for !== "staff");
  return (
    <section aria-labelledby="declarant">
      <h2 id="declarant">{declarant.heading}</h2>
      <TextField
        id="whose-name"
        autocomplete="name"
        label={declarant.name}
        hint={hasCertificates && !form.hasHolders ? `${apply.nameHint} ${declarant.hint}` : apply.nameHint}
        error={errors.has("holders") ? apply.fieldErrors.empty : undefined}
        value={draft.entryHolder.name}
        onInput={(name) => updateDraft({ entryHolder: { code: "", name } })}
      />
    </section>
  );
}
