/** Gathers the cosignatures, anchors and time stamps that an entry got in the logs that this one has succeeded. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import {
  AttestryError,
  encodeHex,
  encodeNote,
  encodeUtf8,
  equalBytes,
  type InheritedEvidence,
  type KeyChange,
  type NoteSignature,
  parseNote,
  type VerifierKey,
} from "@attestry/core";
import { ifValid } from "@attestry/core/internal/fallback";
import { createBoundedCache } from "@attestry/platform/internal/system";
import type { Logger } from "pino";
import type { AnchoredHead } from "./anchored-head.ts";
import { type ArchivedNote, findArchivedNote, listLastArchivedNotes } from "./archived-notes.ts";
import { findInvalidSignatures } from "./cosigned-notes.ts";
import { createFirstCosignedFinder, type FirstCosignedFinder } from "./first-cosigned.ts";
import type { Freshness } from "./freshness.ts";
import type { HeadSigner } from "./head-signer.ts";
import { readInheritedKeyChanges } from "./key-change-files.ts";
import { archivePathOf } from "./predecessor-archives.ts";
import type { Head } from "./store/log-store.ts";

export interface InheritedEvidenceOptions {
  readonly dataFolder: string;
  readonly freshness: Pick<Freshness, "readGaps">;
  readonly signer: Pick<HeadSigner, "withOrigin">;
  /** For each ledger and authority but the skipped ones: its first anchor in that log that covers the entry. */
  readonly readInheritedAnchors: (
    origin: string,
    index: number,
    skipped: ReadonlySet<string>,
  ) => Promise<readonly AnchoredHead[]>;
  readonly getWitnessKeys: () => readonly VerifierKey[];
  readonly logger: Pick<Logger, "error">;
}

/** By the size of the tree, the oldest log's first. */
export type InheritedBySize = Map<number, InheritedEvidence[]>;

interface Predecessor {
  readonly origin: string;
  /** How many entries its successor took over. */
  readonly size: number;
  readonly headsPath: string;
}

/** A witness with a pace cosigns few trees. Its last cosignature is looked for among this many. */
const lastNoteCount = 500;
/** The most anchors, and the most time stamps, that a verifier reads of one checkpoint. */
const maxTimeProofs = 16;

/**
 * Of each witness, ledger and authority only the first word is taken, so a proof does not grow with every restore. What
 * cannot be read is left out and logged, and the audit names it.
 * @param readHead gives the log's own head of a size, after checking it
 */
