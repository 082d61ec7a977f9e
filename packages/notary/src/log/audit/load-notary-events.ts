/**
 * The notary's own events for an audit, in a temporary map. The entries are not proved here: the log's own audit does
 * that. So one damaged entry hides no finding about the others.
 */

import { AttestryError, emptyRoot, handOverKind, leafHash, type PublicKey, parseStatement } from "@attestry/core";
import { fallbackIf, isRefusal } from "@attestry/core/internal/fallback";
import { createLock } from "@attestry/core/lock";
import { addEntries, createStateMap } from "@attestry/core/map";
import type { EventLog } from "../map/log-state.ts";
import { resetMapFile } from "../map/map-file.ts";
import { createMismatchTracker } from "../map/mismatches.ts";
import { createNotaryState, type NotaryState } from "../map/notary-state.ts";
import type { EntryRun } from "../map/read-proved.ts";
import type { LogStore } from "../store/log-store.ts";

const runLength = 2048;

/**
 * @param keys the notary's own public keys
 * @param contentTypes the content types of the events that the map must have
 */
export async function loadNotaryEvents(
  store: Pick<LogStore, "readHead" | "readEntries">,
  keys: readonly PublicKey[],
  contentTypes: readonly string[],
): Promise<NotaryState & Disposable> {
  const markers = [...contentTypes, handOverKind.contentType].map((kind) => Buffer.from(kind));
  const file = resetMapFile("", undefined);
  const map = createStateMap(file);
  const lock = createLock();
  let size = 0;

  /** An entry that cannot be read is empty. */
  async function read(from: number, to: number): Promise<Uint8Array[]> {
    const entries = await store.readEntries(from, to).catch(fallbackIf(isRefusal, undefined));
    if (entries?.length === to - from) return entries;
    if (to - from === 1) return [new Uint8Array()];
    const middle = Math.floor((from + to) / 2);
    return [...(await read(from, middle)), ...(await read(middle, to))];
  }

  async function* scan(start: number, end = size): AsyncGenerator<EntryRun> {
    for (let from = start; from < end; from += runLength) {
      const to = Math.min(end, from + runLength);
      yield { from, entries: await read(from, to), covered: { size: to, rootHash: emptyRoot } };
    }
  }

  /** An empty entry keeps its place, and adds nothing to the map. */
  function emptyUnlessMarked(entry: Uint8Array): Uint8Array {
    const bytes = Buffer.from(entry.buffer, entry.byteOffset, entry.length);
    return markers.some((marker) => bytes.includes(marker)) ? entry : new Uint8Array();
  }

  async function catchUp(): Promise<void> {
    for await (const { from, entries, covered } of scan(size, (await store.readHead())?.size ?? 0)) {
      addEntries(map, from, entries.map(emptyUnlessMarked));
      size = covered.size;
      if (file.isFull) await file.save(covered);
    }
  }

  const log: EventLog = {
    mismatches: createMismatchTracker(() => 0, { error: () => {} }), // the audit reports its own findings
    refresh: () => lock.run(catchUp),
    read: (use) => lock.run(async () => use(map)),
    scan,
    async readEntry(index) {
      if (!(index >= 0 && index < size)) throw new AttestryError("MALFORMED_REQUEST", `The log has no entry ${index}.`);
      const [entry] = (await read(index, index + 1)) as [Uint8Array];
      try {
        return { index, leafHash: leafHash(entry), statement: parseStatement(entry) };
      } catch (cause) {
        throw new AttestryError("FATAL_CORRUPT", `Entry ${index} is damaged.`, { cause });
      }
    },
  };
  await log.refresh().catch((error: unknown) => {
    file.close();
    throw error;
  });
  return { ...createNotaryState(log, keys, undefined), [Symbol.dispose]: () => file.close() };
}
