/** Routes for casework: finding parties without a key, an application's documents, and requests for more documents. */

import { AttestryError } from "@attestry/core";
import { labelOf } from "@attestry/notary/internal/access";
import {
  commonLimits,
  defineResource,
  logSecurityEvent,
  oneOf,
  optionalTokenSecurity,
} from "@attestry/platform/internal/http";
import type { FastifyInstance, FastifyRequest } from "fastify";
import { Type } from "typebox";
import type { Casework, CaseworkRequest } from "../casework.ts";
import type { Registers } from "../registers.ts";
import { type ApplicationParams, applicationParams, applicationSchema } from "./application-schemas.ts";
import { describeQuotas } from "./describe-quotas.ts";
import { searchResponse } from "./history-schemas.ts";
import { registerLimits } from "./register-limits.ts";
import { accountViewerOf, viewerOf } from "./request-viewer.ts";
import {
  behindSchema,
  hashSchema,
  incompleteSchema,
  nameSchema,
  optionalFlag,
  optionalText,
  positiveIntSchema,
  recordParams,
  registerParams,
  strict,
  textSchema,
  timeSchema,
  uintSchema,
} from "./value-schemas.ts";

const unidentifiedSchema = defineResource("UnidentifiedParties", "Parties without a key who have a name", {
  parties: Type.Array(
    defineResource("NamedParty", "A party of one record who is known only by name", {
      record: Type.String(),
      party: hashSchema,
      name: Type.String(),
      sameName: Type.Boolean({ description: "The name has exactly the words that were asked for, in any order" }),
      holder: Type.Boolean({ description: "The party holds a share" }),
      entries: Type.Array(Type.String(), { description: "The kinds of the party's entries" }),
      place: Type.Optional(Type.String()),
      pending: Type.Optional({
        ...positiveIntSchema,
        description: "An application on the record that is decided first",
      }),
    }),
  ),
  more: optionalFlag("There are more. Ask again once these have applications"),
  incomplete: incompleteSchema,
  behind: behindSchema,
});

const documentListSchema = Type.Object({
  documents: Type.Array(
    defineResource("ApplicationDocument", "A document of an application, in the vault", {
      sha256: hashSchema,
      size: uintSchema,
      addedAt: timeSchema,
      signed: Type.Boolean({ description: "The step names it, so the approvals cover it" }),
      state: oneOf(["readable", "withheld", "erased"], { description: "withheld: the caller may not read it" }),
      name: Type.Optional(Type.String()),
      object: optionalText("The id of the vault's object"),
    }),
  ),
  behind: behindSchema,
});

/**
 * A file name. It may not contain control characters, or characters that reverse the text's direction and so could
 * disguise its extension.
 */
const fileNameSchema = Type.String({
  description: "A file's name: 1 to 255 characters, without control characters",
  maxLength: 255,
  pattern: "^[^\\u0000-\\u001f\\u202a-\\u202e\\u2066-\\u2069]+$",
});

const applicationPath = "/v1/registers/:register/applications/:application";

async function toCaseworkRequest(
  registers: Registers,
  request: FastifyRequest<{ Params: ApplicationParams }>,
): Promise<CaseworkRequest> {
  const { params, principal, ip } = request;
  const viewer = await viewerOf(registers, request);
  return {
    register: params.register,
    number: params.application,
    viewer,
    accountName: principal && labelOf(principal),
    clientIp: ip,
  };
}

