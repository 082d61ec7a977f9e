/** The page `manual`: Attestry's documents, which the build put beside the portal, and a search in them. */
import { AttestryError } from "@attestry/core";
import { type ComponentChild, h, type VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { PageProps } from "../../page-props.ts";
import { TextField } from "../../parts/field.tsx";
import { ProblemAlert } from "../../parts/problem-alert.tsx";
import { useShell } from "../../shell.ts";
import { useRemote } from "../../use-remote.ts";
import type { words as en } from "../../words/en/manual.ts";
import { filesPath, type ManualNode, type ManualPage, pageHref, sectionsOf } from "./manual-content.ts";
import { searchManual } from "./search-manual.ts";
import "../../style/manual.scss";
import { SubmitButton } from "../../parts/button.tsx";

type Words = typeof en;

/** @throws UNAVAILABLE_SERVER */
async function fetchPages(): Promise<readonly ManualPage[]> {
  try {
    const response = await fetch(`${filesPath}/pages.json`);
    if (response.ok) return await response.json();
  } catch (cause) {
    throw new AttestryError("UNAVAILABLE_SERVER", undefined, { cause });
  }
  throw new AttestryError("UNAVAILABLE_SERVER");
}

export function Page({ words, route }: PageProps<Words>): VNode {
  const { value: pages, problem } = useRemote(fetchPages, "manual");
  const query = route.query.get("q")?.trim() ?? "";
  const name = route.params["name"]?.replace(/\/$/, "") ?? "";
  const page = query === "" ? pages?.find((candidate) => candidate.name === name) : undefined;

  useEffect(() => {
    if (page === undefined) return;
    // Scrolls to the URL's anchor here, since the browser looked for it before the text had loaded.
    const heading = document.getElementById(anchorOf(location.hash));
    heading?.setAttribute("tabindex", "-1");
    heading?.scrollIntoView();
    heading?.focus();
  }, [page, route]);

  const fallbackTitle = pages ? words.missing : words.title;
  return (
    <div class="manual">
      <div class="manual__side">
        <SearchForm key={query} words={words} query={query} />
        {(name !== "" || query !== "") && <a href={pageHref("")}>{words.contents}</a>}
        {page && <Outline words={words} page={page} />}
      </div>
      <div class="manual__main">
        {page === undefined && <h1>{query !== "" ? words.results : fallbackTitle}</h1>}
        {problem && <ProblemAlert error={problem} />}
        {!pages && !problem && <p role="status">{words.loading}</p>}
        {pages && query !== "" && <Results words={words} pages={pages} query={query} />}
        {page && words.englishOnlyNote !== "" && <p class="manual__note">{words.englishOnlyNote}</p>}
        {page && (
          <article key={page.name} lang="en">
            <h1>{page.title}</h1>
            {page.blocks.map(renderNode)}
          </article>
        )}
      </div>
    </div>
  );
}

function anchorOf(hash: string): string {
  try {
    return decodeURIComponent(hash.slice(1));
  } catch {
    return ""; // harmless: probe; an invalid percent escape
  }
}

function renderNode(content: ManualNode): ComponentChild {
  if (typeof content === "string") return content;
  const [tag, attributes, ...children] = content;
  return h(tag, { ...attributes }, ...children.map(renderNode));
}

function SearchForm({ words, query }: { readonly words: Words; readonly query: string }): VNode {
  const { navigate } = useShell();
  const [input, setInput] = useState(query);
  const submit = (event: Event): void => {
    event.preventDefault();
    navigate(`${pageHref("")}?${new URLSearchParams({ q: input })}`);
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: no browser reads out <search> yet
    <form class="manual__search" role="search" onSubmit={submit}>
      <TextField id="manual-query" label={words.search} value={input} onInput={setInput} />
      <SubmitButton label={words.submitSearch} />
    </form>
  );
}

function Outline({ words, page }: { readonly words: Words; readonly page: ManualPage }): VNode | null {
  const sections = sectionsOf(page).slice(1);
  if (sections.length < 2) return null;
  return (
    <nav class="manual__outline" aria-label={words.outline}>
      <p>{words.outline}</p>
      <ul lang="en">
        {sections.map(({ anchor, heading }) => (
          <li key={anchor}>
            <a href={`#${anchor}`}>{heading}</a>
          </li>
        ))}
      </ul>
    </nav>
  );
}

interface ResultsProps {
  readonly words: Words;
  readonly pages: readonly ManualPage[];
  readonly query: string;
}

function Results({ words, pages, query }: ResultsProps): VNode {
  const results = searchManual(pages, query);
  return (
    <>
      <p role="status">{results.length === 0 ? words.none : words.resultsHint}</p>
      <ul class="manual__results" lang="en">
        {results.map(({ href, title, excerpt }) => (
          <li key={href}>
            <a href={href}>{title}</a>
            <p>{excerpt}</p>
          </li>
        ))}
      </ul>
    </>
  );
}
