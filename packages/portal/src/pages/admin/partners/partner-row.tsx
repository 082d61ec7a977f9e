/** One pairing or invitation, with its state and its next step. */
import type { Pairing, PairingClient } from "@attestry/core/client";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { ActionForm } from "../../../parts/action-form.tsx";
import { Button } from "../../../parts/button.tsx";
import { StatusBadge } from "../../../parts/icons.tsx";
import { Time } from "../../../parts/time.tsx";
import { ConfirmButton, IsolatedName } from "../admin-components.tsx";
import type { AdminWords } from "../admin-context.ts";

type PartnerWords = AdminWords["partners"];

export interface PartnerRowProps {
  readonly words: AdminWords;
  readonly client: PairingClient;
  readonly pairing: Pairing;
  onChange(): void;
}

export function PartnerRow({ words: adminWords, client, pairing, onChange }: PartnerRowProps): VNode {
  const words = adminWords.partners;
  const { id, state, since, organization, url, invitation, code, endedBy, asksToCosign, isAskedToCosign } = pairing;
  const direction = asksToCosign && isAskedToCosign ? "both" : asksToCosign ? "them" : "us";
  const ending = chooseEnding(pairing);
  return (
    <li class="listed__one" data-pairing={state}>
      <div class="listed__words">
        <h3>{organization === undefined ? words.openInvitation : <IsolatedName text={organization} />}</h3>
        {url !== undefined && <p>{url}</p>}
        {invitation !== undefined && <InvitationText words={words} text={invitation} />}
        {organization !== undefined && state !== "withdrawn" && (
          <p>{endedBy === undefined ? words.directions[direction] : words.endedBy[endedBy]}</p>
        )}
        {code !== undefined && (
          <ActionForm
            words={{ errors: { ...adminWords.errors, ...words.errors } }}
            label={words.confirm}
            action={() => client.confirm(id, code, pairing.missingEntries)}
            onDone={onChange}
          >
            {pairing.missingEntries !== undefined && (
              <p>
                <strong>
                  {words.followsSuccessor} {words.missing(pairing.missingEntries)}
                </strong>
              </p>
            )}
            <p>{words.compare}</p>
            <p class="pairing__code">{code}</p>
          </ActionForm>
        )}
        <Condition words={words} pairing={pairing} />
        <p>
          {words.since} <Time at={since} />
        </p>
      </div>
      {ending !== undefined && (
        <ConfirmButton
          words={adminWords}
          id={`end-${id}`}
          label={words[ending]}
          {...(organization !== undefined && { targetName: organization })}
          title={words[`${ending}Title`]}
          text={words[`${ending}Text`]}
          onConfirm={() => (ending === "withdraw" ? client.withdraw(id) : client.end(id))}
          onDone={onChange}
        />
      )}
    </li>
  );
}

function chooseEnding({
  state,
  endedBy,
  asksToCosign,
  condition,
}: Pairing): "cancel" | "end" | "acknowledge" | "withdraw" | undefined {
  if (state === "invited" || state === "comparing") return "cancel";
  if (state === "confirmed" || state === "active") return "end";
  if (endedBy === "them" || condition !== undefined) return "acknowledge";
  return asksToCosign ? "withdraw" : undefined;
}

function Condition({ words, pairing }: { readonly words: PartnerWords; readonly pairing: Pairing }): VNode | null {
  const { condition, witnessCondition, problem, missingEntries, comparison } = pairing;
  if (condition === undefined) return comparison === undefined ? null : <p>{words.comparisons[comparison]}</p>;
  const isWorking = condition === "working" && witnessCondition === undefined;
  return (
    <div role="status">
      <StatusBadge tone={isWorking ? "good" : "warn"}>{isWorking ? words.working : words.attention}</StatusBadge>
      {(isWorking || condition !== "working") && <p>{words.conditions[condition]}</p>}
      {condition === "silent" && problem !== undefined && (
        <details>
          <summary>{words.technicalReason}</summary>
          <p lang="en">{problem}</p>
        </details>
      )}
      {missingEntries !== undefined && <p>{words.missing(missingEntries)}</p>}
      {witnessCondition !== undefined && (
        <p>{witnessCondition === "refuses" ? words.conditions.refuses : words.witnessSilent}</p>
      )}
    </div>
  );
}

function InvitationText({ words, text }: { readonly words: PartnerWords; readonly text: string }): VNode {
  const [message, setMessage] = useState("");
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(text); // throws without TLS, where there is no clipboard API
      setMessage(words.copied);
    } catch {
      setMessage(words.copyByHand); // harmless: reported
    }
  };
  return (
    <>
      <p>{words.sendHint}</p>
      <p class="pairing__invitation">{text}</p>
      <Button variant="primary" label={words.copy} onClick={copy} />
      <p role="status">{message}</p>
    </>
  );
}
