/** Says why the counter has refused something. */
import type { AttestryError } from "@attestry/core";
import type { VNode } from "preact";
import { FailureAlert } from "../../../parts/failure-alert.tsx";
import type { CounterWords } from "./counter-context.ts";

export function CounterError({
  words,
  error,
}: {
  readonly words: CounterWords;
  readonly error: AttestryError | undefined;
}): VNode | null {
  if (error === undefined) return null;
  const messages: Partial<Record<string, string>> = {
    ...words.faults,
    ...words.chargeFaults,
    ...words.lost.faults,
    ...words.errors,
  };
  const serverMessage = /^(MALFORMED|USAGE)/.test(error.code) ? error.message : undefined;
  const text = messages[String(error.data["fault"])] ?? messages[error.code] ?? serverMessage;
  return <FailureAlert words={{ errors: { [error.code]: text } }} error={error} />;
}
