/** Copies a log's new entries: their tiles, the index of files and signers, and the map of current state. */
import { concatBytes, decodeHex, encodeHex } from "../../bytes.ts";
import { encodeCbor } from "../../cose/cbor.ts";
import { addEntry, createMapWriter, parseIfStatement } from "../../map/derive-map.ts";
import { encodeEntryBundle, entriesPath, fullWidth, tilePath, tileWidth } from "../../merkle/tile.ts";
import type { Statement } from "../../statement/statement.ts";
import { encodeEvidence } from "../../statement/statement-evidence.ts";
import { checkIssuerSignature } from "../../verify/check-issuer.ts";
import { encodeNumbers, indexKeys } from "../mirror-layout.ts";
import type { ServedLog } from "../monitor/served-log.ts";
import type { MirrorWriter, TreeChanges } from "./mirror-writer.ts";

export interface CopyOptions {
  /** The most entries in one batch. It bounds the memory, and the work that is lost with a killed process. */
  readonly entriesPerSave: number;
  /** Called between requests. @throws to end the pass */
  reportProgress(done: number): void;
}

/** The data that is collected between two saves. */
interface CopyBatch {
  /** Each file's entry indexes, by hexadecimal key. */
  readonly indexesByFile: Map<string, number[]>;
  /** Each signer's key or certificates, by hexadecimal key. */
  readonly signerChanges: TreeChanges;
  readonly knownSigners: Set<string>;
  /** The entries that concern the map, and the keys that they read. */
  readonly mapEvents: [index: number, entry: Uint8Array][];
  readonly mapKeys: Set<string>;
  eventBytes: number;
}

const maxEventBytes = 16 * 2 ** 20;

/** @param coveredSize the number of entries that the map is to cover */
export async function copyEntries(
  log: ServedLog,
  coveredSize: number,
  writer: MirrorWriter,
  copyOptions: CopyOptions,
): Promise<void> {
  const { size } = log.head;
  while (writer.progress.copied < size || writer.progress.mapped < coveredSize) {
    const { copied: copiedCount, mapped: mappedCount } = writer.progress;
    const batch = createCopyBatch();
    const from = mappedCount < coveredSize ? Math.min(copiedCount, mappedCount) : copiedCount;
    let nextIndex = from;
    while (nextIndex < size && nextIndex - from < copyOptions.entriesPerSave && batch.eventBytes < maxEventBytes) {
      copyOptions.reportProgress(nextIndex);
      const bundleStart = nextIndex - (nextIndex % fullWidth);
      const entries = await log.tree.entriesFrom(bundleStart);
      for (const [offset, entry] of entries.entries()) {
        const index = bundleStart + offset;
        if (index >= mappedCount && index < coveredSize) collectMapEvent(batch, index, entry);
        if (index >= copiedCount) await collectStatement(batch, index, parseIfStatement(entry), log, writer);
      }
      nextIndex = bundleStart + entries.length;
      if (nextIndex > copiedCount) await copyTiles(log, bundleStart / fullWidth, entries, writer);
    }
    const changes = { index: buildIndexChanges(batch), map: await buildMapChanges(batch, writer) };
    await writer.commit(changes, {
      copied: Math.max(copiedCount, nextIndex),
      mapped: Math.max(mappedCount, Math.min(nextIndex, coveredSize)),
    });
  }
}

function createCopyBatch(): CopyBatch {
  return {
    indexesByFile: new Map(),
    signerChanges: new Map(),
    knownSigners: new Set(),
    mapEvents: [],
    mapKeys: new Set(),
    eventBytes: 0,
  };
}

