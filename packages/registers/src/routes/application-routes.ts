/** Applications to registers: everybody may apply, and sign with their own key. */

import { decodeBase64Url } from "@attestry/core";
import { commonLimits } from "@attestry/platform/internal/http";
import type { FastifyInstance } from "fastify";
import { maxOutlineDepth } from "../fields/place-fields.ts";
import type { Registers } from "../registers.ts";
import {
  applicationPageSchema,
  applicationParams,
  applicationSchema,
  applicationsQuery,
  lodgeBody,
  signedResponseBody,
  stepApprovalBody,
} from "./application-schemas.ts";
import { describeQuotas } from "./describe-quotas.ts";
import { registerLimits } from "./register-limits.ts";
import { viewerOf } from "./request-viewer.ts";
import { addSetRoutes } from "./set-routes.ts";
import { registerParams } from "./value-schemas.ts";

export function addApplicationRoutes(app: FastifyInstance, registers: Registers): void {
  const quotas = describeQuotas(registers.strangerLimits);
  app.post("/v1/registers/:register/applications", {
    config: { limit: registerLimits.apply },
    schema: {
      summary: "Apply for a step",
      description: "Returns the application's number and the bytes to sign. An unsigned application blocks nothing.",
      params: registerParams,
      body: lodgeBody,
      manual: { limits: [`A parcel's outline may be nested ${maxOutlineDepth} levels deep.`, ...quotas.apply] },
      response: { 200: applicationSchema },
    },
    async handler(request) {
      const { params, body } = request;
      return registers.lodge(
        params.register,
        decodeBase64Url(body.step),
        body.values ?? [],
        await viewerOf(registers, request),
        request.ip,
        body.assign,
      );
    },
  });

  app.get("/v1/registers/:register/applications", {
    config: { limit: registerLimits.lookUp },
    schema: {
      summary: "List applications, newest first",
      description: "At most 50, with what each is waiting for. Applications that no party has signed are omitted.",
      params: registerParams,
      querystring: applicationsQuery,
      response: { 200: applicationPageSchema },
    },
    handler: async (request) =>
      registers.listApplications(request.params.register, request.query, await viewerOf(registers, request)),
  });

  app.get("/v1/registers/:register/applications/:application", {
    config: { limit: commonLimits.general },
    schema: {
      summary: "An application and what it is waiting for",
      params: applicationParams,
      response: { 200: applicationSchema },
    },
    handler: async (request) =>
      registers.getApplication(request.params.register, request.params.application, await viewerOf(registers, request)),
  });

  app.post("/v1/registers/:register/applications/:application/approvals", {
    config: { limit: registerLimits.sign },
    schema: {
      summary: "Approve an application",
      description: "Takes a signature over the step. The last required approval registers the step.",
      params: applicationParams,
      body: stepApprovalBody,
      response: { 200: applicationSchema },
    },
    async handler(request) {
      const { register, application } = request.params;
      const { answer, ...approval } = request.body;
      return registers.approve(register, application, approval, await viewerOf(registers, request), answer);
    },
  });

  addSetRoutes(app, registers);

  for (const [path, summary, description, respond] of [
    ["objections", "Object to an application", "The application waits until it is resolved.", registers.fileObjection],
    ["withdrawal", "Withdraw an application or an objection", "Signed by its author.", registers.withdraw],
  ] as const) {
    app.post(`/v1/registers/:register/applications/:application/${path}`, {
      config: { limit: path === "objections" ? registerLimits.object : registerLimits.sign },
      schema: {
        summary,
        description: `${description} Takes a signature over the answer (docs/format/register.md).`,
        params: applicationParams,
        body: signedResponseBody,
        manual: { limits: path === "objections" ? quotas.object : quotas.withdraw },
        response: { 200: applicationSchema },
      },
      async handler(request) {
        const { params } = request;
        const { reason, ...signed } = request.body;
        const viewer = await viewerOf(registers, request);
        const sender = { clientIp: request.ip, isByRegistrar: viewer.roles.includes("officers") };
        return respond(params.register, params.application, { reason, signed, ...sender }, viewer);
      },
    });
  }
}
