/** The form part for a split or merge: the records to merge, and their successors. */

import { decodeLossyText, isAttestryError } from "@attestry/core";
import type { RegisterRecord } from "@attestry/core/client";
import {
  formatParcelArea,
  type ParcelArea,
  splitStatedArea,
  squareMetersOf,
  squareMetersPerUnit,
} from "@attestry/core/internal/area";
import { isSameArea } from "@attestry/core/internal/register";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Button } from "../../../parts/button.tsx";
import { TextField } from "../../../parts/field.tsx";
import { FileDrop } from "../../../parts/file-drop.tsx";
import { useShell } from "../../../shell.ts";
import { registers } from "../register-client.ts";
import type { SuccessorInput } from "./application-draft.ts";
import { findOutline, readFeatures } from "./outlines.ts";
import type { PartWithPeopleProps } from "./part-props.ts";
import { createBlankSuccessor, readParcels, toParcelInputs } from "./read-succession.ts";
import { SuccessorFields } from "./successor-fields.tsx";

export function SuccessionPart(props: PartWithPeopleProps): VNode {
  const { words, form, draft, updateDraft } = props;
  const { succession } = words.apply;
  const updateSuccessor = (position: number, patch: Partial<SuccessorInput>): void =>
    updateDraft({
      successors: draft.successors.map((successor, index) =>
        index === position ? { ...successor, ...patch } : successor,
      ),
    });
  const place = draft.successors[0]?.place ?? "";
  return (
    <>
      {form.succession === "merge" && <MergedRecords {...props} />}
      <section aria-labelledby="successors">
        <h2 id="successors">{succession.heading(draft.successors.length)}</h2>
        {draft.successors.map((successor, index) => (
          <SuccessorFields
            key={`part-${index}`}
            {...props}
            position={index}
            successor={successor}
            onChange={(patch) => updateSuccessor(index, patch)}
            {...(form.succession === "split" &&
              draft.successors.length > 1 && {
                onRemove: () => updateDraft({ successors: draft.successors.toSpliced(index, 1) }),
              })}
          />
        ))}
        {form.succession === "split" && (
          <div class="buttons">
            <Button
              label={succession.another}
              onClick={() => updateDraft({ successors: [...draft.successors, createBlankSuccessor(place)] })}
            />
          </div>
        )}
        <AreaAllocation {...props} />
        <OutlinesField {...props} />
      </section>
    </>
  );
}

/** The records that are merged with this one. */
function MergedRecords({ words, rules, record, draft, errors, updateDraft }: PartWithPeopleProps): VNode {
  const { succession, missing } = words.apply;
  const { mismatch } = useShell().words.problem;
  const [number, setNumber] = useState("");
  const [problem, setProblem] = useState<string>();
  const setMergedRecords = (mergedRecords: readonly RegisterRecord[]): void => {
    const [first, ...others] = draft.successors;
    const parcels = [...(record === undefined ? [] : [record]), ...mergedRecords].flatMap(toParcelInputs);
    updateDraft({
      mergedRecords,
      successors: first === undefined ? [] : [{ ...first, parcels, releasedEntryIds: [] }, ...others],
      rankedChargeIds: [],
    });
  };
  const add = async (): Promise<void> => {
    const recordNumber = number.trim();
    if (recordNumber === "") return;
    if ([record, ...draft.mergedRecords].some((listedRecord) => listedRecord?.number === recordNumber))
      return setProblem(succession.alreadyListed);
    try {
      const found = await registers.record(rules.register, recordNumber);
      if (found.state !== record?.state) return setProblem(words.terms.refusals.STATE);
      setMergedRecords([...draft.mergedRecords, found]);
      setNumber("");
      setProblem(undefined);
    } catch (error) {
      const code = isAttestryError(error) ? error.code : undefined;
      if (code === "NOT_FOUND") setProblem(missing.NOT_FOUND);
      else setProblem(code === "UNAVAILABLE_MISMATCH" ? mismatch : succession.unreachable);
    }
  };
  /** Makes Enter add the record number that was typed, instead of submitting the application without that record. */
  const addOnEnter = (event: KeyboardEvent): void => {
    if (event.key !== "Enter" || !(event.target instanceof HTMLInputElement)) return;
    event.preventDefault();
    void add();
  };
  return (
    <section aria-labelledby="joined" onKeyDown={addOnEnter}>
      <h2 id="joined">{succession.mergedRecords}</h2>
      <ul class="files">
        {draft.mergedRecords.map((joinedRecord) => (
          <li key={joinedRecord.number}>
            {words.record(joinedRecord.number)}{" "}
            <Button
              variant="unstyled"
              onClick={() =>
                setMergedRecords(draft.mergedRecords.filter(({ number }) => number !== joinedRecord.number))
              }
            >
              {words.apply.remove} <span class="usa-sr-only">{joinedRecord.number}</span>
            </Button>
          </li>
        ))}
      </ul>
      <TextField
        id="join"
        label={succession.mergeNumber}
        hint={succession.mergeNumberHint}
        error={problem ?? (errors.has("joined") ? succession.mergeNumberMissing : undefined)}
        value={number}
        onInput={setNumber}
      />
      <div class="buttons">
        <Button label={succession.add} onClick={add} />
      </div>
    </section>
  );
}

