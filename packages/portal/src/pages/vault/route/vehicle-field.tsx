/** Chooses one vehicle of a fleet's feed. */
import type { Track } from "@attestry/core/internal/track";
import type { VNode } from "preact";
import { ChoiceField, TextField } from "../../../parts/field.tsx";
import type { VaultWords } from "../vault-context.ts";

interface VehicleFieldProps {
  readonly words: VaultWords["route"];
  readonly tracks: readonly Track[];
  /** False if only the beginning of the feed was read, so that later vehicles are not listed. */
  readonly isComplete: boolean;
  /** Empty for all. */
  readonly value: string;
  onChange(vehicle: string): void;
}

export function VehicleField({ words, tracks, isComplete, value, onChange }: VehicleFieldProps): VNode {
  const field = { id: "vehicle", label: words.vehicle, value };
  if (!isComplete) return <TextField {...field} hint={words.typeVehicle} onInput={onChange} />;
  const options = tracks
    .map(({ name, positions }) => [name, positions[0]?.label ? `${name} (${positions[0].label})` : name] as const)
    .sort(([a], [b]) => a.localeCompare(b, "en", { numeric: true }));
  return <ChoiceField {...field} options={[["", words.allVehicles], ...options]} onChange={onChange} />;
}
