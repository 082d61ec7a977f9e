/** The other objects of an exhibit, and the exhibits that were made from it or that it was made from. */

import type { VaultObject } from "@attestry/core/client";
import type { VNode } from "preact";
import { useRemote } from "../../use-remote.ts";
import { recordName } from "./describe-object.ts";
import { RedactedCopyFacts } from "./redacted-copy-facts.tsx";
import type { VaultContext } from "./vault-context.ts";

interface RelatedObjectsProps {
  readonly context: VaultContext;
  readonly object: VaultObject;
}

export function RelatedObjects({
  context,
  object: { parts = [], partOf, source, releases = [] },
}: RelatedObjectsProps): VNode {
  const idsByKind = {
    parts: parts.map(({ id }) => id),
    partOf: partOf === undefined ? [] : [partOf],
    source: source === undefined ? [] : [source],
    releases,
  };
  return (
    <>
      {(["partOf", "parts", "source", "releases"] as const).map(
        (kind) =>
          idsByKind[kind].length > 0 && (
            <div key={kind} data-related={kind}>
              <p>{context.words.facts[kind]}</p>
              <ul>
                {idsByKind[kind].map((id) => (
                  <ObjectLink key={id} context={context} id={id} showsCopyFacts={kind === "releases"} />
                ))}
              </ul>
            </div>
          ),
      )}
    </>
  );
}

export function ObjectLink({
  context: { vault, words },
  id,
  note,
  showsCopyFacts = false,
}: {
  readonly context: VaultContext;
  readonly id: string;
  readonly note?: string;
  readonly showsCopyFacts?: boolean;
}): VNode {
  const { value } = useRemote(() => vault.object(id), id);
  return (
    <li>
      <a href={`/vault/${id}`}>{value === undefined ? words.loading : recordName(value, words)}</a>
      {note !== undefined && ` (${note})`}
      {value?.state === "erased" && ` (${words.state.erased})`}
      {showsCopyFacts && value && <RedactedCopyFacts words={words} copy={value} />}
    </li>
  );
}
