/** One page of results, newest first. */
import type { EntryPage } from "@attestry/core/client";
import type { VNode } from "preact";
import { EmptyState } from "../../parts/empty-state.tsx";
import type { words as en } from "../../words/en/search.ts";
import type { Operator } from "./describe-entry.ts";
import { EntryResultItem } from "./entry-item.tsx";
import { type SearchFields, searchHref } from "./search-query.ts";

type Words = typeof en;

export interface EntryResultsProps {
  readonly words: Words;
  readonly fields: SearchFields;
  readonly page: EntryPage;
  readonly operator: Operator;
  /** Whether there are newer entries before this page. */
  readonly hasNewerEntries: boolean;
}

export function EntryResults({
  words,
  fields,
  page: { entries, next },
  operator,
  hasNewerEntries,
}: EntryResultsProps): VNode {
  const emptyText = next === undefined ? words.none : words.noneYet;
  if (entries.length === 0 && next === undefined && !hasNewerEntries && searchHref(fields) === "/search")
    return <EmptyState words={words.firstStep} href="/notarize" />;
  return (
    <>
      <p role="status">{entries.length === 0 ? emptyText : words.found(entries.length)}</p>
      <ul class="results">
        {entries.map((entry) => (
          <EntryResultItem key={entry.index} words={words.entries} entry={entry} operator={operator} />
        ))}
      </ul>
      <nav class="results__pages" aria-label={words.pages}>
        {hasNewerEntries && (
          <a class="usa-button usa-button--outline" href={searchHref(fields)}>
            {words.newest}
          </a>
        )}
        {next !== undefined && (
          <a class="usa-button usa-button--outline" href={searchHref({ ...fields, in: "sealed" }, next)}>
            {words.older}
          </a>
        )}
      </nav>
    </>
  );
}
