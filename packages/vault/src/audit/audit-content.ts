/** Audits content: every stored segment decrypts at its position, and together they have the hash in the log. */

import { createHash } from "node:crypto";
import { AttestryError, type Content, concatBytes, encodeHex, equalBytes } from "@attestry/core";
import type { AuditLimit } from "@attestry/core/client";
import { fallbackIf, hasCode, isRefusal } from "@attestry/core/internal/fallback";
import { type AuditFinding, reasonOf } from "@attestry/notary/internal/audit";
import type { NotaryState } from "@attestry/notary/internal/map";
import type { Catalogue, ObjectFacts, StoredObject } from "../catalogue/catalogue.ts";
import { segmentsOfRange } from "../format/segment-geometry.ts";
import { createSegmentStream, parseHeader, type SegmentStream } from "../format/segment-stream.ts";
import type { KeyWrapper } from "../keys/key-wrapper.ts";
import type { ObjectStore } from "../objects/object-store.ts";
import { describeMisreading } from "./misread-releases.ts";

export interface ContentSources {
  readonly catalogue: Catalogue;
  readonly objects: ObjectStore;
  /** Unwraps the data keys; without it no content is checked. */
  readonly keys?: Pick<KeyWrapper, "unwrap"> | undefined;
  /** The notary's own events, from a log that was already audited. */
  readonly notaryState: NotaryState;
}

export interface ContentAudit extends ContentSources {
  /** Bytes of content that were decrypted and hashed. */
  checkedBytes: number;
  /** The number of erased objects whose ciphertext is in a storage with a retention policy. */
  retainedCount: number;
  /** Each file that may have been misread, or given to the wrong owner. */
  readonly misreadings: AuditLimit[];
  /** The objects whose header was found edited, so that it is not named twice. */
  readonly editedHeaders: Set<string>;
  /** The segments that do not decrypt at their positions. `reportDamage` finds out where they came from. */
  readonly damagedSegments: { readonly object: StoredObject; readonly segment: number }[];
}

/** The most damaged segments that are remembered, to find out whether they were swapped. */
const maxDamagedSegments = 1000;

const codeByProblem = {
  older: "erased-data-stored",
  missing: "content-missing",
  unreadable: "content-unreadable",
  changed: "content-changed",
  extra: "content-changed",
  moved: "content-changed",
} as const;

/** A finding about an object, or about one of its segments. @param sentenceEnd what follows the object's name */
function createFinding(
  { id, subject }: ObjectFacts,
  problem: keyof typeof codeByProblem,
  sentenceEnd: string,
  segment?: number,
): AuditFinding {
  const location = { object: id, subject };
  const name = `${id} (${subject})`;
  const code = codeByProblem[problem];
  if (segment === undefined)
    return { code, record: "object", problem, at: location, message: `Object ${name} ${sentenceEnd}` };
  const message = `Segment ${segment} of object ${name} ${sentenceEnd}`;
  return { code, record: "segment", problem, at: { ...location, segment }, message };
}

/**
 * Decrypts and hashes an object's content. For an erased object, checks that no content is left.
 * @param facts the object according to its events
 * @param row undefined if it is missing or unreadable
 */
export async function* checkContent(
  audit: ContentAudit,
  facts: ObjectFacts,
  row: StoredObject | undefined,
): AsyncGenerator<AuditFinding> {
  const { objects, damagedSegments } = audit;
  const { segments } = facts;
  const storageId = row?.storageId ?? facts.id;
  const storedState = await objects.stat(storageId);
  if (facts.state === "erased") {
    if (storedState === undefined) return;
    if (await objects.hasRetention?.()) audit.retainedCount += 1;
    else yield createFinding(facts, "older", "was erased, but is stored again.");
    return;
  }
  if (storedState === undefined) {
    if (!(await wasErased(audit, facts.id))) yield createFinding(facts, "missing", "is missing from the store.");
    return;
  }
  yield* checkStatement(audit, facts);
  if (storedState.sealed === undefined) yield createFinding(facts, "changed", "is stored, but not complete.");
  else if (storedState.sealed > segments) {
    const extraFinding = createFinding(
      facts,
      "extra",
      `has ${storedState.sealed} stored segments instead of ${segments}.`,
    );
    yield { ...extraFinding, record: "segment", at: { ...extraFinding.at, segment: segments } };
  }
  const object = row && { ...row, ...facts };
  const stream = object && (yield* loadStream(audit, object));
  const hash = createHash("sha256");
  let isIntact = stream !== undefined;
  for (let segment = 0; segment < segments; segment++) {
    const ciphertext = await objects.readSegment(storageId, segment);
    const plaintext = ciphertext && stream && tryDecryptSegment(stream, segment, ciphertext, segments);
    isIntact &&= plaintext !== undefined;
    if (plaintext !== undefined) {
      hash.update(plaintext);
      audit.checkedBytes += plaintext.length;
    } else if (ciphertext === undefined) {
      if (!(await wasErased(audit, facts.id))) yield createFinding(facts, "missing", "is missing.", segment);
    } else if (object !== undefined && stream !== undefined) {
      if (damagedSegments.length < maxDamagedSegments) damagedSegments.push({ object, segment });
      else yield createFinding(facts, "changed", "was changed.", segment);
    }
  }
  const expected = encodeHex(facts.contentHash);
  const found = hash.digest("hex");
  if (isIntact && found !== expected)
    yield { ...createFinding(facts, "changed", "has other content than was notarized."), expected, found };
  else if (isIntact && object !== undefined && stream !== undefined)
    // Damage to the other objects that are read for this is a finding about those.
    await noteMisreading(audit, object, stream).catch(fallbackIf(hasCode("FATAL_CORRUPT"), undefined));
}

