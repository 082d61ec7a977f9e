/** Shows a step's changes in the reader's words. Versions, keys and hashes are left to `SignedData`. */

import type { StepChange } from "@attestry/core/client";
import { formatAmount } from "@attestry/core/internal/amount";
import { priorityOf } from "@attestry/core/internal/register";
import { assertAllShown } from "@attestry/core/internal/signing";
import {
  type Change,
  type Holding,
  isNameField,
  nameFieldOf,
  partiesOf,
  type RecordState,
} from "@attestry/core/register";
import type { VNode } from "preact";
import { useShell } from "../../shell.ts";
import type { DisplayContext } from "./display-context.ts";
import { PartyName } from "./party-name.tsx";
import { EntryLine, formatParcels, HolderList } from "./record-state.tsx";
import { recordHref } from "./register-hrefs.ts";
import { formatFieldValue, formatTerm } from "./terms.ts";

export interface ChangeListProps extends DisplayContext {
  readonly changes: readonly Change[];
  /** The record before the step; undefined when the step opens the record. */
  readonly recordBefore: RecordState | undefined;
  /** Knows the names and values of `recordBefore`. If given, they are shown beside the new ones. */
  readonly formerPeople?: DisplayContext["people"] | undefined;
  /** Whether the step gives a holder a passkey, so that a moved share stays with the same person. */
  readonly replacesKey?: boolean | undefined;
  /** The step's changes in the record's history, once it is registered. The entries that it ended are only there. */
  readonly history?: readonly StepChange[] | undefined;
}

export function ChangeList({ changes, history = [], ...props }: ChangeListProps): VNode {
  const endChanges: readonly Change[] = changes.filter(({ verb }) => verb === "end");
  // The history shows an assignment as one move of its entry, which has no share.
  const endedInHistory = history.filter(
    ({ verb, share }) => verb === "end" || (verb === "move" && share === undefined),
  );
  const historyChangeOf = (change: Change): StepChange | undefined =>
    endedInHistory.length === endChanges.length ? endedInHistory[endChanges.indexOf(change)] : undefined;
  return (
    <ul class="changes">
      {changes.map((change, index) => (
        <li key={`${index}-${change.verb}`} class={`changes__one changes__one--${change.verb}`}>
          <ChangeLine {...props} change={change} historyChange={historyChangeOf(change)} />
        </li>
      ))}
    </ul>
  );
}

interface ChangeLineProps extends Omit<ChangeListProps, "changes" | "history"> {
  readonly change: Change;
  readonly historyChange: StepChange | undefined;
}

