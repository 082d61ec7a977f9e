/**
 * Reads content: the access is recorded before the first byte is returned, and only the requested segments are
 * decrypted.
 */

import { createHash } from "node:crypto";
import { AttestryError, isAttestryError } from "@attestry/core";
import { createDamagedFileError } from "@attestry/core/internal/damaged-file";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { LRUCache } from "lru-cache";
import { checkActor } from "./custody-event-logger.ts";
import { type SegmentSlice, segmentsOfRange } from "./format/segment-geometry.ts";
import { createSegmentStream } from "./format/segment-stream.ts";
import { checkNotErased, toVaultObject } from "./object-lookup.ts";
import type { ObjectReader, ProvedObject } from "./state/object-reader.ts";
import type { Actor, ContentStream, Vault } from "./vault.ts";
import type { VaultDeps } from "./vault-deps.ts";

/** Milliseconds in which repeated access to an object by the same user for the same purpose is not recorded again. */
const repeatReadWindowMs = 15 * 60_000;
const maxRecentReads = 10_000;
/** How many of an object's newest events are searched for an access that another notary has recorded. */
const maxSearchedEvents = 32;

export function createContentReader(
  deps: VaultDeps,
): Pick<Vault, "read" | "export" | "readWithoutLogging" | "isDamaged"> {
  const { eventLogger, lookup, clock } = deps;
  const recentReads = new LRUCache<string, { readonly readAt: number; readonly loggedEvent: Promise<unknown> }>({
    max: maxRecentReads,
  });

  /** When the same access was last recorded, in milliseconds of Unix time; undefined if that was not recently. */
  async function findRecentRead(object: ProvedObject, { who, purpose }: Actor): Promise<number | undefined> {
    // Damage to an earlier event has raised its alarm, and must not keep this access from being recorded.
    const records = await deps.reader
      .readEvents(object, object.events - maxSearchedEvents)
      .catch(fallbackIf(hasCode("UNAVAILABLE_MISMATCH"), []));
    const last = records.findLast(
      ({ event }) => event.action === "read" && event.who === who && event.purpose === purpose,
    );
    const readAt = last && last.event.time * 1000;
    return readAt !== undefined && clock() - readAt < repeatReadWindowMs ? readAt : undefined;
  }

  /** Waits until this access is recorded, by its own event or by a recent one. */
  async function logRead(id: string, actor: Actor): Promise<void> {
    const key = JSON.stringify([id, actor.who, actor.purpose]);
    const recentRead = recentReads.get(key);
    if (recentRead !== undefined && clock() - recentRead.readAt < repeatReadWindowMs)
      return void (await recentRead.loggedEvent);
    const loggedEvent: Promise<unknown> = eventLogger.logEvent(id, actor, async (object) => {
      checkNotErased(object);
      // A player's requests are spread over the notaries of a database, and none knows what the others remember.
      const readAt = deps.isShared === true ? await findRecentRead(object, actor) : undefined;
      if (readAt === undefined) return { action: "read" };
      recentReads.set(key, { readAt, loggedEvent });
      return undefined;
    });
    recentReads.set(key, { readAt: clock(), loggedEvent });
    try {
      await loggedEvent;
    } catch (error) {
      recentReads.delete(key);
      throw error;
    }
  }

  function toContentStream(object: ProvedObject, start: number, end: number): ContentStream {
    return { object: toVaultObject(object), start, end, content: readContent(deps, object, start, end) };
  }

  return {
    isDamaged: deps.reader.isDamaged,

    async *readWithoutLogging(id, start, end) {
      const object = await lookup.findLatest(id);
      checkNotErased(object);
      yield* readContent(deps, object, start, end);
    },

    async read(ref, actor, range = { start: 0 }): Promise<ContentStream> {
      checkActor(actor);
      const object = await lookup.findLatest(ref);
      checkNotErased(object);
      const { start, end = object.size } = range;
      const isRange = Number.isSafeInteger(start) && Number.isSafeInteger(end) && start >= 0 && start <= end;
      if (!isRange || end > object.size) {
        const data = { size: object.size };
        throw new AttestryError("MALFORMED_REQUEST", "The content does not have this range.", { data });
      }
      await logRead(object.id, actor);
      return toContentStream(object, start, end);
    },

    async export(ref: string, actor: Actor): Promise<ContentStream> {
      checkActor(actor);
      const object = await lookup.findLatest(ref);
      await eventLogger.logEvent(object.id, actor, (current) => {
        checkNotErased(current);
        return { action: "exported" };
      });
      const contentStream = toContentStream(object, 0, object.size);
      return { ...contentStream, content: withHashChecked(contentStream.content, object, deps.reader) };
    },
  };
}

/** Holds back the last part until the whole content is known to be the notarized one. */
async function* withHashChecked(
  content: AsyncIterable<Uint8Array>,
  { id, contentHash }: ProvedObject,
  reader: ObjectReader,
): AsyncGenerator<Uint8Array> {
  const hash = createHash("sha256");
  let previousChunk: Uint8Array | undefined;
  for await (const chunk of content) {
    if (previousChunk !== undefined) yield previousChunk;
    hash.update(chunk);
    previousChunk = chunk;
  }
  if (!hash.digest().equals(contentHash)) throw reader.reportMismatch(id, "content");
  if (previousChunk !== undefined) yield previousChunk;
}

/** What it takes to decrypt an object, or a complete upload. */
export type EncryptedContent = Pick<ProvedObject, "id" | "size" | "storageId" | "segments" | "header" | "wrappedKey">;

/** The next segment is fetched while the current one is decrypted. */
export async function* readContent(
  { reader, objects, keys }: VaultDeps,
  object: EncryptedContent,
  start: number,
  end: number,
): AsyncGenerator<Uint8Array> {
  if (start >= end) return;
  const { id, storageId, segments } = object;
  const dataKey = await keys.unwrap(object.wrappedKey, id);
  const stream = createSegmentStream(dataKey, id, object.header);
  dataKey.fill(0);
  const slices = segmentsOfRange(start, end);
  const fetchSegment = (slice: SegmentSlice | undefined) => {
    const segment = slice && objects.readSegment(storageId, slice.index);
    segment?.catch(() => {}); // harmless: awaited elsewhere; a caller that stops reading does not await this read
    return { slice, segment };
  };
  let next = fetchSegment(slices.next().value ?? undefined);
  while (next.slice !== undefined) {
    const { slice, segment } = next;
    const ciphertext = await segment;
    next = fetchSegment(slices.next().value ?? undefined);
    if (ciphertext === undefined) throw await missingSegmentError(reader, id, slice.index);
    let plaintext: Uint8Array;
    try {
      plaintext = stream.decryptSegment(slice.index, ciphertext, slice.index === segments - 1);
    } catch (error) {
      if (!isAttestryError(error)) throw error;
      throw reportDamage(reader, id, slice.index);
    }
    yield plaintext.subarray(slice.from, slice.to);
  }
}

/** Raises an alarm too: once an answer has begun, its reader learns the reason only by asking again. */
function reportDamage(reader: ObjectReader, id: string, segment: number): AttestryError {
  reader.reportMismatch(id, "content");
  return createDamagedFileError(id, { segment });
}

async function missingSegmentError(reader: ObjectReader, id: string, segment: number): Promise<AttestryError> {
  const object = await reader.readObject(id);
  if (object?.state === "erased") return new AttestryError("POLICY_ERASED");
  return reportDamage(reader, id, segment);
}
