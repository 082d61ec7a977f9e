/** What a change of rules does, with old and new values. The command prints the same description. */
import type { RuleChange, RuleWording } from "@attestry/core/internal/proposal";
import { Fragment, type VNode } from "preact";
import { HashText } from "../../../parts/hash-text.tsx";
import type { words as en } from "../../../words/en/register-work.ts";
import { formatTerm } from "../terms.ts";

type Words = typeof en;

export function wordingOf({ proposalTexts, terms }: Words): RuleWording {
  const { steps, entries, fields, states, officeLabels } = terms;
  const labels = { steps, entries, fields, states, officials: officeLabels, certificates: {} };
  return { words: proposalTexts.rules, nameOf: (kind, name) => formatTerm(labels[kind], name) };
}

export interface RuleChangesProps {
  readonly words: Words;
  readonly changes: readonly RuleChange[];
  /** Folds the lesser changes away, where the page has a summary of them. */
  readonly hasSummary?: boolean;
}

export function RuleChanges({ words, changes, hasSummary = false }: RuleChangesProps): VNode {
  const groups = [...new Set(changes.map(({ concern }) => concern))].map((concern) => {
    const heading = words.proposalTexts.rules.concerns[concern];
    const list = (
      <ul class={`changes changes--${concern}`} aria-label={heading}>
        {changes
          .filter((change) => change.concern === concern)
          .map((change) => (
            <Change key={JSON.stringify(change)} words={words} change={change} />
          ))}
      </ul>
    );
    return hasSummary && concern === "other" ? (
      <details key={concern}>
        <summary>{heading}</summary>
        {list}
      </details>
    ) : (
      <Fragment key={concern}>
        <p class="rule-changes__concern">{heading}</p>
        {list}
      </Fragment>
    );
  });
  return <div class="rule-changes">{groups}</div>;
}

function Change({ words, change }: { readonly words: Words; readonly change: RuleChange }): VNode {
  const { proposalTexts } = words;
  const { subject, lines, details, official } = change;
  const toRow = (line: string): VNode => <div key={line}>{line}</div>;
  return (
    <li class="changes__one">
      <strong>{subject}</strong>
      {official && official.how !== "renamed" && `: ${proposalTexts[official.how]}`}
      {lines.map(toRow)}
      {official && <PartyKey words={words} party={official.party} name={official.name} />}
      {details && (
        <details>
          <summary>{proposalTexts.update.details}</summary>
          {details.map(toRow)}
        </details>
      )}
    </li>
  );
}

interface PartyKeyProps {
  readonly words: Words;
  readonly party: string;
  readonly name: string | undefined;
}

/** A key without a name is shown by its code, which approvers compare with the code that was sent to them. */
function PartyKey({ words, party, name }: PartyKeyProps): VNode {
  return name === undefined ? (
    <div>
      <HashText hex={party} />
    </div>
  ) : (
    <details>
      <summary>
        <bdi>{name}</bdi>
      </summary>
      {words.proposalTexts.code} <HashText hex={party} />
    </details>
  );
}
