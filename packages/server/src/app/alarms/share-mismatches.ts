/**
 * Synchronizes the list of mismatches among the notaries of a database. Each notary merges the shared list with its
 * own, so deleting the shared list or restoring an old one ends no alarm.
 */
import { ledgerPart, type Mismatch, type MismatchTracker, storedItemKeyOf } from "@attestry/notary/internal/map";
import type { Peers } from "@attestry/notary/internal/peers";
import { repairedNoteName } from "../audit/audit-report.ts";
import { type SavedMismatch, upgradeMismatch } from "../upgrade/legacy-mismatches.ts";

interface SharedMismatches<M = Mismatch> {
  readonly open: readonly M[];
  /** Mismatches whose data has since passed its check. */
  readonly cleared: readonly M[];
}

const noteName = "mismatches";
const maxCleared = 2000;
const oldestFirst = (a: Mismatch, b: Mismatch): number =>
  a.time - b.time || (storedItemKeyOf(a) < storedItemKeyOf(b) ? -1 : 1);
/** Indexes mismatches by the data that they concern. If several concern the same data, the last one is used. */
const indexByKey = (items: readonly Mismatch[]): Map<string, Mismatch> =>
  new Map(items.map((mismatch) => [storedItemKeyOf(mismatch), mismatch]));

/** @param onChange called after adding mismatches that another notary has found and already announced */
export function shareMismatches(peers: Peers, mismatches: MismatchTracker, onChange: () => void): void {
  let lastListed = mismatches.list();
  let cleared = new Map<string, Mismatch>();
  const rememberCleared = (items: readonly Mismatch[]): void => {
    cleared = indexByKey(
      [...indexByKey([...cleared.values(), ...items].sort(oldestFirst)).values()].slice(-maxCleared),
    );
  };

  peers.onHeartbeat(async () => {
    const repairedAt = (await peers.notes.read<number>(repairedNoteName)) ?? 0;
    const stored = (await peers.notes.read<SharedMismatches<SavedMismatch>>(noteName)) ?? { open: [], cleared: [] };
    const shared = { open: stored.open.map(upgradeMismatch), cleared: stored.cleared.map(upgradeMismatch) };
    const local = indexByKey(mismatches.list());
    rememberCleared([...shared.cleared, ...lastListed.filter((mismatch) => !local.has(storedItemKeyOf(mismatch)))]);
    const isResolved = (mismatch: Mismatch): boolean =>
      mismatch.time <= (cleared.get(storedItemKeyOf(mismatch))?.time ?? -1) ||
      (mismatch.part !== ledgerPart && mismatch.time < repairedAt);
    for (const mismatch of local.values()) if (isResolved(mismatch)) mismatches.clear(mismatch);
    const localBeforeMerge = indexByKey(mismatches.list());
    const added = shared.open.filter(
      (mismatch) => !isResolved(mismatch) && !localBeforeMerge.has(storedItemKeyOf(mismatch)),
    );
    if (added.length > 0) mismatches.restore(added);
    if (added.length > 0) onChange();
    // Two notaries may have found the same mismatch at different times. The later time is shared, so that clearing the
    // mismatch ends it for both.
    const current = indexByKey(mismatches.list());
    const merged = [...current.values(), ...shared.open.filter((mismatch) => current.has(storedItemKeyOf(mismatch)))];
    lastListed = [...indexByKey(merged.sort(oldestFirst)).values()].sort(oldestFirst);
    const next: SharedMismatches = { open: lastListed, cleared: [...cleared.values()].sort(oldestFirst) };
    if (JSON.stringify(next) !== JSON.stringify(shared)) await peers.notes.write(noteName, next);
  });
}
