/** The stored copies that a record's erasure leaves. */
import type { VaultObject } from "@attestry/core/client";
import type { VNode } from "preact";
import { Alert } from "../../parts/alert.tsx";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { type Remote, useRemote } from "../../use-remote.ts";
import { ObjectLink } from "./related-objects.tsx";
import type { VaultContext } from "./vault-context.ts";

export function useRemainingCopies({ vault }: VaultContext, id: string): Remote<VaultObject> {
  return useRemote(() => vault.object(id, { withCopies: true }), id);
}

interface RemainingCopiesProps {
  readonly context: VaultContext;
  readonly answer: Remote<VaultObject>;
}

export function RemainingCopies({ context, answer: { value, problem } }: RemainingCopiesProps): VNode | null {
  const words = context.words.remaining;
  if (problem) return <FailureAlert words={context.words} error={problem} />;
  if (value?.remaining === undefined) return <p role="status">{context.words.loading}</p>;

  const { copies, isComplete } = value.remaining;
  if (copies.length === 0 && isComplete) return null;
  return (
    <Alert tone="warning" text={copies.length > 0 ? words.text : undefined}>
      <ul>
        {copies.map(({ id, relation }) => (
          <ObjectLink key={id} context={context} id={id} note={words[relation]} />
        ))}
      </ul>
      {!isComplete && <p>{words.incomplete}</p>}
    </Alert>
  );
}

export function CopiesOfErased({ context, id }: { readonly context: VaultContext; readonly id: string }): VNode {
  return <RemainingCopies context={context} answer={useRemainingCopies(context, id)} />;
}
