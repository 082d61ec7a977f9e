/** Creates a passkey, or finds one that was created on another device. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Button } from "../../parts/button.tsx";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { TextField } from "../../parts/field.tsx";
import { canSignAt, createPasskey, type OwnPasskey, recoverPasskey } from "../../passkeys.ts";
import { useAction } from "../../use-action.ts";
import type { Terms } from "./terms.ts";
import { WrongOriginNotice } from "./wrong-origin-notice.tsx";

export interface NewPasskeyProps {
  readonly terms: Terms;
  /** The origin on which the register accepts passkeys. */
  readonly passkeyOrigin: string | undefined;
  onPasskey(passkey: OwnPasskey): void;
}

export function NewPasskey({ terms, passkeyOrigin, onPasskey }: NewPasskeyProps): VNode {
  const { passkey: words } = terms;
  const { busy, error, run } = useAction();
  const [name, setName] = useState("");
  if (!canSignAt(passkeyOrigin)) return <WrongOriginNotice words={terms.elsewhere} passkeyOrigin={passkeyOrigin} />;
  const createHandler = (obtainPasskey: (name: string) => Promise<OwnPasskey>) => (): Promise<boolean> =>
    run(async () => onPasskey(await obtainPasskey(name.trim() === "" ? words.unnamed : name.trim())));
  return (
    <div class="new-passkey">
      <p>{words.explanation}</p>
      {error && <FailureAlert words={words} error={error} />}
      <TextField
        id="passkey-name"
        autocomplete="name"
        label={words.name}
        hint={words.nameHint}
        value={name}
        onInput={setName}
      />
      <div class="buttons">
        <Button variant="primary" label={words.create} disabled={busy} onClick={createHandler(createPasskey)} />
        <Button label={words.useExisting} disabled={busy} onClick={createHandler(recoverPasskey)} />
      </div>
      <p class="registers__small">{words.useExistingText}</p>
    </div>
  );
}
