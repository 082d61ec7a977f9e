/** Asks for alerts by mail, if the notary sends them. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { SubmitButton } from "../../parts/button.tsx";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { Field } from "../../parts/field.tsx";
import { useShell } from "../../shell.ts";
import { useAction } from "../../use-action.ts";
import { useDraft, useDraftState } from "../../use-draft.ts";
import { useRemote } from "../../use-remote.ts";
import { readCurrentPass, signPass } from "./pass.ts";
import { registers } from "./register-client.ts";
import type { Terms } from "./terms.ts";

export interface MailAlertsProps {
  readonly words: Terms["mail"];
  readonly register: string;
  /** If undefined, the alerts cover everything that concerns the passkey used in this tab. */
  readonly record?: string;
  onSent?(): void;
}

export function MailAlerts(props: MailAlertsProps): VNode | null {
  const { value: registerList } = useRemote(() => registers.registers(), "registers");
  return registerList?.some(({ mailsAlerts }) => mailsAlerts) ? <MailForm {...props} /> : null;
}

export function MailForm({ words, register, record, onSent }: MailAlertsProps): VNode {
  const { language } = useShell();
  const draft = useDraft(`alerts of ${register} ${record}`);
  const { busy, error, run } = useAction(draft);
  const [address, setAddress] = useDraftState(draft, "address", "");
  const [isSent, setSent] = useState(false);
  async function follow(): Promise<void> {
    // The pass may have expired since the page was opened.
    if (record === undefined && readCurrentPass() === undefined) await signPass();
    await registers.followByMail(register, address.trim(), language, record).then(onSent);
  }
  const send = async (event: Event): Promise<void> => {
    event.preventDefault();
    setSent(await run(follow));
  };
  return (
    <form class="by-mail" onSubmit={send}>
      <p>{record === undefined ? words.ownRecordsIntro : words.record}</p>
      <Field id="mail" label={words.address} hint={words.hint}>
        {(controlProps) => (
          <input
            {...controlProps}
            class="usa-input"
            type="email"
            autocomplete="email"
            required
            pattern=".+@.+\.[^.]{2,}"
            title={words.errors.MALFORMED_REQUEST}
            value={address}
            onInput={(event) => setAddress(event.currentTarget.value)}
          />
        )}
      </Field>
      {error && <FailureAlert words={words} error={error} />}
      <div class="buttons">
        <SubmitButton variant="outline" label={words.submit} disabled={busy} />
      </div>
      <p role="status">{isSent && words.sent}</p>
    </form>
  );
}
