/** The search box, and under "More" the filters of the log: signer, hash and days. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { timeZone } from "../../office.ts";
import { SubmitButton } from "../../parts/button.tsx";
import { Checkbox } from "../../parts/checkbox.tsx";
import { TextField } from "../../parts/field.tsx";
import { FileDrop } from "../../parts/file-drop.tsx";
import { hashDroppedFile } from "../../parts/hash-dropped-file.ts";
import { isHash, normalizeHash } from "../../parts/hash-input.ts";
import { SearchBox } from "../../parts/search-box.tsx";
import { formatTimeZone } from "../../parts/time.tsx";
import { fetchSession } from "../../session.ts";
import { useShell } from "../../shell.ts";
import { useRemote } from "../../use-remote.ts";
import type { words as en } from "../../words/en/search.ts";
import { hasLogFilter, type SearchFields, searchHref } from "./search-query.ts";

type Words = typeof en;

export function SearchForm({ words, fields }: { readonly words: Words; readonly fields: SearchFields }): VNode {
  const { language, navigate } = useShell();
  const { value: session } = useRemote(fetchSession, "session");
  const [values, setValues] = useState(fields);
  const [hashError, setHashError] = useState<string>();
  const updateValues = (patch: Partial<SearchFields>): void => setValues((previous) => ({ ...previous, ...patch }));
  const search = (q: string): void => {
    const hash = normalizeHash(values.hash);
    const isInvalid = hash !== "" && !isHash(hash);
    setHashError(isInvalid ? words.hashInvalid : undefined);
    if (!isInvalid) navigate(searchHref({ ...values, q, hash, in: "" }));
  };
  const acceptFiles = async (files: readonly File[]): Promise<void> => {
    const hash = await hashDroppedFile(files, words, setHashError);
    if (hash !== undefined) updateValues({ hash });
  };
  const fieldProps = (name: "issuer" | "hash" | "from" | "to") => ({
    id: name,
    label: words[name],
    value: values[name],
    onInput: (text: string) => updateValues({ [name]: text }),
  });
  const dateHint = words.dateHint(formatTimeZone(language, timeZone ?? "UTC"));
  return (
    <SearchBox session={session} initialText={fields.q} onSearch={search}>
      <details class="search__more" open={hasLogFilter(fields)}>
        <summary>{words.more}</summary>
        <p>{words.moreHint}</p>
        <div class="search__fields">
          <TextField {...fieldProps("from")} hint={dateHint} isDate />
          <TextField {...fieldProps("to")} hint={dateHint} isDate />
          <TextField {...fieldProps("issuer")} hint={words.issuerHint} />
          <div class="search__hash">
            <TextField {...fieldProps("hash")} hint={words.hashHint} error={hashError} />
            <FileDrop label={words.chooseFile} action={words.choose} compact onFiles={acceptFiles} />
          </div>
          {(["custody", "housekeeping"] as const).map((name) => (
            <Checkbox
              key={name}
              class="search__also"
              label={words[name]}
              isChecked={values[name] !== ""}
              onChange={(isOn) => updateValues({ [name]: isOn ? "yes" : "" })}
            />
          ))}
          <div class="search__buttons">
            <SubmitButton label={words.applyFilters} />
            <a class="usa-button usa-button--outline" href="/search">
              {words.clear}
            </a>
          </div>
        </div>
      </details>
    </SearchBox>
  );
}
