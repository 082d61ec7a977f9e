/** One successor record: its number, its land, its holders, and the entries that pass on to it. */

import type { VNode } from "preact";
import { Button } from "../../../parts/button.tsx";
import { Checkbox, toggleItem } from "../../../parts/checkbox.tsx";
import { ChoiceField, TextField } from "../../../parts/field.tsx";
import { EntryLine } from "../record-state.tsx";
import { formatTerm } from "../terms.ts";
import { emptyPerson, type ParcelInput, type SuccessorInput } from "./application-draft.ts";
import { HolderFields } from "./holder-parts.tsx";
import type { PartWithPeopleProps } from "./part-props.ts";
import { lacksParcelNumber, listInheritedEntries, readArea } from "./read-succession.ts";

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

interface ParcelFieldsProps {
  readonly words: Pick<SuccessorFieldsProps["words"], "apply">;
  /** The beginning of the inputs' ids. */
  readonly id: string;
  /** Tells a screen reader whose parcels these are. */
  readonly heading: string;
  readonly parcels: readonly ParcelInput[];
  /** How many of the first rows are parcels that the record has. Emptying such a row's number removes the parcel. */
  readonly presentCount?: number;
  readonly showsErrors: boolean;
  onChange(patch: { readonly parcels: readonly ParcelInput[] }): void;
}

export function ParcelFields(props: ParcelFieldsProps): VNode {
  const { words, id, heading, parcels, presentCount = 0, showsErrors, onChange } = props;
  const { apply } = words;
  const { succession } = apply;
  const updateParcel = (row: number, patch: Partial<ParcelInput>): void =>
    onChange({ parcels: parcels.map((parcel, index) => (index === row ? { ...parcel, ...patch } : parcel)) });
  return (
    <>
      {parcels.map(({ number, area }, row) => (
        <div key={`parcel-${row}`} class="parcel-fields">
          <TextField
            id={`${id}-parcel-${row}`}
            label={succession.parcel}
            hint={succession.parcelHint}
            error={
              showsErrors && row >= presentCount && lacksParcelNumber({ number, area })
                ? succession.parcelMissing
                : undefined
            }
            value={number}
            onInput={(input) => updateParcel(row, { number: input })}
          />
          <TextField
            id={`${id}-area-${row}`}
            label={succession.area}
            hint=""
            error={showsErrors && readArea(area) === undefined ? succession.areaInvalid : undefined}
            value={area}
            onInput={(input) => updateParcel(row, { area: input })}
          />
        </div>
      ))}
      <p>
        <Button variant="unstyled" onClick={() => onChange({ parcels: [...parcels, { number: "", area: "" }] })}>
          {succession.anotherParcel} <span class="usa-sr-only">{heading}</span>
        </Button>
      </p>
    </>
  );
}
