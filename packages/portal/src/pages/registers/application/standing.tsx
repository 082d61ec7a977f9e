/** An application's status for the visitor, above all whether it awaits their approval. */
import type { ApplicationState } from "@attestry/core/client";
import type { VNode } from "preact";
import { Time } from "../../../parts/time.tsx";
import type { ApplicationWords } from "../context.ts";
import { Notice } from "../notice.tsx";
import { whyRefused } from "../terms.ts";

export interface StandingProps {
  readonly words: ApplicationWords;
  readonly application: ApplicationState;
  /** Whether an approval is missing that the person at this device can give. */
  readonly isYours: boolean;
  readonly heading: { current: HTMLHeadingElement | null };
}

export function Standing({ words, application, isYours, heading }: StandingProps): VNode {
  const { standing, terms } = words;
  const { state, reason = "", until } = application;
  if (state === "registered")
    return (
      <Notice tone="good" heading={standing.registered} focus={heading}>
        <p>{standing.registeredText}</p>
      </Notice>
    );
  if (state === "refused")
    return (
      <Notice tone="bad" heading={standing.refused} focus={heading}>
        <p>{whyRefused(terms, application)}</p>
        <p>{standing.refusedText}</p>
      </Notice>
    );
  const isNew = state === "received";
  const why = Object.hasOwn(terms.waits, reason) ? terms.waits[reason as keyof typeof terms.waits] : undefined;
  return (
    <Notice tone="open" heading={isYours ? standing.yours : standing.waiting} focus={heading}>
      <p>{isNew ? (isYours ? standing.receivedYours : standing.received) : why}</p>
      {until !== undefined && (
        <p>
          {reason === "NOTICE" ? standing.notice : standing.until} <Time at={until} day />.
        </p>
      )}
    </Notice>
  );
}
