/** Shared by the sections: actions with a confirmation, and their results. */
import type { ComponentChildren, VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { Button, SubmitButton } from "../../parts/button.tsx";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { TextField } from "../../parts/field.tsx";
import { Icon } from "../../parts/icons.tsx";
import { useAction } from "../../use-action.ts";
import { useDraft, useDraftState } from "../../use-draft.ts";
import type { AdminContext, AdminWords } from "./admin-context.ts";

/**
 * Shows a success message, and moves the focus to it, since the form has closed.
 * @param successCount A counter that changes with each success.
 */
export function SuccessNotice({
  context,
  successCount,
}: {
  readonly context: AdminContext;
  readonly successCount: number;
}): VNode {
  const noticeRef = useRef<HTMLParagraphElement>(null);
  const { words } = context;
  useEffect(() => {
    if (successCount > 0) noticeRef.current?.focus();
  }, [successCount]);
  return (
    <p class="done" tabIndex={-1} ref={noticeRef} role="status">
      {successCount > 0 && (
        <>
          <Icon name="check" size={20} /> {words.done}{" "}
          {context.hasPermission("action:read") ? <a href="/admin/actions">{words.record}</a> : words.record}.
        </>
      )}
    </p>
  );
}

export interface ConfirmButtonProps {
  readonly words: AdminWords;
  /** Unique in the page. */
  readonly id: string;
  readonly label: string;
  /** What the action applies to. Screen readers read it with the label, since they may read the button alone. */
  readonly targetName?: string;
  readonly title: string;
  readonly text: string;
  /** Asks for a text, which is passed to `onConfirm`. */
  readonly prompt?: { readonly label: string; readonly hint: string };
  readonly children?: ComponentChildren;
  readonly isDangerous?: boolean;
  /** Disables the confirmation. */
  readonly isIncomplete?: boolean;
  onConfirm(text: string): Promise<unknown>;
  /** Called when the dialog closes, whether it was confirmed or cancelled. */
  onClose?(): void;
  onDone(): void;
}

/** A button that asks for confirmation. */
export function ConfirmButton({
  words,
  id,
  label,
  targetName,
  title,
  text,
  prompt,
  children,
  isDangerous = true,
  isIncomplete = false,
  onConfirm,
  onClose,
  onDone,
}: ConfirmButtonProps): VNode {
  const draft = useDraft(id);
  const [isConfirming, setConfirming] = useState(draft.restored !== undefined);
  const [input, setInput] = useDraftState(draft, "input", "");
  const { busy, error, run } = useAction(draft);
  const formRef = useRef<HTMLFormElement>(null);
  const buttonRef = useRef<HTMLButtonElement>(null);
  const wasConfirming = useRef(false);
  useEffect(() => {
    if (isConfirming) formRef.current?.focus();
    else if (wasConfirming.current) buttonRef.current?.focus(); // the action was cancelled
    wasConfirming.current = isConfirming;
  }, [isConfirming]);
  if (!isConfirming) {
    return (
      <button
        type="button"
        class="usa-button usa-button--outline act__open"
        ref={buttonRef}
        onClick={() => setConfirming(true)}
      >
        {label}
        {targetName !== undefined && <span class="usa-sr-only"> {targetName}</span>}
      </button>
    );
  }
  const submit = async (event: Event): Promise<void> => {
    event.preventDefault();
    if (!(await run(() => onConfirm(input.trim())))) return;
    wasConfirming.current = false;
    setConfirming(false);
    onClose?.();
    onDone();
  };
  const cancel = (): void => {
    draft.discard();
    setConfirming(false);
    onClose?.();
  };
  return (
    <form class="ask" aria-labelledby={`${id}-title`} tabIndex={-1} ref={formRef} onSubmit={submit}>
      <p class="ask__title" id={`${id}-title`}>
        {title}
      </p>
      <p>{text}</p>
      {children}
      {prompt !== undefined && (
        <TextField id={`${id}-text`} label={prompt.label} hint={prompt.hint} value={input} onInput={setInput} />
      )}
      {error && <FailureAlert words={words} error={error} />}
      <div class="ask__buttons">
        <SubmitButton
          variant={isDangerous ? "secondary" : "primary"}
          disabled={busy || isIncomplete || (prompt !== undefined && input.trim() === "")}
          label={label}
        />
        <Button label={words.cancel} onClick={cancel} />
      </div>
    </form>
  );
}

/** A collapsible form. */
export function CollapsibleForm({
  title,
  children,
}: {
  readonly title: string;
  readonly children: ComponentChildren;
}): VNode {
  return (
    <details class="maker">
      <summary>
        <h3>{title}</h3>
        <Icon name="chevron" />
      </summary>
      <div class="maker__body">{children}</div>
    </details>
  );
}

/** A name chosen by other users, isolated so that its writing direction does not affect the surrounding text. */
export function IsolatedName({ text }: { readonly text: string }): VNode {
  return <bdi class="name">{text}</bdi>;
}
