/** JSON schemas of the vault: objects, custody, and requests. */

import { encodeBase64, encodeHex, sha256 } from "@attestry/core";
import { defineResource, type ReplyOf } from "@attestry/platform/internal/http";
import { columnWidths } from "@attestry/platform/internal/sql";
import { toIsoTime } from "@attestry/platform/internal/system";
import type { Static } from "typebox";
import { Type } from "typebox";
import type { CustodyRecord } from "../custody-record.ts";
import { defaultRecordClass, type RecordClasses } from "../retention.ts";
import type { Upload, VaultObject } from "../vault.ts";

const uintSchema = Type.Integer({ minimum: 0, maximum: Number.MAX_SAFE_INTEGER });
export const hashSchema = Type.String({
  pattern: "^[0-9a-f]{64}$",
  description: "SHA-256, lower-case hexadecimal",
});
export const textSchema = Type.String({ minLength: 1, maxLength: columnWidths.text });
const idSchema = Type.String({ pattern: "^[a-z2-7]{26}$", description: "An id of 26 letters and digits" });
const timeSchema = Type.String({ description: "ISO 8601" });
export const strict = { additionalProperties: false } as const;

export const refSchema = Type.Union([idSchema, hashSchema], {
  description: "An object's id, or the SHA-256 of its content",
});
export const refParams = Type.Object({ ref: refSchema }, strict);
export type RefParams = Static<typeof refParams>;

export const uploadParams = Type.Object({ id: idSchema }, strict);
export type UploadParams = Static<typeof uploadParams>;

/**
 * A read's purpose is in its URL, because a browser's media player cannot send it in a header. Pre-signed links would
 * let anybody who has one read the file, and downloading the whole file before playing it would prevent seeking.
 */
export const purposeQuery = Type.Object({ purpose: Type.Optional(textSchema) }, strict);

export const notesSchema = defineResource(
  "Notes",
  "What staff write about an exhibit or a case. It is encrypted, and never reaches the log",
  {
    title: Type.Optional(Type.String({ maxLength: 200 })),
    officer: Type.Optional(Type.String({ maxLength: 200 })),
    notes: Type.Optional(Type.String({ maxLength: 10_000 })),
    category: Type.Optional(Type.String({ maxLength: 200, description: "As the office's own system has it" })),
    recorded: Type.Optional(
      Type.String({
        pattern: "^(\\d{4}-(0[1-9]|1[0-2])-(0[1-9]|[12]\\d|3[01])T([01]\\d|2[0-3])(:[0-5]\\d){2}(\\.\\d{3})?Z)?$",
        description: "When it was recorded, according to the office's own system: ISO 8601, in UTC",
      }),
    ),
  },
  strict,
);

const privateNameSchema = Type.Optional(
  Type.String({ description: "For staff only: the subject with the file's own name, which the log does not have" }),
);

export const objectSchema = defineResource(
  "VaultObject",
  "An object in the vault; `holds` names the orders that hold it",
  {
    id: idSchema,
    state: Type.Enum(["whole", "erased"], {
      type: "string",
      description: "whole, or erased: content and key are deleted, the rest remains",
    }),
    hash: hashSchema,
    size: uintSchema,
    subject: textSchema,
    privateName: privateNameSchema,
    contentType: Type.Optional(textSchema),
    recordClass: textSchema,
    entryIndex: Type.Integer({ description: "The statement that it was stored with" }),
    storedAt: timeSchema,
    retainUntil: Type.Optional(timeSchema),
    holds: Type.Array(textSchema),
    caseHolds: Type.Optional(
      Type.Array(textSchema, {
        description: "Those of `holds` that are only on one of its cases, and are lifted there",
      }),
    ),
    erasedAt: Type.Optional(timeSchema),
    isDamaged: Type.Optional(
      Type.Boolean({ description: "A read has found the content damaged. It needs `attestry repair`." }),
    ),
    parts: Type.Optional(
      Type.Array(
        Type.Object({
          id: idSchema,
          subject: textSchema,
          privateName: privateNameSchema,
          role: Type.Enum(["proof", "sidecar"], { type: "string" }),
        }),
        {
          description: "The other objects of its exhibit. Holds, classes, cases and erasure cover them all",
        },
      ),
    ),
    paper: Type.Optional(
      Type.Object(
        {
          records: Type.Array(Type.Object({ register: Type.String(), number: Type.String() })),
          isWithheld: Type.Optional(
            Type.Boolean({ description: "You may see its state, but not its content or its records" }),
          ),
        },
        { description: "It belongs to a register, and is kept as long as its records. `recordClass` has no effect" },
      ),
    ),
    partOf: Type.Optional({ ...idSchema, description: "The recording whose proof or sidecar this is" }),
    cases: Type.Optional(Type.Array(Type.Object({ number: textSchema, isOpen: Type.Boolean() }))),
    source: Type.Optional({ ...idSchema, description: "The recording that this is a release of" }),
    releases: Type.Optional(Type.Array(idSchema, { description: "Its redacted copies, newest first" })),
    newerCopy: Type.Optional({ ...idSchema, description: "The newest redacted copy of `source`, if that is another" }),
    hasRedactedCopy: Type.Optional(
      Type.Boolean({
        description: "In the answer for one object: this content was redacted, here or in another object",
      }),
    ),
    remaining: Type.Optional(
      Type.Object(
        {
          copies: Type.Array(
            Type.Object({
              id: idSchema,
              subject: textSchema,
              privateName: privateNameSchema,
              relation: Type.Enum(["same", "redacted", "original"], { type: "string" }),
            }),
          ),
          isComplete: Type.Boolean({ description: "False if damaged data may hide further copies" }),
        },
        {
          description:
            "With an erasure, a disposal or `withCopies`: the stored files that its erasure leaves, as far as you may see them. They have the same content, or are redacted copies or originals",
        },
      ),
    ),
    disposalAt: Type.Optional({ ...timeSchema, description: "Its disposal is approved, and it will be erased then" }),
    keptByStorage: Type.Optional(
      Type.Boolean({
        enum: [true],
        description: "After an erasure: the storage keeps the ciphertext until its own policy ends",
      }),
    ),
  },
);

