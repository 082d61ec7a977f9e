/** Registers as data: all records for another system, credentials for wallets, and erasure on a lawful order. */

import { AttestryError, decodeBase64Url, encodeBase64, parseCoseKey } from "@attestry/core";
import { secondsPerDay } from "@attestry/core/internal/units";
import { ownerKeyOf, principalOf } from "@attestry/notary/internal/access";
import { createSharedValues } from "@attestry/notary/internal/access-store";
import { requestOriginOf } from "@attestry/notary/internal/routes";
import type { FastifyInstance } from "fastify";
import type { Registers } from "../registers.ts";
import {
  credentialBody,
  credentialResponse,
  erasureBody,
  erasureResponse,
  exportPageSchema,
  exportQuery,
} from "./data-schemas.ts";
import type { RegisterRouteContext } from "./register-route-context.ts";
import { accountViewerOf, createActionLogger } from "./request-viewer.ts";
import { recordParams, registerParams } from "./value-schemas.ts";

/** An export that pauses for longer is recorded again. */
const maxPauseSeconds = secondsPerDay;

export function addDataRoutes(
  app: FastifyInstance,
  registers: Registers,
  { access, publicUrl }: RegisterRouteContext,
): void {
  /** Where each account's export of each register continues. A request for any other page begins a new export. */
  const nextPages = access && createSharedValues("export page", access);

  app.get("/v1/registers/:register/export", {
    config: { permission: "register:read", isLongWork: true },
    schema: {
      summary: "Export all records, page by page",
      description:
        "Includes names and values, in the import format. Each export is recorded as an administrative action, at whichever page it begins.",
      params: registerParams,
      querystring: exportQuery,
      response: { 200: exportPageSchema },
    },
    async handler(request) {
      const { register } = request.params;
      const { after } = request.query;
      const exporter = `${register} ${ownerKeyOf(principalOf(request))}`;
      if (after === undefined || after !== (await nextPages?.read(exporter)))
        await createActionLogger(access, request, "records-exported", { register })();
      const page = await registers.exportRecords(register, accountViewerOf(request), request.query);
      await nextPages?.replace(exporter, page.next, maxPauseSeconds);
      return page;
    },
  });

  app.post("/v1/registers/:register/records/:number/credentials", {
    config: { permission: "register:read" },
    schema: {
      summary: "Issue a credential for the holder's wallet",
      description: "The holder can disclose some claims and hide the others.",
      params: recordParams,
      body: credentialBody,
      response: { 200: credentialResponse },
    },
    async handler(request) {
      const { register, number } = request.params;
      const { before: cutoffDates = [], holderKey } = request.body;
      const { credential, proof } = await registers.issueCredential(
        register,
        number,
        {
          baseUrl: publicUrl ?? requestOriginOf(request),
          cutoffDates,
          holderKey: holderKey === undefined ? undefined : parseCoseKey(decodeBase64Url(holderKey)),
        },
        accountViewerOf(request),
      );
      return { credential, proof: encodeBase64(proof) };
    },
  });

  app.post("/v1/registers/:register/records/:number/erasures", {
    config: { permission: "object:erase" },
    schema: {
      summary: "Permanently erase names and values, or a paper, on a lawful order",
      description: "The salted hashes in the log stay, so the history can still be proven.",
      params: recordParams,
      body: erasureBody,
      response: { 200: erasureResponse },
    },
    async handler(request) {
      const { register, number } = request.params;
      const { order, reason, paper, fields, holders } = request.body;
      if (paper !== undefined) {
        if ((fields ?? holders) !== undefined)
          throw new AttestryError("MALFORMED_REQUEST", "Erase a document and values in separate requests.");
        if (registers.papers === undefined) throw new AttestryError("NOT_FOUND", "This notary stores no documents.");
        return registers.papers.erase({ register, number }, { paper, order, reason }, principalOf(request));
      }
      const facts = { register, record: number, order, reason };
      return registers.erase(register, number, {
        ...request.body,
        logAction: createActionLogger(access, request, "values-erased", facts),
      });
    },
  });
}
