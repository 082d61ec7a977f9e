/** A form that asks for a reason, and cannot be submitted without one. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { SubmitButton } from "../../../parts/button.tsx";
import { TextField } from "../../../parts/field.tsx";
import { useDraft, useDraftState } from "../../../use-draft.ts";
import type { ApplicationWords } from "../display-context.ts";

export interface ReasonFormProps {
  /** Unique in the page. It also names the draft, so a form for another purpose needs another id. */
  readonly id: string;
  readonly words: ApplicationWords["reason"];
  /** The button's label. */
  readonly submitLabel: string;
  readonly busy: boolean;
  /** Resolves to whether the reason was sent. */
  onReason(reason: string): Promise<boolean>;
}

export function ReasonForm({ id, words, submitLabel, busy, onReason }: ReasonFormProps): VNode {
  const draft = useDraft(id);
  const [reason, setReason] = useDraftState(draft, "reason", "");
  const [isMissing, setMissing] = useState(false);
  const send = async (event: Event): Promise<void> => {
    event.preventDefault();
    const trimmedReason = reason.trim();
    setMissing(trimmedReason === "");
    if (trimmedReason !== "" && (await onReason(trimmedReason))) draft.discard();
  };
  return (
    <form onSubmit={send}>
      <TextField
        id={id}
        label={words.label}
        hint={words.hint}
        error={isMissing ? words.missing : undefined}
        value={reason}
        onInput={setReason}
      />
      <div class="buttons">
        <SubmitButton variant="secondary" label={submitLabel} disabled={busy} />
      </div>
    </form>
  );
}
