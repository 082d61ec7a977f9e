/** Converts the form of a split or merge into the change that creates the successor records. */

import { tidyText } from "@attestry/core";
import { type RegisterRecord, recordStateOf } from "@attestry/core/client";
import { type ParcelArea, parseTypedArea } from "@attestry/core/internal/area";
import {
  buildSuccession,
  type Field,
  nameFieldOf,
  newNumber,
  type Parcel,
  type RecordEntry,
  type Successor,
  sortByRank,
} from "@attestry/core/register";
import type { ParcelInput, SuccessorInput } from "./application-draft.ts";
import type { ChangeBuilder } from "./change-builder.ts";
import { featuresOf, findOutline } from "./outlines.ts";
import { readHolders, readParty } from "./parse-input.ts";
import type { StepForm } from "./step-forms.ts";

const blankParcel: ParcelInput = { number: "", area: "" };

export function createBlankSuccessor(place: string): SuccessorInput {
  return { number: "", holders: [], parcels: [blankParcel], place, releasedEntryIds: [] };
}

/** The form's initial successor records: two for a split; for a merge, one with all of this record's land. */
export function initialSuccessorsOf({ succession }: StepForm, record: RegisterRecord | undefined): SuccessorInput[] {
  if (succession === undefined || record === undefined) return [];
  const place = record.fields.find(({ name }) => name === "place")?.value ?? "";
  const withAllParcels = { ...createBlankSuccessor(place), parcels: toParcelInputs(record) };
  if (succession === "merge") return [withAllParcels];
  return [record.parcels.length > 1 ? withAllParcels : createBlankSuccessor(place), createBlankSuccessor(place)];
}

export function toParcelInputs({ parcels }: RegisterRecord): ParcelInput[] {
  return parcels.map(({ number, area, statedArea }) => ({ number, area: statedArea ?? String(area ?? "") }));
}

/** Undefined if invalid. */
export function readArea(text: string): ParcelArea | undefined {
  return text.trim() === "" ? {} : parseTypedArea(text);
}

/** An area without a parcel number is an error, since `readParcels` would drop it silently. */
export function lacksParcelNumber({ number, area }: ParcelInput): boolean {
  return number.trim() === "" && area.trim() !== "";
}

export function isValidParcel(parcel: ParcelInput): boolean {
  return readArea(parcel.area) !== undefined && !lacksParcelNumber(parcel);
}

export function readParcels(inputs: readonly ParcelInput[]): Parcel[] {
  return inputs.flatMap(({ number, area }) =>
    number.trim() === "" ? [] : { number: tidyText(number), ...readArea(area) },
  );
}

/** All entries of the closing records: charges in order of priority, then the rest. */
export function listInheritedEntries(
  record: RegisterRecord,
  joined: readonly RegisterRecord[],
  ranks: readonly string[],
): RecordEntry[] {
  return sortByRank(
    [record, ...joined].flatMap((closingRecord) => recordStateOf(closingRecord).entries),
    ranks,
  );
}

export function readSuccession({ form, draft, record, change, errors, hashValue }: ChangeBuilder): void {
  if (record === undefined) return;
  if (form.succession === "merge" && draft.mergedRecords.length === 0) errors.add("joined");
  const outlines = [...draft.outlines, ...[record, ...draft.mergedRecords].flatMap(featuresOf)];
  const successors = draft.successors.map((successorInput, index): Successor => {
    const holders = readHolders(successorInput.holders);
    const areParcelsValid = successorInput.parcels.every(isValidParcel);
    if (holders.length < successorInput.holders.length || !areParcelsValid) errors.add("parts");
    const parcels = readParcels(successorInput.parcels);
    const place = tidyText(successorInput.place);
    const names = successorInput.holders.flatMap(({ person }): Field[] => {
      const party = readParty(person.code);
      const name = tidyText(person.name);
      if (party === undefined || name === "") return [];
      const field = nameFieldOf(party);
      return [{ name: field, digest: hashValue(field, name) }];
    });
    const outline = findOutline(outlines, parcels);
    return {
      number:
        tidyText(successorInput.number) || (draft.successors.length === 1 ? newNumber : `${newNumber}-${index + 1}`),
      ...(holders.length > 0 && { holders }),
      ...(parcels.length > 0 && { parcels }),
      fields: [
        ...names,
        ...(place === "" ? [] : [{ name: "place", digest: hashValue("place", place) }]),
        ...(outline === undefined ? [] : [{ name: "outline", digest: hashValue("outline", outline) }]),
      ],
      released: successorInput.releasedEntryIds,
    };
  });
  change.push(
    ...buildSuccession([record, ...draft.mergedRecords].map(recordStateOf), successors, draft.rankedChargeIds),
  );
}
