/**
 * Routes for registrars: importing records, refusing applications, dismissing objections. A required approver may also
 * refuse an application, by signing the refusal.
 */
import { AttestryError } from "@attestry/core";
import { withSquareMeters } from "@attestry/core/internal/area";
import { can, principalOf } from "@attestry/notary/internal/access";
import { optionalTokenSecurity } from "@attestry/platform/internal/http";
import type { FastifyInstance } from "fastify";
import type { Registers } from "../registers.ts";
import type { StoredApproval } from "../store/register-store.ts";
import {
  applicationParams,
  applicationSchema,
  objectionParams,
  reasonBody,
  refusalBody,
} from "./application-schemas.ts";
import { importBody, importResponse } from "./record-schemas.ts";
import { registerLimits } from "./register-limits.ts";
import type { RegisterRouteContext } from "./register-route-context.ts";
import { accountViewerOf, createActionLogger, viewerOf } from "./request-viewer.ts";
import { registerParams } from "./value-schemas.ts";

const maxImportBytes = 8 * 1024 * 1024;

export function addRegistrarRoutes(app: FastifyInstance, registers: Registers, { access }: RegisterRouteContext): void {
  app.post("/v1/registers/:register/import", {
    bodyLimit: maxImportBytes,
    config: { permission: "register:decide", isLongWork: true },
    schema: {
      summary: "Import records from an older register",
      description:
        "Identical existing records are skipped, so an import can be repeated safely. The portal and the commands split a large table into several requests.",
      params: registerParams,
      body: importBody,
      response: { 200: importResponse },
    },
    async handler(request) {
      const { register } = request.params;
      const { records, source, correct } = request.body;
      const options = {
        ...request.body,
        records: records.map((row) => (row.parcels ? { ...row, parcels: row.parcels.map(withSquareMeters) } : row)),
        onBeforeCommit: (count: number) =>
          createActionLogger(access, request, "records-imported", {
            register,
            records: count,
            ...(source && { source }),
          })(),
      };
      return correct === undefined
        ? registers.importRecords(register, options)
        : registers.correctImport(register, options, correct, accountViewerOf(request));
    },
  });

  app.post("/v1/registers/:register/applications/:application/refusal", {
    config: { limit: registerLimits.sign },
    schema: {
      summary: "Refuse an application",
      description: "Requires the registrar role, or the signature of a required approver.",
      security: optionalTokenSecurity,
      params: applicationParams,
      body: refusalBody,
      response: { 200: applicationSchema },
    },
    async handler(request) {
      const { register, application } = request.params;
      const { reason, ...approval } = request.body;
      if (isSigned(approval))
        return registers.refuseAsParty(
          register,
          application,
          { reason, signed: approval },
          await viewerOf(registers, request),
        );
      if (!can(principalOf(request), "register:decide")) throw new AttestryError("POLICY_FORBIDDEN");
      const announce = createActionLogger(access, request, "application-refused", { register, application });
      return registers.refuse(register, application, reason, announce, accountViewerOf(request));
    },
  });

  app.post("/v1/registers/:register/applications/:application/objections/:party/dismissal", {
    config: { permission: "register:decide" },
    schema: {
      summary: "Dismiss an objection",
      description: "For an objection that is unfounded or resolved. The application continues.",
      params: objectionParams,
      body: reasonBody,
      response: { 200: applicationSchema },
    },
    async handler(request) {
      const { register, application, party } = request.params;
      const { reason } = request.body;
      const logAction = createActionLogger(access, request, "objection-set-aside", { register, application, party });
      return registers.dismissObjection(register, application, { party, reason, logAction }, accountViewerOf(request));
    },
  });
}

function isSigned(approval: Partial<StoredApproval>): approval is StoredApproval {
  return approval.key !== undefined && approval.signature !== undefined;
}
