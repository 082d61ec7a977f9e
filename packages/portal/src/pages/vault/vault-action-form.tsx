/** The form of one action, which is run on each selected record. A refused record does not stop the others. */

import type { AttestryError } from "@attestry/core";
import { isAttestryError } from "@attestry/core";
import type { VaultObject } from "@attestry/core/client";
import type { ComponentChildren, VNode } from "preact";
import { useState } from "preact/hooks";
import { SubmitButton } from "../../parts/button.tsx";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { ChoiceField, TextField } from "../../parts/field.tsx";
import { Icon } from "../../parts/icons.tsx";
import { useAction } from "../../use-action.ts";
import { useDraft, useDraftState } from "../../use-draft.ts";
import { isCustodyText } from "./access-section.tsx";
import { ConfirmEraseDialog } from "./confirm-erase-dialog.tsx";
import { recordName } from "./describe-object.ts";
import type { VaultContext, VaultWords } from "./vault-context.ts";

export type VaultActionName = keyof VaultWords["actions"]["done"];

export interface VaultAction extends ActionForm<VaultActionName> {
  run(object: VaultObject, input: string, purpose: string): Promise<unknown>;
}

export interface CaseAction extends ActionForm<"holdCase" | "releaseCase"> {
  runOnce(input: string, purpose: string): Promise<unknown>;
}

interface ActionForm<Name> {
  readonly name: Name;
  /** The form's first field, such as an order. It is chosen from `options`, if there are any. */
  readonly field?: {
    readonly label: string;
    readonly hint?: string;
    readonly options?: readonly (readonly [value: string, label: string])[];
  };
  readonly needsNoPurpose?: true;
  /** Why the action is not possible now. */
  readonly blockedReason?: ComponentChildren;
}

interface VaultActionFormProps {
  readonly context: VaultContext;
  readonly objects: readonly VaultObject[];
  readonly action: VaultAction | CaseAction;
  /** @param isComplete whether no record was refused */
  onDone?(isComplete: boolean): Promise<void>;
}

export function VaultActionForm({ context, objects, action, onDone }: VaultActionFormProps): VNode {
  const { name, field: inputField, blockedReason } = action;
  const words = context.words.actions;
  const draft = useDraft(name);
  const [rawInput, setRawInput] = useDraftState(draft, "rawInput", "");
  const [purpose, setPurpose] = useDraftState(draft, "purpose", "");
  const [showsErrors, setShowsErrors] = useState(false);
  const [isConfirming, setConfirming] = useState(false);
  const [doneCount, setDoneCount] = useState(0);
  const [refusals, setRefusals] = useState<readonly (readonly [VaultObject, AttestryError])[]>([]);
  const { busy, error, run } = useAction();
  const options = inputField?.options;
  const input =
    options === undefined || options.some(([value]) => value === rawInput) ? rawInput : (options[0]?.[0] ?? "");
  const values = { input: options ? input : input.trim(), purpose: purpose.trim() };
  const execute = (): void => {
    setConfirming(false);
    setRefusals([]);
    void run(async () => {
      if ("runOnce" in action) return action.runOnce(values.input, values.purpose).then(() => draft.discard());

      const failures: (readonly [VaultObject, AttestryError])[] = [];
      for (const [index, object] of objects.entries()) {
        setDoneCount(index);
        await action.run(object, values.input, values.purpose).catch((cause: unknown) => {
          if (objects.length === 1 || !isAttestryError(cause)) throw cause;
          failures.push([object, cause]);
        });
      }
      setRefusals(failures);
      if (failures.length === 0) draft.discard();
      await onDone?.(failures.length === 0);
    });
  };
  const submit = (event: Event): void => {
    event.preventDefault();
    const isValid =
      (!inputField || isCustodyText(values.input)) && (action.needsNoPurpose || isCustodyText(values.purpose));
    setShowsErrors(!isValid);
    if (!isValid) return;
    if (name === "erase") setConfirming(true);
    else execute();
  };
  const errorOf = (text: string): string | undefined =>
    showsErrors && !isCustodyText(text) ? words.invalid : undefined;
  const { title, text, submit: label } = words[name];
  const id = `${name}-what`;
  return (
    <VaultPanel name={name} title={title}>
      <p>{text}</p>
      {blockedReason !== undefined && <p class="act__barred">{blockedReason}</p>}
      {blockedReason === undefined && (
        <form onSubmit={submit}>
          {inputField && options && (
            <ChoiceField id={id} {...inputField} options={options} value={input} onChange={setRawInput} />
          )}
          {inputField && !options && (
            <TextField id={id} {...inputField} error={errorOf(values.input)} value={input} onInput={setRawInput} />
          )}
          {!action.needsNoPurpose && (
            <TextField
              id={`${name}-purpose`}
              label={words.purpose}
              hint={words.purposeHint}
              error={errorOf(values.purpose)}
              value={purpose}
              onInput={setPurpose}
            />
          )}
          {error && <FailureAlert words={context.words} error={error} />}
          {refusals.length > 0 && <p class="act__barred">{words.refused(refusals.length, objects.length)}</p>}
          {refusals.map(([object, cause]) => (
            <div key={object.id} class="act__refused">
              <a href={`/vault/${object.id}`}>{recordName(object, context.words)}</a>
              <FailureAlert words={context.words} error={cause} />
            </div>
          ))}
          <SubmitButton variant={name === "erase" ? "secondary" : "primary"} disabled={busy} label={label} />
          {busy && objects.length > 1 && <p role="status">{words.progress(doneCount, objects.length)}</p>}
        </form>
      )}
      {isConfirming && objects[0] && (
        <ConfirmEraseDialog
          context={context}
          object={objects[0]}
          values={values}
          onErase={execute}
          onCancel={() => setConfirming(false)}
        />
      )}
    </VaultPanel>
  );
}

interface VaultPanelProps {
  readonly name: string;
  readonly title: string;
  readonly children: ComponentChildren;
}

export function VaultPanel({ name, title, children }: VaultPanelProps): VNode {
  return (
    <details class="act" data-act={name}>
      <summary>
        <h3>{title}</h3>
        <Icon name="chevron" />
      </summary>
      <div class="act__body">{children}</div>
    </details>
  );
}