async function noteMisreading(audit: ContentAudit, object: StoredObject, stream: SegmentStream): Promise<void> {
  const { catalogue, notaryState } = audit;
  const { statement } =
    (await notaryState.log.readEntry(object.entryIndex).catch(fallbackIf(isRefusal, undefined))) ?? {};
  if (statement === undefined) return;
  async function openContent(other: StoredObject): Promise<Content | undefined> {
    if (other.state === "erased") return undefined;
    const otherStream = await openStream(audit, other);
    return otherStream && decryptedContentOf(audit, other, otherStream);
  }
  const content = decryptedContentOf(audit, object, stream);
  const limit = await describeMisreading({ catalogue, openContent }, { object, statement, content });
  if (limit !== undefined) audit.misreadings.push(limit);
}

/** Its `read` throws FATAL_CORRUPT for a segment that is missing or damaged. */
function decryptedContentOf({ objects }: ContentAudit, object: StoredObject, stream: SegmentStream): Content {
  let last: { readonly index: number; readonly plaintext: Uint8Array } | undefined;
  return {
    size: object.size,
    async read(start, end) {
      const parts: Uint8Array[] = [];
      for (const { index, from, to } of segmentsOfRange(start, end)) {
        if (last?.index !== index) {
          const ciphertext = await objects.readSegment(object.storageId, index);
          const plaintext = ciphertext && tryDecryptSegment(stream, index, ciphertext, object.segments);
          if (plaintext === undefined) throw new AttestryError("FATAL_CORRUPT");
          last = { index, plaintext };
        }
        parts.push(last.plaintext.subarray(from, to));
      }
      return concatBytes(...parts);
    },
  };
}

/** Undefined if the object's key or header cannot be used. That is a finding where the object itself is checked. */
async function openStream(
  { keys }: ContentAudit,
  { id, wrappedKey, header }: StoredObject,
): Promise<SegmentStream | undefined> {
  const dataKey = await keys?.unwrap(wrappedKey, id).catch(() => undefined); // harmless: optional
  const stream = dataKey && tryOrUndefined(() => createSegmentStream(dataKey, id, header));
  dataKey?.fill(0);
  return stream;
}

/** Checks that the content's statement is in the log, at the entry that the first event names. */
async function* checkStatement({ notaryState }: ContentAudit, facts: ObjectFacts): AsyncGenerator<AuditFinding> {
  const { id, subject, entryIndex: entry } = facts;
  const { statement } = (await notaryState.log.readEntry(entry).catch(fallbackIf(isRefusal, undefined))) ?? {};
  if (statement?.subject === subject && equalBytes(statement.digest, facts.contentHash)) return;
  const message = `Entry ${entry} of the log is not the statement about object ${id} (${subject}).`;
  yield {
    code: "content-unproved",
    params: { entry },
    record: "object",
    problem: "changed",
    at: { object: id, subject, entry },
    message,
  };
}

/** Whether the object was erased since the audit read its events. */
async function wasErased({ catalogue }: ContentAudit, id: string): Promise<boolean> {
  return (await catalogue.readObject(id).catch(() => undefined))?.state === "erased"; // harmless: reported
}

