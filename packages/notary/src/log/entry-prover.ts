/** Builds an entry's proof: its receipt with the most useful checkpoint, and its proof file. */

import {
  AttestryError,
  type CborWriter,
  checkInclusion,
  type Evidence,
  encodeProofFile,
  encodeReceipt,
  equalBytes,
  type KeyChange,
  keyThumbprint,
  type PublicKey,
  type ReceiptEncoder,
  type ReceiptParts,
  receiptEncoder,
  type Statement,
  type TreeEvidence,
  thumbprintUri,
} from "@attestry/core";
import type { EntryState } from "@attestry/core/client";
import type { AnchoredHead } from "./anchored-head.ts";
import { createNoteSanitizer } from "./cosigned-notes.ts";
import { readEntryStates } from "./entry-states.ts";
import type { FoundEntry } from "./find-entries.ts";
import type { Freshness } from "./freshness.ts";
import { createHeadResigner } from "./head-resigner.ts";
import type { HeadSigner } from "./head-signer.ts";
import { createInheritedEvidenceReader, type InheritedEvidenceOptions } from "./inherited-evidence.ts";
import { createChainReader } from "./issuers/chains.ts";
import type { Issuers } from "./issuers/issuers.ts";
import type { LogReader } from "./log-reader.ts";
import type { DigestIndex } from "./map/digest-index.ts";
import type { MismatchTracker } from "./map/mismatches.ts";
import type { NotaryKeys } from "./notary-keys.ts";
import type { ProvedEntries } from "./proved-entries.ts";
import type { CurrentHead, LogStore } from "./store/log-store.ts";

/** Writes the receipt of one entry of a list, as a byte string. */
export type WriteReceipt = (writer: CborWriter, position: number) => void;

export interface EntryProver {
  /** Receipts of entries in the tree of that head, without the checkpoint, which is sent separately. */
  receipts(indexes: readonly number[], head: CurrentHead): Promise<WriteReceipt>;
  /**
   * An entry's receipt with the checkpoint that proves the earliest time, and the log's keys.
   * @throws NOT_FOUND, FATAL_CORRUPT
   */
  receipt(index: number): Promise<Uint8Array>;
  /** As `receipt`, for a given head that was just signed and need not be checked again. */
  receiptOf(index: number, head: CurrentHead): Promise<Uint8Array>;
  /** As `receiptOf`, for several entries. The receipts are views of one buffer. */
  wholeReceipts(indexes: readonly number[], head: CurrentHead): Promise<Uint8Array[]>;
  /**
   * An entry's proof file, with the later statements about it. If some may be missing, the file says why.
   * @throws NOT_FOUND, FATAL_CORRUPT instead of returning an invalid one
   */
  proofFile(index: number): Promise<Uint8Array>;
  /** For each entry, whether it may have been superseded or revoked. Indexes beyond the log's end are left out. */
  entryStates(indexes: readonly number[]): Promise<EntryState[]>;
}

/** Later heads with cosignatures that a checkpoint lacks. */
export interface FurtherCosignedHeads {
  /** The newest head with the quorum, if the checkpoint was cosigned before today's witnesses were added. */
  readonly quorumHead: CurrentHead | undefined;
  /**
   * The sizes of stored heads: in that same case the first one with the quorum, and the newest that each paced witness
   * (see `WitnessOption.intervalMs`) has cosigned.
   */
  readonly storedSizes: readonly number[];
}

export interface EntryProverOptions extends InheritedEvidenceOptions {
  readonly store: LogStore;
  readonly reader: LogReader;
  readonly entries: ProvedEntries;
  readonly digestIndex: DigestIndex;
  readonly freshness: Freshness;
  readonly signer: HeadSigner;
  readonly issuers: Issuers;
  readonly mismatches: MismatchTracker;
  /** Key changes of the log's predecessors. */
  readonly readInheritedKeyChanges?: () => Promise<readonly KeyChange[]>;
  readonly notaryKeys: () => NotaryKeys;
  /** The current tree size. */
  readonly currentSize: () => number;
  /** The newest head that witnesses cosigned, which may not be stored yet. */
  readonly newestCosignedHead: () => CurrentHead | undefined;
  readonly findFurtherCosigned: (index: number, note: Uint8Array) => Promise<FurtherCosignedHeads>;
  /** Returns the heads that cover the entry and are anchored or time-stamped. */
  readonly readAnchoredHeads: (index: number) => Promise<readonly AnchoredHead[]>;
}

