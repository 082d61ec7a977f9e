/** Finds a record: by words, officer, device, days and case, by record number, by hash or the file itself, or in the list. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { inputTimeZone } from "../../office.ts";
import { SubmitButton } from "../../parts/button.tsx";
import { ChoiceField, TextField } from "../../parts/field.tsx";
import { FileDrop } from "../../parts/file-drop.tsx";
import { hashDroppedFile } from "../../parts/hash-dropped-file.ts";
import { isHash, normalizeHash } from "../../parts/hash-input.ts";
import { useShell } from "../../shell.ts";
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
  return (
    <>
      <p class="intro">{mayRead ? words.intro : words.find.auditorIntro}</p>
      <VaultSearchForm key={vaultHref(fields)} context={context} fields={fields} mayRead={mayRead} />
      {mayRead && (
        <VaultResults
          context={context}
          heading={words.results.heading}
          noResultsText={
            vaultHref(fields) === "/vault" && context.hasGlobalPermission("object:read")
              ? undefined
              : words.results.none
          }
          query={toQuery(fields, query.get("cursor"))}
          hrefOf={(next) => vaultHref(fields, next)}
        />
      )}
    </>
  );
}

interface VaultSearchFormProps {
  readonly context: VaultContext;
  readonly fields: VaultSearchFields;
  readonly mayRead: boolean;
}

function VaultSearchForm({ context, fields, mayRead }: VaultSearchFormProps): VNode {
  const { navigate } = useShell();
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
    if (isBackwards) document.querySelector<HTMLElement>("#to")?.focus();
    else if (isHashInvalid || hasInvalidDevice)
      document.querySelector<HTMLElement>(hasInvalidDevice ? "#device" : "#hash")?.focus();
    // Users who may only see custody events cannot list objects, so they go straight to the object with this hash.
    else navigate(mayRead ? vaultHref({ ...values, hash }) : `/vault/${hash}`);
  };
  const acceptFiles = async (files: readonly File[]): Promise<void> => {
    const hash = await hashDroppedFile(files, words, setHashError);
    if (hash !== undefined) updateValues({ hash });
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: no browser reads out <search> yet
    <form class="finder" role="search" onSubmit={submit}>
      {mayRead && (
        <div class="finder__recording">
          {(["text", "officer", "case"] as const).map((name) => (
            <TextField
              key={name}
              id={name}
              label={words[name]}
              hint={words[`${name}Hint`]}
              value={values[name]}
              onInput={(text) => updateValues({ [name]: text })}
            />
          ))}
          <TextField
            id="device"
            label={words.device}
            hint={words.deviceHint}
            error={isDeviceInvalid ? words.deviceInvalid : undefined}
            value={values.device}
            onInput={(device) => updateValues({ device })}
          />
          <TextField
            id="day"
            label={words.day}
            hint={words.dayHint(inputTimeZone)}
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
      )}
      {mayRead && (
        <TextField
          id="subject"
          label={words.subject}
          hint={words.subjectHint}
          value={values.subject}
          onInput={(subject) => updateValues({ subject })}
        />
      )}
      {mayRead && (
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
      )}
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
      <div class="finder__buttons">
        <SubmitButton label={words.search} />
        <a class="usa-button usa-button--outline" href="/vault">
          {words.clear}
        </a>
      </div>
    </form>
  );
}
