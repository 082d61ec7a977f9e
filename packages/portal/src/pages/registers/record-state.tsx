/** A record at one moment: its holders, charges and other entries. */

import { formatAmount } from "@attestry/core/internal/amount";
import { formatAreaWithEstimate } from "@attestry/core/internal/area";
import { localeOf } from "@attestry/core/internal/format";
import { priorityOf } from "@attestry/core/internal/register";
import {
  type Holder,
  isByName,
  type Parcel,
  type RecordEntry,
  type RecordState,
  sortByRank,
} from "@attestry/core/register";
import type { VNode } from "preact";
import { Time } from "../../parts/time.tsx";
import { useShell } from "../../shell.ts";
import type { DisplayContext } from "./display-context.ts";
import { PartyName } from "./party-name.tsx";
import { formatTerm } from "./terms.ts";

export interface RecordStateProps extends DisplayContext {
  readonly state: RecordState;
  /** The record before or after, for comparison: items that it lacks are marked. */
  readonly comparedWith?: RecordState | undefined;
  /** The label for items that `comparedWith` lacks, such as "new" or "ends". */
  readonly badge?: string | undefined;
}

export interface HolderListProps extends Omit<RecordStateProps, "state"> {
  readonly state: Pick<RecordState, "holders">;
  /** Stands for a name that the reader may not see, where a heading already says the party's role. */
  readonly unnamed?: string;
}

export function HolderList({ terms, people, state, comparedWith, badge, unnamed }: HolderListProps): VNode {
  const { joint, noPasskey, none } = terms.people;
  if (state.holders.length === 0) return <p>{none}</p>;
  return (
    <ul class="holders">
      {state.holders.map((holder) => {
        const { party, share } = holder;
        const isUnnamed = unnamed !== undefined && people.nameOf(party) === undefined && !people.isYou(party);
        const isMarked =
          comparedWith !== undefined && !comparedWith.holders.some((otherHolder) => isSameHolder(otherHolder, holder));
        return (
          <li key={`${party}-${holder.joint}`} class={isMarked ? "holders__one holders__one--marked" : "holders__one"}>
            {share[1] > 1 && <span class="holders__share">{share.join("/")}</span>}
            <span class="holders__who">
              {isUnnamed ? (
                <span class="who">{unnamed}</span>
              ) : (
                <PartyName terms={terms} people={people} party={party} />
              )}
              {holder.joint !== undefined && <span class="holders__note">{joint}</span>}
              {isByName(party) && <span class="holders__note">{noPasskey}</span>}
            </span>
            {isMarked && <Badge text={badge} />}
          </li>
        );
      })}
    </ul>
  );
}

function isSameHolder(a: Holder, b: Holder): boolean {
  return a.party === b.party && a.joint === b.joint && a.share.join() === b.share.join();
}

/** Charges in order of priority, then the rest. */
export function EntryList({
  terms,
  people,
  state,
  comparedWith,
  badge,
  texts,
}: RecordStateProps & { readonly texts?: ReadonlyMap<string, string | undefined> }): VNode | null {
  const entries = sortByRank(state.entries);
  if (entries.length === 0) return null;
  return (
    <ul class="charges">
      {entries.map((entry) => {
        const isMarked = comparedWith !== undefined && !comparedWith.entries.some(({ id }) => id === entry.id);
        return (
          <li key={entry.id} class={isMarked ? "charges__one charges__one--marked" : "charges__one"}>
            <span>
              <EntryLine terms={terms} people={people} entry={entry} priority={priorityOf(entry, entries)} />
              {texts?.get(entry.id) && `: ${texts.get(entry.id)}`}
            </span>
            {isMarked && <Badge text={badge} />}
          </li>
        );
      })}
    </ul>
  );
}

/** "02-022-003, 0.46 acres" */
export function formatParcels(parcels: readonly Parcel[], language: string): string {
  const formatParcel = (parcel: Parcel): string =>
    [parcel.number, formatAreaWithEstimate(parcel, language)].filter(Boolean).join(", ");
  return parcels.map(formatParcel).join("; ");
}

export interface EntryLineProps extends DisplayContext {
  readonly entry: Pick<RecordEntry, "kind" | "party" | "amount" | "currency" | "until" | "digest">;
  readonly priority?: number | undefined;
}

/** "Mortgage for Kent Bank, $250,000.00, rank 1" */
export function EntryLine({ terms, people, entry, priority }: EntryLineProps): VNode {
  const { language } = useShell();
  const { kind, party, amount, currency, until, digest } = entry;
  const note = people.valueOf(digest);
  return (
    <span>
      <strong>{formatTerm(terms.entries, kind)}</strong>
      {party !== undefined && (
        <>
          {" "}
          {terms.people.for} <PartyName terms={terms} people={people} party={party} />
        </>
      )}
      {note !== undefined && note !== people.nameOf(party ?? "") && <>, {note}</>}
      {amount !== undefined && (
        <>
          ,{" "}
          {currency === undefined
            ? terms.amount(amount.toLocaleString(localeOf(language)))
            : formatAmount({ amount, currency }, language)}
        </>
      )}
      {priority !== undefined && <>, {terms.rank(priority)}</>}
      {until !== undefined && (
        <>
          , {terms.until} <Time at={until} isDateOnly />
        </>
      )}
    </span>
  );
}

function Badge({ text }: { readonly text: string | undefined }): VNode {
  return <span class="usa-tag">{text}</span>;
}
