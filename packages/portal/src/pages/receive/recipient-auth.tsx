/** Authenticates the recipient, with a code from their mail or with a passkey. */
import type { DisclosureRecipientClient, LinkInfo } from "@attestry/core/internal/disclosure";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Button, SubmitButton } from "../../parts/button.tsx";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { TextField } from "../../parts/field.tsx";
import { useAction } from "../../use-action.ts";
import type { words as en } from "../../words/en/receive.ts";

export type ReceiveWords = typeof en;

export interface ReceiveProps {
  readonly words: ReceiveWords;
  readonly client: DisclosureRecipientClient;
  readonly link: LinkInfo;
}

/** @param isNew whether the passkey is made first */
export async function signInWithPasskey({ client, link }: ReceiveProps, isNew: boolean): Promise<void> {
  const { createPasskeySigner } = await import("../../passkey-sign-in.ts");
  await client.signInWithPasskey(await createPasskeySigner(isNew ? link.agency : undefined), isNew);
}

export function RecipientAuth(props: ReceiveProps & { onAuthenticated(): void }): VNode {
  const { words, client, link, onAuthenticated } = props;
  const { auth: labels } = words;
  const [ticket, setTicket] = useState<string>();
  const [code, setCode] = useState("");
  const { busy, error, run } = useAction();
  const renderButton = (label: string, isPrimary: boolean, action: () => Promise<unknown>): VNode => (
    <Button
      variant={isPrimary ? "primary" : "outline"}
      disabled={busy}
      onClick={() => void run(action)}
      label={label}
    />
  );
  const submit = (event: Event): void => {
    event.preventDefault();
    void run(() => client.signIn(ticket ?? "", code.replaceAll(/\s/g, "").slice(0, 20)).then(onAuthenticated));
  };
  return (
    <form onSubmit={submit}>
      <p>{link.address === undefined ? labels.byPasskey : labels.byCode(link.address)}</p>
      {ticket !== undefined && (
        <TextField
          id="code"
          autocomplete="one-time-code"
          label={labels.code}
          hint={labels.codeHint}
          value={code}
          onInput={setCode}
        />
      )}
      {error && (
        <FailureAlert
          words={error.data["fault"] === "refused" ? { errors: { [error.code]: words.auth.refused } } : words}
          error={error}
        />
      )}
      <div class="receive__buttons">
        {ticket !== undefined && <SubmitButton label={labels.open} disabled={busy} />}
        {link.address === undefined
          ? renderButton(labels.createPasskey, true, () => signInWithPasskey(props, true).then(onAuthenticated))
          : renderButton(ticket ? labels.sendAgain : labels.sendCode, !ticket, () => client.sendCode().then(setTicket))}
        {renderButton(labels.usePasskey, false, () => signInWithPasskey(props, false).then(onAuthenticated))}
      </div>
      <p>{words.privacyNote}</p>
    </form>
  );
}
