/** An application's status for the visitor, above all whether it awaits their approval. */
import type { ApplicationState } from "@attestry/core/client";
import type { VNode } from "preact";
import { Time } from "../../../parts/time.tsx";
import type { ApplicationWords } from "../context.ts";
import { Notice } from "../notice.tsx";
import { whyRefused } from "../terms.ts";

export interface ProgressProps {
  readonly words: ApplicationWords;
  readonly application: ApplicationState;
  /** Whether an approval is missing that the person at this device can give. */
  readonly isYours: boolean;
  readonly heading: { current: HTMLHeadingElement | null };
}

export function Progress({ words, application, isYours, heading }: ProgressProps): VNode {
  const { progress, terms } = words;
  const { state, reason = "", until } = application;
  if (state === "registered")
    return (
      <Notice tone="good" heading={progress.registered} focus={heading}>
        <p>{progress.registeredText}</p>
      </Notice>
    );
  if (state === "refused")
    return (
      <Notice tone="bad" heading={progress.refused} focus={heading}>
        <p>{whyRefused(terms, application)}</p>
        <p>{progress.refusedText}</p>
      </Notice>
    );
  const isNew = state === "received";
  const why = Object.hasOwn(terms.waits, reason) ? terms.waits[reason as keyof typeof terms.waits] : undefined;
  return (
    <Notice tone="open" heading={isYours ? progress.yours : progress.waiting} focus={heading}>
      <p>{isNew ? (isYours ? progress.receivedYours : progress.received) : why}</p>
      {until !== undefined && (
        <p>
          {reason === "NOTICE" ? progress.notice : progress.until} <Time at={until} day />.
        </p>
      )}
    </Notice>
  );
}
