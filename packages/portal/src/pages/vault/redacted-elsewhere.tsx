/** Files another stored file as this one's redacted copy, on the word of whoever is signed in. */
import type { VaultObject } from "@attestry/core/client";
import { formatSize } from "@attestry/core/internal/units";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Alert } from "../../parts/alert.tsx";
import { SubmitButton } from "../../parts/button.tsx";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { ChoiceField, TextField } from "../../parts/field.tsx";
import { Icon } from "../../parts/icons.tsx";
import { useAction } from "../../use-action.ts";
import { useDraft, useDraftState } from "../../use-draft.ts";
import { useRemote } from "../../use-remote.ts";
import { isCustodyText } from "./access-section.tsx";
import { recordName } from "./describe-object.ts";
import type { VaultContext } from "./vault-context.ts";

interface RedactedElsewhereProps {
  readonly context: VaultContext;
  readonly object: VaultObject;
  onDone(): Promise<void>;
}

const maxChoices = 25;

export function RedactedElsewhere(props: RedactedElsewhereProps): VNode {
  const [isOpen, setOpen] = useState(false);
  return (
    <details class="act" onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>
        <h3>{props.context.words.elsewhere.heading}</h3>
        <Icon name="chevron" />
      </summary>
      {isOpen && <ElsewhereForm {...props} />}
    </details>
  );
}

/** The newest files with these words, each with the name that it had when it was stored. */
async function findChoices(
  { vault, words }: VaultContext,
  original: VaultObject,
  text: string,
): Promise<[string, string][]> {
  const query = { state: "whole", withoutParts: true, withoutProofs: true, limit: maxChoices } as const;
  const { objects } = await vault.find({ ...query, ...(text !== "" && { text }) });
  const candidates = objects.filter(({ hash, source }) => hash !== original.hash && source === undefined);
  return Promise.all(
    candidates.map(async (file): Promise<[string, string]> => {
      const name = file.privateName ?? (await vault.label(file.id)).file?.name ?? recordName(file, words);
      return [file.id, `${name} (${formatSize(file.size)})`];
    }),
  );
}

function ElsewhereForm({ context, object, onDone }: RedactedElsewhereProps): VNode {
  const words = context.words.elsewhere;
  const draft = useDraft("redacted elsewhere");
  const [text, setText] = useDraftState(draft, "text", "");
  const [chosenId, setChosenId] = useDraftState(draft, "chosenId", "");
  const [reason, setReason] = useDraftState(draft, "reason", "");
  const [purpose, setPurpose] = useDraftState(draft, "purpose", "");
  const [isSubmitted, setSubmitted] = useState(false);
  const [copyId, setCopyId] = useState<string>();
  const { busy, error, run } = useAction(draft);
  const { value: choices = [], problem } = useRemote(() => findChoices(context, object, text.trim()), text.trim());
  const file = choices.some(([id]) => id === chosenId) ? chosenId : "";
  const order = { file, reason: reason.trim(), purpose: purpose.trim() };
  const errors = {
    file: file === "" ? words.noFile : undefined,
    reason: isCustodyText(order.reason) ? undefined : words.noReason,
    purpose: isCustodyText(order.purpose) ? undefined : context.words.access.purposeInvalid,
  };
  const shownErrors: Partial<typeof errors> = isSubmitted ? errors : {};
  const submit = (event: Event): void => {
    event.preventDefault();
    setSubmitted(true);
    if (busy || Object.values(errors).some((message) => message !== undefined)) return;
    void run(async () => {
      setCopyId(await context.vault.fileRedactedCopy(object.id, order));
      await onDone();
    });
  };
  if (copyId !== undefined)
    return (
      <div class="act__body">
        <Alert tone="info" isSlim text={words.done}>
          <a href={`/vault/${copyId}`}>{words.open}</a>
        </Alert>
      </div>
    );
  return (
    <form class="act__body" onSubmit={submit}>
      <p>{words.introduction}</p>
      <TextField id="elsewhere-search" label={words.search} value={text} onInput={setText} />
      {problem && <FailureAlert words={context.words} error={problem} />}
      <ChoiceField
        id="elsewhere-file"
        label={words.file}
        error={shownErrors.file}
        options={[["", words.choose], ...choices]}
        value={file}
        onChange={setChosenId}
      />
      <TextField
        id="elsewhere-reason"
        label={words.reason}
        hint={words.reasonHint}
        error={shownErrors.reason}
        value={reason}
        onInput={setReason}
      />
      <TextField
        id="elsewhere-purpose"
        label={words.purpose}
        hint={context.words.actions.purposeHint}
        error={shownErrors.purpose}
        value={purpose}
        onInput={setPurpose}
      />
      {error && <FailureAlert words={context.words} error={error} />}
      <SubmitButton label={words.submit} />
      <p role="status">{busy && words.filing}</p>
    </form>
  );
}