export async function addCaseworkRoutes(app: FastifyInstance, registers: Registers, casework: Casework): Promise<void> {
  app.get("/v1/registers/:register/parties", {
    config: { permission: "register:read" },
    schema: {
      summary: "Find the titles and charges of somebody who has no key yet",
      description: "About 1,000 at most. Namesakes are listed too.",
      params: registerParams,
      querystring: Type.Object(
        {
          name: textSchema,
          key: Type.Optional(Type.Literal("lost", { description: "Finds the parties who have a key instead" })),
        },
        strict,
      ),
      response: { 200: unidentifiedSchema },
    },
    handler: (request) =>
      casework.findUnidentified(
        request.params.register,
        request.query.name,
        accountViewerOf(request),
        request.query.key === "lost",
      ),
  });

  app.get("/v1/registers/:register/records/:number/holders", {
    config: { limit: registerLimits.lookUp },
    schema: {
      summary: "Find which of a record's holders has a name",
      description:
        "For registrars, auditors, and officials who show a pass and act for people without a key. It takes at least two whole words of a name, and shows no name.",
      params: recordParams,
      querystring: Type.Object({ name: textSchema }, strict),
      response: { 200: Type.Object({ parties: Type.Array(hashSchema), behind: behindSchema }) },
    },
    async handler(request) {
      const { register, number } = request.params;
      const viewer = await viewerOf(registers, request);
      const parties = await casework.findHoldersByName(register, number, request.query.name, viewer);
      // Each answer confirms or denies a guess, so the office must be able to see who guesses.
      logSecurityEvent(request, { event: "name-tried", keys: viewer.parties, register, record: number });
      return { parties };
    },
  });

  app.get("/v1/registers/:register/declared", {
    config: { limit: registerLimits.lookUp },
    schema: {
      summary: "List the records that await the office, and for whose next step nobody has applied",
      description:
        "At most 100: those with an unanswered request, then those not yet in force. For registrars, auditors, and officials who show a pass; empty for everybody else.",
      params: registerParams,
      response: { 200: searchResponse },
    },
    handler: async (request) =>
      casework.listAwaitingRecords(request.params.register, await viewerOf(registers, request)),
  });

  app.get(`${applicationPath}/documents`, {
    config: { limit: commonLimits.general },
    schema: {
      summary: "An application's documents",
      description: "Empty for whoever is neither a party nor an officer.",
      params: applicationParams,
      response: { 200: documentListSchema },
    },
    handler: async (request) => ({
      documents: await casework.listDocuments(await toCaseworkRequest(registers, request)),
    }),
  });

  app.get(`${applicationPath}/documents/:sha256`, {
    config: { limit: registerLimits.attach },
    schema: {
      operationId: "readApplicationDocument",
      produces: ["application/octet-stream"],
      summary: "Read a document of an application",
      description:
        "For its sender, registrars, auditors, and officials who decide the step. It is added to the custody record.",
      security: optionalTokenSecurity,
      params: Type.Object({ register: nameSchema, application: positiveIntSchema, sha256: hashSchema }, strict),
    },
    async handler(request, reply) {
      const content = await casework.readDocument(await toCaseworkRequest(registers, request), request.params.sha256);
      // A stranger's file must never run as a page of the notary's own origin.
      reply
        .header("content-security-policy", "default-src 'none'; sandbox")
        .header("x-content-type-options", "nosniff");
      return reply.type("application/octet-stream").send(content);
    },
  });

  app.post(`${applicationPath}/requests`, {
    config: { limit: registerLimits.sign },
    schema: {
      summary: "Ask for more, without refusing",
      description:
        "For registrars, and for officials who decide the step and show a pass. The application keeps its place.",
      security: optionalTokenSecurity,
      params: applicationParams,
      body: Type.Object({ text: textSchema }, strict),
      response: { 200: applicationSchema },
    },
    handler: async (request) =>
      casework.requestDocuments(await toCaseworkRequest(registers, request), request.body.text),
  });

  await app.register(async (scope) => addUploadRoute(scope, registers, casework));
}

/** This route has its own Fastify scope, because its body is a file. */
function addUploadRoute(app: FastifyInstance, registers: Registers, casework: Casework): void {
  app.removeAllContentTypeParsers();
  app.addContentTypeParser("application/octet-stream", { parseAs: "buffer" }, (_, body, done) => done(null, body));
  app.post(`${applicationPath}/documents`, {
    config: { limit: registerLimits.attach },
    schema: {
      consumes: ["application/octet-stream"],
      summary: "Add a document to an application",
      description: "Body: the file. Whoever has one that the step names may add it; parties and registrars add others.",
      manual: { limits: describeQuotas(registers.strangerLimits).attach },
      security: optionalTokenSecurity,
      params: applicationParams,
      querystring: Type.Object({ name: Type.Optional(fileNameSchema) }, strict),
      response: { 200: documentListSchema },
    },
    async handler(request) {
      const { body, query } = request;
      if (!(body instanceof Uint8Array) || body.length === 0)
        throw new AttestryError("MALFORMED_REQUEST", "The document is empty.");
      return {
        documents: await casework.addDocument(
          await toCaseworkRequest(registers, request),
          body,
          query.name ?? "document",
        ),
      };
    },
  });
}
