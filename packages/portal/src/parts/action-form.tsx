/** A form that sends one change: its fields, why the change failed, and the button. */
import type { ComponentChildren, VNode } from "preact";
import { useAction } from "../use-action.ts";
import type { Draft } from "../use-draft.ts";
import { type ButtonProps, SubmitButton } from "./button.tsx";
import { FailureAlert, type FailureAlertProps } from "./failure-alert.tsx";

export interface ActionFormProps extends Pick<ButtonProps, "label" | "variant">, Pick<FailureAlertProps, "words"> {
  readonly class?: string;
  /** It is discarded when the action has succeeded. */
  readonly draft?: Draft;
  readonly isIncomplete?: boolean;
  /** Marks the fields that are wrong, and returns whether none is. Otherwise nothing is sent. */
  validate?(): boolean;
  action(): Promise<unknown>;
  onDone?(): void;
  readonly children?: ComponentChildren;
}

export function ActionForm({
  words,
  label,
  variant = "primary",
  validate,
  action,
  onDone,
  ...rest
}: ActionFormProps): VNode {
  const { busy, error, run } = useAction(rest.draft);
  const submit = async (event: Event): Promise<void> => {
    event.preventDefault();
    if (validate?.() === false) return;
    if (await run(action)) onDone?.();
  };
  return (
    <form class={rest.class} onSubmit={submit}>
      {rest.children}
      {error && <FailureAlert words={words} error={error} />}
      <SubmitButton variant={variant} label={label} disabled={busy || rest.isIncomplete === true} />
    </form>
  );
}
