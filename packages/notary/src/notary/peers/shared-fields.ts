/**
 * Gives all notaries of a database the same values of some fields, which each keeps where a single notary would: in its
 * folder or its memory. Whatever changes a field at one notary, such as a command, thereby changes it at all. The newest
 * change wins. Since each notary remembers it, a note that is deleted or set back is written again.
 */
import { createLock } from "@attestry/core/lock";
import type { SealedNotes } from "./sealed-notes.ts";

export interface SharedField<Value> {
  /** The value at this notary. It must survive JSON. */
  read(): Value | undefined;
  write(value: Value | undefined): unknown;
  /** When the value that is found at the start was set, in milliseconds of Unix time; 0 if that is not known. */
  changedAtMs(): number;
}

interface Change {
  readonly value?: unknown;
  /** Milliseconds of Unix time. It is later than that of the change which it replaces, whatever the clocks say. */
  readonly atMs: number;
}

type Changes = Readonly<Record<string, Change>>;

const textOf = (value: unknown): string => JSON.stringify(value ?? null);

/** Of two changes at the same time, all notaries must choose the same. */
const isNewer = (change: Change, other: Change): boolean =>
  change.atMs > other.atMs || (change.atMs === other.atMs && textOf(change.value) > textOf(other.value));

/**
 * @param fields are written in this order
 * @returns a function that exchanges the changes with the note of that name. It throws UNAVAILABLE_STORAGE, and as `write`.
 */
export function shareFields(
  notes: Pick<SealedNotes, "read" | "write">,
  noteName: string,
  fields: Readonly<Record<string, SharedField<unknown>>>,
): () => Promise<void> {
  const lock = createLock();
  const states = Object.entries(fields).map(([name, field]) => {
    const value = field.read();
    const newest: Change = { value, atMs: Math.min(field.changedAtMs(), Date.now()) };
    return { name, field, newest, lastSeenText: textOf(value) };
  });

  async function exchange(): Promise<void> {
    const stored = (await notes.read<Changes>(noteName)) ?? {};
    const outdated: typeof states = [];
    for (const state of states) {
      const value = state.field.read();
      const storedChange = stored[state.name];
      if (storedChange !== undefined && isNewer(storedChange, state.newest)) state.newest = storedChange;
      if (textOf(value) !== state.lastSeenText)
        state.newest = { value, atMs: Math.max(Date.now(), state.newest.atMs + 1) };
      state.lastSeenText = textOf(value);
      if (state.lastSeenText !== textOf(state.newest.value)) outdated.push(state);
    }
    const changes = Object.fromEntries(states.map(({ name, newest }) => [name, newest]));
    try {
      for (const state of outdated) {
        // A change that was made here meanwhile is newer, and is found by the next exchange.
        if (textOf(state.field.read()) !== state.lastSeenText) continue;
        await state.field.write(state.newest.value);
        state.lastSeenText = textOf(state.newest.value);
      }
    } finally {
      if (textOf(changes) !== textOf(stored)) await notes.write(noteName, changes);
    }
  }

  return () => lock.run(exchange);
}
