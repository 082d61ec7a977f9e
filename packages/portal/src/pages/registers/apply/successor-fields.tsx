/** One successor record: its number, its land, its holders, and the entries that pass on to it. */

import type { VNode } from "preact";
import { Button } from "../../../parts/button.tsx";
import { Checkbox, toggleItem } from "../../../parts/checkbox.tsx";
import { ChoiceField, TextField } from "../../../parts/field.tsx";
import { EntryLine } from "../record-state.tsx";
import { formatTerm } from "../terms.ts";
import { emptyPerson, type SuccessorInput } from "./application-draft.ts";
import { HolderFields } from "./holder-parts.tsx";
import { ParcelFields } from "./parcel-fields.tsx";
import type { PartWithPeopleProps } from "./part-props.ts";
import { listInheritedEntries } from "./read-succession.ts";

export interface SuccessorFieldsProps extends PartWithPeopleProps {
  /** Its index among the successors. */
  readonly position: number;
  readonly successor: SuccessorInput;
  onChange(patch: Partial<SuccessorInput>): void;
  onRemove?(): void;
}

export function SuccessorFields(props: SuccessorFieldsProps): VNode {
  const { words, form, record, draft, errors, people, position, successor, onChange, onRemove } = props;
  const { apply, terms } = words;
  const { succession } = apply;
  const showsErrors = errors.has("parts");
  const entries = record === undefined ? [] : listInheritedEntries(record, draft.mergedRecords, draft.rankedChargeIds);
  return (
    <fieldset class="person successor">
      <legend class={draft.successors.length === 1 ? "usa-sr-only" : undefined}>
        {succession.successorHeading(position + 1)}
      </legend>
      <TextField
        id={`part-${position}`}
        label={apply.number}
        hint={apply.numberHint}
        value={successor.number}
        onInput={(number) => onChange({ number })}
      />
      <ParcelFields
        words={words}
        id={`part-${position}`}
        heading={succession.successorHeading(position + 1)}
        parcels={successor.parcels}
        showsErrors={showsErrors}
        onChange={onChange}
      />
      <TextField
        id={`part-${position}-place`}
        label={formatTerm(terms.fields, "place")}
        hint=""
        value={successor.place}
        onInput={(place) => onChange({ place })}
      />
      {form.succession === "split" && (
        <ChoiceField
          id={`part-${position}-held`}
          label={apply.holders}
          options={[
            ["same", succession.sameHolders],
            ["others", succession.otherHolders],
          ]}
          value={successor.holders.length === 0 ? "same" : "others"}
          onChange={(choice) => onChange({ holders: choice === "same" ? [] : [{ person: emptyPerson, share: "1/1" }] })}
        />
      )}
      {successor.holders.length > 0 && (
        <HolderFields
          words={apply}
          id={`part-${position}-holder`}
          holders={successor.holders}
          isInvalid={showsErrors}
          onChange={(holders) => onChange({ holders })}
        />
      )}
      {entries.length > 0 && (
        <fieldset class="choices">
          <legend>{succession.inheritedEntries}</legend>
          {entries.map((entry) => (
            <Checkbox
              key={entry.id}
              isChecked={!successor.releasedEntryIds.includes(entry.id)}
              onChange={(isOn) =>
                onChange({ releasedEntryIds: toggleItem(successor.releasedEntryIds, entry.id, !isOn) })
              }
            >
              <EntryLine terms={terms} people={people} entry={entry} />
            </Checkbox>
          ))}
        </fieldset>
      )}
      {onRemove !== undefined && (
        <p>
          <Button variant="unstyled" onClick={onRemove}>
            {apply.remove} <span class="usa-sr-only">{succession.successorHeading(position + 1)}</span>
          </Button>
        </p>
      )}
    </fieldset>
  );
}
