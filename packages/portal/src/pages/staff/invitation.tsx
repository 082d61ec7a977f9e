/** The page that an invitation's link opens. Opening it does not use up the link, so a mail scanner cannot. */
import { AttestryError } from "@attestry/core";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { PageProps } from "../../page-props.ts";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { TextField } from "../../parts/field.tsx";
import { SignInNotice } from "../../parts/sign-in-notice.tsx";
import { acceptInvitation, createStaffClientFor } from "../../passkey-sign-in.ts";
import { canSignAt, createPasskey, type OwnPasskey, recoverPasskey } from "../../passkeys.ts";
import { fetchSession } from "../../session.ts";
import { useAction } from "../../use-action.ts";
import { useRemote } from "../../use-remote.ts";
import type { words as en } from "../../words/en/staff.ts";
import { WrongOriginNotice } from "../registers/wrong-origin-notice.tsx";
import "../../style/registers.scss";
import { Button, SubmitButton } from "../../parts/button.tsx";

type Words = typeof en;

export function Page({ words }: PageProps<Words>): VNode {
  const secret = location.hash.slice(1);
  const { value, problem } = useRemote(
    async () => createStaffClientFor(await fetchSession()).readInvitation(secret),
    secret,
  );
  const { invitation } = words;
  return (
    <div class="registers">
      <h1>{invitation.title}</h1>
      {problem && <FailureAlert words={invitation} error={problem} />}
      {problem && (
        <p>
          <a href="/staff">{invitation.signIn}</a>
        </p>
      )}
      {!value && !problem && <p role="status">{words.loading}</p>}
      {value && value.name !== "" && <p class="intro">{invitation.forName(value.name)}</p>}
      {value && !canSignAt(value.page) && (
        <WrongOriginNotice words={words.work.terms.elsewhere} passkeyOrigin={value.page} />
      )}
      {value && canSignAt(value.page) && (
        <AcceptInvitationForm key={secret} words={invitation} secret={secret} presetName={value.name} />
      )}
    </div>
  );
}

interface AcceptInvitationFormProps {
  readonly words: Words["invitation"];
  readonly secret: string;
  /** Empty if the person gives their name here. */
  readonly presetName: string;
}

function AcceptInvitationForm({ words, secret, presetName }: AcceptInvitationFormProps): VNode {
  const [name, setName] = useState(presetName);
  const [createdPasskey, setCreatedPasskey] = useState<OwnPasskey>(); // so that a second attempt does not leave a second passkey behind
  const { busy, error, run } = useAction();
  const createAcceptHandler = (obtainPasskey: (name: string) => Promise<OwnPasskey>) => (event: Event) => {
    event.preventDefault();
    void run(async () => {
      if (name.trim() === "") throw new AttestryError("MALFORMED_REQUEST");
      const { party } = await obtainPasskey(name.trim());
      await acceptInvitation(await fetchSession(), secret, name, party);
      location.replace(`/staff${location.search}`);
    });
  };
  async function createPasskeyOnce(label: string): Promise<OwnPasskey> {
    const passkey = createdPasskey ?? (await createPasskey(label));
    setCreatedPasskey(passkey);
    return passkey;
  }
  return (
    <form onSubmit={createAcceptHandler(createPasskeyOnce)}>
      <SignInNotice />
      <p>{words.explanation}</p>
      <p>{words.asksTwiceNote}</p>
      {presetName === "" && (
        <TextField
          id="own-name"
          autocomplete="name"
          label={words.name}
          hint={words.nameHint}
          value={name}
          onInput={setName}
        />
      )}
      {error && <FailureAlert words={words} error={error} />}
      <div class="buttons">
        <SubmitButton label={createdPasskey === undefined ? words.create : words.signInAgain} disabled={busy} />
        <Button label={words.useExisting} disabled={busy} onClick={createAcceptHandler(recoverPasskey)} />
      </div>
    </form>
  );
}