function ChangeLine({
  terms,
  people,
  recordBefore,
  formerPeople,
  replacesKey,
  change,
  historyChange,
}: ChangeLineProps): VNode {
  const { language } = useShell();
  const labels = terms.change;
  const displayContext = { terms, people };
  /** Without `rankedAmong`, no priority is shown, because a numbered list gives the new order. */
  const renderEntry = (id: string, rankedAmong?: RecordState["entries"]): VNode | string => {
    const entry = recordBefore?.entries.find((candidate) => candidate.id === id);
    if (entry !== undefined)
      return <EntryLine {...displayContext} entry={entry} priority={rankedAmong && priorityOf(entry, rankedAmong)} />;
    if (historyChange === undefined) return labels.formerEntry(id);
    const { role, from, amount, currency } = historyChange;
    return (
      <span>
        <strong>{formatTerm(terms.entries, role)}</strong>
        {from !== undefined && ` ${terms.people.for} ${from}`}
        {amount !== undefined && currency !== undefined && `, ${formatAmount({ amount, currency }, language)}`}
      </span>
    );
  };
  const renderEntries = (label: string, ids: readonly string[]): VNode => (
    <div>
      {label}:{" "}
      {ids.length === 0 ? (
        labels.noEntries
      ) : (
        <ol>
          {ids.map((id) => (
            <li key={id}>{renderEntry(id)}</li>
          ))}
        </ol>
      )}
    </div>
  );
  const renderHolding = ({ party, joint, ...rest }: Holding): VNode => {
    assertAllShown(rest);
    return (
      <>
        <PartyName {...displayContext} party={party} />
        {joint !== undefined && ` (${labels.joint(joint)})`}
      </>
    );
  };
  const renderField = (name: string, digest: string | undefined): VNode => (
    <div key={name}>
      {isNameField(name) ? labels.name : formatTerm(terms.fields, name)}:{" "}
      <strong>{formatFieldValue(terms, people.valueOf(digest)) ?? labels.hidden}</strong>
      {markUnchecked(digest)}
      {change.verb === "set" && formatFormerValue(name)}
    </div>
  );
  const formatFormerValue = (field: string): string => {
    const party = recordBefore && [...partiesOf(recordBefore)].find((candidate) => nameFieldOf(candidate) === field);
    const digest = recordBefore?.fields.find(({ name }) => name === field)?.digest;
    const value = party === undefined ? formerPeople?.valueOf(digest) : formerPeople?.nameOf(party);
    return value === undefined ? "" : `, ${labels.insteadOf} ${formatFieldValue(terms, value)}`;
  };
  const formatFormerParcels = (): string =>
    formerPeople && recordBefore?.parcels.length
      ? `, ${labels.insteadOf} ${formatParcels(recordBefore.parcels, language)}`
      : "";
  const markUnchecked = (digest = ""): string =>
    people.valueOf(digest) === undefined || people.checkedValues.has(digest) ? "" : ` (${labels.unchecked})`;
  switch (change.verb) {
    case "move": {
      const { verb, from, to, share, ...rest } = change;
      assertAllShown(rest);
      const shareText = labels.share(share.join("/"));
      return replacesKey ? (
        <>
          <strong>{labels.rightsOf}</strong> {renderHolding(from)} {labels.newPasskey} {renderHolding(to)}
          {share[0] !== share[1] && ` · ${shareText}`}
        </>
      ) : (
        <>
          <strong>{shareText}</strong> {labels.from} {renderHolding(from)} {labels.to} {renderHolding(to)}
        </>
      );
    }
    case "add": {
      const { verb, kind, party, amount, currency, until, digest, ...rest } = change;
      assertAllShown(rest);
      const isHidden = digest !== undefined && people.valueOf(digest) === undefined;
      return (
        <>
          {labels.added}: <EntryLine {...displayContext} entry={{ kind, party, amount, currency, until, digest }} />
          {isHidden ? ` (${labels.hiddenText})` : markUnchecked(digest)}
        </>
      );
    }
    case "end": {
      const { verb, entry, record, ...rest } = change;
      assertAllShown(rest);
      return (
        <>
          {labels.ended}: {renderEntry(entry, recordBefore?.entries)}
          {record !== undefined && ` · ${labels.record(record)}`}
        </>
      );
    }
    case "set": {
      const { verb, field, digest, ranks, parcels, ...rest } = change;
      assertAllShown(rest);
      return (
        <>
          {ranks !== undefined && renderEntries(labels.ranks, ranks)}
          {parcels !== undefined && labels.newParcels(formatParcels(parcels, language)) + formatFormerParcels()}
          {field !== undefined && renderField(field, digest)}
        </>
      );
    }
    case "open": {
      const { verb, record = "", parcels, holders, entries, fields = [], ...rest } = change;
      assertAllShown(rest);
      return (
        <>
          {labels.opened(record)}
          {parcels !== undefined && ` · ${labels.parcels(formatParcels(parcels, language))}`}
          {holders.length > 0 && <HolderList {...displayContext} state={{ holders }} />}
          {entries !== undefined && renderEntries(labels.carriedOver, entries)}
          {fields.map(({ name, digest }) =>
            name === "outline" || name === "geometry" ? (
              <div key={name}>{labels.outline}</div>
            ) : (
              renderField(name, digest)
            ),
          )}
        </>
      );
    }
    case "close": {
      const { verb, record = "", version, ...rest } = change;
      assertAllShown(rest);
      return <>{labels.closed(record)}</>;
    }
    case "link": {
      const { verb, kind, record, digest, ...rest } = change;
      assertAllShown(rest);
      return (
        <>
          {kind === "freeze" ? labels.frozen : labels.linked}:{" "}
          {kind === "death" && record !== undefined ? (
            <DeathLink target={record} />
          ) : (
            (record ?? people.valueOf(digest) ?? labels.hidden)
          )}
          {kind !== "freeze" && ` (${kind})`}
          {markUnchecked(digest)}
        </>
      );
    }
  }
}

/** The death that a proposed mark rests on. @param target like "deaths/D-2026-4" */
function DeathLink({ target }: { readonly target: string }): VNode {
  const [, register, number] = /^([^/]+)\/(.+)$/.exec(target) ?? [];
  return register === undefined || number === undefined ? (
    <bdi>{target}</bdi>
  ) : (
    <a href={recordHref(register, number)}>{number}</a>
  );
}
