/** The fields for parcels and their areas. */
import type { VNode } from "preact";
import { Button } from "../../../parts/button.tsx";
import { TextField } from "../../../parts/field.tsx";
import type { ApplicationWords } from "../display-context.ts";
import type { ParcelInput } from "./application-draft.ts";
import { lacksParcelNumber, readArea } from "./read-succession.ts";

interface ParcelFieldsProps {
  readonly words: Pick<ApplicationWords, "apply">;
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
