/** Tells the sender which positions and vehicles a clip holds, before the export and after it. */
import type { Track } from "@attestry/core/internal/track";
import type { VNode } from "preact";
import { Alert } from "../../../parts/alert.tsx";
import { formatTimecode } from "../../../parts/recording/positions.ts";
import { Time } from "../../../parts/time.tsx";
import { useShell } from "../../../shell.ts";
import type { VaultWords } from "../vault-context.ts";
import type { PositionsPlan } from "./plan-positions.ts";

interface NoticeProps {
  readonly words: VaultWords["route"];
}

const maxNamedVehicles = 5;

export function PlanNotice({ words, plan }: NoticeProps & { readonly plan: PositionsPlan | undefined }): VNode {
  const { language } = useShell();
  if (plan === undefined) return <p>{words.noPositions}</p>;
  // A flight log may begin before its video.
  const format = (seconds: number): string => `${seconds < 0 ? "−" : ""}${formatTimecode(Math.abs(seconds), language)}`;
  const text = `${words.included(format(plan.seconds.from), format(plan.seconds.to))} ${words.otherReadings}`;
  return plan.isWider ? <Alert tone="warning" isSlim isStatic text={`${text} ${words.wider}`} /> : <p>{text}</p>;
}

export function OtherVehiclesNotice({
  words,
  names,
}: NoticeProps & { readonly names: readonly string[] }): VNode | null {
  if (names.length === 0) return null;
  const list = [...names.slice(0, maxNamedVehicles), ...(names.length > maxNamedVehicles ? ["…"] : [])].join(", ");
  return <Alert tone="warning" isSlim isStatic text={words.otherVehicles(names.length, list)} />;
}

interface VehicleNoticeProps extends NoticeProps {
  /** The tracks in the clip. */
  readonly tracks: readonly Track[];
  readonly vehicle: string | undefined;
}

export function VehicleNotice({ words, tracks, vehicle }: VehicleNoticeProps): VNode {
  if (vehicle === undefined) return <p>{words.chooseVehicle}</p>;
  const positions = tracks.find(({ name }) => name === vehicle)?.positions ?? [];
  if (positions.length === 0) return <p>{words.noVehiclePositions}</p>;
  const [firstMs, lastMs] = [positions[0]?.time, positions.at(-1)?.time];
  return (
    <>
      {firstMs !== undefined && lastMs !== undefined && (
        <p>
          {words.vehicleTimes(positions.length)} <Time at={firstMs / 1000} /> – <Time at={lastMs / 1000} />
        </p>
      )}
      <OtherVehiclesNotice words={words} names={tracks.map(({ name }) => name).filter((name) => name !== vehicle)} />
    </>
  );
}
