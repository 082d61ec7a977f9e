/** Records before and after a step, side by side if there is room, with the differences marked. */

import { parseGeometry } from "@attestry/core/internal/outline";
import { correctionReasonField, counterDataFields, haveSameParcels } from "@attestry/core/internal/register";
import { isNameField, type Preview, type RecordState } from "@attestry/core/register";
import type { VNode } from "preact";
import { useShell } from "../../shell.ts";
import type { DisplayContext } from "./display-context.ts";
import { ParcelMap } from "./parcel-map.tsx";
import { EntryList, formatParcels, HolderList } from "./record-state.tsx";
import { formatFieldValue, formatTerm } from "./terms.ts";

export interface RecordComparisonProps extends DisplayContext {
  /** The records that the step changes; empty when it opens a new record from nothing. */
  readonly before: readonly RecordState[];
  /** The same records afterwards, or their successors. */
  readonly after: readonly RecordState[];
  /** For the earlier side, if the step replaces a name or a value. */
  readonly formerPeople?: DisplayContext["people"] | undefined;
}

export function RecordComparison({
  before,
  after,
  terms,
  people,
  formerPeople = people,
}: RecordComparisonProps): VNode | null {
  const labels = terms.change;
  const isSuccession =
    before.length > 0 && after.some(({ number }) => !before.some((earlier) => earlier.number === number));
  const allStates = [...before, ...after];
  // Without owners, two equal sides would say nothing, as when somebody orders a certificate.
  const hasOwners = allStates.some(({ holders }) => holders.length > 0);
  const hasNewEntries = before.length === 0 && after.some(({ entries }) => entries.length > 0);
  const areSidesEqual = new Set(allStates.map(({ state, entries }) => JSON.stringify({ state, entries }))).size === 1;
  const replacedFields = isSuccession ? [] : listReplacedFields(before[0], after[0]);
  if (areSidesEqual && !hasOwners && !hasNewEntries && !isSuccession && replacedFields.length === 0) return null;

  const hasNewLand = before[0] !== undefined && after[0] !== undefined && !haveSameParcels(before[0], after[0]);
  const renderSide = (
    heading: string,
    states: readonly RecordState[],
    otherSide: readonly RecordState[],
    badge: string,
  ): VNode => (
    <section>
      <h3>{heading}</h3>
      {states.map((state) => (
        <ComparedState
          key={state.number}
          terms={terms}
          people={states === before ? formerPeople : people}
          state={state}
          comparedWith={combineRecords(otherSide)}
          badge={badge}
          showsLand={isSuccession || hasNewLand || replacedFields.some(isOutline)}
          shownFields={replacedFields.filter((field) => !isOutline(field))}
        />
      ))}
    </section>
  );
  return (
    <div class="compared-records">
      {before.length > 0 && renderSide(labels.before, before, after, labels.endsBadge)}
      {renderSide(labels.after, after, before, labels.newBadge)}
    </div>
  );
}

const isOutline = (field: string): boolean => field === "outline" || field === "geometry";

/** The fields that get another value. A party's name is shown with the party instead. */
function listReplacedFields(before: RecordState | undefined, after: RecordState | undefined): string[] {
  return (before?.fields ?? [])
    .filter(({ name, digest }) => after?.fields.some((field) => field.name === name && field.digest !== digest))
    .map(({ name }) => name)
    .filter((name) => !isNameField(name) && name !== correctionReasonField && !counterDataFields.includes(name));
}

/** The result of a step: the changed record, or its successors if it closes. */
export function resultingRecordsOf({ record, others }: Preview): readonly RecordState[] {
  const successors = others.filter(({ version }) => version === 1);
  return successors.length === 0 ? [record] : successors;
}

/** Combines several records into one, so that a split or a merge can be compared like a change of one record. */
function combineRecords([first, ...otherRecords]: readonly RecordState[]): RecordState | undefined {
  if (first === undefined || otherRecords.length === 0) return first;
  const records = [first, ...otherRecords];
  return {
    ...first,
    holders: records.flatMap(({ holders }) => holders),
    entries: records.flatMap(({ entries }) => entries),
  };
}

interface ComparedStateProps extends DisplayContext {
  readonly state: RecordState;
  readonly comparedWith: RecordState | undefined;
  readonly badge: string;
  /** Whether to show the record's number and land. */
  readonly showsLand: boolean;
  readonly shownFields: readonly string[];
}

function ComparedState({ showsLand, shownFields, ...props }: ComparedStateProps): VNode {
  const { terms, people, state, comparedWith } = props;
  const fields = state.fields.filter(({ name }) => shownFields.includes(name));
  return (
    <div class="compared-records__one">
      {showsLand && <LandSummary {...props} />}
      {fields.map(({ name, digest }) => (
        <p key={name}>
          {formatTerm(terms.fields, name)}:{" "}
          <bdi>{formatFieldValue(terms, people.valueOf(digest)) ?? terms.change.hidden}</bdi>
        </p>
      ))}
      {state.state !== comparedWith?.state && <p>{formatTerm(terms.states, state.state)}</p>}
      {(state.holders.length > 0 || (comparedWith?.holders.length ?? 0) > 0) && <HolderList {...props} />}
      <EntryList {...props} />
    </div>
  );
}

function LandSummary({ terms, people, state }: Omit<ComparedStateProps, "showsLand" | "shownFields">): VNode {
  const { language } = useShell();
  const { number, parcels, fields } = state;
  const outline = fields.find(({ name }) => isOutline(name));
  return (
    <>
      <h4>{terms.change.record(number)}</h4>
      {parcels.length > 0 && <p>{terms.change.parcels(formatParcels(parcels, language))}</p>}
      <ParcelMap
        words={terms.map}
        outline={parseGeometry(people.valueOf(outline?.digest))}
        parcel={parcels.map((parcel) => parcel.number).join(", ")}
      />
    </>
  );
}
