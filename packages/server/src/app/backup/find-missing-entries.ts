/**
 * Finds the entries that a restored copy lacks, by asking the sources that have seen the log: the backup, witnesses,
 * ledgers, and clients' proofs.
 */

import { existsSync, readFileSync } from "node:fs";
import { decodeHex, encodeUtf8, equalBytes, parseCheckpoint, parseNote } from "@attestry/core";
import type { LedgerConfig } from "@attestry/notary/internal/anchoring";
import { readHighWaterMark } from "@attestry/notary/internal/log";
import { fetchLatestCheckpoint } from "@attestry/notary/internal/witness";
import { dataFolder } from "@attestry/platform/internal/data-folder";
import { withTimeout } from "@attestry/platform/internal/system";
import { type ClientProofs, compareProofs, type LostProof } from "./compare-proofs.ts";
import type { Snapshot } from "./repository/snapshot.ts";
import type { ObservedHead, StoredLog } from "./stored-log.ts";

export interface HeadSources {
  /** The witnesses' addresses. Their keys are not needed, since their checkpoints carry the log's own signature. */
  readonly witnesses?: readonly string[] | undefined;
  /** Returns the ledgers to ask. It is called only after the data folder's files have been restored. */
  readonly ledgers?: (() => Promise<readonly LedgerConfig[]>) | undefined;
  readonly proofs?: ClientProofs | undefined;
}

/** The head that one source has seen, or why that is unknown. */
export type SourceResponse = { readonly who: string } & (
  | { readonly treeSize: number; readonly isHeld: boolean }
  | { readonly problem: string }
);

export interface MissingEntries {
  readonly sourceResponses: readonly SourceResponse[];
  /** Whether any source besides the backup itself was asked. */
  readonly hasExternalSources: boolean;
  /** The largest head that the copy lacks; undefined when nobody knows one. */
  readonly missingHead: ObservedHead | undefined;
  /** The clients' proofs whose entries the copy lacks. */
  readonly lostProofs: readonly LostProof[];
  /** Whether the log's keys are known to have changed after the snapshot. */
  readonly hasOldKeys: boolean;
}

type SourceQuery = readonly [source: string, fetchHead: () => Promise<ObservedHead | undefined>];

/** How long to wait for a source's answer, in milliseconds. */
const timeoutMs = 15_000;

/**
 * Does not throw, whatever a source answers.
 * @param newestSnapshot The backup's newest snapshot, even if an older one was restored.
 */
export async function findMissingEntries(
  log: StoredLog,
  data: string,
  newestSnapshot: Snapshot,
  sources: HeadSources,
): Promise<MissingEntries> {
  const { proofs, witnesses = [] } = sources;
  const { largestHead: provenHead, lostProofs, unconfirmedPaths } = await compareProofs(log, proofs ?? []);
  const ledgers = ((await sources.ledgers?.()) ?? []).filter(({ kind, isLocal }) => kind === "ledger" && !isLocal);
  const externalQueries: SourceQuery[] = [
    ...witnesses.map((url): SourceQuery => [`the witness at ${url}`, () => fetchWitnessHead(log, url)]),
    ...ledgers.map((config): SourceQuery => [`the ledger ${config.name}`, () => fetchLedgerHead(log, config)]),
    ...(proofs === undefined ? [] : [["the proofs", async () => provenHead] as const]),
  ];
  const missingHeads: ObservedHead[] = [];

  async function runQuery([source, fetchHead]: SourceQuery): Promise<SourceResponse> {
    try {
      const head = await fetchHead();
      if (head === undefined) return { who: source, problem: "No checkpoint of this log is there." };
      const isInCopy = await log.hasHead(head);
      if (!isInCopy) missingHeads.push(head);
      return { who: source, treeSize: head.size, isHeld: isInCopy };
    } catch (error) {
      return { who: source, problem: (error as Error).message };
    }
  }

  const sourceResponses = await Promise.all(
    [...listLocalQueries(log, data, newestSnapshot), ...externalQueries].map(runQuery),
  );
  const problem = "It reports entries that this copy lacks, and the log's signature on them cannot be confirmed.";
  for (const path of unconfirmedPaths) sourceResponses.push({ who: path, problem });
  const hasOldKeys = missingHeads.some(({ size, note }) => size > log.head.size && note && !isSignedBy(log, note));
  missingHeads.sort((a, b) => b.size - a.size || Number("note" in b) - Number("note" in a));
  return {
    sourceResponses,
    hasExternalSources: externalQueries.length > 0,
    missingHead: missingHeads[0],
    lostProofs,
    hasOldKeys,
  };
}

function listLocalQueries(log: StoredLog, data: string, newest: Snapshot): SourceQuery[] {
  const note = encodeUtf8(newest.lastCheckpoint);
  // The signature is not checked: the backup vouches for this head, and the log's keys may have changed since.
  const queries: SourceQuery[] = [["the backup", async () => ({ ...parseCheckpoint(parseNote(note).text), note })]];
  const { missingCheckpoint } = dataFolder(data);
  if (existsSync(missingCheckpoint))
    queries.push(["missing.checkpoint", () => readSignedHead(log, readFileSync(missingCheckpoint))]);
  const watermark = readHighWaterMark(data);
  if (watermark !== undefined && watermark.size > log.head.size)
    queries.push(["log.mark", async () => ({ size: watermark.size, rootHash: decodeHex(watermark.rootHash) })]);
  return queries;
}

async function readSignedHead({ verifier }: StoredLog, note: Uint8Array): Promise<ObservedHead> {
  return { ...(await verifier.readOwnCheckpoint(note)), note };
}

async function fetchWitnessHead(log: StoredLog, url: string): Promise<ObservedHead | undefined> {
  const note = await fetchLatestCheckpoint({ url }, log.store.origin, AbortSignal.timeout(timeoutMs));
  return note && readSignedHead(log, note);
}

function fetchLedgerHead(
  { verifier: { origin, receiptKey } }: StoredLog,
  config: LedgerConfig,
): Promise<ObservedHead | undefined> {
  const fetchHead = async (): Promise<ObservedHead | undefined> => {
    const connection = await config.open({ origin, receiptKey });
    try {
      return await connection.ledger.readNewest?.(origin);
    } finally {
      await connection.close?.();
    }
  };
  return withTimeout(timeoutMs, fetchHead(), () => Promise.reject(new Error("It does not answer.")));
}

function isSignedBy({ verifier }: StoredLog, note: Uint8Array): boolean {
  return parseNote(note).signatures.some(({ keyId }) => equalBytes(keyId, verifier.verifierKeys[0].keyId));
}
