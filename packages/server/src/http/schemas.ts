/** JSON schemas of our own API: they check requests, and are shown in the OpenAPI document. */
import { issuerId } from "@attestry/core/client";
import { type TSchema, Type } from "typebox";
import { resource } from "./resource.ts";

const uint = Type.Integer({ minimum: 0, maximum: Number.MAX_SAFE_INTEGER });
const hash = Type.String({ pattern: "^[0-9a-f]{64}$", description: "32 bytes, lower-case hexadecimal" });
const text = Type.String({ minLength: 1, maxLength: 512 });
const issuerName = Type.String({ minLength: 1, maxLength: 8192 });
const time = Type.String({ maxLength: 40, description: "ISO 8601, e.g. 2026-11-22T10:00:00Z" });
const strict = { additionalProperties: false } as const;

export const problemSchema: TSchema = Type.Object(
  {
    status: Type.Integer(),
    code: Type.String({ description: "Stable; the list is in docs/errors.md" }),
    title: Type.String(),
    detail: Type.String(),
    data: Type.Optional(
      Type.Object(
        {
          holds: Type.Optional(Type.Array(Type.String())),
          recordClass: Type.Optional(Type.String()),
          retainUntil: Type.Optional(time),
        },
        {
          description: "With POLICY_RETAINED: the legal holds on the record, or its class and the end of its retention",
        },
      ),
    ),
  },
  { description: "RFC 9457 problem document" },
);

/** The errors that every route of our own API may have. */
export const failures: { readonly "4xx": TSchema; readonly "5xx": TSchema } = {
  "4xx": problemSchema,
  "5xx": problemSchema,
};

export interface IndexParams {
  readonly index: number;
}
export const indexParams: TSchema = Type.Object({ index: uint }, strict);

export interface CertificateQuery {
  readonly lang?: "en" | "es";
}
export const certificateQuery: TSchema = Type.Object(
  { lang: Type.Optional(Type.Union([Type.Literal("en"), Type.Literal("es")], { default: "en" })) },
  strict,
);

export const historyQuery: TSchema = Type.Object(
  {
    span: Type.Optional(
      Type.Union([Type.Literal("hour"), Type.Literal("day"), Type.Literal("month")], { default: "hour" }),
    ),
  },
  strict,
);
const perStep = Type.Array(Type.Union([Type.Number(), Type.Null()]));
export const historySchema: TSchema = resource(
  "StatusHistory",
  "How the log did over time; a list has null for a step in which nothing happened",
  {
    span: Type.String({ enum: ["hour", "day", "month"] }),
    step: Type.Integer({ description: "Seconds" }),
    from: { ...time, description: "Start of the first step, ISO 8601; the last step is not over yet" },
    sizes: Type.Array(uint, { description: "Tree size at the start of each step, and now" }),
    latency: Type.Object(
      { count: Type.Array(uint), median: perStep, slow: perStep },
      { description: "How long registrations took, in milliseconds; nineteen of twenty were faster than `slow`" },
    ),
    anchors: Type.Array(
      Type.Object({ place: Type.String(), kind: Type.String({ enum: ["ledger", "authority"] }), delay: perStep }),
      {
        description: "Seconds from the registration of each step's last entry to the anchor that covers it",
      },
    ),
  },
);

export interface EntryQueryParams {
  readonly hash?: string;
  readonly issuer?: string;
  readonly subject?: string;
  readonly relatesTo?: string;
  readonly from?: string;
  readonly to?: string;
  readonly limit: number;
  readonly cursor?: string;
}
export const entryQuery: TSchema = Type.Object(
  {
    hash: Type.Optional(hash),
    issuer: Type.Optional(issuerName),
    subject: Type.Optional(text),
    relatesTo: Type.Optional(hash),
    from: Type.Optional(time),
    to: Type.Optional(time),
    limit: Type.Optional(Type.Integer({ minimum: 1, maximum: 500, default: 100 })),
    cursor: Type.Optional(
      Type.String({ pattern: "^(0|[1-9][0-9]{0,14})$", description: "`next` of the previous page" }),
    ),
  },
  strict,
);

