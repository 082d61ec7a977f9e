/**
 * The page behind a sealed PDF's QR code, `/search?subject=…`. The code is part of what was sealed, so it can name only
 * the document's number. Other documents may have that number too, and then the page vouches for none of them.
 */
import type { VNode } from "preact";
import { searchEntries } from "../../notary-api.ts";
import type { PageProps } from "../../page-props.ts";
import { AgencyContact } from "../../parts/agency-contact.tsx";
import { ProblemAlert } from "../../parts/problem-alert.tsx";
import { Progress } from "../../parts/progress.tsx";
import { useRemote } from "../../use-remote.ts";
import type { words as en } from "../../words/en/by-number.ts";
import { Notice } from "../registers/notice.tsx";
import { fetchOperator } from "../search/describe-entry.ts";
import { EntryResultItem } from "../search/entry-item.tsx";
import { EntryAnswer } from "./index.tsx";
import "../../style/search.scss";

export function Page({ words, route }: PageProps<typeof en>): VNode {
  const subject = route.query.get("subject") ?? "";
  const { value, problem } = useRemote(
    () => Promise.all([searchEntries({ subject, custody: "false", housekeeping: "false" }), fetchOperator()]),
    subject,
  );
  const [page, operator] = value ?? [];
  const documents = page?.entries.filter(({ relation }) => relation?.kind !== "revokes") ?? [];
  const exactMatches = documents.filter((entry) => entry.subject === subject);
  const [onlyMatch] = exactMatches.length === 1 && page?.next === undefined ? exactMatches : [];
  if (onlyMatch !== undefined) return <EntryAnswer words={words.entry} index={onlyMatch.index} />;
  const isAmbiguous = exactMatches.length > 0 || page?.next !== undefined;
  const answer = isAmbiguous ? words.several : words.none;
  return (
    <div class="entry answer">
      <h1>
        <bdi>{words.heading(subject)}</bdi>
      </h1>
      {problem && <ProblemAlert error={problem} />}
      {!value && !problem && <Progress label={words.entry.checking} fraction={undefined} />}
      {operator && (
        <>
          <Notice tone={isAmbiguous ? "open" : "caution"} heading={answer.heading}>
            <p>{answer.text}</p>
          </Notice>
          {!isAmbiguous && documents.length > 0 && <h2>{words.similar}</h2>}
          <ul class="results">
            {(isAmbiguous ? exactMatches : documents).map((entry) => (
              <EntryResultItem key={entry.index} words={words.search} entry={entry} operator={operator} />
            ))}
          </ul>
          <p class="buttons">
            <a class="usa-button" href="/">
              {words.checkFile}
            </a>
            <a class="usa-button usa-button--outline" href={`/search?${new URLSearchParams({ q: subject })}`}>
              {words.searchAll}
            </a>
          </p>
          <AgencyContact />
        </>
      )}
    </div>
  );
}
