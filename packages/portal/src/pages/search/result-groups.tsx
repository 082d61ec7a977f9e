/** Asks every source for the text, and makes a group of results of each. A source that fails does not hide the others. */
import { AttestryError, isAttestryError } from "@attestry/core";
import type { ComponentChildren, VNode } from "preact";
import { searchEntries } from "../../notary-api.ts";
import { officeRegisters } from "../../office.ts";
import { isHash } from "../../parts/hash-input.ts";
import { Time } from "../../parts/time.tsx";
import { fetchSession } from "../../session.ts";
import { fetchRegisterTitles } from "../../use-profiles.ts";
import type { words as en } from "../../words/en/search.ts";
import { searchHref as registerSearchHref } from "../registers/register-hrefs.ts";
import { SearchResultItem } from "../registers/search-results.tsx";
import { caseHref, vaultHref } from "../vault/vault-query.ts";
import { fetchOperator } from "./describe-entry.ts";
import { EntryResults } from "./entry-results.tsx";
import { hasLogFilter, type SearchFields, toQuery } from "./search-query.ts";
import { type Found, findCases, findFiles, findRecords, maySearchVault } from "./search-sources.ts";

type Words = typeof en;

export interface ResultGroup {
  /** Its value in the address's `in`. */
  readonly id: string;
  readonly title: string;
  readonly count: number;
  readonly hasMore: boolean;
  /** Whether it is shown though it has no results, since it has something else to say. */
  readonly isUnsettled: boolean;
  readonly problem?: AttestryError;
  readonly content?: ComponentChildren;
}

type GroupResults = Omit<ResultGroup, "id" | "title">;

/** @throws UNAVAILABLE_SERVER if not even the session can be read */
export async function loadResultGroups(
  words: Words,
  fields: SearchFields,
  cursor: string | null,
): Promise<ResultGroup[]> {
  const entries = loadGroup("sealed", fields.q === "" ? words.newestResults : words.results, () =>
    loadEntries(words, fields, cursor),
  );
  if (fields.q === "" || hasLogFilter(fields)) return [await entries];
  const text = fields.q;
  const [session, titleOf] = await Promise.all([fetchSession(), fetchRegisterTitles(officeRegisters)]);
  const records = (isHash(text) ? [] : officeRegisters).map((register) =>
    loadGroup(`register-${register}`, titleOf(register), async () =>
      listFound(words, await findRecords(register, text), registerSearchHref(register, text), (record) => (
        <SearchResultItem key={record.number} words={words.registers} register={register} record={record} />
      )),
    ),
  );
  const stored = maySearchVault(session)
    ? [
        loadGroup("cases", words.cases, () => loadCases(words, text)),
        loadGroup("files", words.files, () => loadFiles(words, text)),
      ]
    : [];
  return Promise.all([...records, ...stored, entries]);
}

async function loadGroup(id: string, title: string, load: () => Promise<GroupResults>): Promise<ResultGroup> {
  try {
    return { id, title, ...(await load()) };
  } catch (cause) {
    const problem = isAttestryError(cause) ? cause : new AttestryError("FATAL_INTERNAL", undefined, { cause });
    return { id, title, count: 0, hasMore: false, isUnsettled: true, problem };
  }
}

/** @param href the source's own search, which has its filters */
function listFound<Item>(words: Words, found: Found<Item>, href: string, render: (item: Item) => VNode): GroupResults {
  const { items, hasMore, isIncomplete = false, isUnpublished = false } = found;
  const content = (
    <>
      {isIncomplete && <p>{words.registers.search.incomplete}</p>}
      {isUnpublished && <p>{words.registers.search.unpublished}</p>}
      <ul class="results">{items.map(render)}</ul>
      {(hasMore || isIncomplete || items.length > 1) && (
        <p>
          <a href={href}>{hasMore ? words.showAll : words.narrow}</a>
        </p>
      )}
    </>
  );
  return { count: items.length, hasMore, isUnsettled: isIncomplete || isUnpublished || hasMore, content };
}

async function loadCases(words: Words, text: string): Promise<GroupResults> {
  const href = `/vault/cases?${new URLSearchParams({ text })}`;
  return listFound(words, await findCases(text), href, ({ number, notes, isOpen }) => (
    <li key={number}>
      <h3>
        <a href={caseHref(number)}>
          <bdi>{words.caseTitle(number)}</bdi>
        </a>
      </h3>
      <p>
        <bdi>{[notes?.title, notes?.officer, isOpen ? words.open : words.closed].filter(Boolean).join(" · ")}</bdi>
      </p>
    </li>
  ));
}

async function loadFiles(words: Words, text: string): Promise<GroupResults> {
  return listFound(
    words,
    await findFiles(text),
    vaultHref({ text }),
    ({ id, subject, privateName, storedAt, cases = [], state }) => (
      <li key={id}>
        <h3>
          <a href={`/vault/${id}`}>
            <bdi>{subject.startsWith("ni:///") ? words.entries.noSubject : (privateName ?? subject)}</bdi>
          </a>
        </h3>
        <p>
          {words.stored} <Time at={storedAt} isDateOnly />
          {cases.map(({ number }) => ` · ${words.caseTitle(number)}`)}
          {state === "erased" && ` · ${words.erased}`}
        </p>
      </li>
    ),
  );
}

async function loadEntries(words: Words, fields: SearchFields, cursor: string | null): Promise<GroupResults> {
  const [page, operator] = await Promise.all([searchEntries(toQuery(fields, cursor)), fetchOperator()]);
  const hasMore = page.next !== undefined;
  return {
    count: page.entries.length,
    hasMore,
    isUnsettled: hasMore || cursor !== null || fields.q === "",
    content: (
      <EntryResults words={words} fields={fields} page={page} operator={operator} hasNewerEntries={cursor !== null} />
    ),
  };
}
