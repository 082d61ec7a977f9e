/**
 * Moves the focus to what went wrong after any form was sent (WCAG 2.2, 3.3.1): to its first field with an error, or
 * else to the refusal that appeared in it. So a form only has to mark its fields, or show an `Alert`.
 */

const invalidField = '[aria-invalid="true"]';
const formError = ".field__error:not(:empty)";
const refusal = '.usa-alert--warning[role="alert"], .usa-alert--error[role="alert"]';

/** The listener for the document's `submit` events. The refusal may come much later, with the notary's answer. */
export function focusErrorAfterSubmit({ target: form }: Event): void {
  if (!(form instanceof HTMLFormElement)) return;
  const findAll = (selector: string): HTMLElement[] => [...form.querySelectorAll<HTMLElement>(selector)];
  const earlierWarnings = findAll(refusal);
  const waiting = new AbortController();
  const observer = new MutationObserver(() => focusError());
  const stop = (): void => {
    observer.disconnect();
    waiting.abort();
  };
  const focusError = (): void => {
    const newRefusals = findAll(refusal).filter((alert) => !earlierWarnings.includes(alert));
    const [error] = [...findAll(invalidField), ...findAll(formError), ...newRefusals];
    if (error === undefined) return;
    stop();
    error.closest("details")?.setAttribute("open", "");
    if (error.tabIndex < 0) error.tabIndex = -1;
    error.focus();
  };
  // The form first renders once more, without the errors of the attempt before.
  setTimeout(() => {
    if (waiting.signal.aborted) return;
    observer.observe(form, { subtree: true, childList: true, characterData: true, attributeFilter: ["aria-invalid"] });
    focusError();
  });
  // Whoever has gone on to something else keeps their place.
  for (const type of ["input", "pointerdown"]) addEventListener(type, stop, { signal: waiting.signal });
}