export const entrySchema: TSchema = resource("EntrySummary", "An entry of the log", {
  index: uint,
  leafHash: hash,
  hash,
  issuer: Type.String(),
  subject: Type.String(),
  issuedAt: Type.Optional({ ...time, description: "ISO 8601, by the issuer's clock" }),
  registeredAt: { ...time, description: "ISO 8601, by the log's clock" },
  contentType: Type.Optional(Type.String()),
  relation: Type.Optional(
    Type.Object({
      kind: Type.Union([Type.Literal("supersedes"), Type.Literal("revokes")]),
      target: hash,
      reason: Type.String(),
    }),
  ),
  after: Type.Optional(
    Type.Object(
      { origin: Type.String(), size: uint, rootHash: hash },
      { description: "The checkpoint that the statement quotes: it was signed after that" },
    ),
  ),
});
export const entryPage: TSchema = resource("EntryPage", "A page of entries", {
  entries: Type.Array(entrySchema),
  next: Type.Optional(Type.String()),
});

export type IssuerBody =
  | { readonly issuer?: string; readonly key: string }
  | { readonly issuer?: string; readonly certificateRoot: string };
export const issuerBody: TSchema = Type.Union(
  [
    Type.Object(
      { issuer: Type.Optional(issuerName), key: Type.String({ maxLength: 2000, description: "COSE_Key, base64url" }) },
      strict,
    ),
    Type.Object(
      {
        issuer: Type.Optional(issuerName),
        certificateRoot: Type.String({ maxLength: 32_768, description: "X.509, PEM" }),
      },
      strict,
    ),
  ],
  { description: "Either `key` or `certificateRoot`; `issuer` if it has a name" },
);

export interface IssuerParams {
  readonly id: string;
}
export const issuerParams: TSchema = Type.Object({ id: Type.String({ ...issuerId }) }, strict);

export interface RevokeBody {
  readonly reason: string;
  readonly since?: string;
}
const since = Type.String({
  maxLength: 40,
  description: "ISO 8601: when the key may have been lost. Earlier registrations remain valid. Default: now",
});
export const revokeBody: TSchema = Type.Object({ reason: text, since: Type.Optional(since) }, strict);

export const issuerSchema: TSchema = resource("EnrolledIssuer", "A key or root that may sign statements", {
  id: Type.String(),
  issuer: Type.Optional(
    Type.String({ description: "Absent for a root whose certificates may use any of their names" }),
  ),
  kind: Type.Union([Type.Literal("key"), Type.Literal("root")]),
  thumbprint: Type.String(),
  enrolledAt: time,
  isNotary: Type.Optional(Type.Boolean({ description: "True for the notary's own key, which cannot be revoked" })),
  revokedAt: Type.Optional(time),
  reason: Type.Optional(Type.String()),
});
export const issuerList: TSchema = Type.Object({ issuers: Type.Array(issuerSchema) });

const anchorTargetSchema = resource(
  "AnchorTargetSummary",
  "A ledger or time stamp authority, with the number of anchors in each state",
  {
    name: Type.String(),
    kind: Type.Union([Type.Literal("ledger"), Type.Literal("authority")]),
    about: Type.Record(Type.String(), Type.Union([Type.String(), Type.Number()])),
    submitted: uint,
    included: uint,
    final: uint,
    lost: uint,
    finalSize: Type.Integer({ minimum: 0, description: "Entries that a final anchor covers" }),
    finalTime: Type.Optional(time),
    problem: Type.Optional(Type.String({ description: "What prevents new anchors" })),
  },
);

