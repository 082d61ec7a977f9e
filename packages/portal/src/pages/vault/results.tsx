/** One page of the vault's objects, newest first. */
import type { ObjectLabel, VaultObject } from "@attestry/core/client";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Failure } from "../../parts/failure.tsx";
import { FirstStep } from "../../parts/first-step.tsx";
import { Icon } from "../../parts/icons.tsx";
import { formatBytes } from "../../parts/size.ts";
import { Time } from "../../parts/time.tsx";
import { useRemote } from "../../remote.ts";
import { AddPreview } from "./add-preview.tsx";
import type { VaultContext } from "./context.ts";
import { findObjects } from "./find.ts";
import { toQuery, type VaultFields, vaultHref } from "./query.ts";
import { typeOf } from "./receive.ts";
import { recordName, StateTag } from "./state.tsx";
import { formatLength, useLabel } from "./use-label.ts";

export interface ResultsProps {
  readonly context: VaultContext;
  readonly fields: VaultFields;
  /** Where this page starts; null for the first. */
  readonly cursor: string | null;
}

export function Results({ context, fields, cursor }: ResultsProps): VNode {
  const words = context.words.results;
  const { value, problem } = useRemote(
    () => findObjects(context.vault, toQuery(fields, cursor)),
    vaultHref(fields, cursor ?? undefined),
  );
  const none = cursor === null ? words.none : words.noneLater;
  if (value?.objects.length === 0 && cursor === null && vaultHref(fields) === "/vault")
    return <FirstStep words={words.first} href="/notarize" />;
  return (
    <section aria-labelledby="results">
      <h2 id="results">{words.heading}</h2>
      {problem && <Failure words={context.words} error={problem} />}
      {!value && !problem && <p role="status">{words.searching}</p>}
      {value && (
        <>
          <p role="status">
            {value.objects.length === 0 && value.next === undefined ? none : words.found(value.objects.length)}
          </p>
          <ul class="found">
            {value.objects.map((object) => (
              <Result key={object.id} context={context} object={object} />
            ))}
          </ul>
          <nav class="found__pages" aria-label={words.pages}>
            {cursor !== null && (
              <a class="usa-button usa-button--outline" href={vaultHref(fields)}>
                {words.newest}
              </a>
            )}
            {value.next !== undefined && (
              <a class="usa-button usa-button--outline" href={vaultHref(fields, value.next)}>
                {words.older}
              </a>
            )}
          </nav>
        </>
      )}
    </section>
  );
}

function Result({ context, object }: { readonly context: VaultContext; readonly object: VaultObject }): VNode {
  const { words } = context;
  const label = useLabel(context, object);
  const [added, setAdded] = useState<ObjectLabel>();
  const { file, preview, cases } = added ?? label ?? {};
  const { id, size, recordClass, storedAt } = object;
  return (
    <li class="found__one">
      <span class="found__thumbnail">
        {preview?.thumbnail ? (
          <img src={`data:image/jpeg;base64,${preview.thumbnail}`} alt="" />
        ) : (
          <Icon name="file" size={32} />
        )}
      </span>
      <div>
        <h3>
          <a href={`/vault/${id}`}>
            {recordName(object, words)}
            {file && (
              <>
                {" "}
                · <bdi>{file.name}</bdi>
              </>
            )}
          </a>
        </h3>
        <p>
          {preview?.seconds !== undefined && `${words.facts.length} ${formatLength(preview.seconds)} · `}
          {typeOf(object) ?? words.unknownKind} · {formatBytes(size)} · {recordClass}
        </p>
        <p class="found__when">
          {file?.modifiedAt && (
            <>
              {words.facts.modified} <Time at={file.modifiedAt} /> ·{" "}
            </>
          )}
          {words.results.stored} <Time at={storedAt} />
        </p>
        {cases && (
          <p class="found__when">
            {words.cases.heading}: <bdi>{cases.join(", ")}</bdi>
          </p>
        )}
        {label && !preview && <AddPreview context={context} object={object} onAdded={setAdded} />}
      </div>
      <StateTag words={words.state} object={object} />
    </li>
  );
}
