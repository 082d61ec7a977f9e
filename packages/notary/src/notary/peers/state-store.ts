/**
 * Small state that a notary keeps in its folder, and shares with the other notaries of a database. Embedded storage has
 * no `notes`: there, every note is missing, and writing one does nothing.
 */
import type { Schema } from "@attestry/core/internal/schema";
import { createJsonSaver, readSavedJson } from "@attestry/platform/internal/system";
import type { Logger } from "pino";
import type { SealedNotes } from "./sealed-notes.ts";

export interface StateStore<T> {
  /** Undefined if the state is missing or damaged. */
  read(): Promise<T | undefined>;
  write(value: T): Promise<void>;
}

/** One note for each key. All methods throw UNAVAILABLE_STORAGE. */
export interface KeyedNotes<T> {
  /** By their keys. Damaged notes are left out. */
  list(): Promise<Map<string, T>>;
  write(key: string, value: T): Promise<void>;
  remove(key: string): Promise<void>;
}

/** Both methods throw UNAVAILABLE_STORAGE. */
export function openNote<T>(notes: SealedNotes | undefined, name: string): StateStore<T> {
  return { read: async () => notes?.read<T>(name), write: async (value) => notes?.write(name, value) };
}

export function openKeyedNotes<T>(notes: SealedNotes | undefined, prefix: string): KeyedNotes<T> {
  return {
    async list() {
      const values = new Map<string, T>();
      for (const [name, value] of (await notes?.list<T>(prefix)) ?? [])
        if (value !== undefined) values.set(name.slice(prefix.length), value);
      return values;
    },
    write: async (key, value) => notes?.write(prefix + key, value),
    remove: async (key) => notes?.remove(prefix + key),
  };
}

export interface StateOptions<T> {
  readonly path: string;
  /** Checks the file. A note has its seal instead. */
  readonly schema: Schema<T>;
  readonly note: StateStore<T>;
  readonly merge: (own: T, shared: T) => T;
  readonly logger: Pick<Logger, "error">;
}

/**
 * State in both a file and a note. Its methods throw as the note's do. If the file cannot be written, that is logged, and
 * the value stays in memory. `peek` gives that value without reading the note.
 * @throws if the file exists, but cannot be read
 */
export function loadStateStore<T>(options: StateOptions<T>): StateStore<T> & { peek(): T | undefined } {
  const { path, schema, note, merge, logger } = options;
  let current = readSavedJson(path, schema);
  let inFile = current;
  const save = createJsonSaver(path, () => inFile, logger);
  return {
    peek: () => current,
    async read() {
      const shared = await note.read();
      if (shared !== undefined) current = current === undefined ? shared : merge(current, shared);
      return current;
    },
    async write(value) {
      const isNew = JSON.stringify(value) !== JSON.stringify(inFile);
      current = inFile = value;
      const saving = isNew ? save() : undefined;
      await note.write(value).finally(() => saving);
    },
  };
}
