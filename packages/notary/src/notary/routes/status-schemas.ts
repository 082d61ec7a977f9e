/** JSON schemas of the log's status, its history and its anchors. */

import {
  defineResource,
  hashSchema,
  noExtraProperties,
  oneOf,
  timeSchema,
  uintSchema,
  withDefault,
} from "@attestry/platform/internal/http";
import { Type } from "typebox";

export const historyQuerySchema = Type.Object(
  {
    span: withDefault(oneOf(["hour", "day", "month"]), "hour"),
  },
  noExtraProperties,
);
const valuesPerStepSchema = Type.Array(Type.Union([Type.Number(), Type.Null()]));
export const historySchema = defineResource(
  "StatusHistory",
  "How the log did over time; a list has null for a step in which nothing happened",
  {
    span: Type.Enum(["hour", "day", "month"], { type: "string" }),
    step: Type.Integer({ description: "Seconds" }),
    from: { ...timeSchema, description: "Start of the first step, ISO 8601; the last step is not over yet" },
    sizes: Type.Array(uintSchema, { description: "Tree size at the start of each step, and now" }),
    latency: Type.Object(
      { count: Type.Array(uintSchema), median: valuesPerStepSchema, slow: valuesPerStepSchema },
      { description: "How long registrations took, in milliseconds; nineteen of twenty were faster than `slow`" },
    ),
    anchors: Type.Array(
      Type.Object({
        place: Type.String(),
        kind: Type.Enum(["ledger", "authority"], { type: "string" }),
        delay: valuesPerStepSchema,
      }),
      {
        description: "Seconds from the registration of each step's last entry to the anchor that covers it",
      },
    ),
  },
);

const anchorTargetSchema = defineResource(
  "AnchorTargetSummary",
  "A ledger or time stamp authority, with the number of anchors in each state",
  {
    name: Type.String(),
    kind: Type.Union([Type.Literal("ledger"), Type.Literal("authority")]),
    about: Type.Record(Type.String(), Type.Union([Type.String(), Type.Number()])),
    submitted: uintSchema,
    included: uintSchema,
    final: uintSchema,
    lost: uintSchema,
    finalSize: Type.Integer({ minimum: 0, description: "Entries that a final anchor covers" }),
    finalTime: Type.Optional(timeSchema),
    problem: Type.Optional(Type.String({ description: "What prevents new anchors" })),
    problemReason: Type.Optional(
      Type.Enum(["fee-ceiling", "rate-limit"], { description: "The problem's cause, if it is one of these" }),
    ),
    monthlyCost: Type.Optional(
      Type.Number({
        description: "What an anchor at each interval costs in 30 days at today's price, in whole coins such as ETH",
      }),
    ),
    isOverdue: Type.Optional(Type.Boolean({ description: "Present while entries have waited too long for an anchor" })),
    fundedDays: Type.Optional(Type.Integer({ description: "How long the account can pay for anchors, up to 365" })),
  },
);

export const anchorListSchema = Type.Object({
  anchors: Type.Array(
    defineResource("AnchorSummary", "An anchor or time stamp of the log", {
      place: Type.String(),
      kind: Type.Union([Type.Literal("ledger"), Type.Literal("authority")]),
      about: Type.Record(Type.String(), Type.Union([Type.String(), Type.Number()])),
      size: uintSchema,
      rootHash: hashSchema,
      state: Type.Union([
        Type.Literal("submitted"),
        Type.Literal("included"),
        Type.Literal("final"),
        Type.Literal("lost"),
      ]),
      submittedAt: timeSchema,
      block: Type.Optional(uintSchema),
      blockId: Type.Optional(Type.String()),
      time: Type.Optional(timeSchema),
      problem: Type.Optional(Type.String()),
    }),
  ),
});
export const anchorQuerySchema = Type.Object(
  { limit: withDefault(Type.Integer({ minimum: 1, maximum: 500 }), 100) },
  noExtraProperties,
);
export const gapSchema = defineResource("LogGap", "Where this log took over from one that may have lost entries", {
  index: { ...uintSchema, description: "The entry that names the predecessor. Those before it were taken over." },
  time: timeSchema,
  predecessor: Type.Optional(Type.String({ description: "That log's origin" })),
  missingEntries: Type.Optional({ ...uintSchema, description: "At least this many were lost; absent if unknown" }),
  isRepeated: Type.Boolean({ description: "Whether the office has confirmed that it repeated the lost acts" }),
});

