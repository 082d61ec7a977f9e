/** Sends a page's changes to the notary, and tracks their progress and result. */
import { AttestryError, isAttestryError } from "@attestry/core";
import { useState } from "preact/hooks";
import { reportRefusal } from "./session-events.ts";
import type { Draft } from "./use-draft.ts";

export interface ActionState {
  readonly busy: boolean;
  readonly error: AttestryError | undefined;
  /** Resolves to whether it succeeded. */
  run(action: () => Promise<unknown>): Promise<boolean>;
}

/** @param draft what the action sends; it is discarded when the action has succeeded */
export function useAction(draft?: Draft): ActionState {
  const [busy, setBusy] = useState(false);
  const [error, setError] = useState<AttestryError>();
  return {
    busy,
    error,
    async run(action): Promise<boolean> {
      setBusy(true);
      setError(undefined);
      try {
        await action();
        draft?.discard();
        return true;
      } catch (cause) {
        reportRefusal(cause);
        setError(isAttestryError(cause) ? cause : new AttestryError("FATAL_INTERNAL", undefined, { cause }));
        return false;
      } finally {
        setBusy(false);
      }
    },
  };
}
