/** Creates an enrollment code for one recorder, and shows the command that uses it. */
import { type DeviceCode, isOfForm, tokenName } from "@attestry/core/client";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { ActionForm } from "../../parts/action-form.tsx";
import { TextField } from "../../parts/field.tsx";
import { formatTime } from "../../parts/time.tsx";
import { useShell } from "../../shell.ts";
import { useDraft, useDraftState } from "../../use-draft.ts";
import { CollapsibleForm } from "./admin-components.tsx";
import type { AdminContext } from "./admin-context.ts";
import { ClassChoice } from "./device-class.tsx";
import { maxSilenceByChoice, type SilenceChoice, SilenceField } from "./device-silence.tsx";
import { SecretNotice } from "./secret-notice.tsx";

export function NewDevice({ context }: { readonly context: AdminContext }): VNode {
  const words = context.words.devices;
  const { language } = useShell();
  const [deviceCode, setDeviceCode] = useState<DeviceCode>();
  return (
    <>
      {deviceCode !== undefined && (
        <SecretNotice
          key={deviceCode.code}
          words={{
            ...context.words.tokens,
            secret: words.code,
            secretText: words.codeText(formatTime(new Date(deviceCode.expiresAt), language)),
            secretDone: words.codeDone,
            copied: words.copied,
          }}
          name={deviceCode.name}
          token={`attestry devices enroll ${deviceCode.code} --server ${location.origin}`}
          onClose={() => setDeviceCode(undefined)}
        />
      )}
      <CollapsibleForm key={deviceCode?.code} title={words.add}>
        <CodeForm context={context} onDone={setDeviceCode} />
      </CollapsibleForm>
    </>
  );
}

function CodeForm({
  context,
  onDone,
}: {
  readonly context: AdminContext;
  onDone(deviceCode: DeviceCode): void;
}): VNode {
  const words = context.words.devices;
  const draft = useDraft("new device");
  const [nameInput, setNameInput] = useDraftState(draft, "nameInput", "");
  const [recordClass, setClass] = useDraftState(draft, "recordClass", "general");
  const [silence, setSilence] = useDraftState<SilenceChoice>(draft, "silence", "default");
  const [isSubmitted, setSubmitted] = useState(false);
  const name = nameInput.trim();
  const isInvalid = !isOfForm(name, tokenName);
  const validate = (): boolean => {
    setSubmitted(true);
    return !isInvalid;
  };
  const createCode = () =>
    context.devices
      .invite(name, recordClass === "general" ? undefined : recordClass, maxSilenceByChoice[silence])
      .then(onDone);
  return (
    <ActionForm draft={draft} words={context.words} label={words.createCode} validate={validate} action={createCode}>
      <TextField
        id="device-name"
        label={words.newName}
        hint={words.newNameHint}
        error={isSubmitted && isInvalid ? words.newNameInvalid : undefined}
        value={nameInput}
        onInput={setNameInput}
      />
      <ClassChoice context={context} id="device-class" value={recordClass} onChange={setClass} />
      <SilenceField
        context={context}
        id="device-silence"
        hint={words.silence.text}
        value={silence}
        onChange={setSilence}
      />
    </ActionForm>
  );
}
