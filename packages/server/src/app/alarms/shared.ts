/**
 * Synchronizes the list of mismatches among the notaries of a database. Each notary merges the shared list with its
 * own, so deleting the shared list or restoring an old one ends no alarm.
 */
import { ledgerPart, type Mismatch, type Mismatches } from "../../log/map/mismatches.ts";
import { keyOfStored } from "../../log/map/stored-item.ts";
import type { Peers } from "../../peers/peers.ts";
import { mendedNote } from "../audit/report.ts";
import { type SavedMismatch, upgradeMismatch } from "../upgrade/mismatches.ts";

interface SharedMismatches<M = Mismatch> {
  readonly open: readonly M[];
  /** Mismatches whose data has since passed its check. */
  readonly cleared: readonly M[];
}

const note = "mismatches";
const mostCleared = 2000;
const oldestFirst = (one: Mismatch, other: Mismatch): number =>
  one.time - other.time || (keyOfStored(one) < keyOfStored(other) ? -1 : 1);
/** Indexes mismatches by the data that they concern. If several concern the same data, the last one is used. */
const byKey = (all: readonly Mismatch[]): Map<string, Mismatch> => new Map(all.map((one) => [keyOfStored(one), one]));

/** @param onChange called after adding mismatches that another notary has found and already announced */
export function shareMismatches(peers: Peers, mismatches: Mismatches, onChange: () => void): void {
  let listed = mismatches.list();
  let cleared = new Map<string, Mismatch>();
  const noteCleared = (all: readonly Mismatch[]): void => {
    cleared = byKey([...byKey([...cleared.values(), ...all].sort(oldestFirst)).values()].slice(-mostCleared));
  };

  peers.onBeat(async () => {
    const mended = (await peers.notes.read<number>(mendedNote)) ?? 0;
    const stored = (await peers.notes.read<SharedMismatches<SavedMismatch>>(note)) ?? { open: [], cleared: [] };
    const shared = { open: stored.open.map(upgradeMismatch), cleared: stored.cleared.map(upgradeMismatch) };
    const own = byKey(mismatches.list());
    noteCleared([...shared.cleared, ...listed.filter((one) => !own.has(keyOfStored(one)))]);
    const isOver = (one: Mismatch): boolean =>
      one.time <= (cleared.get(keyOfStored(one))?.time ?? -1) || (one.part !== ledgerPart && one.time < mended);
    for (const one of own.values()) if (isOver(one)) mismatches.clear(one);
    const before = byKey(mismatches.list());
    const added = shared.open.filter((one) => !isOver(one) && !before.has(keyOfStored(one)));
    if (added.length > 0) mismatches.restore(added);
    if (added.length > 0) onChange();
    // Two notaries may have found the same mismatch at different times. The later time is shared, so that clearing the
    // mismatch ends it for both.
    const known = byKey(mismatches.list());
    const all = [...known.values(), ...shared.open.filter((one) => known.has(keyOfStored(one)))];
    listed = [...byKey(all.sort(oldestFirst)).values()].sort(oldestFirst);
    const next: SharedMismatches = { open: listed, cleared: [...cleared.values()].sort(oldestFirst) };
    if (JSON.stringify(next) !== JSON.stringify(shared)) await peers.notes.write(note, next);
  });
}
