/** The private labels of the vault's objects. */

import { checkCustodyText } from "@attestry/core";
import type { ObjectLabel } from "@attestry/core/client";
import { maxFilesBeside } from "@attestry/core/internal/sidecars";
import { defineResource, forbidCaching } from "@attestry/platform/internal/http";
import type { FastifyInstance, FastifyRequest } from "fastify";
import type { Static } from "typebox";
import { Type } from "typebox";
import { authorizeRefs, checkCasePermitted, filterVisibleCases, requesterOf } from "./case-scope.ts";
import { actorOf } from "./object-routes.ts";
import { checkUploader } from "./upload-routes.ts";
import type { VaultRouteContext } from "./vault-route-context.ts";
import { notesSchema, refParams, strict, textSchema, uploadParams } from "./vault-schemas.ts";

const name = Type.String({ minLength: 1, maxLength: 255 });
const modifiedAt = Type.Optional(
  Type.String({ pattern: "^\\d{4}-\\d\\d-\\d\\dT[\\d:.]{8,18}Z$", description: "ISO 8601, in UTC" }),
);
export const fileLabelSchema = Type.Object(
  {
    name,
    folder: Type.Optional(
      Type.String({ minLength: 1, maxLength: 4096, description: "Below the folder that a recorder watches" }),
    ),
    modifiedAt,
    beside: Type.Optional(
      Type.Array(Type.Object({ name, size: Type.Integer({ minimum: 0 }), modifiedAt }, strict), {
        maxItems: maxFilesBeside,
        description:
          "From a recorder: the sidecars that lay beside this recording, or the recordings beside this sidecar",
      }),
    ),
  },
  strict,
);
const previewSchema = Type.Object(
  {
    seconds: Type.Optional(Type.Number({ minimum: 0, maximum: 1e9 })),
    thumbnail: Type.Optional(
      Type.String({ maxLength: 32_768, pattern: "^/9j/[A-Za-z0-9+/]*={0,2}$", description: "A JPEG picture, base64" }),
    ),
  },
  strict,
);
const labelProperties = { file: Type.Optional(fileLabelSchema), preview: Type.Optional(previewSchema) };
const labelSchema = defineResource(
  "ObjectLabel",
  "What tells objects apart in a list; it is private, and nothing of it is signed",
  { ...labelProperties, notes: Type.Optional(notesSchema), cases: Type.Optional(Type.Array(textSchema)) },
  strict,
);
const labelResponse = { response: { 200: labelSchema } };

export async function labelRoutes(app: FastifyInstance, { vault }: VaultRouteContext): Promise<void> {
  if (vault === undefined) return;
  forbidCaching(app);
  authorizeRefs(app, vault);

  const readVisibleLabel = async (request: FastifyRequest, id: string): Promise<ObjectLabel> => {
    const mayRead = await vault.papers.allows(requesterOf(request), "object:read", await vault.readObject(id));
    const storedLabel = mayRead ? await vault.readLabel(id) : {};
    const cases = filterVisibleCases(request, (await vault.readExhibit(id)).cases).map(({ number }) => number);
    return { ...storedLabel, ...(cases.length > 0 && { cases }) };
  };

  app.post("/v1/uploads/:id/label", {
    config: { permission: "object:store", skipsRateLimit: true },
    schema: {
      ...labelResponse,
      operationId: "labelUpload",
      summary: "Set an upload's file name, time and preview",
      description: "The label is encrypted and never reaches the log. `file` and `preview` are each set once.",
      params: uploadParams,
      body: Type.Object(labelProperties, strict),
    },
    async handler(request) {
      const { id } = request.params;
      checkUploader(await vault.readUploader(id), request);
      await vault.addLabel(id, request.body);
      return vault.readLabel(id);
    },
  });

  app.get("/v1/objects/:ref/label", {
    config: { permission: "object:read", allowsCaseScope: true },
    schema: { ...labelResponse, operationId: "getLabel", summary: "An object's private label", params: refParams },
    handler: async (request) => readVisibleLabel(request, (await vault.readObject(request.params.ref)).id),
  });

  app.post("/v1/objects/:ref/preview", {
    config: { permission: "object:classify", allowsCaseScope: true },
    schema: {
      ...labelResponse,
      operationId: "addPreview",
      summary: "Add the length and thumbnail of a recording that has none",
      params: refParams,
      body: previewSchema,
    },
    async handler(request) {
      const { id } = await vault.readObject(request.params.ref);
      await vault.addLabel(id, { preview: request.body });
      return readVisibleLabel(request, id);
    },
  });

  app.post("/v1/objects/:ref/notes", {
    config: { permission: "object:classify", allowsCaseScope: true },
    schema: {
      ...labelResponse,
      operationId: "setNotes",
      summary: "Set an exhibit's title, officer or notes",
      description: "What is left out stays as it is. An empty text removes it.",
      params: refParams,
      body: notesSchema,
    },
    async handler(request) {
      const { id } = await vault.readObject(request.params.ref);
      await vault.setNotes(id, request.body);
      return readVisibleLabel(request, id);
    },
  });

  const caseChangeBody = Type.Object({ number: textSchema, remove: Type.Optional(Type.Boolean()) }, strict);
  app.post("/v1/objects/:ref/cases", {
    config: {
      permission: "object:classify",
      allowsCaseScope: true,
      isKeeping: (body) => (body as Static<typeof caseChangeBody>).remove === true,
    },
    schema: {
      ...labelResponse,
      operationId: "changeCases",
      summary: "File an object under a case, or remove it from one",
      description:
        "A new number makes a case. Filing is a custody event; the number is encrypted, and never reaches the log. An exhibit that leaves a held case keeps that hold.",
      params: refParams,
      body: caseChangeBody,
    },
    async handler(request) {
      const { number, remove } = request.body;
      checkCustodyText(number, "case number");
      checkCasePermitted(request, "object:classify", number);
      const { id } = await vault.readObject(request.params.ref);
      await vault[remove ? "removeCase" : "addCase"](id, number, actorOf(request, "casework"));
      return readVisibleLabel(request, id);
    },
  });
}
