/**
 * Keeps a restored copy from harming an office that still runs. Until the copy has taken over, it writes nothing outside
 * its folder and database (docs/operate/restore.md). All notaries of a database share that state.
 */
import { AttestryError } from "@attestry/core";
import { createLock } from "@attestry/core/lock";
import {
  describeIsolation,
  readWriterState,
  saveWriterState,
  type WriterState,
} from "@attestry/platform/internal/folder";
import type { Peers } from "../peers/peers.ts";
import type { SealedNotes } from "../peers/sealed-notes.ts";
import { openNote, type StateStore } from "../peers/state-store.ts";

/**
 * What stands between this copy and being the office's one notary.
 * - `waiting`: the old notary has been silent, but not for long enough.
 * - `unknown`: the place where the old notary would show that it runs cannot be read.
 * - `rehearsal`: the old notary has run since the restore.
 * - `replaced`: this notary is not isolated, but another copy has taken over its backup.
 */
export type TakeoverCode = "waiting" | "unknown" | "rehearsal" | "replaced";

type Fetch = (url: string, init: RequestInit) => Promise<Response>;

export interface Isolation {
  getState(): WriterState;
  isIsolated(): boolean;
  /** Resolves once the copy is not isolated. */
  readonly ended: Promise<void>;
  getCode(): TakeoverCode | undefined;
  /** Notes what the last look at the backup has shown. */
  setCode(code: TakeoverCode | undefined): void;
  /** Saves what `change` makes of the newest state, unless that is undefined. @throws UNAVAILABLE_STORAGE */
  update(change: (state: WriterState) => WriterState | undefined): Promise<void>;
  /** A `fetch` that only reads while the copy is isolated. */
  guardFetch(fetch: Fetch): Fetch;
}

export const openWriterNote = (notes: SealedNotes | undefined): StateStore<WriterState> => openNote(notes, "writer");

/** @throws USAGE_FILE, UNAVAILABLE_STORAGE */
export async function loadIsolation(
  folder: string,
  peers: Pick<Peers, "notes" | "onHeartbeat"> | undefined,
): Promise<Isolation> {
  const note = openWriterNote(peers?.notes);
  const lock = createLock();
  const end = Promise.withResolvers<void>();
  const { isUnstarted, ...firstState } = readWriterState(folder);
  if (isUnstarted) await saveWriterState(folder, firstState);
  let state: WriterState = firstState;
  let code: TakeoverCode | undefined;
  const isIsolated = (): boolean => state.isolated !== undefined;

  const update: Isolation["update"] = (change) =>
    lock.run(async () => {
      const noted = await note.read();
      const newest = noted !== undefined && noted.changedAt > state.changedAt ? noted : state;
      const changed = change(newest);
      const next = changed ? { ...changed, changedAt: Math.max(Date.now(), newest.changedAt + 1) } : newest;
      if (next !== state) {
        await saveWriterState(folder, next);
        state = next;
        code = undefined;
      }
      if (!isIsolated()) end.resolve();
      if (state.changedAt > (noted?.changedAt ?? 0)) await note.write(state);
    });

  const exchange = (): Promise<void> => update(() => undefined);
  await exchange();
  peers?.onHeartbeat(exchange);
  return {
    getState: () => state,
    isIsolated,
    ended: end.promise,
    getCode: () => (state.isolated?.oldNotary === "running" ? "rehearsal" : code),
    setCode(next) {
      code = next;
    },
    update,
    guardFetch: (fetch) => async (url, init) => {
      if (isIsolated() && (init.method ?? "GET") !== "GET")
        throw new AttestryError("UNAVAILABLE_SERVER", describeIsolation("witness or partner office"));
      return fetch(url, init);
    },
  };
}
