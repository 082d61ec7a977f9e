/** The one search box: the design system's search. It leads to the page `search`. Its style is `style/_search-box.scss`. */
import type { ComponentChildren, VNode } from "preact";
import { useState } from "preact/hooks";
import { hasLand, hasRegisters } from "../office.ts";
import { hasPermission, type Session } from "../session.ts";
import { useShell } from "../shell.ts";

export interface SearchBoxProps {
  /** Decides what the label offers to search by. */
  readonly session: Session | undefined;
  readonly initialText?: string;
  /** Default: opens the results for the text. */
  onSearch?(text: string): void;
  /** Further fields of the form. */
  readonly children?: ComponentChildren;
}

export function SearchBox({ session, initialText = "", onSearch, children }: SearchBoxProps): VNode {
  const {
    words: { search: words },
    language,
    navigate,
  } = useShell();
  const [text, setText] = useState(initialText);
  const terms = [
    words.terms.number,
    hasRegisters() && words.terms.name,
    ...(hasRegisters() && hasLand ? [words.terms.address, words.terms.parcel] : []),
    session !== undefined && hasPermission(session, "object:read") && words.terms.case,
  ].filter((term) => term !== false);
  const label = words.label(new Intl.ListFormat(language, { type: "disjunction" }).format(terms));
  const submit = (event: Event): void => {
    event.preventDefault();
    if (onSearch === undefined) navigate(`/search?${new URLSearchParams({ q: text.trim() })}`);
    else onSearch(text.trim());
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: no browser reads out <search> yet
    <form class="search-box" role="search" onSubmit={submit}>
      <label for="q">{label}</label>
      <div class="usa-search usa-search--big">
        <input
          id="q"
          class="usa-input"
          type="search"
          maxLength={200}
          autocomplete="off"
          spellcheck={false}
          value={text}
          onInput={(event) => setText(event.currentTarget.value)}
        />
        <button class="usa-button" type="submit">
          {words.submit}
        </button>
      </div>
      {children}
    </form>
  );
}
