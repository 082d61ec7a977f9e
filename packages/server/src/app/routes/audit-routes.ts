/** The audit of the notary's own data, for administrators and auditors: starts it, and reports the last result, also as a paper. */
import { AttestryError } from "@attestry/core";
import { type Principal, principalOf } from "@attestry/notary/internal/access";
import { defineResource, forbidCaching } from "@attestry/platform/internal/http";
import type { FastifyInstance } from "fastify";
import { Type } from "typebox";
import { auditParts, auditReportSchema } from "../audit/audit-report.ts";
import type { AuditState } from "../audit/auditing.ts";
import { issueReport } from "../audit/paper/issue-report.ts";
import { maxFindingsWithValues, showReport, showReportWithValues } from "../audit/show-report.ts";
import type { RouteContext } from "./route-context.ts";

const config = { permission: "audit:run" } as const;
const uint = Type.Integer({ minimum: 0 });

const auditStateSchema = defineResource("AuditState", "The running audit, the last one, and the next", {
  running: Type.Optional(
    Type.Object({
      startedAt: Type.String(),
      by: Type.String(),
      part: Type.Optional(Type.Enum(auditParts, { description: "What is being audited; these follow each other" })),
      entries: Type.Integer({ minimum: 0, description: "Entries of the log audited so far" }),
      total: uint,
      objects: Type.Integer({ minimum: 0, description: "Stored objects audited so far" }),
      records: Type.Optional(Type.Integer({ minimum: 0, description: "Records of registers replayed so far" })),
      findings: uint,
    }),
  ),
  last: Type.Optional(auditReportSchema),
  next: Type.Optional(Type.String({ description: "When the next scheduled audit starts; absent without a schedule" })),
});

export async function auditRoutes(app: FastifyInstance, context: RouteContext): Promise<void> {
  const { auditing, registers, notary, access } = context;
  if (auditing === undefined || access === undefined) return;
  forbidCaching(app);
  async function showState(state: AuditState, principal: Principal, withValues = false): Promise<AuditState> {
    if (state.last === undefined) return state;
    return { ...state, last: await (withValues ? showReportWithValues : showReport)(state.last, principal, registers) };
  }

  app.get("/v1/audit", {
    config,
    schema: {
      summary: "Audit status and the last audit's findings",
      querystring: Type.Object({
        values: Type.Optional(
          Type.Boolean({
            description: `Adds the values in which records differ, as far as the caller may see them, to the first ${maxFindingsWithValues} findings`,
          }),
        ),
      }),
      response: { 200: auditStateSchema },
    },
    handler: async (request) => showState(await auditing.fetchState(), principalOf(request), request.query.values),
  });

  app.post("/v1/audit", {
    config,
    schema: {
      summary: "Start an audit of everything that is stored",
      description: "The same as `attestry audit`, in the background while the notary serves. Only one runs at a time.",
      response: { 200: auditStateSchema },
    },
    handler: async (request) => showState(await auditing.start(principalOf(request)), principalOf(request)),
  });

  app.post("/v1/audit/report", {
    config,
    schema: {
      produces: ["application/pdf"],
      summary: "The last audit's report, as a sealed PDF",
      description:
        "The log gets the paper's hash. If the log takes no entry, the paper has only the notary's signature, and says so.",
      body: Type.Object({
        language: Type.Optional(
          Type.Enum(["en", "es"], { description: "With es, a translation follows the English pages" }),
        ),
      }),
    },
    async handler(request, reply) {
      const { last } = await auditing.fetchState();
      if (last === undefined) throw new AttestryError("NOT_FOUND", "No audit has finished yet. Run an audit first.");
      const deps = { notary, issuer: access.notaryIssuer, actions: access.actions, registers, logger: request.log };
      const pdf = await issueReport(deps, last, principalOf(request), request.body.language ?? "en");
      reply.type("application/pdf").header("content-disposition", 'attachment; filename="audit-report.pdf"');
      return pdf;
    },
  });
}
