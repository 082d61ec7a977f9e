/** Creates an enrollment code for one recorder, and shows the command that uses it. */
import { type DeviceCode, isOfForm, tokenName } from "@attestry/core/client";
import type { VNode } from "preact";
import { useRef, useState } from "preact/hooks";
import { Failure } from "../../parts/failure.tsx";
import { TextField } from "../../parts/field.tsx";
import { formatTime } from "../../parts/time.tsx";
import { useShell } from "../../shell.ts";
import { useAction } from "../../use-action.ts";
import type { AdminContext } from "./context.ts";
import { ClassChoice } from "./device-class.tsx";
import { Maker } from "./parts.tsx";
import { Secret } from "./secret.tsx";

export function NewDevice({ context }: { readonly context: AdminContext }): VNode {
  const words = context.words.devices;
  const { language } = useShell();
  const [made, setMade] = useState<DeviceCode>();
  return (
    <>
      {made !== undefined && (
        <Secret
          key={made.code}
          words={{
            ...context.words.tokens,
            secret: words.code,
            secretText: words.codeText(formatTime(new Date(made.expiresAt), language)),
            secretDone: words.codeDone,
            copied: words.copied,
          }}
          name={made.name}
          token={`attestry devices enroll ${made.code} --server ${location.origin}`}
          onClose={() => setMade(undefined)}
        />
      )}
      <Maker key={made?.code} title={words.add}>
        <CodeForm context={context} onDone={setMade} />
      </Maker>
    </>
  );
}

function CodeForm({ context, onDone }: { readonly context: AdminContext; onDone(made: DeviceCode): void }): VNode {
  const words = context.words.devices;
  const [typed, setTyped] = useState("");
  const [recordClass, setClass] = useState("general");
  const [isChecked, setChecked] = useState(false);
  const { busy, error, run } = useAction();
  const form = useRef<HTMLFormElement>(null);
  const name = typed.trim();
  const isWrong = !isOfForm(name, tokenName);
  const submit = async (event: Event): Promise<void> => {
    event.preventDefault();
    setChecked(true);
    if (isWrong) return form.current?.querySelector<HTMLElement>("#device-name")?.focus();
    await run(async () =>
      onDone(await context.devices.invite(name, recordClass === "general" ? undefined : recordClass)),
    );
  };
  return (
    <form onSubmit={submit} ref={form}>
      <TextField
        id="device-name"
        label={words.newName}
        hint={words.newNameHint}
        error={isChecked && isWrong ? words.newNameWrong : undefined}
        value={typed}
        onInput={setTyped}
      />
      <ClassChoice context={context} id="device-class" value={recordClass} onChange={setClass} />
      {error && <Failure words={context.words} error={error} />}
      <button type="submit" class="usa-button" disabled={busy}>
        {words.make}
      </button>
    </form>
  );
}
