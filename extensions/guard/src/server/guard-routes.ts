import { principalOf } from "@attestry/notary/internal/access";
import { defineResource } from "@attestry/platform/internal/http";
import type { FastifyInstance } from "fastify";
import { Type } from "typebox";
import { guardLimits } from "./guard-limits.ts";
import { guardProblems } from "./guard-problems.ts";
import { type Guards, maxListedAlarms } from "./guards.ts";

const strict = { additionalProperties: false } as const;
const countSchema = Type.Integer({ minimum: 0, maximum: Number.MAX_SAFE_INTEGER });
const timeSchema = Type.String({ description: "ISO 8601, by the notary's clock" });
const entryIndexSchema = { ...countSchema, description: "The index of the scan's statement in the log" };
const changeProperties = { added: countSchema, changed: countSchema, removed: countSchema };

const decisionSchema = Type.Object({ who: Type.String(), reason: Type.String(), time: timeSchema, entry: countSchema });

const reportSchema = defineResource(
  "GuardReport",
  "The documents of a registered scan, exactly as they were hashed. They have no key and no value of a row",
  { entry: entryIndexSchema, scan: Type.String(), report: Type.String() },
  strict,
);
const findingSchema = defineResource("GuardFinding", "Findings of one kind in one table", {
  reason: Type.String({ description: "A code of docs/format/guard.md, or the notary's own: silent, unreported" }),
  table: Type.Optional(Type.String({ description: "Absent if it concerns the whole guard" })),
  columns: Type.Array(Type.String()),
  rows: { ...countSchema, description: "How many changes of rows it concerns" },
  detail: Type.Optional(Type.String({ description: "Names and types from the catalogue, such as policy liens" })),
  kind: Type.Optional(Type.Enum(["added", "changed", "removed"], { description: "For a group of like changes" })),
  isOdd: Type.Optional(Type.Boolean({ description: "Whether it has few rows, beside many like changes in its table" })),
  more: Type.Optional({ ...countSchema, description: "If it sums up findings that a limit left out: how many" }),
});
const alarmSchema = defineResource(
  "GuardAlarm",
  "What a scan found, one group of it, or that a guard has stopped reporting",
  {
    id: { ...countSchema, description: "The index of the alarm's own entry in the log" },
    time: timeSchema,
    entry: entryIndexSchema,
    scan: Type.Optional({ ...countSchema, description: "The scan's number, if it was reported" }),
    findings: Type.Array(findingSchema),
    acknowledged: Type.Optional(decisionSchema),
  },
);
const scanSchema = defineResource("GuardScan", "A reported scan. A first scan counts no row as added", {
  number: countSchema,
  kind: Type.Enum(["scan", "stream"]),
  entry: entryIndexSchema,
  time: timeSchema,
  rows: countSchema,
  age: Type.Optional({
    ...countSchema,
    description: "Seconds by which the source was behind, as an export or a replica may be",
  }),
  ...changeProperties,
});
const daySchema = defineResource("GuardDay", "The changes that one day's scans found", {
  day: Type.String({ description: "In UTC, e.g. 2026-11-22" }),
  ...changeProperties,
});
const guardSchema = defineResource("GuardState", "A guard that has reported to this notary", {
  name: Type.String(),
  issuer: Type.String({ description: "Who signs its scans" }),
  every: Type.Optional({
    ...countSchema,
    description: "Seconds between its scans; without them no silence is noticed",
  }),
  isOverdue: Type.Boolean({ description: "Whether a scan should have come by now" }),
  problems: Type.Optional(
    Type.Array(Type.Enum(guardProblems), { description: "Why it is not watching; the checks warn of each" }),
  ),
  unreadableTables: Type.Optional({ ...countSchema, description: "How many tables its last scan could not read" }),
  retired: Type.Optional({ ...decisionSchema, description: "Present from its retirement until it scans again" }),
  unreported: { ...countSchema, description: "Its newest scans in the log whose reports the notary lacks" },
  tables: Type.Array(Type.Object({ name: Type.String(), rows: countSchema }), { description: "As of the last report" }),
  notices: Type.Array(findingSchema, { description: "What the last report notes, which is no alarm" }),
  scans: Type.Array(scanSchema, { description: "The last 100, oldest first" }),
  days: Type.Array(daySchema, { description: "The last 90 with a scan, oldest first" }),
  openAlarms: { ...countSchema, description: "How many alarms nobody has acknowledged" },
  alarms: Type.Array(alarmSchema, {
    description:
      "1,000 open ones, the unusual before batches and each oldest first; then the newest 50 acknowledged ones",
  }),
});

export async function guardRoutes(app: FastifyInstance, guards: Guards): Promise<void> {
  app.addHook("onSend", async (_request, reply) => void reply.header("cache-control", "no-store"));

  app.get("/v1/guards", {
    config: { permission: "guard:read" },
    schema: {
      summary: "List the guards, with their scans and alarms",
      response: { 200: Type.Object({ guards: Type.Array(guardSchema) }) },
    },
    handler: async () => ({ guards: await guards.list() }),
  });

  app.post("/v1/guards/reports", {
    config: { limit: guardLimits.report, whileClosed: "served-once-access-confirmed" },
    schema: {
      summary: "Report what a guard's registered scans found",
      description:
        "Oldest first. The answer names the newest scan whose report the notary has; send those after it again.",
      body: Type.Object({ reports: Type.Array(reportSchema, { minItems: 1, maxItems: 100 }) }, strict),
      response: { 200: Type.Object({ entry: Type.Optional(entryIndexSchema) }) },
    },
    handler: async ({ body }) => ({ entry: await guards.receive(body.reports) }),
  });

  app.post("/v1/guards/acknowledgements", {
    config: { permission: "guard:acknowledge" },
    schema: {
      summary: "Acknowledge alarms of one guard, with a reason that is logged",
      body: Type.Object(
        {
          alarms: Type.Array(countSchema, { minItems: 1, maxItems: maxListedAlarms }),
          reason: Type.String({ maxLength: 512 }),
        },
        strict,
      ),
      response: { 200: Type.Object({ alarms: Type.Array(alarmSchema) }) },
    },
    async handler(request) {
      const { alarms, reason } = request.body;
      return { alarms: await guards.acknowledge(principalOf(request), alarms, reason) };
    },
  });

  app.post("/v1/guards/retirements", {
    config: { permission: "guard:acknowledge" },
    schema: {
      summary: "Retire a guard, with a reason that is logged",
      description: "No further scan is expected. If one comes, the guard is watched again.",
      body: Type.Object(
        { name: Type.String(), issuer: Type.String(), reason: Type.String({ maxLength: 512 }) },
        strict,
      ),
      response: { 200: guardSchema },
    },
    handler: (request) => guards.retire(principalOf(request), request.body, request.body.reason),
  });
}
