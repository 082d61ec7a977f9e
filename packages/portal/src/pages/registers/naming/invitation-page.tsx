/** The page that an invitation's QR code opens: the person sends their name and their passkey's code to the form. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { PageProps } from "../../../page-props.ts";
import { FailureAlert } from "../../../parts/failure-alert.tsx";
import { TextField } from "../../../parts/field.tsx";
import { Picker } from "../../../parts/picker.tsx";
import { ProblemAlert } from "../../../parts/problem-alert.tsx";
import { type OwnPasskey, readOwnPasskeys } from "../../../passkeys.ts";
import { useAction } from "../../../use-action.ts";
import { useRemote } from "../../../use-remote.ts";
import type { ApplicationWords } from "../display-context.ts";
import { NewPasskey } from "../new-passkey.tsx";
import { shortCode } from "../party-name.tsx";
import { findPasskeyOrigin } from "../register-client.ts";
import { passkeyHref } from "../register-hrefs.ts";
import { answerInvitation, isInvitationSecret } from "./invitation.ts";
import "../../../style/registers.scss";
import { SubmitButton } from "../../../parts/button.tsx";
import { useDraft, useDraftState } from "../../../use-draft.ts";

export function Page({ words }: PageProps<ApplicationWords>): VNode {
  const { invitationPage: labels } = words.apply.naming;
  const secret = location.hash.slice(1);
  const [passkeys, setPasskeys] = useState(readOwnPasskeys);
  const { value: signingOrigin, problem } = useRemote(findPasskeyOrigin, "signing");
  const [firstPasskey] = passkeys;
  return (
    <div class="registers">
      <h1>{labels.title}</h1>
      <p class="intro">{isInvitationSecret(secret) ? labels.intro : labels.brokenLink}</p>
      {problem && <ProblemAlert error={problem} />}
      {isInvitationSecret(secret) && firstPasskey && (
        <InvitationForm key={secret} words={words} secret={secret} firstPasskey={firstPasskey} passkeys={passkeys} />
      )}
      {isInvitationSecret(secret) && !firstPasskey && signingOrigin && (
        <NewPasskey
          terms={words.terms}
          passkeyOrigin={signingOrigin.passkeyOrigin}
          onPasskey={(passkey) => setPasskeys([passkey])}
        />
      )}
    </div>
  );
}

interface InvitationFormProps {
  readonly words: ApplicationWords;
  readonly secret: string;
  readonly firstPasskey: OwnPasskey;
  readonly passkeys: readonly OwnPasskey[];
}

function InvitationForm({ words: { apply, terms }, secret, firstPasskey, passkeys }: InvitationFormProps): VNode {
  const { invitationPage, nobody } = apply.naming;
  const draft = useDraft("invitation");
  const { busy, error, run } = useAction(draft);
  const [party, setParty] = useState(firstPasskey.party);
  const [name, setName] = useDraftState(
    draft,
    "name",
    firstPasskey.name === terms.passkey.unnamed ? "" : firstPasskey.name,
  );
  const [isSent, setSent] = useState(false);
  const send = async (event: Event): Promise<void> => {
    event.preventDefault();
    setSent(await run(() => answerInvitation(secret, { party, name })));
  };
  const choices = passkeys.map((passkey) => ({
    id: passkey.party,
    name: passkey.name || terms.passkey.unnamed,
    detail: shortCode(passkey.party),
  }));
  return (
    <>
      {!isSent && (
        <form class="apply" onSubmit={send}>
          {passkeys.length > 1 && (
            <Picker
              id="passkey"
              label={invitationPage.passkey}
              placeholder={nobody}
              choices={choices}
              value={party}
              onChange={setParty}
            />
          )}
          <TextField
            id="name"
            autocomplete="name"
            label={invitationPage.name}
            hint={invitationPage.nameHint}
            value={name}
            onInput={setName}
          />
          {error && <FailureAlert words={invitationPage} error={error} />}
          <div class="buttons">
            <SubmitButton variant="big" label={invitationPage.send} disabled={busy || party === ""} />
          </div>
        </form>
      )}
      <p role="status">{isSent && invitationPage.sent(shortCode(party))}</p>
      {isSent && (
        <p>
          <a href={passkeyHref}>{invitationPage.next}</a>
        </p>
      )}
    </>
  );
}
