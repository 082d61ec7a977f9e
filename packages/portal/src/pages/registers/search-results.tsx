/** The records and pending applications that a search finds. */

import type { FoundRecord } from "@attestry/core/client";
import { canceledState, correctionNameOf, hasCounter } from "@attestry/core/internal/register";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Button } from "../../parts/button.tsx";
import { LaterInstruments } from "../../parts/later-instruments.tsx";
import { ProblemAlert } from "../../parts/problem-alert.tsx";
import { profileOf } from "../../profiles.ts";
import { useRemote } from "../../use-remote.ts";
import { LostNumbersPart } from "./counter/counter-part.tsx";
import type { RegisterWords } from "./display-context.ts";
import { NameNeighbors } from "./name-neighbors.tsx";
import { PendingResults } from "./pending-results.tsx";
import { SummaryLine } from "./record-summary.tsx";
import { registers } from "./register-client.ts";
import { recordHref, searchHref } from "./register-hrefs.ts";
import type { SearchFilter } from "./search-filters.tsx";
import { formatFieldValue, formatTerm, hasNextSteps, withRegisterTerms } from "./terms.ts";
import "../../style/rows.scss";

/** How many records a search lists at first. */
const initialLimit = 50;
/** The most records that the notary returns. */
const maxLimit = 1000;

interface SearchResultsProps {
  readonly words: RegisterWords;
  readonly register: string;
  readonly text: string;
  readonly filter: SearchFilter;
  readonly isStaff: boolean;
}

export function SearchResults({ words, register, text, filter, isStaff }: SearchResultsProps): VNode {
  const [retryCount, setRetryCount] = useState(0);
  const [limit, setLimit] = useState(initialLimit);
  const { value: response, problem } = useRemote(
    () => registers.lookUp(register, text, { ...filter, ...(limit > initialLimit && { most: limit }) }),
    `${register} ${text} ${retryCount} ${limit}`,
  );
  const { value: pendingApplications } = useRemote(
    async () =>
      hasNextSteps(register) && text !== "" ? (await registers.applications(register, { q: text })).applications : [],
    `${register} ${text}`,
  );
  const records = response?.records;
  const hasNothing = records?.length === 0 && !response?.incomplete && !response?.lost && !pendingApplications?.length;
  const { search } = words;
  if (response?.unpublished && hasNothing) return <p role="status">{search.unpublished}</p>;
  const profile = profileOf(register);
  const hasPublicIndex = profile !== undefined && hasCounter(profile);
  return (
    <section aria-labelledby="results">
      <h2 id="results">{search.results}</h2>
      {problem && <ProblemAlert error={problem} />}
      {response?.lost && <LostNumbersPart register={register} number={records?.length ? undefined : text.trim()} />}
      <p role="status">
        {!records && !problem && words.loading}
        {records && (hasNothing ? search.none : search.found(records.length))}
        {hasNothing && !isStaff && !hasPublicIndex && <> {search.noNames}</>}
        {response?.more && <> {search.moreResults}</>}
      </p>
      {response?.incomplete && (
        <p>
          {search.incomplete}{" "}
          <Button variant="unstyled" onClick={() => setRetryCount(retryCount + 1)} label={words.record.searchAgain} />
        </p>
      )}
      <ul class="found">
        {records?.map((record) => (
          <SearchResultItem key={record.number} words={words} register={register} record={record} />
        ))}
      </ul>
      {response?.more && limit < maxLimit && (
        <Button onClick={() => setLimit(Math.min(maxLimit, limit * 4))} label={words.history.filter.more} />
      )}
      {/\p{L}{2}/u.test(text) && <NameNeighbors words={words} register={register} text={text} />}
      <PendingResults words={words} register={register} applications={pendingApplications ?? []} />
      <p>
        <a href={searchHref(register)}>{search.all}</a>
      </p>
    </section>
  );
}

interface SearchResultItemProps {
  readonly words: RegisterWords;
  readonly register: string;
  readonly record: FoundRecord;
}

export function SearchResultItem({ words, register, record }: SearchResultItemProps): VNode {
  const { number, state, parcels, about, lines, matches = [], kind, day } = record;
  const {
    terms,
    history: { filter },
  } = withRegisterTerms(words, register);
  const shownNames = lines?.map(({ name }) => name) ?? about;
  const formatRole = (role: string): string =>
    role === "holder"
      ? filter.holder
      : formatTerm(Object.hasOwn(terms.fields, role) ? terms.fields : terms.entries, role);
  return (
    <li class="found__one">
      <h3>
        <a href={recordHref(register, number)}>{number}</a>
      </h3>
      {record.isCanceled && (
        <p>
          <strong>{formatTerm(terms.steps, correctionNameOf(canceledState))}</strong>
        </p>
      )}
      {record.voidedBy !== undefined && (
        <p>
          <strong>{filter.voidedBy(record.voidedBy)}</strong>
        </p>
      )}
      {record.isUnderReview && (
        <p>
          <strong>{words.history.review.heading}</strong>
        </p>
      )}
      {record.isRestricted && <p>{filter.restricted}</p>}
      {lines === undefined ? (
        <SummaryLine texts={about} />
      ) : (
        <dl class="index-lines">
          {[...Map.groupBy(lines, ({ role }) => role)].map(([role, roleLines]) => (
            <div key={role}>
              <dt>{formatRole(role)}</dt>
              {roleLines.map(({ name }) => (
                <dd key={name}>
                  <bdi>{name}</bdi>
                </dd>
              ))}
            </div>
          ))}
        </dl>
      )}
      {matches
        .filter(({ name, isFormer }) => isFormer || !shownNames?.includes(name))
        .map(({ name, role, isFormer }) => (
          <p key={`${role} ${name}`}>
            {formatRole(role)}
            {isFormer && ` (${filter.former})`}: {name}
          </p>
        ))}
      <p>
        {[
          formatFieldValue(terms, kind),
          formatFieldValue(terms, day),
          !record.isUnderReview && !record.isCanceled && formatTerm(terms.states, state),
        ]
          .filter(Boolean)
          .join(" · ")}
        {parcels.length > 0 && ` · ${words.search.parcels(parcels.map((parcel) => parcel.number).join(", "))}`}
      </p>
      <LaterInstruments instruments={record.laterInstruments} register={register} />
      {record.matchedBy && <p class="usa-hint">{words.names.matchedBy[record.matchedBy]}</p>}
    </li>
  );
}