export const takeoverSchema = Type.Enum(["waiting", "unknown", "rehearsal", "replaced"], {
  description:
    "Why a restored copy uses no backup, partner, ledger or mail. waiting: the old notary has not been silent for long enough. unknown: its backup cannot be read. rehearsal: it has run since the restore. With replaced, another copy has taken over this notary's backup.",
});

export const statusSchema = defineResource("StatusAnswer", "The log's keys, size and health", {
  origin: Type.String(),
  version: Type.String(),
  verifierKeys: Type.Array(Type.String({ description: "C2SP verifier key" })),
  receiptKey: Type.String({ description: "RFC 9679 thumbprint URI" }),
  keyChanges: Type.Optional(
    Type.Array(Type.String(), { description: "The signed changes of the log's keys, oldest first, base64" }),
  ),
  operator: Type.Optional(
    Type.String({ description: "The log's signed statement of the agency's name and the notary's own keys, base64" }),
  ),
  timeZone: Type.Optional(Type.String({ description: "The agency's time zone, like America/Denver" })),
  treeSize: uintSchema,
  rootHash: hashSchema,
  checkpointTime: timeSchema,
  behind: Type.Optional(Type.String({ description: "Why this copy may lack entries of its log" })),
  closed: Type.Optional(
    Type.Enum(["behind", "restored", "acts-to-repeat"], {
      description:
        "Why the notary serves only proofs and verdicts. With acts-to-repeat only its registers are closed, and only to the public.",
    }),
  ),
  takeover: Type.Optional(takeoverSchema),
  backupTime: Type.Optional(Type.String({ description: "While a restore is unconfirmed: the time of its backup" })),
  lostEntries: Type.Optional(
    Type.Enum(["seen", "unrepeated"], {
      description:
        "Only while the office is open. seen: a proof has shown entries that its restore lost. unrepeated: it has begun a successor, and not confirmed that the lost acts were repeated.",
    }),
  ),
  gaps: Type.Optional(Type.Array(gapSchema, { description: "One for each log that this one has succeeded" })),
  witnesses: Type.Array(
    defineResource("WitnessSummary", "A witness that the notary asks to cosign", {
      name: Type.String(),
      organization: Type.Optional(Type.String({ description: "Who runs it, according to this office" })),
      url: Type.String(),
      verifierKeys: Type.Array(Type.String({ description: "C2SP verifier key" })),
      lastSize: { ...uintSchema, description: "Size of the last tree that it cosigned; 0 for none" },
      lastTime: Type.Optional(timeSchema),
      healthy: Type.Boolean(),
      isOptional: Type.Optional(Type.Boolean({ description: "It is asked at its own pace, and no quorum counts it" })),
      code: Type.Optional(
        Type.String({
          description: "Why it is not healthy; VERIFY_CONSISTENCY: it has seen a different history of this log",
        }),
      ),
    }),
  ),
  formerWitnessKeys: Type.Optional(
    Type.Array(Type.String(), { description: "C2SP verifier keys of former partners, whose cosignatures still count" }),
  ),
  queue: Type.Object(
    { entries: uintSchema, bytes: uintSchema },
    { description: "Statements that wait to be registered" },
  ),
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
    Type.Boolean({ description: "Present while a guard has an alarm that nobody has acknowledged, or may have one" }),
  ),
  backupAlarm: Type.Optional(Type.Boolean({ description: "Present while the notary's own backups fail" })),
  checkAlarm: Type.Optional(Type.Boolean({ description: "Present while one of the notary's checks fails" })),
  noticeAlarm: Type.Optional(
    Type.Boolean({ description: "Present while mail or notices cannot be sent; only for those who are signed in" }),
  ),
  repairNeeded: Type.Optional(
    Type.Boolean({ description: "Present while stored data differs from the log, or the last audit has failed" }),
  ),
  alarms: Type.Optional(
    Type.Array(
      defineResource("Alarm", "Something that is wrong with the notary's stored data", {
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
        findings: Type.Optional(uintSchema),
        time: timeSchema,
      }),
      { description: "What needs repair; only for administrators and auditors" },
    ),
  ),
});