export const anchorList: TSchema = Type.Object({
  anchors: Type.Array(
    resource("AnchorSummary", "An anchor or time stamp of the log", {
      place: Type.String(),
      kind: Type.Union([Type.Literal("ledger"), Type.Literal("authority")]),
      about: Type.Record(Type.String(), Type.Union([Type.String(), Type.Number()])),
      size: uint,
      rootHash: hash,
      state: Type.Union([
        Type.Literal("submitted"),
        Type.Literal("included"),
        Type.Literal("final"),
        Type.Literal("lost"),
      ]),
      submittedAt: time,
      block: Type.Optional(uint),
      blockId: Type.Optional(Type.String()),
      time: Type.Optional(time),
      problem: Type.Optional(Type.String()),
    }),
  ),
});
export const anchorQuery: TSchema = Type.Object(
  { limit: Type.Optional(Type.Integer({ minimum: 1, maximum: 500, default: 100 })) },
  strict,
);
export const statusSchema: TSchema = resource("StatusAnswer", "The log's keys, size and health", {
  origin: Type.String(),
  version: Type.String(),
  verifierKeys: Type.Array(Type.String({ description: "C2SP verifier key" })),
  receiptKey: Type.String({ description: "RFC 9679 thumbprint URI" }),
  keyChanges: Type.Optional(
    Type.Array(Type.String(), { description: "The signed changes of the log's keys, oldest first, base64" }),
  ),
  treeSize: uint,
  rootHash: hash,
  checkpointTime: time,
  behind: Type.Optional(Type.String({ description: "Why this copy may lack entries of its log" })),
  witnesses: Type.Array(
    resource("WitnessSummary", "A witness that the notary asks to cosign", {
      name: Type.String(),
      url: Type.String(),
      verifierKeys: Type.Array(Type.String({ description: "C2SP verifier key" })),
      lastSize: { ...uint, description: "Size of the last tree that it cosigned; 0 for none" },
      lastTime: Type.Optional(time),
      healthy: Type.Boolean(),
      code: Type.Optional(
        Type.String({
          description: "Why it is not healthy; VERIFY_CONSISTENCY: it has seen a different history of this log",
        }),
      ),
    }),
  ),
  queue: Type.Object({ entries: uint, bytes: uint }, { description: "Statements that wait to be registered" }),
  anchoring: Type.Object({
    problem: Type.Optional(
      Type.String({ description: "Why no ledger or authority is listed although some are configured" }),
    ),
    places: Type.Array(anchorTargetSchema),
  }),
  notaries: Type.Optional(
    Type.Integer({ minimum: 1, description: "How many notaries are running on its database; absent without one" }),
  ),
  leader: Type.Optional(
    Type.Object(
      { name: Type.String(), isThisNotary: Type.Boolean() },
      {
        description: "The notary of the database that runs the audits and other periodic work; absent while none does",
      },
    ),
  ),
  guardAlarm: Type.Optional(
    Type.Boolean({ description: "Present while a guard has an alarm that nobody has acknowledged" }),
  ),
  repairNeeded: Type.Optional(
    Type.Boolean({ description: "Present while stored data differs from the log, or the last audit has failed" }),
  ),
  alarms: Type.Optional(
    Type.Array(
      resource("Alarm", "Something that is wrong with the notary's stored data", {
        kind: Type.Enum(["mismatch", "ledger", "audit-failed", "audit-stopped"]),
        part: Type.String({ description: "The feature that stores the item, or audit" }),
        what: Type.String({ description: "In English: the item, or a sentence about the audit" }),
        item: Type.Optional(
          Type.Object(
            {
              kind: Type.Enum([
                "record",
                "parcel",
                "application",
                "order",
                "rules",
                "object",
                "upload",
                "class",
                "issuer",
                "token",
                "session",
                "code",
                "subscription",
                "anchor",
                "entry",
                "index",
                "other",
              ]),
              id: Type.Optional(Type.String()),
              register: Type.Optional(Type.String()),
            },
            { description: "What differs, in codes; absent for an audit" },
          ),
        ),
        findings: Type.Optional(uint),
        time,
      }),
      { description: "What needs repair; only for administrators and auditors" },
    ),
  ),
});
