/** The search form. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { timeZone } from "../../office.ts";
import { Submit } from "../../parts/button.tsx";
import { TextField } from "../../parts/field.tsx";
import { FileDrop } from "../../parts/file-drop.tsx";
import { hashDropped } from "../../parts/hash-dropped.ts";
import { Tick } from "../../parts/tick.tsx";
import { useShell } from "../../shell.ts";
import type { words as en } from "../../words/en/search.ts";
import { isHash, type SearchFields, searchHref, tidyHash } from "./query.ts";

type Words = typeof en;

export function SearchForm({ words, fields }: { readonly words: Words; readonly fields: SearchFields }): VNode {
  const { navigate } = useShell();
  const [typed, setTyped] = useState(fields);
  const [wrong, setWrong] = useState<string>();
  const change = (part: Partial<SearchFields>): void => setTyped((last) => ({ ...last, ...part }));
  const submit = (event: Event): void => {
    event.preventDefault();
    const hash = tidyHash(typed.hash);
    const isWrong = hash !== "" && !isHash(hash);
    setWrong(isWrong ? words.hashWrong : undefined);
    if (isWrong) document.querySelector<HTMLElement>("#hash")?.focus();
    else navigate(searchHref({ ...typed, hash }));
  };
  const take = async (files: readonly File[]): Promise<void> => {
    const hash = await hashDropped(files, words, setWrong);
    if (hash !== undefined) change({ hash });
  };
  const field = (name: keyof SearchFields) => ({
    id: name,
    value: typed[name],
    onInput: (text: string) => change({ [name]: text }),
  });
  const text = (name: "subject" | "issuer" | "hash", hint: string): VNode => (
    <TextField {...field(name)} label={words[name]} hint={hint} error={name === "hash" ? wrong : undefined} />
  );
  const date = (name: "from" | "to"): VNode => (
    <TextField
      {...field(name)}
      label={words[name]}
      hint={words.dateHint(timeZone?.replaceAll("_", " ") ?? "UTC")}
      isDay
    />
  );
  const also = (name: "custody" | "housekeeping"): VNode => (
    <Tick
      class="search__also"
      label={words[name]}
      isOn={typed[name] !== ""}
      onChange={(isOn) => change({ [name]: isOn ? "yes" : "" })}
    />
  );
  return (
    // biome-ignore lint/a11y/useSemanticElements: no browser reads out <search> yet
    <form class="search" role="search" onSubmit={submit}>
      {text("subject", words.subjectHint)}
      {text("issuer", words.issuerHint)}
      <div class="search__hash">
        {text("hash", words.hashHint)}
        <FileDrop label={words.chooseFile} action={words.choose} compact onFiles={take} />
      </div>
      {date("from")}
      {date("to")}
      {also("custody")}
      {also("housekeeping")}
      <div class="search__buttons">
        <Submit label={words.search} />
        <a class="usa-button usa-button--outline" href="/search">
          {words.clear}
        </a>
      </div>
    </form>
  );
}
