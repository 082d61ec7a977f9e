/** Anybody asks for a mail whenever something is recorded under a name. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { PageProps } from "../../../page-props.ts";
import { Button, SubmitButton } from "../../../parts/button.tsx";
import { FailureAlert } from "../../../parts/failure-alert.tsx";
import { TextField } from "../../../parts/field.tsx";
import { useShell } from "../../../shell.ts";
import { useAction } from "../../../use-action.ts";
import { useDraft, useDraftState } from "../../../use-draft.ts";
import { registers } from "../register-client.ts";
import { readRoute } from "../register-hrefs.ts";
import { AlertPreview } from "./alert-preview.tsx";
import type { CounterWords } from "./counter-context.ts";
import { CounterNav } from "./counter-nav.tsx";
import "../../../style/registers.scss";

export function Page({ words: counterWords, route }: PageProps<CounterWords>): VNode {
  const { register } = readRoute(route);
  const { language } = useShell();
  const words = counterWords.alerts;
  const draft = useDraft("name alert");
  const { busy, error, run } = useAction(draft);
  const [name, setName] = useDraftState(draft, "name", "");
  const [address, setAddress] = useDraftState(draft, "address", "");
  const [isSent, setSent] = useState(false);
  const [previewedName, setPreviewedName] = useState("");
  const showPreview = (): void => setPreviewedName(name.trim());
  const submit = (event: Event): void => {
    event.preventDefault();
    setSent(false);
    showPreview();
    if (!busy) void run(() => registers.followName(register, address.trim(), name.trim(), language)).then(setSent);
  };
  return (
    <div class="registers">
      <h1>{words.title}</h1>
      <p class="intro">{words.intro}</p>
      <form onSubmit={submit}>
        <TextField id="name" label={words.name} hint={words.nameHint} value={name} onInput={setName} />
        <TextField
          id="mail"
          autocomplete="email"
          label={words.address}
          hint={words.addressHint}
          value={address}
          onInput={setAddress}
        />
        {error && <FailureAlert words={words} error={error} />}
        <div class="buttons">
          <SubmitButton label={words.submit} />
          <Button label={counterWords.names.preview.show} onClick={showPreview} />
        </div>
        <p role="status">{isSent && words.sent}</p>
      </form>
      {previewedName !== "" && <AlertPreview words={counterWords} register={register} name={previewedName} />}
      <CounterNav words={counterWords} register={register} isClerk={false} />
    </div>
  );
}
