/** What the counter shows to record a lost instrument again. */
import type { ScanAnswer } from "@attestry/core/client";
import type { VNode } from "preact";
import { Alert } from "../../../parts/alert.tsx";
import { FileDrop } from "../../../parts/file-drop.tsx";
import { formatTime } from "../../../parts/time.tsx";
import { useShell } from "../../../shell.ts";
import { type LostWords, useLostNumbers } from "./lost-notices.tsx";

interface StampedCopyDropProps {
  readonly words: LostWords["counter"];
  readonly register: string;
  onFile(file: File): void;
}

/** Renders nothing in a register that has lost no numbers. */
export function StampedCopyDrop({ words, register, onFile }: StampedCopyDropProps): VNode | null {
  if (!useLostNumbers(register)?.length) return null;
  return (
    <details class="counter__more">
      <summary>{words.summary}</summary>
      <p>{words.intro}</p>
      <FileDrop {...words.drop} accept=".pdf" compact onFiles={([file]) => onFile(file as File)} />
    </details>
  );
}

interface LostInstrumentNoticeProps {
  readonly words: LostWords["counter"];
  readonly lost: NonNullable<ScanAnswer["lost"]>;
}

export function LostInstrumentNotice({ words, lost }: LostInstrumentNoticeProps): VNode {
  const recorded = formatTime(new Date(lost.recorded), useShell().language);
  return (
    <Alert tone="info" heading={words.heading(lost.number)} text={words.text(recorded)}>
      {lost.isWithheld && <p>{words.withheld}</p>}
    </Alert>
  );
}