/** How much of the area is allocated; nothing if the land was never measured. */
function AreaAllocation({ words, record, draft }: PartWithPeopleProps): VNode | null {
  const { language } = useShell();
  const currentParcels = [...(record === undefined ? [] : [record]), ...draft.mergedRecords].flatMap(
    ({ parcels }) => parcels,
  );
  if (currentParcels.length === 0 || currentParcels.some(({ area }) => area === undefined)) return null;
  const newParcels = draft.successors.flatMap(({ parcels }) => readParcels(parcels));
  const [, unit = "m2"] = splitStatedArea(currentParcels[0]?.statedArea ?? "") ?? [];
  const formatTotal = (parcels: readonly ParcelArea[]): string => {
    const total = parcels.reduce((sum, parcel) => sum + (squareMetersOf(parcel) || 0), 0) / squareMetersPerUnit[unit];
    return formatParcelArea({ statedArea: `${Number(total.toFixed(4))} ${unit}` }, language) ?? "";
  };
  return (
    <p role="status" class={isSameArea(currentParcels, newParcels) ? "mark mark--good" : "mark"}>
      {words.apply.succession.areas(formatTotal(newParcels), formatTotal(currentParcels))}
    </p>
  );
}

/** The survey's outlines: each is found by the parcel's number. */
function OutlinesField({ words, draft, updateDraftAfter }: PartWithPeopleProps): VNode {
  const { succession } = words.apply;
  const [problem, setProblem] = useState<string>();
  const acceptFiles = ([file]: readonly File[]): Promise<void> =>
    updateDraftAfter(async () => {
      const bytes = await file?.arrayBuffer().catch(() => undefined); // harmless: reported
      const features = bytes && readFeatures(decodeLossyText(new Uint8Array(bytes)));
      setProblem(features === undefined ? succession.noOutlines : undefined);
      return ({ outlines }) => ({ outlines: features ?? outlines });
    });
  const parcels = draft.successors.flatMap((successor) => readParcels(successor.parcels));
  const outlinedParcels = parcels.filter((parcel) => findOutline(draft.outlines, [parcel]) !== undefined);
  return (
    <>
      <FileDrop
        label={succession.outlines}
        action={words.apply.choose}
        hint={succession.outlinesHint}
        accept=".geojson,.json,application/geo+json"
        compact
        onFiles={acceptFiles}
      />
      <p role="status">
        {problem ?? (draft.outlines.length > 0 && succession.outlined(outlinedParcels.length, parcels.length))}
      </p>
    </>
  );
}
