/** Shows a step's changes line by line, including everything that is signed. */

import type { StepChange } from "@attestry/core/client";
import { formatAmount } from "@attestry/core/internal/amount";
import { type Change, isNameField, type RecordState } from "@attestry/core/register";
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

function ChangeLine({ terms, people, recordBefore, replacesKey, change, historyChange }: ChangeLineProps): VNode {
  const { language } = useShell();
  const labels = terms.change;
  const displayContext = { terms, people };
  const renderEntry = (id: string): VNode | string => {
    const entry = recordBefore?.entries.find((candidate) => candidate.id === id);
    if (entry !== undefined) return <EntryLine {...displayContext} entry={entry} />;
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
  switch (change.verb) {
    case "move":
      return (
        <>
          {replacesKey ? (
            <strong>{labels.rightsOf}</strong>
          ) : (
            <>
              <strong>{labels.share(change.share.join("/"))}</strong> {labels.from}
            </>
          )}{" "}
          <PartyName {...displayContext} party={change.from.party} /> {replacesKey ? labels.newPasskey : labels.to}{" "}
          <PartyName {...displayContext} party={change.to.party} />
        </>
      );
    case "add":
      return (
        <>
          {labels.added}: <EntryLine {...displayContext} entry={change} />
        </>
      );
    case "end":
      return (
        <>
          {labels.ended}: {renderEntry(change.entry)}
        </>
      );
    case "set":
      if (change.ranks !== undefined)
        return (
          <>
            {labels.ranks}:
            <ol>
              {change.ranks.map((id) => (
                <li key={id}>{renderEntry(id)}</li>
              ))}
            </ol>
          </>
        );
      return (
        <>
          {isNameField(change.field ?? "") ? labels.name : formatTerm(terms.fields, change.field ?? "")}:{" "}
          <strong>{formatFieldValue(terms, people.valueOf(change.digest)) ?? labels.hidden}</strong>
        </>
      );
    case "open":
      return (
        <>
          {labels.opened(change.record ?? "")}
          {change.parcels !== undefined && ` · ${labels.parcels(formatParcels(change.parcels, language))}`}
          {change.holders.length > 0 && <HolderList {...displayContext} state={change} />}
        </>
      );
    case "close":
      return <>{labels.closed(change.record ?? "")}</>;
    case "link":
      return (
        <>
          {change.kind === "freeze" ? labels.frozen : labels.linked}:{" "}
          {change.kind === "death" && change.record !== undefined ? (
            <DeathLink target={change.record} />
          ) : (
            (change.record ?? people.valueOf(change.digest) ?? labels.hidden)
          )}
        </>
      );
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
