/** The disclosures of a case or of an exhibit, each with its withdrawal. */

import type { Disclosure } from "@attestry/core/internal/disclosure";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Button } from "../../../parts/button.tsx";
import { FailureAlert } from "../../../parts/failure-alert.tsx";
import { Time } from "../../../parts/time.tsx";
import { useAction } from "../../../use-action.ts";
import { useRemote } from "../../../use-remote.ts";
import { loadSenderClient, useHandOverWords } from "./sender-client.ts";

export interface DisclosureListProps {
  readonly filter: { readonly case: string } | { readonly exhibit: string };
  /** The list is read again when this changes. */
  readonly reloadKey: number;
  onWithdrawn(): void;
}

export function DisclosureList({ filter, reloadKey, onWithdrawn }: DisclosureListProps): VNode | null {
  const words = useHandOverWords();
  const { value, problem } = useRemote(
    async () => (await loadSenderClient()).list(filter),
    JSON.stringify([filter, reloadKey]),
  );
  if (problem) return <FailureAlert words={{ errors: {} }} error={problem} />;
  if (!value?.disclosures.length) return null;
  return (
    <section aria-labelledby="disclosures">
      <h2 id="disclosures">{words.list.heading}</h2>
      <p>{words.list.privacyNote}</p>
      <ul class="timeline">
        {value.disclosures.map((disclosure) => (
          <DisclosureItem key={disclosure.id} disclosure={disclosure} onWithdrawn={onWithdrawn} />
        ))}
      </ul>
    </section>
  );
}

function DisclosureItem({ disclosure, onWithdrawn }: { readonly disclosure: Disclosure; onWithdrawn(): void }): VNode {
  const words = useHandOverWords().list;
  const { id, recipient, address, purpose, exhibits, state, madeAt, expiresAt, receivedAt } = disclosure;
  const [isConfirming, setConfirming] = useState(false);
  const { busy, error, run } = useAction();
  const withdraw = (): void => void run(async () => (await loadSenderClient()).withdraw(id).then(onWithdrawn));
  return (
    <li class="timeline__one" data-disclosure={state}>
      <div class="timeline__head">
        <h3>
          <bdi>{recipient}</bdi> {address && `(${address})`}
        </h3>
      </div>
      <p>
        <strong>{words.states[state]}.</strong>{" "}
        {receivedAt && (
          <>
            {state !== "received" && `${words.states.received}: `}
            <Time at={receivedAt} />
          </>
        )}
      </p>
      <p>
        {disclosure.case !== undefined && <bdi>{words.case(disclosure.case)} </bdi>}
        <bdi>{purpose}</bdi>: {words.summary(exhibits.length, disclosure.sender)} <Time at={madeAt} />
      </p>
      {["packing", "unsent", "delivered", "received", "stopped"].includes(state) && (
        <>
          <p>
            {state !== "stopped" && (
              <>
                {words.openUntil} <Time at={expiresAt} />.{" "}
              </>
            )}
            {isConfirming && words.withdrawWarning}
          </p>
          <Button
            variant={isConfirming ? "secondary" : "outline"}
            disabled={busy}
            onClick={isConfirming ? withdraw : () => setConfirming(true)}
            label={isConfirming ? words.withdrawNow : words.withdraw}
          />
        </>
      )}
      {error && <FailureAlert words={{ errors: {} }} error={error} />}
    </li>
  );
}
