/** How long a recorder may be silent before the people on duty are told. */
import type { DeviceState } from "@attestry/core/client";
import { secondsPerDay } from "@attestry/core/internal/units";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { ActionForm } from "../../parts/action-form.tsx";
import { ChoiceField } from "../../parts/field.tsx";
import type { AdminContext } from "./admin-context.ts";

interface DeviceSilenceFormProps {
  readonly context: AdminContext;
  readonly devices: readonly DeviceState[];
  onDone(): void;
}

export const maxSilenceByChoice = {
  alwaysOn: 900,
  nights: secondsPerDay,
  weekends: 4 * secondsPerDay,
  weeks: 30 * secondsPerDay,
  unlimited: "unlimited",
  default: "default",
} as const;
export type SilenceChoice = keyof typeof maxSilenceByChoice;

interface SilenceFieldProps {
  readonly context: AdminContext;
  readonly id: string;
  readonly hint?: string;
  readonly value: SilenceChoice;
  onChange(choice: SilenceChoice): void;
}

export function SilenceField({ context, onChange, ...field }: SilenceFieldProps): VNode {
  const { length, choices } = context.words.devices.silence;
  const choose = (value: string): void => onChange(value as SilenceChoice);
  return <ChoiceField {...field} label={length} options={Object.entries(choices)} onChange={choose} />;
}

export function DeviceSilenceForm({ context, devices, onDone }: DeviceSilenceFormProps): VNode {
  const words = context.words.devices;
  const [name, setName] = useState("");
  const [choice, setChoice] = useState<SilenceChoice>("weekends");
  return (
    <ActionForm
      words={context.words}
      label={words.silence.save}
      isIncomplete={name === ""}
      action={() => context.devices.setMaxSilence(name, maxSilenceByChoice[choice])}
      onDone={onDone}
    >
      <p>{words.silence.text}</p>
      <ChoiceField
        id="silence-device"
        label={words.which}
        options={[["", words.choose], ...devices.map((device) => [device.name, device.name] as const)]}
        value={name}
        onChange={setName}
      />
      <SilenceField context={context} id="silence-length" value={choice} onChange={setChoice} />
    </ActionForm>
  );
}
