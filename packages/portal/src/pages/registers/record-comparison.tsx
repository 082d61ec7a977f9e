/** Records before and after a step, side by side if there is room, with the differences marked. */

import { parseGeometry } from "@attestry/core/internal/outline";
import type { Preview, RecordState } from "@attestry/core/register";
import type { VNode } from "preact";
import { useShell } from "../../shell.ts";
import type { DisplayContext } from "./display-context.ts";
import { ParcelMap } from "./parcel-map.tsx";
import { EntryList, formatParcels, HolderList } from "./record-state.tsx";
import { formatTerm } from "./terms.ts";

export interface RecordComparisonProps extends DisplayContext {
  /** The records that the step changes; empty when it opens a new record from nothing. */
  readonly before: readonly RecordState[];
  /** The same records afterwards, or their successors. */
  readonly after: readonly RecordState[];
  /** For the earlier side, if the step corrects a name. */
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
  if (areSidesEqual && !hasOwners && !hasNewEntries && !isSuccession) return null;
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
          showsLand={isSuccession}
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
}

function ComparedState({ showsLand, ...props }: ComparedStateProps): VNode {
  const { terms, state, comparedWith } = props;
  return (
    <div class="compared-records__one">
      {showsLand && <LandSummary {...props} />}
      {state.state !== comparedWith?.state && <p>{formatTerm(terms.states, state.state)}</p>}
      {(state.holders.length > 0 || (comparedWith?.holders.length ?? 0) > 0) && <HolderList {...props} />}
      <EntryList {...props} />
    </div>
  );
}

function LandSummary({ terms, people, state }: Omit<ComparedStateProps, "showsLand">): VNode {
  const { language } = useShell();
  const { number, parcels, fields } = state;
  const outline = fields.find(({ name }) => name === "outline" || name === "geometry");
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
