/** Says when the page got its answer, and when asking failed. The times change every minute, so screen readers do not announce them. */
import type { VNode } from "preact";
import { type AskTimes, triedAtOf } from "../follow-answer.ts";
import { useShell } from "../shell.ts";
import { Time } from "./time.tsx";

interface AskedAtProps {
  readonly times: AskTimes;
}

export function AskedAt({ times }: AskedAtProps): VNode | null {
  if (triedAtOf(times) === undefined) return null;
  return (
    <p data-asked aria-live="off">
      <AskedText times={times} />
    </p>
  );
}

export function AskedText({ times: { answeredAt, failedAt } }: AskedAtProps): VNode {
  const { words } = useShell();
  const line = (label: string, time: number | undefined): VNode | undefined =>
    time === undefined ? undefined : (
      <>
        {label} <Time at={Math.floor(time / 1000)} />
      </>
    );
  return (
    <>
      {line(words.checkedOn, answeredAt)}
      {answeredAt !== undefined && failedAt !== undefined && (
        <>
          <br />
          <strong>{words.couldNotAskAgain}</strong>{" "}
        </>
      )}
      {line(words.lastTriedOn, failedAt)}
    </>
  );
}
