/** The inputs for an entry's right values. They begin with the present ones. */

import type { Rules } from "@attestry/core/register";
import type { VNode } from "preact";
import { Button } from "../../../parts/button.tsx";
import { Checkbox } from "../../../parts/checkbox.tsx";
import { TextField } from "../../../parts/field.tsx";
import { ParcelFields } from "../apply/parcel-fields.tsx";
import { FieldInput } from "../apply/particulars.tsx";
import type { CorrectionWords } from "../display-context.ts";
import { formatTerm } from "../terms.ts";
import type { CorrectionDraft, EntryDraft, HolderDraft } from "./correction-draft.ts";

interface RightValuesProps {
  readonly words: CorrectionWords;
  readonly rules: Rules;
  readonly initial: CorrectionDraft;
  readonly draft: CorrectionDraft;
  readonly invalidIds: ReadonlySet<string>;
  onChange(draft: CorrectionDraft): void;
}

export function RightValues({ words, rules, initial, draft, invalidIds, onChange }: RightValuesProps): VNode {
  const { fields, holders, parcels, entries } = draft;
  const addHolder = (): void =>
    onChange({
      ...draft,
      holders: [...holders, { name: "", share: "", isJoint: false, joint: holders[0]?.joint ?? 1 }],
    });
  return (
    <>
      {holders.map((holder, index) => (
        <HolderFields
          key={index}
          words={words}
          index={index}
          holder={holder}
          invalidIds={invalidIds}
          onChange={(patch) => onChange({ ...draft, holders: holders.with(index, { ...holder, ...patch }) })}
        />
      ))}
      {holders.length > 0 && (
        <p>
          <Button label={words.apply.addHolder} onClick={addHolder} />
        </p>
      )}
      {parcels.length > 0 && (
        <ParcelFields
          words={words}
          id="right"
          heading=""
          parcels={parcels}
          presentCount={initial.parcels.length}
          showsErrors={invalidIds.has("parcels")}
          onChange={(patch) => onChange({ ...draft, ...patch })}
        />
      )}
      {entries.map((entry, index) => (
        <EntryFields
          key={entry.id}
          words={words}
          entry={entry}
          invalidIds={invalidIds}
          onChange={(patch) => onChange({ ...draft, entries: entries.with(index, { ...entry, ...patch }) })}
        />
      ))}
      {Object.entries(fields).map(([field, value]) => (
        <FieldInput
          key={field}
          words={words}
          rules={rules}
          field={field}
          value={value}
          onInput={(input) => onChange({ ...draft, fields: { ...fields, [field]: input } })}
        />
      ))}
    </>
  );
}

interface HolderFieldsProps extends Pick<RightValuesProps, "words" | "invalidIds"> {
  readonly index: number;
  readonly holder: HolderDraft;
  onChange(patch: Partial<HolderDraft>): void;
}

function HolderFields({ words, index, holder, invalidIds, onChange }: HolderFieldsProps): VNode {
  const { apply } = words;
  const isPresent = holder.party !== undefined;
  return (
    <fieldset class="choices">
      <legend>{apply.holder(index + 1)}</legend>
      <TextField
        id={`name-${index}`}
        label={apply.name}
        hint={isPresent ? words.spellingHint : apply.nameHint}
        value={holder.name}
        onInput={(name) => onChange({ name })}
      />
      <TextField
        id={`share-${index}`}
        label={apply.share}
        hint={isPresent ? words.shareHint : apply.shareHint}
        error={invalidIds.has(`share-${index}`) ? apply.shareInvalid : undefined}
        value={holder.share}
        onInput={(share) => onChange({ share })}
      />
      <Checkbox label={words.joint} isChecked={holder.isJoint} onChange={(isJoint) => onChange({ isJoint })} />
    </fieldset>
  );
}

interface EntryFieldsProps extends Pick<RightValuesProps, "words" | "invalidIds"> {
  readonly entry: EntryDraft;
  onChange(patch: Partial<EntryDraft>): void;
}

function EntryFields({ words, entry, invalidIds, onChange }: EntryFieldsProps): VNode {
  const { apply, terms } = words;
  const { id, kind, party, isCanceled } = entry;
  const inputs = [
    { member: "name", label: apply.name, hint: words.spellingHint, value: party && entry.name },
    { member: "amount", label: apply.amount, value: entry.amount, error: apply.amountErrors.unreadable },
    { member: "until", label: words.lastDay, value: entry.until },
    { member: "text", label: words.entryText, value: entry.text },
  ];
  return (
    <fieldset class="choices">
      <legend>{formatTerm(terms.entries, kind)}</legend>
      {inputs.map(
        ({ member, value, error = apply.fieldErrors.empty, ...texts }) =>
          value !== undefined && (
            <TextField
              key={member}
              {...texts}
              id={`${member}-${id}`}
              error={invalidIds.has(`${member}-${id}`) ? error : undefined}
              isDate={member === "until"}
              value={value}
              onInput={(input) => onChange({ [member]: input })}
            />
          ),
      )}
      <Checkbox label={words.removeEntry} isChecked={isCanceled} onChange={(isOn) => onChange({ isCanceled: isOn })} />
    </fieldset>
  );
}
