/** Finds a record: by words, officer, device, days and case, by record number, by hash or the file itself, or in the list. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { SubmitButton } from "../../parts/button.tsx";
import { ChoiceField, TextField } from "../../parts/field.tsx";
import { FileDrop } from "../../parts/file-drop.tsx";
import { hashDroppedFile } from "../../parts/hash-dropped-file.ts";
import { isHash, normalizeHash } from "../../parts/hash-input.ts";
import { formatTimeZone } from "../../parts/time.tsx";
import { useShell } from "../../shell.ts";
import { StoreArea } from "./store/store-area.tsx";
import type { VaultContext } from "./vault-context.ts";
import { isDeviceName, readFields, toQuery, type VaultSearchFields, vaultHref } from "./vault-query.ts";
import { VaultResults } from "./vault-results.tsx";

interface VaultSearchProps {
  readonly context: VaultContext;
  readonly query: URLSearchParams;
}

export function VaultSearch({ context, query }: VaultSearchProps): VNode {
  const { words } = context;
  const fields = readFields(query);
  const mayRead = context.hasPermission("object:read");
  const maySearch = context.hasPermission("object:read", "custody:read");
  const [storeCount, setStoreCount] = useState(0);
  return (
    <>
      <p class="intro">{mayRead || !maySearch ? words.intro : words.find.auditorIntro}</p>
      {context.hasGlobalPermission("object:store") && (
        <StoreArea context={context} onSettled={() => setStoreCount((count) => count + 1)} />
      )}
      {maySearch && <VaultSearchForm key={vaultHref(fields)} context={context} fields={fields} mayRead={mayRead} />}
      {mayRead && (
        <VaultResults
          context={context}
          heading={words.results.heading}
          noResultsText={
            vaultHref(fields) === "/vault" && context.hasGlobalPermission("object:read")
              ? words.results.noneYet
              : words.results.none
          }
          query={toQuery(fields, query.get("cursor"))}
          hrefOf={(next) => vaultHref(fields, next)}
          reloadKey={String(storeCount)}
        />
      )}
    </>
  );
}

/** The fields that are folded away until one of them is used. */
const furtherFields = ["officer", "device", "state", "day", "to", "hash"] as const;

interface VaultSearchFormProps {
  readonly context: VaultContext;
  readonly fields: VaultSearchFields;
  readonly mayRead: boolean;
}

function VaultSearchForm({ context, fields, mayRead }: VaultSearchFormProps): VNode {
  const { language, navigate } = useShell();
  const words = context.words.find;
  const [values, setValues] = useState(fields);
  const [hashError, setHashError] = useState<string>();
  const [isDeviceInvalid, setDeviceInvalid] = useState(false);
  const updateValues = (patch: Partial<VaultSearchFields>): void =>
    setValues((previous) => ({ ...previous, ...patch }));
  const isBackwards = values.to !== "" && values.to < values.day;
  const submit = (event: Event): void => {
    event.preventDefault();
    const hash = normalizeHash(values.hash);
    const isHashInvalid = !isHash(hash) && (hash !== "" || !mayRead);
    setHashError(isHashInvalid ? words.hashInvalid : undefined);
    const hasInvalidDevice = values.device.trim() !== "" && !isDeviceName(values.device.trim());
    setDeviceInvalid(hasInvalidDevice);
    if (isBackwards || isHashInvalid || hasInvalidDevice) return;
    // Users who may only see custody events cannot list objects, so they go straight to the object with this hash.
    navigate(mayRead ? vaultHref({ ...values, hash }) : `/vault/${hash}`);
  };
  const acceptFiles = async (files: readonly File[]): Promise<void> => {
    const hash = await hashDroppedFile(files, words, setHashError);
    if (hash !== undefined) updateValues({ hash });
  };
  const renderText = (name: "text" | "case" | "subject" | "officer"): VNode => (
    <TextField
      id={name}
      label={words[name]}
      hint={words[`${name}Hint`]}
      value={values[name]}
      onInput={(text) => updateValues({ [name]: text })}
    />
  );
  const hashField = (
    <div class="finder__hash">
      <TextField
        id="hash"
        label={words.hash}
        hint={words.hashHint}
        error={hashError}
        value={values.hash}
        onInput={(hash) => updateValues({ hash })}
      />
      <FileDrop label={words.chooseFile} action={words.choose} compact onFiles={acceptFiles} />
    </div>
  );
  return (
    // biome-ignore lint/a11y/useSemanticElements: no browser reads out <search> yet
    <form class="finder" role="search" onSubmit={submit}>
      {mayRead ? (
        <>
          <div class="finder__recording">
            {renderText("text")}
            {renderText("case")}
            {renderText("subject")}
          </div>
          <details class="finder__more" open={furtherFields.some((name) => fields[name] !== "")}>
            <summary>{words.more}</summary>
            <div class="finder__recording">
              {renderText("officer")}
              <TextField
                id="device"
                label={words.device}
                hint={words.deviceHint}
                error={isDeviceInvalid ? words.deviceInvalid : undefined}
                value={values.device}
                onInput={(device) => updateValues({ device })}
              />
              <ChoiceField
                id="state"
                label={words.state}
                options={[
                  ["", words.states.any],
                  ["whole", words.states.whole],
                  ["erased", words.states.erased],
                ]}
                value={values.state}
                onChange={(state) => updateValues({ state })}
              />
              <TextField
                id="day"
                label={words.day}
                hint={words.dayHint(formatTimeZone(language))}
                isDate
                value={values.day}
                onInput={(day) => updateValues({ day })}
              />
              <TextField
                id="to"
                label={words.to}
                hint={words.toHint}
                error={isBackwards ? words.rangeInvalid : undefined}
                isDate
                value={values.to}
                onInput={(to) => updateValues({ to })}
              />
            </div>
            {hashField}
          </details>
        </>
      ) : (
        hashField
      )}
      <div class="finder__buttons">
        <SubmitButton label={words.search} />
        <a class="usa-button usa-button--outline" href="/vault">
          {words.clear}
        </a>
      </div>
    </form>
  );
}
