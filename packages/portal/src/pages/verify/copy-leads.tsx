/**
 * What a visitor can do next about a file that was not found: open the office's own version of what its QR codes name,
 * or search by its number. A genuine code can be pasted onto forged pages, so nothing here vouches for the file. This
 * module is loaded on demand.
 */
import type { VNode } from "preact";
import { useEffect, useLayoutEffect, useState } from "preact/hooks";
import type { CodeSearch } from "../../codes/code-messages.ts";
import { searchCodes } from "../../codes/search-codes.ts";
import { Progress } from "../../parts/progress.tsx";
import { SearchBox } from "../../parts/search-box.tsx";
import { useShell } from "../../shell.ts";
import type { VerifyResult } from "../../verify/verify-messages.ts";
import { words as en } from "../../words/en/copy-leads.ts";
import { words as es } from "../../words/es/copy-leads.ts";
import { sortLeads } from "./sort-leads.ts";
import "../../style/leads.scss";

export interface CopyLeadsProps {
  readonly file: File;
  /** Has the addresses that the verifier found in the file's bytes. */
  readonly copyOf: VerifyResult["copyOf"];
  /** Called once a code is found that names a record of this office. */
  onOwnCode(): void;
}

const maxShownCharacters = 200;

export function CopyLeads({ file, copyOf = [], onOwnCode }: CopyLeadsProps): VNode {
  const words = { en, es }[useShell().language];
  const search = useCodeSearch(file);
  const traces = copyOf.flatMap(({ address }) => address ?? []);
  const { own, foreign } = sortLeads([...traces, ...search.codes], location.origin);
  const hasNoCode = search.state === "complete" && own.length + foreign.length === 0;
  useLayoutEffect(() => {
    if (own.length > 0) onOwnCode();
  }, [own.length]);
  return (
    <section class="leads" data-search={search.state}>
      {own.length === 0 && <h3>{words.heading}</h3>}
      {search.state === "searching" && <Progress label={words.searching} fraction={search.fraction} />}
      <div aria-live="polite">
        {own.map(({ page, kind, subject }) => (
          <p key={page}>
            <a class="usa-button" href={page}>
              <span>
                {words.compare[kind === "entry" ? "openEntry" : "openRecord"]} <bdi>{shorten(subject)}</bdi>
              </span>
            </a>
          </p>
        ))}
        {foreign.length > 0 && <p>{words.foreign}</p>}
        {foreign.map((text) => (
          <p key={text} class="leads__foreign">
            <bdi>{shorten(text)}</bdi>
          </p>
        ))}
        {hasNoCode && <p>{words.noCode}</p>}
        {search.state === "partial" && <p>{words.partial}</p>}
      </div>
      {own.length === 0 && (
        <>
          <p>{foreign.length > 0 ? words.enterNumber : words.advice}</p>
          <SearchBox session={undefined} />
        </>
      )}
    </section>
  );
}

function useCodeSearch(file: File): CodeSearch {
  const [search, setSearch] = useState<CodeSearch>({ codes: [], state: "searching" });
  useEffect(() => searchCodes({ file, kind: /\.pdf$/i.test(file.name) ? "pdf" : "picture" }, setSearch), [file]);
  return search;
}

function shorten(text: string): string {
  return text.length > maxShownCharacters ? `${text.slice(0, maxShownCharacters)}…` : text;
}
