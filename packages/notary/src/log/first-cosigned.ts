/** Finds the first stored checkpoint that has certain cosigners, since an earlier time proves more. */
import { type NoteSignature, parseNote } from "@attestry/core";
import { ifValid } from "@attestry/core/internal/fallback";
import type { LogRows, LogStore } from "./store/log-store.ts";

type CosignedRow = LogRows["cosigned"];

/** The first such checkpoint that covers the entry. Undefined unless the latest one has those cosigners too. */
export type FirstCosignedFinder = (index: number) => Promise<CosignedRow | undefined>;

/**
 * The search bisects, because a witness that has joined goes on cosigning. If the cosigners come and go, it may find a
 * later checkpoint than the first. It checks no signature.
 */
export function createFirstCosignedFinder(
  store: Pick<LogStore, "readCosigned" | "readLatestCosigned">,
  hasCosigners: (signatures: readonly NoteSignature[]) => boolean,
): FirstCosignedFinder {
  const matches = ({ note }: CosignedRow): boolean => hasCosigners(ifValid(() => parseNote(note).signatures) ?? []);
  /** All entries from before a witness joined have the same answer. */
  let previous: { readonly index: number; readonly first: CosignedRow } | undefined;

  return async (index) => {
    if (previous !== undefined && previous.index <= index && index < previous.first.size) return previous.first;
    let first = await store.readLatestCosigned();
    if (first === undefined || first.size <= index || !matches(first)) return undefined;
    // The sizes above `low`, up to `high`, are yet to be searched. Short steps come first, to favor near checkpoints.
    for (let low = index, high = first.size - 1, maxStep = 0; low < high; maxStep = 2 * maxStep + 1) {
      const probe = low + Math.min(maxStep, Math.floor((high - low) / 2));
      const row = await store.readCosigned(probe);
      if (row === undefined || row.size <= probe || row.size > high) high = probe;
      else if (matches(row)) [first, high] = [row, probe];
      else low = row.size;
    }
    previous = { index, first };
    return first;
  };
}
