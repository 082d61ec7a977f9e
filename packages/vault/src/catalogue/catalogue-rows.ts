/**
 * Converts rows of the catalogue's tables to values and back, strictly: a row that this program never writes is
 * FATAL_CORRUPT.
 */

import { Buffer } from "node:buffer";
import { AttestryError, decodeHex, encodeHex } from "@attestry/core";
import { tryParseJson, v } from "@attestry/core/internal/schema";
import type { CustodyRow, ObjectFacts, StoredObject, UploadContent, UploadRow, UploadTail } from "./catalogue.ts";
import type { CustodyTable, ObjectTable, UploadTable } from "./catalogue-schema.ts";

/** Parses an integer in any form that a driver returns. */
export function toInteger(value: unknown): number {
  const integer = typeof value === "string" && /^(0|-?[1-9]\d{0,15})$/.test(value) ? Number(value) : value;
  if (typeof integer === "number" && Number.isSafeInteger(integer)) return integer;
  throw new AttestryError("FATAL_CORRUPT", "The vault's catalogue has an invalid number.");
}

function toCount(value: unknown): number {
  const count = toInteger(value);
  if (count >= 0) return count;
  throw new AttestryError("FATAL_CORRUPT", "The vault's catalogue has an invalid number.");
}

export function toBytes(value: unknown): Uint8Array {
  if (value instanceof Uint8Array) return new Uint8Array(value.buffer, value.byteOffset, value.byteLength);
  throw new AttestryError("FATAL_CORRUPT", "The vault's catalogue has another value instead of bytes.");
}

/** The same bytes as a `Buffer`, without copying: not every database driver accepts a plain `Uint8Array`. */
export function toBuffer(bytes: Uint8Array): Uint8Array {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

function toHash(value: unknown): Uint8Array {
  if (typeof value === "string" && /^[0-9a-f]{64}$/.test(value)) return decodeHex(value);
  throw new AttestryError("FATAL_CORRUPT", "The vault's catalogue has an invalid hash.");
}

const holdsSchema = v.array(v.string());

function toHolds(value: unknown): string[] {
  const holds = tryParseJson(String(value), holdsSchema);
  if (holds !== undefined) return holds;
  throw new AttestryError("FATAL_CORRUPT", "The vault's catalogue has an invalid list of holds.");
}

export function parseObjectRow(row: ObjectTable): StoredObject {
  if (row.state !== "whole" && row.state !== "erased") {
    throw new AttestryError("FATAL_CORRUPT", "The vault's catalogue has an object with an unknown state.");
  }
  return {
    id: row.id,
    state: row.state,
    contentHash: toHash(row.content_hash),
    size: toCount(row.size),
    segments: toCount(row.segments),
    recordClass: row.record_class,
    contentType: row.content_type ?? undefined,
    subject: row.subject,
    entryIndex: toCount(row.entry_index),
    storedIndex: toCount(row.stored_index),
    storedAt: toCount(row.stored_at),
    retainUntil: toCount(row.retain_until),
    holds: toHolds(row.holds),
    erasedAt: row.erased_at === null ? undefined : toCount(row.erased_at),
    events: toCount(row.events),
    header: toBytes(row.header),
    wrappedKey: toBytes(row.wrapped_key),
    wrapperId: row.wrapper_id,
    storageId: row.place ?? row.id,
  };
}

/** The columns of a row that follow from the object's events. */
export function toFactColumns(
  facts: ObjectFacts,
): Omit<ObjectTable, "header" | "wrapped_key" | "wrapper_id" | "place"> {
  return {
    id: facts.id,
    state: facts.state,
    content_hash: encodeHex(facts.contentHash),
    size: facts.size,
    segments: facts.segments,
    record_class: facts.recordClass,
    content_type: facts.contentType ?? null,
    subject: facts.subject,
    entry_index: facts.entryIndex,
    stored_index: facts.storedIndex,
    stored_at: facts.storedAt,
    retain_until: facts.retainUntil,
    holds: JSON.stringify(facts.holds),
    erased_at: facts.erasedAt ?? null,
    events: facts.events,
  };
}

export function toObjectRow(object: StoredObject): ObjectTable {
  const { id, header, wrappedKey: wrapped_key, wrapperId: wrapper_id, storageId } = object;
  return { ...toFactColumns(object), header, wrapped_key, wrapper_id, place: storageId === id ? null : storageId };
}

export function parseUploadRow(row: UploadTable): UploadRow {
  return {
    id: row.id,
    header: toBytes(row.header),
    wrappedKey: toBytes(row.wrapped_key),
    wrapperId: row.wrapper_id,
    storageId: row.place ?? row.id,
    recordClass: row.record_class || undefined,
    contentType: row.content_type ?? undefined,
    declaredSize: row.declared_size === null ? undefined : toCount(row.declared_size),
    metadata: row.metadata,
    who: row.who,
    createdAt: toCount(row.created_at),
    touchedAt: toCount(row.touched_at),
    tail: parseTailColumns(row),
    content: parseContentColumns(row),
    ...(row.seal ? { seal: row.seal } : {}),
  };
}

const inconsistentUploadError = (): AttestryError =>
  new AttestryError("FATAL_CORRUPT", "The vault's catalogue has an upload whose columns contradict each other.");

function parseTailColumns(row: UploadTable): UploadTail | undefined {
  const ciphertext = toBytes(row.tail);
  if (ciphertext.length === 0 && row.tail_index !== 0) throw inconsistentUploadError();
  return ciphertext.length === 0 ? undefined : { index: toCount(row.tail_index), ciphertext };
}

function parseContentColumns({ content_hash, size, segments }: UploadTable): UploadContent | undefined {
  if (content_hash === null && (size !== null || segments !== null)) throw inconsistentUploadError();
  if (content_hash === null) return undefined;
  return { hash: toHash(content_hash), size: toCount(size), segments: toCount(segments) };
}

export function toTailColumns(tail: UploadTail | undefined): Pick<UploadTable, "tail" | "tail_index"> {
  return { tail: toBuffer(tail?.ciphertext ?? new Uint8Array()), tail_index: tail?.index ?? 0 };
}

export function toContentColumns(
  content: UploadContent | undefined,
): Pick<UploadTable, "content_hash" | "size" | "segments"> {
  if (content === undefined) return { content_hash: null, size: null, segments: null };
  return { content_hash: encodeHex(content.hash), size: content.size, segments: content.segments };
}

export function toUploadRow(upload: UploadRow): UploadTable {
  return {
    id: upload.id,
    record_class: upload.recordClass ?? "",
    content_type: upload.contentType ?? null,
    declared_size: upload.declaredSize ?? null,
    metadata: upload.metadata,
    who: upload.who,
    created_at: upload.createdAt,
    touched_at: upload.touchedAt,
    lock_holder: "",
    lock_until: 0,
    ...toTailColumns(upload.tail),
    ...toContentColumns(upload.content),
    header: toBuffer(upload.header),
    wrapped_key: toBuffer(upload.wrappedKey),
    wrapper_id: upload.wrapperId,
    place: upload.storageId === upload.id ? null : upload.storageId,
    seal: upload.seal ?? null,
  };
}

export function parseCustodyRow(row: CustodyTable): CustodyRow {
  return {
    objectId: row.object_id,
    sequence: toInteger(row.sequence),
    event: toBytes(row.event),
    statement: toBytes(row.statement),
    entryIndex: row.entry_index === null ? undefined : toCount(row.entry_index),
  };
}
