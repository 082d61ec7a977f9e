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

/**
 * A button loses the focus when it is disabled or removed, and a keyboard's user their place (WCAG 2.1, 2.4.3). Returns a
 * function that gives the focus back, to the control or to what held it, unless something else has taken it.
 */
function rememberFocus(): () => void {
  const places: HTMLElement[] = [];
  for (let place = document.querySelector<HTMLElement>(":focus-visible"); place; place = place.parentElement)
    places.push(place);
  return () => {
    const place = places.find((element) => element.isConnected && !element.matches(":disabled"));
    if (place === undefined || document.activeElement !== document.body) return;
    if (place.tabIndex < 0) place.tabIndex = -1;
    place.focus({ preventScroll: true });
  };
}

/** @param draft what the action sends; it is discarded when the action has succeeded */
export function useAction(draft?: Draft): ActionState {
  const [busy, setBusy] = useState(false);
  const [error, setError] = useState<AttestryError>();
  return {
    busy,
    error,
    async run(action): Promise<boolean> {
      const restoreFocus = rememberFocus();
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
        setTimeout(restoreFocus); // after the page has rendered
      }
    },
  };
}