export function createInheritedEvidenceReader(
  { dataFolder, freshness, signer, readInheritedAnchors, getWitnessKeys, logger }: InheritedEvidenceOptions,
  readHead: (size: number) => Promise<Head>,
): (index: number) => Promise<InheritedBySize> {
  const findersByOrigin = new Map<string, CosignersFinder[]>();
  const checkpoints = createBoundedCache<Uint8Array>(512);
  let allKeyChanges: readonly KeyChange[] | undefined;
  let predecessors: readonly Predecessor[] | undefined;

  async function listPredecessors(): Promise<readonly Predecessor[]> {
    predecessors ??= (await freshness.readGaps()).flatMap(({ predecessor: origin, index: size }, position) =>
      origin === undefined
        ? []
        : { origin, size, headsPath: join(archivePathOf(dataFolder, position + 1), "heads.db") },
    );
    return predecessors;
  }

  /** The first checkpoint that covers the entry, and the first ones with further witnesses. The smallest comes first. */
  async function listNotes(predecessor: Predecessor, index: number): Promise<ArchivedNote[]> {
    const { origin, headsPath } = predecessor;
    const first = existsSync(headsPath) ? findArchivedNote(headsPath, index) : undefined;
    if (first === undefined) return [];
    const finders = findersByOrigin.get(origin) ?? createFinders(predecessor);
    findersByOrigin.set(origin, finders);
    const cosigners = listCosigners(first.note, origin);
    const further = await Promise.all(
      finders.map(({ ids, find }) => (ids.isSubsetOf(cosigners) ? undefined : find(index))),
    );
    return [first, ...further.filter((note) => note !== undefined)].sort((a, b) => a.size - b.size);
  }

  /** A damaged cosignature would make the proof invalid, so it is left out. @throws FATAL_CORRUPT, MALFORMED_NOTE */
  async function checkArchivedNote(origin: string, { size, note: bytes }: ArchivedNote): Promise<Uint8Array> {
    const note = parseNote(bytes);
    if (note.text !== signer.withOrigin(origin).checkpointTextOf(await readHead(size)))
      throw new AttestryError("FATAL_CORRUPT", `The archived checkpoint of size ${size} is not of this log's tree.`);
    const invalid = await findInvalidSignatures(note, getWitnessKeys());
    return encodeUtf8(encodeNote({ ...note, signatures: note.signatures.filter((line) => !invalid.includes(line)) }));
  }

  async function cached(key: string, create: () => Promise<Uint8Array>): Promise<Uint8Array> {
    const checkpoint = checkpoints.get(key) ?? (await create());
    checkpoints.set(key, checkpoint);
    return checkpoint;
  }

  async function addCosignatures({ predecessor, index, found, takenCosigners }: Search): Promise<void> {
    const { origin } = predecessor;
    for (const archived of await listNotes(predecessor, index)) {
      const { size } = archived;
      const cosigners = listCosigners(archived.note, origin);
      if (size > predecessor.size || takenCosigners.some((ids) => cosigners.isSubsetOf(ids))) continue;
      const key = `cosigned ${origin} ${size} ${getWitnessKeys().map(({ keyId }) => encodeHex(keyId))}`;
      const checkpoint = await cached(key, () => checkArchivedNote(origin, archived));
      takenCosigners.push(listCosigners(checkpoint, origin));
      found.set(size, { origin, checkpoint, anchors: [], timeStamps: [] });
    }
  }

  async function addAnchors({ predecessor, index, found, taken }: Search): Promise<void> {
    const { origin } = predecessor;
    for (const { size, rootHash, anchors, timeStamps, ledgers } of await readInheritedAnchors(origin, index, taken)) {
      const head = size <= predecessor.size ? await readHead(size) : undefined;
      if (head?.size !== size || !equalBytes(head.rootHash, rootHash)) continue; // that tree had entries that are lost
      const sign = async (): Promise<Uint8Array> => (await signer.withOrigin(origin).sign(head)).note;
      const checkpoint = found.get(size)?.checkpoint ?? (await cached(`signed ${origin} ${size}`, sign));
      for (const name of ledgers) taken.add(name);
      found.set(size, {
        origin,
        checkpoint,
        anchors: anchors.slice(0, maxTimeProofs),
        timeStamps: timeStamps.slice(0, maxTimeProofs),
      });
    }
  }

  function report(err: unknown): [] {
    logger.error({ err }, "a predecessor's evidence cannot be read; it is left out of proofs");
    return [];
  }

  return async (index) => {
    const inherited: InheritedBySize = new Map();
    const taken = new Set<string>();
    const takenCosigners = [new Set<string>()];
    for (const predecessor of await listPredecessors().catch(report)) {
      if (index >= predecessor.size) continue;
      const search: Search = { predecessor, index, taken, takenCosigners, found: new Map() };
      await addCosignatures(search).catch(report);
      await addAnchors(search).catch(report);
      allKeyChanges ??= await readInheritedKeyChanges(dataFolder).catch(report);
      let keyChanges = allKeyChanges.flatMap(({ origin, bytes }) => (origin === predecessor.origin ? [bytes] : []));
      for (const [size, evidence] of search.found) {
        inherited.set(size, [...(inherited.get(size) ?? []), { ...evidence, keyChanges }]);
        keyChanges = []; // a proof needs them once
      }
    }
    return inherited;
  };
}

/** The search for one entry's evidence in one predecessor. */
interface Search {
  readonly predecessor: Predecessor;
  readonly index: number;
  /** The ledgers and authorities whose word the proof has already. */
  readonly taken: Set<string>;
  /** The witnesses' keys on each checkpoint that the proof has already. A quorum must stand on one checkpoint. */
  readonly takenCosigners: Set<string>[];
  /** By the size of the tree. */
  readonly found: Map<number, InheritedEvidence>;
}

const cosignerIdOf = ({ name, keyId }: NoteSignature): string => `${name}+${encodeHex(keyId)}`;

/** @throws MALFORMED_NOTE */
function listCosigners(note: Uint8Array, origin: string): Set<string> {
  return new Set(parseNote(note).signatures.flatMap((line) => (line.name === origin ? [] : cosignerIdOf(line))));
}

interface CosignersFinder {
  readonly ids: ReadonlySet<string>;
  readonly find: FirstCosignedFinder;
}

/** For each cosigner of the predecessor's last checkpoints: alone, and with the others on its last one. */
function createFinders({ origin, headsPath }: Predecessor): CosignersFinder[] {
  const readCosigned = async (index: number): Promise<ArchivedNote | undefined> => findArchivedNote(headsPath, index);
  let seen = new Set<string>();
  return listLastArchivedNotes(headsPath, lastNoteCount).flatMap((last) => {
    const cosigners = ifValid(() => listCosigners(last.note, origin));
    if (cosigners === undefined || cosigners.isSubsetOf(seen)) return [];
    const singles = [...cosigners.difference(seen)].map((id) => new Set([id]));
    seen = seen.union(cosigners);
    const archive = { readCosigned, readLatestCosigned: async () => last };
    return [cosigners, ...singles].map((ids) => ({
      ids,
      find: createFirstCosignedFinder(archive, (lines) => ids.isSubsetOf(new Set(lines.map(cosignerIdOf)))),
    }));
  });
}