/** Undefined if the data key cannot be unwrapped, or the audit has no key-encryption keys. */
async function* loadStream(
  audit: ContentAudit,
  object: StoredObject,
): AsyncGenerator<AuditFinding, SegmentStream | undefined> {
  const { id, subject, header, segments } = object;
  let dataKey: Uint8Array | undefined;
  try {
    dataKey = await audit.keys?.unwrap(object.wrappedKey, id);
  } catch (error) {
    // A damaged key is a finding about the object's row.
    if (!hasCode("FATAL_CORRUPT")(error))
      yield createFinding(object, "unreadable", `cannot be decrypted: ${reasonOf(error)}`);
  }
  if (dataKey === undefined) return undefined;
  const key = dataKey;
  const firstSegment = await audit.objects.readSegment(object.storageId, 0);
  const headers = [header, firstSegment && tryOrUndefined(() => parseHeader(firstSegment))];
  const streams = headers.flatMap(
    (candidate) => (candidate && tryOrUndefined(() => createSegmentStream(key, id, candidate))) ?? [],
  );
  key.fill(0);
  const workingStream = firstSegment && streams.find((stream) => tryDecryptSegment(stream, 0, firstSegment, segments));
  // Where the log does not have the header's hash, only the content shows that it was edited.
  if (workingStream !== undefined && !equalBytes(workingStream.header, header) && !audit.editedHeaders.has(id)) {
    const expected = encodeHex(workingStream.header);
    const found = encodeHex(header);
    const message = `The stored record ${id} (${subject}) was edited: its header is not that of its content.`;
    yield {
      code: "item-changed",
      record: "row",
      problem: "changed",
      at: { object: id, subject, field: "header" },
      expected,
      found,
      message,
    };
  }
  return workingStream ?? streams[0];
}

function tryOrUndefined<T>(attempt: () => T): T | undefined {
  try {
    return attempt();
  } catch {
    return undefined; // harmless: probe
  }
}

function tryDecryptSegment(
  stream: SegmentStream,
  index: number,
  ciphertext: Uint8Array,
  segments: number,
): Uint8Array | undefined {
  return tryOrUndefined(() => stream.decryptSegment(index, ciphertext, index === segments - 1));
}

/** In the search for a damaged segment's origin: the most positions in the same object, and the most other objects. */
const maxTries = 256;
/** In that search: the most positions in each other object. */
const maxTriesElsewhere = 8;

/** Reports for each damaged segment whether it was moved within its object, moved from another object, or changed. */
export async function* reportDamage(audit: ContentAudit): AsyncGenerator<AuditFinding> {
  if (audit.damagedSegments.length === 0) return;
  const listedObjects = await audit.catalogue.listObjects(undefined, maxTries).catch(() => []); // harmless: optional
  const byId = new Map(
    [...audit.damagedSegments.map(({ object }) => object), ...listedObjects].map((object) => [object.id, object]),
  );
  const otherObjects = [...byId.values()].slice(0, maxTries).filter(({ wrappedKey }) => wrappedKey.length > 0);
  for (const { object, segment } of audit.damagedSegments) {
    const ciphertext = await audit.objects.readSegment(object.storageId, segment);
    const candidates = [object, ...otherObjects.filter(({ id }) => id !== object.id)];
    const [id, position] = (ciphertext && (await findOrigin(audit, ciphertext, segment, candidates))) ?? [];
    const movedFinding = createFinding(
      object,
      "moved",
      `was replaced: it is segment ${position} of object ${id}.`,
      segment,
    );
    yield id === undefined
      ? createFinding(object, "changed", "was changed.", segment)
      : { ...movedFinding, found: `${id} ${position}` };
  }
}

/** @param candidates the object in which the segment is stored, then others */
async function findOrigin(
  audit: ContentAudit,
  ciphertext: Uint8Array,
  segment: number,
  candidates: readonly StoredObject[],
): Promise<readonly [id: string, segment: number] | undefined> {
  for (const [index, object] of candidates.entries()) {
    const { id, segments } = object;
    const stream = await openStream(audit, object);
    const positions = nearestPositions(segment, segments, index === 0 ? maxTries : maxTriesElsewhere);
    const position =
      stream && positions.find((candidate) => tryDecryptSegment(stream, candidate, ciphertext, segments));
    if (position !== undefined) return [id, position];
  }
  return undefined;
}

/** Up to `tries` positions in an object of `count` segments, those nearest to `segment` first. */
function nearestPositions(segment: number, count: number, tries: number): number[] {
  const first = Math.max(0, Math.min(segment - Math.floor(tries / 2), count - tries));
  const candidates = Array.from({ length: Math.min(count, tries) }, (_, i) => first + i);
  return candidates.sort((a, b) => Math.abs(a - segment) - Math.abs(b - segment));
}
