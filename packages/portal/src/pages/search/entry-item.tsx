/** An entry of the log in a list. */
import type { EntrySummary } from "@attestry/core/client";
import type { VNode } from "preact";
import { Time } from "../../parts/time.tsx";
import type { words as en } from "../../words/en/entry-list.ts";
import { describeEntry, type Operator } from "./describe-entry.ts";

interface EntryResultItemProps {
  readonly words: typeof en;
  readonly operator: Operator;
  readonly entry: EntrySummary;
}

export function EntryResultItem({ words, entry, operator }: EntryResultItemProps): VNode {
  const { index, registeredAt, relation, status } = entry;
  const { title, kind, signer } = describeEntry(words, entry, operator);
  return (
    <li class="results__one">
      <h3>
        <a href={`/entry/${index}`}>{title ?? words.entry(index)}</a>
      </h3>
      <p>
        {title === undefined ? words.noSubject : words.entry(index)} · {kind}
        {relation !== undefined && (
          <>
            {" · "}
            <strong>{words.relation[relation.kind]}</strong>
          </>
        )}
        {(status === "superseded" || status === "revoked" || status === "issuer_revoked") && (
          <>
            {" · "}
            <strong>{words.status[status]}</strong>
          </>
        )}
      </p>
      <p class="results__when">
        {words.registered} <Time at={registeredAt} />, {words.by} <bdi class="results__issuer">{signer}</bdi>
      </p>
    </li>
  );
}
