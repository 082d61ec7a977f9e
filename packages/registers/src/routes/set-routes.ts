/** The routes by which one person reads and approves a set of applications, a page at a time. */

import { isAttestryError } from "@attestry/core";
import { createRateLimiter, defineResource, oneOf } from "@attestry/platform/internal/http";
import type { FastifyInstance } from "fastify";
import { Type } from "typebox";
import { isOfficial } from "../records/audience/viewer-grants.ts";
import type { Registers } from "../registers.ts";
import { applicationParams, applicationSchema, applicationsQuery, approvalBody } from "./application-schemas.ts";
import { recordSchema } from "./record-schemas.ts";
import { registerLimits } from "./register-limits.ts";
import { findKnownSender, viewerOf } from "./request-viewer.ts";
import { behindSchema, positiveIntSchema, registerParams, strict } from "./value-schemas.ts";

/** The errors that concern only one application, and do not hold up the others. */
const unsignedCodes = ["POLICY_QUESTION", "CONFLICT_EXISTS", "VERIFY_SIGNATURE", "UNAVAILABLE_MISMATCH"] as const;

const { party, before } = applicationsQuery.properties;
const setPageSchema = defineResource("SetPage", "Applications with their records; the last page has no `next`", {
  applications: Type.Array(applicationSchema),
  records: Type.Array(recordSchema),
  next: Type.Optional(positiveIntSchema),
  behind: behindSchema,
});

const setApprovalSchema = Type.Object({ application: positiveIntSchema, ...approvalBody.properties }, strict);
const approvedSetSchema = defineResource("ApprovedSet", "The approved applications, and the errors of the others", {
  applications: Type.Array(applicationSchema),
  unsigned: Type.Array(
    Type.Object({
      application: positiveIntSchema,
      code: oneOf(unsignedCodes),
      message: Type.String(),
      data: Type.Record(Type.String(), Type.Unknown()),
    }),
  ),
});

export function addSetRoutes(app: FastifyInstance, registers: Registers): void {
  app.get("/v1/registers/:register/applications/:application/set", {
    config: { limit: registerLimits.apply },
    schema: {
      summary: "The pending applications in this one's set, newest first",
      params: applicationParams,
      querystring: Type.Object({ party, before }, strict),
      response: { 200: setPageSchema },
    },
    async handler(request) {
      const { register, application } = request.params;
      return registers.readSet(register, { ...request.query, with: application }, await viewerOf(registers, request));
    },
  });

  const approvalLimiter = createRateLimiter(registerLimits.sign.requestRate);
  app.post("/v1/registers/:register/approvals", {
    config: { limit: registerLimits.apply },
    schema: {
      summary: "Approve several applications",
      description:
        "After an error, some may be approved. Sending an approval again is safe. Each approval counts as a request for a single approval, except from staff and officials who sign in or show a pass.",
      params: registerParams,
      body: Type.Object({ approvals: Type.Array(setApprovalSchema, { maxItems: 50 }) }, strict),
      response: { 200: approvedSetSchema },
    },
    async handler(request) {
      const { approvals } = request.body;
      if (request.principal === undefined) {
        const sender = await findKnownSender(registers, request);
        const rules = registers.allRules().get(request.params.register);
        const isExempt = sender && rules && isOfficial(rules, { parties: [sender] });
        if (!isExempt) approvalLimiter.consume(sender ?? request.ip, approvals.length);
      }

      const results = await registers.approveAll(
        request.params.register,
        approvals,
        await viewerOf(registers, request),
      );

      const unsigned = results.flatMap((result, index) => {
        if (result.status === "fulfilled") return [];
        const error: unknown = result.reason;
        if (!isAttestryError(error)) throw error;
        const code = unsignedCodes.find((candidate) => candidate === error.code);
        if (code === undefined) throw error;
        const data = code === "POLICY_QUESTION" ? error.data : {};
        return { application: approvals[index]?.application ?? 0, code, message: error.message, data };
      });
      return { applications: results.flatMap((result) => ("value" in result ? [result.value] : [])), unsigned };
    },
  });
}
