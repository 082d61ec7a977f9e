/**
 * The restores that await their confirmation. The data folder says that there was a restore, and only a fact in the log
 * says that it was confirmed, so no change to a database reopens the copy. A shared database also has a note of each, from
 * which the other notaries copy it into their own folders.
 */
import { createLock } from "@attestry/core/lock";
import type { StatedFact } from "@attestry/core/map";
import {
  readUnconfirmedRestores,
  saveReopening,
  saveUnconfirmedRestores,
  type UnconfirmedRestore,
} from "@attestry/platform/internal/folder";
import { toIsoTime } from "@attestry/platform/internal/system";
import { type NotaryState, nextFactVersion } from "../../log/map/notary-state.ts";
import type { Peers } from "../peers/peers.ts";
import type { SealedNotes } from "../peers/sealed-notes.ts";
import { type KeyedNotes, openKeyedNotes } from "../peers/state-store.ts";

/** `access`: the staff, tokens, issuers and links. `all`: also that the acts since the backup were repeated. */
export type ConfirmationScope = "access" | "all";

export interface PendingRestore extends UnconfirmedRestore {
  readonly isAccessConfirmed: boolean;
}

export interface PendingRestores {
  /** As of the last `refresh`. Until the first, nothing counts as confirmed. */
  list(): readonly PendingRestore[];
  /** Reads the confirmations, and brings the file and the notes up to date. @throws as `LogState.read`; UNAVAILABLE_* */
  refresh(): Promise<void>;
  /** The facts that an action must state to confirm them; none if they are confirmed that far. */
  prepareConfirmation(scope: ConfirmationScope): StatedFact[];
}

export interface PendingRestoresDeps {
  readonly folder: string;
  /** Undefined on embedded storage. */
  readonly peers: Pick<Peers, "notes" | "onHeartbeat"> | undefined;
  readonly getNotaryState: () => Pick<NotaryState, "factStore">;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
  /** Called after each `refresh`. */
  readonly onRefresh: () => void;
}

const noSecret = new Uint8Array();
const factNameOf = (id: string, scope: ConfirmationScope): string => `restore ${id} ${scope}`;
const gapFactNameOf = (index: number): string => `succession ${index} repeated`;

/** Whether the copy may lack entries, and neither a successor nor a confirmation has settled how it goes on. */
export function isUndecided({ decision, hasKeptDatabase, isAccessConfirmed }: PendingRestore): boolean {
  return decision !== "successor" && !hasKeptDatabase && !isAccessConfirmed; // a stored note may say "clean-stop"
}

/** The fact that an action must state to confirm that the acts of the gap at this index were repeated. */
export function createRepeatedFact(index: number): StatedFact {
  return nextFactVersion(noSecret, { name: gapFactNameOf(index), version: 0 }, new Uint8Array(32));
}

/** @throws as `LogState.read` */
export async function isGapRepeated(state: Pick<NotaryState, "factStore">, index: number): Promise<boolean> {
  const [fact] = await state.factStore(noSecret).read([gapFactNameOf(index)]);
  return fact?.value !== undefined;
}

export function openRestoreNotes(notes: SealedNotes | undefined): KeyedNotes<UnconfirmedRestore> {
  return openKeyedNotes(notes, "restore ");
}

/**
 * A ledger has no signed checkpoint that could be saved, and may not answer at the next start. So its word that the log
 * had `seenSize` entries is kept as a restore that nobody has confirmed.
 * @param headTime of the copy's newest head, in whole seconds of Unix time
 */
export async function addLossMark(folder: string, seenSize: number, headTime: number): Promise<void> {
  const mark = { id: `ledger ${seenSize} ${headTime}`, backupTime: toIsoTime(headTime), erased: [] };
  await saveUnconfirmedRestores(folder, unite(readUnconfirmedRestores(folder), [mark]));
}

/** The time after which acts must be repeated; undefined if no restore is pending. */
export function earliestBackupTime(restores: PendingRestores): string | undefined {
  return restores
    .list()
    .map(({ backupTime }) => backupTime)
    .sort()[0];
}

/** @throws USAGE_FILE, UNAVAILABLE_STORAGE */
export async function loadPendingRestores({
  folder,
  peers,
  getNotaryState,
  now,
  onRefresh,
}: PendingRestoresDeps): Promise<PendingRestores> {
  const notes = openRestoreNotes(peers?.notes);
  const readNotes = async (): Promise<Restores> => [...(await notes.list()).values()];
  const lock = createLock();
  let saved: readonly UnconfirmedRestore[] = readUnconfirmedRestores(folder);
  let pending = unite(saved, await readNotes()).map((restore) => ({ ...restore, isAccessConfirmed: false }));

  /** Empty if the restore is wholly confirmed. */
  async function withConfirmation(restore: UnconfirmedRestore): Promise<PendingRestore[]> {
    const names = [factNameOf(restore.id, "access"), factNameOf(restore.id, "all")];
    const [access, all] = await getNotaryState().factStore(noSecret).read(names);
    return all?.value === undefined ? [{ ...restore, isAccessConfirmed: access?.value !== undefined }] : [];
  }

  async function refresh(): Promise<void> {
    const noted = await readNotes();
    const known = unite(pending, noted);
    const updated = (await Promise.all(known.map(withConfirmation))).flat();
    if (known.length > 0 && updated.every(({ isAccessConfirmed }) => isAccessConfirmed))
      await saveReopening(folder, known, now());
    pending = updated;
    onRefresh();
    const restores = pending.map(({ isAccessConfirmed: _, ...restore }) => restore);
    if (without(restores, saved).length + without(saved, restores).length > 0)
      await saveUnconfirmedRestores(folder, restores);
    saved = restores;
    for (const restore of without(restores, noted)) await notes.write(restore.id, restore);
    for (const { id } of without(noted, restores)) await notes.remove(id);
  }

  peers?.onHeartbeat(() => lock.run(refresh));
  return {
    list: () => pending,
    refresh: () => lock.run(refresh),
    prepareConfirmation: (scope) =>
      pending
        .filter(({ isAccessConfirmed }) => scope === "all" || !isAccessConfirmed)
        .map(({ id }) => nextFactVersion(noSecret, { name: factNameOf(id, scope), version: 0 }, new Uint8Array(32))),
  };
}

type Restores = readonly UnconfirmedRestore[];

function without(restores: Restores, others: Restores): Restores {
  return restores.filter(({ id }) => !others.some((other) => other.id === id));
}

function unite(restores: Restores, others: Restores): Restores {
  return [...restores, ...without(others, restores)];
}
