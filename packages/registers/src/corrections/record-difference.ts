/** Writes the changes that turn a record's holders and entries into those of another version. */

import {
  compareFractions,
  type Fraction,
  subtractFractions,
  toFraction,
  toShare,
} from "@attestry/core/internal/register";
import {
  type Change,
  charges,
  type Holder,
  type Holding,
  type RecordEntry,
  type RecordState,
} from "@attestry/core/register";

const keyOf = ({ party, joint }: Holding): string => `${party} ${joint}`;

/** Moves what each holder has too much to those who have too little. Both lists must add up to one. */
export function listMoves(current: readonly Holder[], wanted: readonly Holder[]): Change[] {
  const target = renumberChangedJoints(current, wanted);
  const givers = listExcess(current, target);
  const takers = listExcess(target, current);

  const moves: Change[] = [];
  for (const giver of givers)
    for (const taker of takers) {
      const amount = compareFractions(giver.excess, taker.excess) < 0 ? giver.excess : taker.excess;
      if (amount[0] === 0n) continue;
      moves.push({ verb: "move", from: giver.holding, to: taker.holding, share: toShare(amount) });
      giver.excess = subtractFractions(giver.excess, amount);
      taker.excess = subtractFractions(taker.excess, amount);
    }
  return moves;
}

/** No member can leave a joint holding alone, so all members of a holding that changes move to a new one. */
function renumberChangedJoints(current: readonly Holder[], wanted: readonly Holder[]): Holder[] {
  const membersOf = (holders: readonly Holder[], joint: number | undefined): string =>
    holders
      .flatMap((holder) => (holder.joint === joint ? `${holder.party} ${holder.share.join("/")}` : []))
      .sort()
      .join();
  const firstUnused = Math.max(0, ...[...current, ...wanted].map(({ joint = 0 }) => joint)) + 1;

  return wanted.map((holder) => {
    if (holder.joint === undefined) return holder;
    const members = membersOf(wanted, holder.joint);
    const unchanged = current.find(({ joint }) => joint !== undefined && membersOf(current, joint) === members);
    const isFree = current.every(({ joint }) => joint !== holder.joint);
    return { ...holder, joint: unchanged?.joint ?? (isFree ? holder.joint : firstUnused + holder.joint) };
  });
}

function listExcess(holders: readonly Holder[], others: readonly Holder[]): { holding: Holding; excess: Fraction }[] {
  return holders.flatMap(({ share, ...holding }) => {
    const other = others.find((candidate) => keyOf(candidate) === keyOf(holding));
    const excess = subtractFractions(toFraction(share), other === undefined ? [0n, 1n] : toFraction(other.share));
    return excess[0] > 0n ? [{ holding, excess }] : [];
  });
}

/**
 * Ends the entries that are not wanted, adds those that are missing, and restores the order of the charges. Entries are
 * compared by their terms, since an entry that is added again gets a new id.
 * @param idAt the id of the entry that the change at this position of the result would add
 */
export function listEntryChanges(
  current: RecordState,
  wanted: RecordState,
  idAt: (position: number) => string,
): Change[] {
  const unmatched = [...current.entries];
  const newIds = new Map<string, string>();
  const missing: RecordEntry[] = [];
  const unranked = wanted.entries.filter(({ rank }) => rank === undefined);
  for (const entry of [...charges(wanted), ...unranked]) {
    const match = findMatch(unmatched, entry);
    if (match === undefined) missing.push(entry);
    else {
      newIds.set(entry.id, match.id);
      unmatched.splice(unmatched.indexOf(match), 1);
    }
  }

  // Entries end first, so that a corrected charge gets the rank that the wrong one frees.
  const changes = unmatched.map(({ id }): Change => ({ verb: "end", entry: id }));
  for (const { id, rank: _, ...terms } of missing) {
    newIds.set(id, idAt(changes.length));
    changes.push({ verb: "add", ...terms });
  }

  const wantedOrder = charges(wanted).flatMap(({ id }) => newIds.get(id) ?? []);
  const keptOrder = charges(current).flatMap(({ id }) => (wantedOrder.includes(id) ? id : []));
  const isInOrder = keptOrder.every((id, index) => id === wantedOrder[index]);

  return isInOrder ? changes : [...changes, { verb: "set", ranks: wantedOrder }];
}

export function findMatch(candidates: readonly RecordEntry[], entry: RecordEntry): RecordEntry | undefined {
  const termsOf = ({ kind, party, amount, currency, until, digest }: RecordEntry): string =>
    [kind, party, amount, currency, until, digest].join();
  const matches = candidates.filter((candidate) => termsOf(candidate) === termsOf(entry));
  return matches.find(({ id }) => id === entry.id) ?? matches[0];
}