/** Writes a bundle, the tiles that it completes, and after the last bundle the partial tiles of all levels. */
async function copyTiles(
  { tree }: ServedLog,
  bundle: number,
  entries: readonly Uint8Array[],
  writer: MirrorWriter,
): Promise<void> {
  const end = bundle * fullWidth + entries.length;
  async function write(path: string, bytes: Uint8Array, level: number, index: number): Promise<void> {
    await writer.put(`log/${path}`, bytes);
    const hadPartial = tileWidth(level, index, writer.progress.copied) > 0;
    if (hadPartial && !path.includes(".p/")) await writer.scheduleDeletion(`log/${path}.p`);
  }
  await write(entriesPath(bundle, entries.length), encodeEntryBundle(entries), 0, bundle);
  for (let level = 0; fullWidth ** level <= end; level++) {
    const index = Math.floor((Math.floor(end / fullWidth ** level) - 1) / fullWidth);
    const width = tileWidth(level, index, end);
    const isFinalWidth = width === fullWidth || end === tree.size;
    const isNew = width > tileWidth(level, index, width === fullWidth ? bundle * fullWidth : 0);
    if (isFinalWidth && isNew) await write(tilePath(level, index, width), await tree.tile(level, index), level, index);
  }
}

async function collectStatement(
  { indexesByFile, signerChanges, knownSigners }: CopyBatch,
  index: number,
  statement: Statement | undefined,
  log: ServedLog,
  writer: MirrorWriter,
): Promise<void> {
  if (statement === undefined) return;
  const file = encodeHex(indexKeys.file(statement.digest, statement.issuer));
  const fileIndexes = indexesByFile.get(file);
  if (fileIndexes === undefined) indexesByFile.set(file, [index]);
  else fileIndexes.push(index);
  const name = statement.key.kind + encodeHex(statement.key.thumbprint);
  if (knownSigners.has(name)) return;
  knownSigners.add(name);
  const key = indexKeys.signer(statement.key);
  if ((await writer.get("index", key)) !== undefined) return;
  // An entry has only the hash of its signer's key. The key is in the entry's proof.
  const proof = await log.fetchProof(index);
  if ((await checkIssuerSignature({ ...proof, statement })).key === undefined) return;
  const { coseKey, chain } = proof.evidence;
  const value = encodeCbor(encodeEvidence({ ...(coseKey && { coseKey }), ...(chain && { chain }) }));
  signerChanges.set(encodeHex(key), () => value);
}

function buildIndexChanges({ indexesByFile, signerChanges }: CopyBatch): TreeChanges {
  const changes = new Map(signerChanges);
  for (const [key, indexes] of indexesByFile)
    changes.set(key, (previous = new Uint8Array()) => concatBytes(previous, encodeNumbers(indexes)));
  return changes;
}

/**
 * Collects the map keys that an entry needs, so that they can be loaded first: `addEntry` is synchronous and cannot
 * read files. When it is added to an empty map, an entry asks for every key that it may need.
 */
function collectMapEvent(batch: CopyBatch, index: number, entry: Uint8Array): void {
  let isEvent = false;
  const get = (key: Uint8Array): undefined => {
    isEvent = true;
    batch.mapKeys.add(encodeHex(key));
  };
  addEntry({ get, set() {} }, index, entry);
  if (!isEvent) return;
  batch.mapEvents.push([index, entry.slice()]);
  batch.eventBytes += entry.length;
}

async function buildMapChanges({ mapEvents, mapKeys }: CopyBatch, writer: MirrorWriter): Promise<TreeChanges> {
  const values = new Map<string, Uint8Array | undefined>();
  // Sorted by key, so that each file is read only once.
  for (const key of [...mapKeys].sort()) values.set(key, (await writer.get("map", decodeHex(key)))?.slice());
  const changes: TreeChanges = new Map();
  const get = (key: Uint8Array): Uint8Array | undefined => values.get(encodeHex(key));
  const set = (key: Uint8Array, value: Uint8Array): void => {
    values.set(encodeHex(key), value);
    changes.set(encodeHex(key), () => value);
  };
  const mapWriter = createMapWriter({ get, set });
  for (const [index, entry] of mapEvents) mapWriter.add(index, [entry]);
  mapWriter.flush();
  return changes;
}
