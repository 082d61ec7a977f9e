/** Form parts for a record's particulars and the order of its charges. */

import { recordStateOf } from "@attestry/core/client";
import { removedValue, sealsOriginal, servedOnField, serviceKind } from "@attestry/core/internal/register";
import { charges, findFieldProblem } from "@attestry/core/register";
import type { VNode } from "preact";
import { timeZone } from "../../../office.ts";
import { Button } from "../../../parts/button.tsx";
import { Checkbox } from "../../../parts/checkbox.tsx";
import { ChoiceField, TextField, type TextFieldProps } from "../../../parts/field.tsx";
import { Icon } from "../../../parts/icons.tsx";
import { EntryLine } from "../record-state.tsx";
import { formatTerm, localizeText } from "../terms.ts";
import type { FormPartProps, PartWithPeopleProps } from "./part-props.ts";
import { privacyLevelOf } from "./privacy-level.ts";

const removableFields: readonly string[] = ["mother", "father", "parent"];

/** If the step also covers shares and entries, the particulars are collapsed. */
export function ParticularsPart(props: FormPartProps): VNode {
  const { words, form, rules } = props;
  const { apply } = words;
  const [privacyLevel, secondLevel] = new Set(form.settableFields.map((field) => privacyLevelOf(rules, field)));
  const hasSamePrivacy = privacyLevel !== undefined && secondLevel === undefined && form.settableFields.length > 1;
  const fields = (
    <>
      {hasSamePrivacy && <p>{apply.privacyOfAll[privacyLevel]}</p>}
      {form.settableFields.map((field) => (
        <ParticularField
          key={field}
          {...props}
          field={field}
          privacyNote={hasSamePrivacy ? "" : apply.privacy[privacyLevelOf(rules, field)]}
        />
      ))}
    </>
  );
  const hasOnlyParticulars = form.givers.length + form.addableKinds.length + form.endableIds.length === 0;
  if (hasOnlyParticulars || form.opensRecord || !form.hasShares)
    return (
      <section aria-labelledby="particulars">
        <h2 id="particulars">{apply.particulars}</h2>
        {fields}
      </section>
    );
  return (
    <details class="panel">
      <summary>
        <h3>{apply.optionalParticulars}</h3>
        <Icon name="chevron" />
      </summary>
      <div class="panel__body">{fields}</div>
    </details>
  );
}

function ParticularField({
  words,
  form,
  rules,
  record,
  draft,
  errors,
  updateDraft,
  field,
  privacyNote,
}: FormPartProps & { readonly field: string; readonly privacyNote: string }): VNode {
  const { apply, terms } = words;
  const rule = rules.fields[field];
  const value = draft.fieldValues[field] ?? "";
  const existingField = record?.fields.find(({ name }) => name === field);
  const problem =
    value.trim() === "" ? "empty" : rule && findFieldProblem(rule, value.trim(), Date.now() / 1000, timeZone);
  const error = problem && errors.has(`field ${field}`) ? apply.fieldErrors[problem] : undefined;
  const setValue = (input: string): void => updateDraft({ fieldValues: { ...draft.fieldValues, [field]: input } });
  const isRequired = existingField === undefined && rule !== undefined && rule.required.length > 0;
  const term = terms.profile?.fields[field];
  const valueNote =
    existingField?.value === undefined ? isRequired && apply.requiredNote : apply.currentValue(existingField.value);
  const hint = [localizeText(term?.hint), privacyNote, valueNote].filter(Boolean).join(" ");
  const isRemoved = value === removedValue;
  const hasValue = existingField !== undefined && existingField.value !== removedValue;
  const isLastDay = rules.kind === "court" && field === rules.expires;
  const isServiceDay =
    rules.kind === "court" && field === servedOnField && !form.rule.change.includes(`add ${serviceKind}`);
  const isOptional = rule?.type !== "choice" && (isLastDay || isServiceDay || removableFields.includes(field));
  // A step that seals the original removes whatever is left empty.
  const isRemovable = hasValue && isOptional && !rule?.required.length && !sealsOriginal(form.rule);
  return (
    <>
      <FieldInput
        words={words}
        rules={rules}
        field={field}
        value={value}
        hint={hint}
        error={error}
        onInput={setValue}
      />
      {isRemovable && (
        <Checkbox isChecked={isRemoved} onChange={(isOn) => setValue(isOn ? removedValue : "")}>
          {isLastDay ? apply.makePermanent : apply.removeValue(formatTerm(terms.fields, field))}
        </Checkbox>
      )}
    </>
  );
}

interface FieldInputProps extends Pick<TextFieldProps, "value" | "hint" | "error" | "onInput"> {
  readonly words: Pick<FormPartProps["words"], "apply" | "terms">;
  readonly rules: FormPartProps["rules"];
  readonly field: string;
}

/** The input for one field, chosen by the field's type in the rule file. */
export function FieldInput({
  words: { apply, terms },
  rules,
  field,
  value,
  onInput,
  ...texts
}: FieldInputProps): VNode {
  const rule = rules.fields[field];
  const term = terms.profile?.fields[field];
  const commonProps = { ...texts, id: `set-${field}`, label: formatTerm(terms.fields, field), value };

  if (rule?.type === "choice") {
    const options = rule.of.map(
      (choice) => [choice, localizeText(term?.choices[choice]) ?? formatTerm({}, choice)] as const,
    );
    return <ChoiceField {...commonProps} options={[["", apply.choosePlaceholder], ...options]} onChange={onInput} />;
  }

  const isDay = rule === undefined ? field.startsWith("date") : rule.type === "date";
  return (
    <TextField
      {...commonProps}
      value={isDay && value === removedValue ? "" : value}
      isDate={isDay}
      isMultiline={term?.long === true}
      onInput={onInput}
    />
  );
}

/** Other records that the step names. */
export function LinksPart({ words, form, draft, errors, updateDraft }: FormPartProps): VNode | null {
  if (form.linkKind === undefined) return null;
  const { label, hint } = words.apply.links[form.linkKind];
  return (
    <TextField
      id="links"
      label={label}
      hint={hint}
      error={errors.has("links") ? words.apply.links.invalid : undefined}
      value={draft.links}
      onInput={(links) => updateDraft({ links })}
    />
  );
}

export function RanksPart({ words, record, draft, updateDraft, people }: PartWithPeopleProps): VNode | null {
  const { apply, terms } = words;
  if (record === undefined) return null;
  const rankedCharges = charges(recordStateOf(record));
  const order = draft.rankedChargeIds.length > 0 ? draft.rankedChargeIds : rankedCharges.map(({ id }) => id);
  const moveUp = (position: number): void => {
    const id = order[position] as string;
    updateDraft({ rankedChargeIds: order.toSpliced(position, 1).toSpliced(position - 1, 0, id) });
  };
  return (
    <section aria-labelledby="ranks">
      <h2 id="ranks">{apply.ranks}</h2>
      <ol class="ranks">
        {order.map((id, index) => {
          const entry = rankedCharges.find((charge) => charge.id === id);
          return (
            <li key={id}>
              {entry && <EntryLine terms={terms} people={people} entry={entry} />}
              {index > 0 && (
                <Button variant="unstyled" onClick={() => moveUp(index)}>
                  {apply.moveUp} <span class="usa-sr-only">{id}</span>
                </Button>
              )}
            </li>
          );
        })}
      </ol>
    </section>
  );
}