export const uploadSchema = Type.Object({
  id: idSchema,
  offset: uintSchema,
  size: Type.Optional(uintSchema),
  hash: Type.Optional(hashSchema),
  recordClass: textSchema,
});

export const custodyListSchema = defineResource("Custody", "An object's chain of custody, according to the notary", {
  issuer: Type.String({ description: "The key whose statements register custody events: the notary's own" }),
  earlier: Type.Optional(
    Type.Array(
      Type.Object({
        issuer: Type.String(),
        until: Type.Integer({ description: "Index of the log entry that replaced this key" }),
      }),
      { description: "The notary's earlier keys" },
    ),
  ),
  events: Type.Array(
    defineResource(
      "CustodyEntry",
      "What was done to an object, by whom, when and why; further members depend on the action",
      {
        action: Type.Enum(
          [
            "stored",
            "read",
            "exported",
            "held",
            "released",
            "reclassified",
            "erased",
            "disclosed",
            "delivered",
            "received",
            "closed",
          ],
          { type: "string" },
        ),
        objectId: idSchema,
        who: textSchema,
        purpose: textSchema,
        time: timeSchema,
        entryIndex: Type.Integer({ description: "The log's entry with the SHA-256 of `event`" }),
        inLog: Type.Boolean({ description: "False if the event was edited: the log has a different hash" }),
        event: Type.String({ description: "The event's bytes (docs/format/custody.md), base64" }),
        order: Type.Optional(Type.String()),
        recordClass: Type.Optional(Type.String()),
      },
      { additionalProperties: true },
    ),
  ),
  withheld: Type.Optional(
    Type.Array(
      defineResource("WithheldEvent", "A custody event that may be of another case, and is not in `events`", {
        objectId: idSchema,
        sequence: uintSchema,
        time: timeSchema,
        entryIndex: Type.Integer({ description: "The log's entry with `hash`" }),
        hash: hashSchema,
      }),
    ),
  ),
});

export const classListSchema = Type.Object({
  recordClasses: Type.Array(
    defineResource("RecordClass", "A class of records, with its least retention", {
      name: textSchema,
      retention: Type.Union([uintSchema, Type.Literal("forever")], { description: "Seconds" }),
    }),
  ),
});

/** The classes in the form of the schema `classListSchema`. */
export function toClassList(classes: RecordClasses): ReplyOf<typeof classListSchema> {
  return { recordClasses: [...classes].map(([name, retention]) => ({ name, retention })) };
}

export type ObjectJson = ReplyOf<typeof objectSchema>;
export type CustodyJson = ReplyOf<typeof custodyListSchema>;

export function toObjectJson(object: VaultObject): ObjectJson {
  const { id, state, contentHash, size, subject, contentType, recordClass, entryIndex } = object;
  const { storedAt, retainUntil, holds, erasedAt } = object;
  return {
    id,
    state,
    hash: encodeHex(contentHash),
    size,
    subject,
    ...(contentType === undefined ? {} : { contentType }),
    recordClass,
    entryIndex,
    storedAt: toIsoTime(storedAt),
    ...(retainUntil <= storedAt ? {} : { retainUntil: toIsoTime(retainUntil) }),
    holds,
    ...(erasedAt === undefined ? {} : { erasedAt: toIsoTime(erasedAt) }),
    ...(object.keptByStorage && { keptByStorage: true }),
  };
}

export function toUploadJson({
  id,
  offset,
  size,
  content,
  recordClass = defaultRecordClass,
}: Upload): ReplyOf<typeof uploadSchema> {
  return { id, offset, size, hash: content && encodeHex(content.hash), recordClass };
}

export function toWithheldJson({
  event: { objectId, sequence, time },
  bytes,
  entryIndex,
}: CustodyRecord): NonNullable<CustodyJson["withheld"]>[number] {
  return { objectId, sequence, time: toIsoTime(time), entryIndex, hash: encodeHex(sha256(bytes)) };
}

export function toCustodyJson({ event, bytes, entryIndex }: CustodyRecord): CustodyJson["events"][number] {
  const { contentHash, salt, time: seconds, ...facts } = event;
  const retentionFields = "retainUntil" in event ? { retainUntil: toIsoTime(event.retainUntil) } : {};
  const statementFields = event.action === "stored" ? { statementIndex: event.entryIndex } : {};
  return {
    ...facts,
    ...retentionFields,
    ...statementFields,
    time: toIsoTime(seconds),
    entryIndex,
    inLog: true, // an event that differs from the log is refused
    event: encodeBase64(bytes),
  };
}
