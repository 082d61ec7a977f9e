/** One page of the vault's objects, newest first. */

import type { ObjectLabel, ObjectQuery, VaultObject } from "@attestry/core/client";
import { formatSize } from "@attestry/core/internal/units";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { Table } from "../../parts/table.tsx";
import { Time } from "../../parts/time.tsx";
import { useRemote } from "../../use-remote.ts";
import { AddPreview } from "./add-preview.tsx";
import { describeKind, isScan, recordName } from "./describe-object.ts";
import { findObjects } from "./find-objects.ts";
import { DisclosureList } from "./hand-over/disclosure-list.tsx";
import { RedactedCopyFacts } from "./redacted-copy-facts.tsx";
import { StateTag } from "./retention-state.tsx";
import { type ObjectSelection, SelectAll, SelectionActions, useSelection } from "./selection.tsx";
import { SourceTitle } from "./source-title.tsx";
import { useInstrument } from "./use-instrument.ts";
import { formatMediaDuration, useLabel } from "./use-label.ts";
import type { VaultContext } from "./vault-context.ts";

export interface VaultResultsProps {
  readonly context: VaultContext;
  readonly heading: string;
  /** The text for an empty list. */
  readonly noResultsText: string;
  readonly query: ObjectQuery;
  /** The address of the page that starts there; of the first without a cursor. */
  hrefOf(cursor?: string): string;
  /** The list is loaded again when this changes. */
  readonly reloadKey?: string;
}

export function VaultResults({ context, heading, noResultsText, query, hrefOf, reloadKey }: VaultResultsProps): VNode {
  const words = context.words.results;
  const { columns } = context.words.storedFile;
  const { cursor } = query;
  const [reloadCount, setReloadCount] = useState(0);
  const { value, problem } = useRemote(
    () => findObjects(context.vault, query),
    `${hrefOf(cursor)} ${reloadCount} ${reloadKey}`,
  );
  const reload = (): void => setReloadCount((count) => count + 1);
  const selection = useSelection();
  const maySelect =
    context.hasPermission("object:classify", "object:hold", "object:export") && query.state !== "erased";
  const isEmpty = value?.objects.length === 0 && value.next === undefined;
  const emptyText = cursor === undefined ? noResultsText : words.noMore;
  return (
    <>
      <section aria-labelledby="results">
        <h2 id="results">{heading}</h2>
        {problem && <FailureAlert words={context.words} error={problem} />}
        {!value && !problem && <p role="status">{words.searching}</p>}
        {value && (
          <>
            <p role="status">{isEmpty ? emptyText : words.found(value.objects.length)}</p>
            {maySelect && !isEmpty && <SelectAll context={context} selection={selection} query={query} />}
            {!isEmpty && (
              <Table isStacked columns={[columns.name, columns.kind, columns.dates, columns.state]}>
                {value.objects.map((object) => (
                  <VaultResultItem
                    key={object.id}
                    context={context}
                    object={object}
                    selection={maySelect ? selection : undefined}
                  />
                ))}
              </Table>
            )}
            <nav class="found__pages" aria-label={words.pages}>
              {cursor !== undefined && (
                <a class="usa-button usa-button--outline" href={hrefOf()}>
                  {words.newest}
                </a>
              )}
              {value.next !== undefined && (
                <a class="usa-button usa-button--outline" href={hrefOf(value.next)}>
                  {words.older}
                </a>
              )}
            </nav>
          </>
        )}
      </section>
      <SelectionActions context={context} selection={selection} caseNumber={query.case} onChange={reload} />
      {query.case !== undefined && context.hasPermission("object:export") && (
        <DisclosureList filter={{ case: query.case }} reloadKey={reloadCount} onWithdrawn={reload} />
      )}
    </>
  );
}

interface VaultResultItemProps {
  readonly context: VaultContext;
  readonly object: VaultObject;
  readonly selection?: ObjectSelection | undefined;
}

/** Who decided that the record is erased. */
function ErasureLine({
  context: { vault, words, hasPermission },
  object: { id, erasedAt = "" },
}: VaultResultItemProps): VNode {
  const { value } = useRemote(
    async () =>
      hasPermission("custody:read")
        ? (await vault.custody(id)).events.find(({ action }) => action === "erased")
        : undefined,
    id,
  );
  return (
    <p class="found__when">
      {words.state.erased} <Time at={erasedAt} /> <bdi>{value && words.disposal.decided(value.who, value.purpose)}</bdi>
    </p>
  );
}

function VaultResultItem({ context, object, selection }: VaultResultItemProps): VNode {
  const { words } = context;
  const label = useLabel(context, object);
  const [updatedLabel, setUpdatedLabel] = useState<ObjectLabel>();
  const { file, preview, notes } = updatedLabel ?? label ?? {};
  const { id, size, recordClass, storedAt, cases, disposalAt } = object;
  const name = useInstrument(context, object)?.title ?? recordName(object, words);
  const fileName = isScan(object) || name.endsWith(file?.name ?? "") ? undefined : file?.name;
  return (
    <tr>
      <th scope="row">
        <div class="found__name">
          {selection && (
            <input
              type="checkbox"
              class="found__tick"
              aria-label={words.selection.selectOne(name)}
              disabled={object.state === "erased"}
              checked={selection.has(id)}
              onChange={({ currentTarget }) => (currentTarget.checked ? selection.add([object]) : selection.remove(id))}
            />
          )}
          {preview?.thumbnail && (
            <img class="found__thumbnail" src={`data:image/jpeg;base64,${preview.thumbnail}`} alt="" />
          )}
          <div>
            <a href={`/vault/${id}`}>
              {name}
              {fileName && (
                <>
                  {" "}
                  · <bdi>{fileName}</bdi>
                </>
              )}
            </a>
            {(notes?.title ?? notes?.officer) && (
              <p>
                <bdi>{[notes?.title, notes?.officer].filter(Boolean).join(" · ")}</bdi>
              </p>
            )}
            {object.source && <SourceTitle context={context} source={object.source} />}
            {object.source && <RedactedCopyFacts words={words} copy={object} />}
            {cases && (
              <p class="found__when">
                {words.cases.heading}: <bdi>{cases.map(({ number }) => number).join(", ")}</bdi>
              </p>
            )}
          </div>
        </div>
      </th>
      <td>
        {describeKind(object, words)}
        <p class="found__when">
          {preview?.seconds !== undefined && `${words.facts.length} ${formatMediaDuration(preview.seconds)} · `}
          {formatSize(size)}
          {!object.paper && ` · ${recordClass}`}
        </p>
        {label && !preview && <AddPreview context={context} object={object} onAdded={setUpdatedLabel} />}
      </td>
      <td>
        {words.results.stored} <Time at={storedAt} isDateOnly />
        {notes?.recorded && (
          <p class="found__when">
            {words.notes.recorded} <Time at={notes.recorded} />
          </p>
        )}
        {file?.modifiedAt && (
          <p class="found__when">
            {words.facts.modified} <Time at={file.modifiedAt} />
          </p>
        )}
        {disposalAt && (
          <p class="found__when">
            {words.state.disposalAt} <Time at={disposalAt} />
          </p>
        )}
        {object.state === "erased" && <ErasureLine context={context} object={object} />}
      </td>
      <td>
        <StateTag words={words.state} object={object} />
      </td>
    </tr>
  );
}
