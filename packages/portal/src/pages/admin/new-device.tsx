/** Creates an enrollment code for one recorder, and shows the command that uses it. */
import { type DeviceCode, isOfForm, tokenName } from "@attestry/core/client";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { ActionForm } from "../../parts/action-form.tsx";
import { TextField } from "../../parts/field.tsx";
import { formatTime } from "../../parts/time.tsx";
import { useShell } from "../../shell.ts";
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
  const name = typed.trim();
  const isWrong = !isOfForm(name, tokenName);
  const check = (): string | undefined => {
    setChecked(true);
    return isWrong ? "device-name" : undefined;
  };
  const act = () => context.devices.invite(name, recordClass === "general" ? undefined : recordClass).then(onDone);
  return (
    <ActionForm words={context.words} label={words.make} check={check} act={act}>
      <TextField
        id="device-name"
        label={words.newName}
        hint={words.newNameHint}
        error={isChecked && isWrong ? words.newNameWrong : undefined}
        value={typed}
        onInput={setTyped}
      />
      <ClassChoice context={context} id="device-class" value={recordClass} onChange={setClass} />
    </ActionForm>
  );
}
