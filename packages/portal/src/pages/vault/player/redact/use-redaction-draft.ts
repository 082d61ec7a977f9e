/** A draft with its undo history. The notary keeps the draft, so that any of the person's browsers can go on with it. */
import { AttestryError, isAttestryError } from "@attestry/core";
import type { RedactionClient } from "@attestry/core/internal/redaction";
import { createLock } from "@attestry/core/lock";
import { useEffect, useRef, useState } from "preact/hooks";
import { readStored, writeStored } from "../../../../storage.ts";
import { emptyDraft, parseDraft, type RedactionDraft } from "./redaction-draft.ts";

export interface LoadedDraft {
  readonly revision: number;
  readonly draft: RedactionDraft;
}

export interface DraftState {
  readonly draft: RedactionDraft;
  /** @param gesture changes in a row with the same one, such as those of one drag, are undone together */
  update(change: (previous: RedactionDraft) => RedactionDraft, gesture?: unknown): void;
  /** Undefined if there is nothing to undo, or to redo. */
  readonly undo: (() => void) | undefined;
  readonly redo: (() => void) | undefined;
  /** `conflict`: it was changed in another window. */
  readonly saving: "saved" | "saving" | "failed" | "conflict";
}

interface History {
  readonly past: readonly RedactionDraft[];
  readonly draft: RedactionDraft;
  readonly future: readonly RedactionDraft[];
  readonly gesture?: unknown;
}

const maxUndoSteps = 200;
const saveDelayMs = 500;
const retryDelayMs = 5000;

/** A draft that is stored in this browser moves to the notary. @throws USAGE for a draft of a later version */
export async function loadDraft(client: RedactionClient, objectId: string): Promise<LoadedDraft> {
  const key = `attestry-redaction-${objectId}`;
  const stored = await client.readDraft();
  const localText = stored.revision === 0 ? readStored(key) : undefined;
  const text = stored.text ?? localText;
  const draft = text === undefined ? emptyDraft : parseDraft(text);
  if (draft === undefined && localText === undefined) throw new AttestryError("USAGE", "The draft cannot be read.");
  const revision = draft && localText ? await client.saveDraft({ revision: 0, text: localText }) : stored.revision;
  writeStored(key, undefined);
  return { revision, draft: draft ?? emptyDraft };
}

export function useRedactionDraft(client: RedactionClient, loaded: LoadedDraft): DraftState {
  const [{ past, draft, future }, setHistory] = useState<History>({ past: [], draft: loaded.draft, future: [] });
  const undo = (): void =>
    setHistory((history) => {
      const earlier = history.past.at(-1);
      return earlier
        ? { past: history.past.slice(0, -1), draft: earlier, future: [history.draft, ...history.future] }
        : history;
    });
  const redo = (): void =>
    setHistory((history) => {
      const [later, ...rest] = history.future;
      return later ? { past: [...history.past, history.draft], draft: later, future: rest } : history;
    });
  return {
    draft,
    saving: useSaving(client, loaded, draft, emptyDraft),
    undo: past.length > 0 ? undo : undefined,
    redo: future.length > 0 ? redo : undefined,
    update: (change, gesture) =>
      setHistory((history) => {
        const continues = gesture !== undefined && gesture === history.gesture;
        const earlier = continues ? history.past : [...history.past.slice(1 - maxUndoSteps), history.draft];
        return { past: earlier, draft: change(history.draft), future: [], gesture };
      }),
  };
}

/** Keeps the notary's draft up to date. @param noDraft the value that is stored as no draft at all */
export function useSaving<Draft>(
  client: RedactionClient,
  loaded: { readonly revision: number; readonly draft: Draft },
  draft: Draft,
  noDraft: Draft,
): DraftState["saving"] {
  const [outcome, setOutcome] = useState<{ readonly saved: Draft; readonly problem?: "failed" | "conflict" }>({
    saved: loaded.draft,
  });
  const stored = useRef({ ...loaded, latest: draft, sentText: "", lock: createLock() }).current;
  stored.latest = draft;

  async function saveLatest(): Promise<void> {
    const { latest, sentText: earlierText } = stored;
    if (latest === stored.draft) return;
    const text = JSON.stringify(latest);
    const write = (revision: number) => client.saveDraft({ revision, ...(latest !== noDraft && { text }) });
    stored.sentText = text;
    stored.revision = await write(stored.revision).catch(async (error: unknown) => {
      if (!isAttestryError(error) || error.code !== "CONFLICT_EXISTS") throw error;
      // The other writer may be this page, if an answer was lost.
      const { revision, text: storedText = JSON.stringify(noDraft) } = await client.readDraft();
      if (storedText !== text && storedText !== earlierText) throw error;
      return write(revision);
    });
    stored.draft = latest;
  }
  const save = (): Promise<void> =>
    stored.lock.run(saveLatest).then(
      () => setOutcome({ saved: stored.draft }),
      (error: unknown) => {
        const isConflict = isAttestryError(error) && error.code === "CONFLICT_EXISTS";
        setOutcome({ saved: stored.draft, problem: isConflict ? "conflict" : "failed" });
      },
    );

  const isUnsaved = draft !== outcome.saved;
  useEffect(() => {
    if (!isUnsaved || outcome.problem === "conflict") return;
    const timer = setTimeout(save, outcome.problem === "failed" ? retryDelayMs : saveDelayMs);
    const warn = (event: Event): void => event.preventDefault();
    addEventListener("beforeunload", warn);
    return () => {
      clearTimeout(timer);
      removeEventListener("beforeunload", warn);
    };
  }, [isUnsaved, outcome]);
  useEffect(() => () => void save(), []);
  return isUnsaved ? (outcome.problem ?? "saving") : "saved";
}