/** The most later statements in a proof file. */
const maxLaterStatements = 16;
/** The most receipts that a verifier reads in a proof file. */
const maxReceipts = 16;

export function createEntryProver(options: EntryProverOptions): EntryProver {
  const {
    store,
    reader,
    entries,
    freshness,
    signer,
    issuers,
    notaryKeys,
    currentSize,
    newestCosignedHead,
    readAnchoredHeads,
    logger,
  } = options;
  const verifierKeys = signer.verifierKeys.map(({ text }) => text);
  const keyChanges = signer.keyChanges.map(({ bytes }) => bytes);
  const receiptKeys = [signer.receiptKey, ...signer.keyChanges.map(({ from }) => from.es256)];
  const headResigner = createHeadResigner(signer, reader);

  const inclusionPath = createPathBatcher(reader);
  const sanitizeNote = createNoteSanitizer(options);
  const readInherited = createInheritedEvidenceReader(options, (size) => headOf(size - 1));
  const readChain = createChainReader(issuers, options.mismatches);

  /** The parts that all receipts of a head share. */
  function sharedReceiptParts(head: CurrentHead): Omit<ReceiptParts, "index" | "path"> {
    return { protectedBytes: signer.receiptHeader(head), signature: head.receiptSignature, size: head.size };
  }

  /** As `sharedReceiptParts`, plus the checkpoint and the log's keys, which a complete receipt needs. */
  function fullReceiptParts(head: CurrentHead): Omit<ReceiptParts, "index" | "path"> {
    return { ...sharedReceiptParts(head), checkpoint: head.note, receiptKey: signer.receiptKey, verifierKeys };
  }

  async function receipts(indexes: readonly number[], head: CurrentHead): Promise<WriteReceipt> {
    const paths = await reader.inclusionPaths(indexes, head.size);
    const { write } = receiptEncoder(sharedReceiptParts(head));
    return (writer, position) => write(writer, indexes[position] as number, paths[position] as Uint8Array[]);
  }

  /** Cached, since the separate requests in one batch all need receipts for the same head. */
  const encoders = new WeakMap<CurrentHead, ReceiptEncoder>();

  async function fullReceipts(indexes: readonly number[], head: CurrentHead): Promise<Uint8Array[]> {
    const paths = await reader.inclusionPaths(indexes, head.size);
    const encoder = encoders.get(head) ?? receiptEncoder({ ...fullReceiptParts(head), keyChanges });
    encoders.set(head, encoder);
    return encoder.encodeAll(indexes, paths);
  }

  /**
   * As `receiptOf`, for stored data: if that is damaged, the error names the notary's storage, so that nobody suspects
   * the file being verified.
   * @param extraEvidence The data to attach. A proof file needs the key changes only in its first receipt.
   */
  async function checkedReceipt(
    entry: FoundEntry,
    head: CurrentHead,
    anchoredHead?: AnchoredHead,
    extraEvidence?: TreeEvidence,
  ): Promise<Uint8Array> {
    const { index } = entry;
    const path = await inclusionPath(index, head.size);
    try {
      checkInclusion({ index, size: head.size, leafHash: entry.leafHash, path, root: head.rootHash });
    } catch (cause) {
      reader.clearCache();
      const message = `The stored data of entry ${index} and of the head of size ${head.size} is damaged. Run attestry audit.`;
      throw new AttestryError("FATAL_CORRUPT", message, { cause });
    }
    const { anchors, timeStamps } = anchoredHead ?? {};
    return encodeReceipt({
      ...fullReceiptParts(head),
      ...extraEvidence,
      index,
      path,
      ...(anchors && { anchors }),
      ...(timeStamps && { timeStamps }),
    });
  }

  /**
   * The earliest cosigned head that covers the entry, otherwise the head that it was registered with: an earlier time
   * proves more.
   */
  async function chooseHead(index: number): Promise<CurrentHead> {
    const cosignedRow = await store.readCosigned(index);
    if (cosignedRow !== undefined && cosignedRow.size > index && cosignedRow.size <= currentSize())
      return headOf(cosignedRow.size - 1);
    const newestCosigned = newestCosignedHead();
    return newestCosigned !== undefined && newestCosigned.size > index ? newestCosigned : headOf(index);
  }

  /** The head of the entry's own batch, with its cosigned note if there is one. @throws NOT_FOUND */
  async function headOf(index: number): Promise<CurrentHead> {
    const [head, cosignedRow] = await Promise.all([entries.readBatchHead(index), store.readCosigned(index)]);
    if (headResigner.has(head)) {
      const resignedHead = await headResigner.resign(head);
      if (cosignedRow?.size !== head.size) return resignedHead;
      return {
        ...resignedHead,
        note: await sanitizeNote(resignedHead, headResigner.withCosignatures(resignedHead, cosignedRow.note)),
      };
    }
    const note =
      cosignedRow?.size === head.size ? await sanitizeNote(head, cosignedRow.note) : await signer.noteOf(head);
    return { ...head, note };
  }

  /**
   * The receipt that `receipt` returns, and one more for each further head that is anchored, proves an earlier time,
   * has cosignatures that the first lacks, or has evidence from a predecessor.
   */
  async function receiptsFor(entry: FoundEntry): Promise<Uint8Array[]> {
    const { index } = entry;
    const [primaryHead, batchHead, anchoredHeads, inherited] = await Promise.all([
      chooseHead(index),
      headOf(index),
      readHeadsWithAnchors(index),
      readInherited(index),
    ]);
    // If the entry's own head is earlier than the cosigned one, its receipt is added too. Verifiers who trust none of
    // the witnesses use the log's own time, and should get the earliest.
    const earlierHeads = batchHead.time < primaryHead.time ? [batchHead] : [];
    const inheritedHeads = await Promise.all([...inherited.keys()].map((size) => headOf(size - 1)));
    const candidates = [primaryHead, ...earlierHeads, ...inheritedHeads, ...anchoredHeads.map(({ head }) => head)];
    const heads = candidates.filter(({ size }, at) => candidates.findIndex((first) => first.size === size) === at);
    const furtherHeads = await readFurtherCosigned(index, primaryHead, anchoredHeads);
    const receipts = [
      ...heads.map((head) => {
        const { anchoredHead } = anchoredHeads.find((pair) => pair.head.size === head.size) ?? {};
        const evidence = { inherited: inherited.get(head.size), ...(head === primaryHead && { keyChanges }) };
        return checkedReceipt(entry, head, anchoredHead, evidence);
      }),
      ...furtherHeads.map((head) => checkedReceipt(entry, head)),
    ];
    return (await Promise.all(receipts)).slice(0, maxReceipts);
  }

  async function readFurtherCosigned(
    index: number,
    primaryHead: CurrentHead,
    anchoredHeads: readonly HeadWithAnchors[],
  ): Promise<CurrentHead[]> {
    const { quorumHead, storedSizes } = await options.findFurtherCosigned(index, primaryHead.note);
    const knownSizes = [primaryHead.size, ...anchoredHeads.map(({ head }) => head.size)];
    const sizes = [...new Set(storedSizes)].filter(
      (size) => size > index && size <= currentSize() && !knownSizes.includes(size),
    );
    const storedHeads = await Promise.all(sizes.map((size) => headOf(size - 1)));
    return quorumHead !== undefined && quorumHead.size > index ? [quorumHead, ...storedHeads] : storedHeads;
  }

  /** Anchors are optional: a proof is still valid without those that cannot be read. */
  async function readHeadsWithAnchors(index: number): Promise<HeadWithAnchors[]> {
    try {
      const coveringHeads = (await readAnchoredHeads(index)).filter(
        (anchoredHead) => anchoredHead.size <= currentSize(),
      );
      const pairs = await Promise.all(
        coveringHeads.map(async (anchoredHead) => ({ anchoredHead, head: await headOf(anchoredHead.size - 1) })),
      );
      for (const { anchoredHead } of pairs.filter((pair) => !isSameTree(pair)))
        logger.error({ size: anchoredHead.size }, "an anchored head is not in the log");
      return pairs.filter(isSameTree);
    } catch (err) {
      logger.error({ err }, "the anchors cannot be read");
      return [];
    }
  }

  async function evidenceOf({ statement }: FoundEntry): Promise<Evidence> {
    const [keyEvidence, checkpointAfter] = await Promise.all([
      keyEvidenceOf(statement),
      readQuotedCheckpoint(statement),
    ]);
    const operator = notaryKeys().has(statement.key) ? notaryKeys().operatorStatement : undefined;
    return { ...keyEvidence, ...(checkpointAfter && { checkpointAfter }), operator };
  }

  /**
   * Lists the later statements for an entry's proof file. The notary may have changed its key. So if the notary signed
   * the entry, the later statements by all its keys come first, and other issuers' statements cannot displace them.
   */
  async function listLaterIndexes({ statement, leafHash }: FoundEntry): Promise<number[]> {
    const laterIndexes = await entries.findLaterEntries(statement);
    if (laterIndexes.length <= maxLaterStatements || !notaryKeys().has(statement.key))
      return laterIndexes.slice(0, maxLaterStatements);
    const ownIndexes = await Promise.all(
      notaryKeys().thumbprints.map((key) => entries.findRelated(leafHash, thumbprintUri(key))),
    );
    return [...new Set([...ownIndexes.flat(), ...laterIndexes])].slice(0, maxLaterStatements);
  }

  /** The checkpoint that the statement quotes, when it is one of this log. */
  async function readQuotedCheckpoint({ after }: Statement): Promise<Uint8Array | undefined> {
    if (after === undefined || after.origin !== signer.origin || after.size < 1 || after.size > currentSize())
      return undefined;
    const head = await entries.readBatchHead(after.size - 1);
    if (head.size !== after.size || !equalBytes(head.rootHash, after.rootHash)) return undefined;
    return headResigner.has(head) ? (await headResigner.resign(head)).note : signer.noteOf(head);
  }

  async function keyEvidenceOf(statement: Statement): Promise<Evidence> {
    const { kind, thumbprint } = statement.key;
    if (kind === "kid") {
      const hasThumbprint = (key: PublicKey): boolean => equalBytes(keyThumbprint(key), thumbprint);
      const coseKey =
        issuers.findPublicKey(thumbprint) ??
        receiptKeys.find(hasThumbprint) ??
        (await options.readInheritedKeyChanges?.())?.map(({ from }) => from.es256).find(hasThumbprint);
      return coseKey === undefined ? {} : { coseKey };
    }
    const chain = await readChain(statement);
    return chain === undefined ? {} : { chain };
  }

  async function assembleProofFile(
    entry: FoundEntry,
    laterProofs: readonly Uint8Array[] = [],
    laterUnknown?: string,
  ): Promise<Uint8Array> {
    const [evidence, receipts] = await Promise.all([evidenceOf(entry), receiptsFor(entry)]);
    return encodeProofFile({
      statement: entry.statement,
      evidence: { ...evidence, laterUnknown },
      receipts,
      later: laterProofs,
    });
  }

  return {
    receipts,
    wholeReceipts: fullReceipts,
    receiptOf: async (index, head) => (await fullReceipts([index], head))[0] as Uint8Array,
    entryStates: (indexes) => readEntryStates(options, indexes),
    receipt: async (index) =>
      checkedReceipt(await entries.read(index), await chooseHead(index), undefined, { keyChanges }),

    async proofFile(index: number): Promise<Uint8Array> {
      const behindReason = await freshness.checkBehind();
      const entry = await entries.read(index);
      const indexes = await listLaterIndexes(entry);
      const laterProofs = await Promise.all(
        indexes.map(async (laterIndex) => assembleProofFile(await entries.read(laterIndex))),
      );
      return assembleProofFile(entry, laterProofs, behindReason ?? (await freshness.findUnknownReason(entry)));
    },
  };
}

interface HeadWithAnchors {
  readonly head: CurrentHead;
  readonly anchoredHead: AnchoredHead;
}

function isSameTree({ head, anchoredHead }: HeadWithAnchors): boolean {
  return head.size === anchoredHead.size && equalBytes(head.rootHash, anchoredHead.rootHash);
}

/**
 * Paths in one tree that are requested in the same turn of the event loop are computed together, since they share
 * nodes.
 */
function createPathBatcher(reader: LogReader): (index: number, size: number) => Promise<Uint8Array[]> {
  interface PathBatch {
    readonly indexes: number[];
    readonly paths: Promise<Uint8Array[][]>;
  }
  const batchesBySize = new Map<number, PathBatch>();

  function startBatch(size: number): PathBatch {
    const indexes: number[] = [];
    const paths = new Promise<void>((resolve) => setImmediate(resolve)).then(() => {
      batchesBySize.delete(size);
      return reader.inclusionPaths(indexes, size);
    });
    const batch = { indexes, paths };
    batchesBySize.set(size, batch);
    return batch;
  }

  return async (index, size) => {
    const { indexes, paths } = batchesBySize.get(size) ?? startBatch(size);
    const position = indexes.push(index) - 1;
    return (await paths)[position] ?? [];
  };
}
