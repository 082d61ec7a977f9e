/**
 * Keeps what is typed into a form until it is sent: over a change of page, a reload and an ended session. A form calls
 * `useDraft` once, holds its input with `useDraftState`, and gives the draft to `useAction` or `ActionForm`.
 * A secret, such as a token or a one-time code, is held with plain `useState`.
 */
import { type Dispatch, type StateUpdater, useLayoutEffect, useState } from "preact/hooks";
import { deleteDraft, listLostFileNames, markDraft, readDraft, writeDraft } from "./drafts/draft-store.ts";
import { type DraftValues, encodeValues, listFiles } from "./drafts/encode-values.ts";
import { type RestoredForm, revealRestoredText, setRestored } from "./drafts/restored-forms.ts";
import { useShell } from "./shell.ts";

interface DraftField {
  readonly initial: unknown;
  readonly value: unknown;
  readonly isInput: boolean;
}

export interface Draft {
  /** What the form began with, if it had a draft. */
  readonly restored: DraftValues | undefined;
  /** For `useDraftState`. */
  readonly fields: Map<string, DraftField>;
  /** Forgets the draft, and leaves the form as it is. The user's next change begins a new one. */
  discard(): void;
}

interface OpenDraft extends Draft, RestoredForm {
  name: string;
  lostFileNames: readonly string[];
  /** The values at the last render. */
  seen?: DraftValues;
  /**
   * The value of `userActCount` when the form was opened or sent. Until the user acts again, a change is the form's own
   * doing, and not the user's work.
   */
  quietSince: number;
}

let userActCount = 0;
for (const type of ["input", "change", "click", "keydown", "pointerup", "drop"])
  addEventListener(type, () => userActCount++, { capture: true, passive: true });

function openDraft(name: string): OpenDraft {
  const draft: OpenDraft = {
    name,
    restored: readDraft(name),
    lostFileNames: listLostFileNames(name),
    fields: new Map(),
    quietSince: userActCount,
    discard() {
      deleteDraft(draft.name);
      draft.lostFileNames = [];
      draft.quietSince = userActCount;
      setRestored(draft, false);
    },
  };
  return draft;
}

function isChanged({ initial, value, isInput }: DraftField): boolean {
  if (!isInput || initial === value) return false;
  const { text, isComplete } = encodeValues({ value });
  return !isComplete || text !== encodeValues({ value: initial }).text;
}

/** A file that was just attached replaces the lost one of its name, or else the first. */
function replaceLostFiles(draft: OpenDraft, before: DraftValues, after: DraftValues): void {
  if (draft.lostFileNames.length === 0) return;
  const earlierFiles = new Set(listFiles(before));
  for (const { name } of new Set(listFiles(after).filter((file) => !earlierFiles.has(file)))) {
    draft.lostFileNames = draft.lostFileNames.toSpliced(Math.max(draft.lostFileNames.indexOf(name), 0), 1);
    setRestored(draft, true);
  }
}

function keepValues(draft: OpenDraft, name: string): void {
  const movedValues = name === draft.name ? undefined : readDraft(draft.name);
  if (movedValues !== undefined) {
    deleteDraft(draft.name);
    writeDraft(name, movedValues, draft.lostFileNames);
  }
  draft.name = name;
  const fields = [...draft.fields];
  const values = Object.fromEntries(fields.map(([field, { value }]) => [field, value]));
  const { seen = values } = draft;
  draft.seen = values;
  if (draft.quietSince === userActCount || fields.every(([field, { value }]) => seen[field] === value)) return;
  replaceLostFiles(draft, seen, values);
  if (fields.some(([, field]) => isChanged(field))) writeDraft(name, values, draft.lostFileNames);
  else {
    deleteDraft(name);
    draft.lostFileNames = [];
    setRestored(draft, false);
  }
}

/** The name under which the store has the draft of a form of the open page. */
export function useDraftName(formName: string): string {
  const { pathname, search } = useShell().url;
  const query = new URLSearchParams(search);
  query.delete("lang");
  return `${pathname}?${query} ${formName}`;
}

/**
 * @param formName unique in the page. A draft comes back only under the same name, so include whatever its values
 *   would be wrong without, such as the version that they change. Rename a field when its type changes.
 */
export function useDraft(formName: string): Draft {
  const name = useDraftName(formName);
  const [draft] = useState(() => openDraft(name));
  useLayoutEffect(() => keepValues(draft, name));
  useLayoutEffect(() => {
    if (draft.restored !== undefined) {
      markDraft(draft.name, "open");
      setRestored(draft, true);
      revealRestoredText(encodeValues(draft.restored).text);
    }
    return () => {
      markDraft(draft.name, "closed");
      setRestored(draft, false);
    };
  }, []);
  return draft;
}

/**
 * Like `useState`, in the component that called `useDraft`.
 * @param options.isInput false for a value that is kept with the input, and is no reason by itself to keep a draft
 */
export function useDraftState<T>(
  draft: Draft,
  field: string,
  initialValue: T | (() => T),
  { isInput = true }: { readonly isInput?: boolean } = {},
): [T, Dispatch<StateUpdater<T>>] {
  const [initial] = useState(initialValue);
  const [value, setValue] = useState(() => (draft.restored?.[field] as T | undefined) ?? initial);
  draft.fields.set(field, { initial, value, isInput });
  return [value, setValue];
}
