/** Reads the stored anchors of a log: those that cover an entry, and the newest. */

import { encodeHex } from "@attestry/core";
import type { AnchorRecord, AnchorState, AnchorStore, LedgerKind } from "@attestry/ledger";
import type { Logger } from "pino";
import type { AnchoredHead } from "../../log/anchored-head.ts";
import type { InheritedEvidenceOptions } from "../../log/inherited-evidence.ts";
import type { MismatchTracker } from "../../log/map/mismatches.ts";
import type { StoredItem } from "../../log/map/stored-item.ts";
import { createProofCheck } from "./check-stored-proof.ts";
import type { CoveringAnchor } from "./covering-anchor.ts";

export interface StoredAnchorsOptions {
  readonly store: AnchorStore;
  readonly origin: string;
  /** The names of all ledgers with anchors, those of earlier configurations too. */
  listLedgerNames(): readonly string[];
  readonly mismatches?: Pick<MismatchTracker, "report"> | undefined;
  readonly logger: Logger;
  /** Default: a check that has seen no proof yet. */
  readonly checkProof?: ReturnType<typeof createProofCheck>;
}

export interface StoredAnchors {
  /**
   * For each ledger: the first valid, final anchor that covers the entry, since that proves the earliest time. Grouped
   * by head, the smallest first.
   */
  findAnchoredHeads(index: number): Promise<AnchoredHead[]>;
  /** For each ledger: the first anchor that covers the entry, final or not. */
  findCoveringAnchors(index: number): Promise<CoveringAnchor[]>;
  /** The newest first, without damaged ones. @throws UNAVAILABLE_STORAGE, FATAL_CORRUPT */
  list(limit: number): Promise<AnchorRecord[]>;
}

/**
 * How many anchored heads a proof may use. Each needs a receipt. A proof file holds at most 16, and two may be taken by
 * the cosigned head and the entry's own.
 */
const maxHeads = 14;
/** After this many damaged anchors in a row, the search for a valid one on that ledger stops. */
const maxDamagedAnchors = 8;

export function createStoredAnchors({
  store,
  origin,
  listLedgerNames,
  mismatches,
  logger,
  checkProof = createProofCheck(),
}: StoredAnchorsOptions): StoredAnchors {
  async function findFirst(name: string, entryIndex: number, states: readonly AnchorState[]): Promise<AnchorRecord[]> {
    return store.list(name, origin, { covering: entryIndex, states, limit: 1, order: "ascending" });
  }

  /** Only a final anchor has a proof. It may have been damaged before the anchor was sealed. */
  async function isValid(record: AnchorRecord): Promise<boolean> {
    const { ledger, size, state } = record;
    const err = state === "final" ? await checkProof(record).catch((error: unknown) => error) : undefined;
    if (err === undefined) return true;
    logger.error({ err, ledger, size }, "a stored anchor is damaged; it is left out of proofs");
    mismatches?.report(toAnchorItem(record));
    return false;
  }

  /**
   * The ledger's first final anchor that covers the entry. A damaged one would make the proof invalid, so the next one
   * is used.
   */
  async function findFirstValid(name: string, index: number): Promise<AnchorRecord[]> {
    let minIndex = index;
    for (let skipped = 0; skipped < maxDamagedAnchors; skipped++) {
      const [record] = await findFirst(name, minIndex, ["final"]);
      if (record === undefined) break;
      if (await isValid(record)) return [record];
      minIndex = record.size;
    }
    return [];
  }

  const readFromEachLedger = async (read: (name: string) => Promise<AnchorRecord[]>): Promise<AnchorRecord[]> =>
    (await Promise.all(listLedgerNames().map(read))).flat();

  return {
    async findAnchoredHeads(index: number): Promise<AnchoredHead[]> {
      return groupByHead(await readFromEachLedger((name) => findFirstValid(name, index))).slice(0, maxHeads);
    },

    async findCoveringAnchors(index: number): Promise<CoveringAnchor[]> {
      const records = await readFromEachLedger((name) => findFirst(name, index, ["included", "final"]));
      return records.flatMap(({ ledger, kind, place }) =>
        place === undefined ? [] : [{ ledger, kind, time: place.time }],
      );
    },

    async list(limit: number): Promise<AnchorRecord[]> {
      const records = await readFromEachLedger((name) => store.list(name, origin, { limit, order: "descending" }));
      const newest = records.sort((a, b) => b.submittedAt - a.submittedAt || b.size - a.size).slice(0, limit);
      const valid: AnchorRecord[] = [];
      for (const record of newest) if (await isValid(record)) valid.push(record);
      return valid;
    },
  };
}

/**
 * Reads the anchors of the logs that this one has succeeded. Their seals are by earlier keys, or missing, so each must
 * hold by its proof alone, as in the audit.
 * @param options with a store that asks for no seals
 */
export function createInheritedAnchorReader(
  options: Pick<StoredAnchorsOptions, "store" | "mismatches" | "logger">,
): InheritedEvidenceOptions["readInheritedAnchors"] {
  const checkProof = createProofCheck();
  const namesByOrigin = new Map<string, readonly string[]>();
  return async (origin, index, skipped) => {
    const names = namesByOrigin.get(origin) ?? (await options.store.ledgers(origin));
    namesByOrigin.set(origin, names);
    const listLedgerNames = (): string[] => names.filter((name) => !skipped.has(name));
    return createStoredAnchors({ ...options, origin, listLedgerNames, checkProof }).findAnchoredHeads(index);
  };
}

export function toAnchorItem({ size, ledger }: AnchorRecord): StoredItem {
  return { part: "anchors", kind: "anchor", id: String(size), place: ledger };
}

function groupByHead(records: readonly AnchorRecord[]): AnchoredHead[] {
  const heads = Map.groupBy(records, ({ size, rootHash }) => `${size} ${encodeHex(rootHash)}`).values();
  const grouped = [...heads].flatMap((headRecords) => {
    const [first] = headRecords;
    const proofsOfKind = (proofKind: LedgerKind): Uint8Array[] =>
      headRecords.flatMap(({ kind, proof }) => (proof !== undefined && kind === proofKind ? [proof] : []));
    if (first === undefined) return [];
    return [
      {
        size: first.size,
        rootHash: first.rootHash,
        ledgers: headRecords.map(({ ledger }) => ledger),
        anchors: proofsOfKind("ledger"),
        timeStamps: proofsOfKind("authority"),
      },
    ];
  });
  return grouped.sort((a, b) => a.size - b.size);
}
