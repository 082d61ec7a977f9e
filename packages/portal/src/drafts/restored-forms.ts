/** The open forms that began with a draft. The frame says so, and offers to discard them. */

export interface RestoredForm {
  readonly lostFileNames: readonly string[];
  discard(): void;
}

const forms = new Set<RestoredForm>();
const listeners = new Set<() => void>();

export const listRestoredForms = (): RestoredForm[] => [...forms];

export function setRestored(form: RestoredForm, isRestored: boolean): void {
  if (isRestored) forms.add(form);
  else if (!forms.delete(form)) return;
  for (const listener of listeners) listener();
}

/** Returns the function that stops listening. */
export function onRestoredFormsChange(listener: () => void): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

/** Opens the collapsed parts of the page in which restored text would go unseen. @param json the restored values */
export function revealRestoredText(json: string): void {
  for (const control of document.querySelectorAll<HTMLInputElement>("main details :is(input, textarea)")) {
    const isRestored =
      control.type !== "checkbox" && control.value !== "" && json.includes(JSON.stringify(control.value));
    if (isRestored) control.closest("details")?.setAttribute("open", "");
  }
}
