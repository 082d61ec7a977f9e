/** The section in which an administrator pairs this office with others, so that they vouch for each other's logs. */
import { createPairingClient, type PairingClient, type PairingList } from "@attestry/core/client";
import type { VNode } from "preact";
import { useMemo, useState } from "preact/hooks";
import { ActionForm } from "../../../parts/action-form.tsx";
import { Alert } from "../../../parts/alert.tsx";
import { Checkbox } from "../../../parts/checkbox.tsx";
import { FailureAlert } from "../../../parts/failure-alert.tsx";
import { TextField } from "../../../parts/field.tsx";
import { fetchAs } from "../../../session.ts";
import { useReloadable, useRemote } from "../../../use-remote.ts";
import { CollapsibleForm, ConfirmButton, SuccessNotice } from "../admin-components.tsx";
import type { AdminContext, AdminWords } from "../admin-context.ts";
import { lacksPublicAddress } from "../checklist-tasks.ts";
import { PartnerRow } from "./partner-row.tsx";

const pollIntervalMs = 2000;
/** After this time the page stops waiting for the other office, since polling would keep an idle session alive. */
const maxPollMs = 15 * 60_000;

function isAwaitingOtherOffice({ pairings }: PairingList): boolean {
  return pairings.some(
    ({ state, since }) => ["invited", "confirmed"].includes(state) && Date.now() - Date.parse(since) < maxPollMs,
  );
}

export function Partners({ context }: { readonly context: AdminContext }): VNode {
  const { session, words: adminWords } = context;
  const words = adminWords.partners;
  const client = useMemo(() => createPairingClient({ url: location.origin, fetch: fetchAs(session) }), [session]);
  const { value, problem, reloads, reload } = useReloadable(client.list, (list) =>
    isAwaitingOtherOffice(list) ? pollIntervalMs : undefined,
  );
  const { value: checklist } = useRemote(context.access.checklist, "checklist");
  const pairings = value?.pairings.toReversed() ?? [];
  const former = pairings.filter(
    ({ state, endedBy, condition }) => state === "ended" && endedBy !== "them" && condition === undefined,
  );
  const toList = (listed: typeof pairings): VNode => (
    <ul class="listed">
      {listed.map((pairing) => (
        <PartnerRow
          key={`${pairing.id} ${pairing.state}`}
          words={adminWords}
          client={client}
          pairing={pairing}
          onChange={reload}
        />
      ))}
    </ul>
  );
  return (
    <>
      <p>
        {words.intro} <a href="/manual/witness#pair">{words.manual}</a>
      </p>
      {problem && <FailureAlert words={adminWords} error={problem} />}
      <SuccessNotice context={context} successCount={reloads} />
      {value?.hasAddress === false && <Alert tone="warning" isSlim text={words.noAddress} />}
      {value?.hasAddress && checklist && lacksPublicAddress(checklist.items) && (
        <Alert tone="warning" isSlim isStatic text={words.localAddress} />
      )}
      {value?.hasAddress &&
        [false, true].map((isAccepting) => (
          <CollapsibleForm key={`${isAccepting} ${reloads}`} title={isAccepting ? words.accept : words.invite}>
            <StartForm
              words={adminWords}
              client={client}
              isAccepting={isAccepting}
              canAsk={value.canAskMore}
              onDone={reload}
            />
          </CollapsibleForm>
        ))}
      {value && pairings.length === former.length && <p>{words.none}</p>}
      {toList(pairings.filter((pairing) => !former.includes(pairing)))}
      {former.length > 0 && (
        <details class="ended">
          <summary>{words.former(former.length)}</summary>
          {toList(former)}
        </details>
      )}
      {pairings.some(({ state, isAskedToCosign }) => state !== "comparing" && isAskedToCosign) && (
        <ConfirmButton
          words={adminWords}
          id="witness-keys"
          label={words.newKeys}
          title={words.newKeysTitle}
          text={words.newKeysText}
          onConfirm={client.replaceWitnessKeys}
          onDone={reload}
        />
      )}
    </>
  );
}

interface StartFormProps {
  readonly words: AdminWords;
  readonly client: PairingClient;
  /** Whether the form accepts an invitation. Otherwise it makes one. */
  readonly isAccepting: boolean;
  readonly canAsk: boolean;
  onDone(): void;
}

function StartForm({ words: { partners: words, errors }, client, isAccepting, canAsk, onDone }: StartFormProps): VNode {
  const [invitation, setInvitation] = useState("");
  const [asksToCosign, setAsksToCosign] = useState(canAsk);
  const hintId = isAccepting ? "accept-ask-hint" : "invite-ask-hint";
  return (
    <ActionForm
      words={{ errors: { ...errors, ...words.errors } }}
      label={isAccepting ? words.acceptInvitation : words.makeInvitation}
      isIncomplete={isAccepting && invitation.trim() === ""}
      action={() => (isAccepting ? client.accept(invitation, asksToCosign) : client.invite(asksToCosign))}
      onDone={onDone}
    >
      {isAccepting && (
        <TextField
          id="invitation"
          label={words.invitation}
          hint={words.pasteHint}
          isMultiline
          value={invitation}
          onInput={setInvitation}
        />
      )}
      <div class="choices">
        <Checkbox
          label={words.ask}
          isChecked={asksToCosign}
          isDisabled={!canAsk}
          describedBy={hintId}
          onChange={setAsksToCosign}
        />
        <p class="field__hint" id={hintId}>
          {canAsk ? words.askHint : words.askLimit}
        </p>
      </div>
    </ActionForm>
  );
}
