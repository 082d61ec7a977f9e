/** The private labels of the vault's objects. */
import { AttestryError, checkCustodyText } from "@attestry/core";
import type { ObjectLabel } from "@attestry/core/client";
import type { FastifyInstance } from "fastify";
import { Type } from "typebox";
import { principalOf } from "../../access/hook.ts";
import { forbidCaching } from "../../http/no-store.ts";
import { resource } from "../../http/resource.ts";
import { failures } from "../../http/schemas.ts";
import type { VaultRouteContext } from "./context.ts";
import { type RefParams, refParams, type UploadParams, uploadParams } from "./schemas.ts";

const strict = { additionalProperties: false } as const;
const file = Type.Object(
  {
    name: Type.String({ minLength: 1, maxLength: 255 }),
    modifiedAt: Type.Optional(
      Type.String({ pattern: "^\\d{4}-\\d\\d-\\d\\dT[\\d:.]{8,18}Z$", description: "ISO 8601, in UTC" }),
    ),
  },
  strict,
);
const preview = Type.Object(
  {
    seconds: Type.Optional(Type.Number({ minimum: 0, maximum: 1e9 })),
    thumbnail: Type.Optional(
      Type.String({ maxLength: 32_768, pattern: "^/9j/[A-Za-z0-9+/]*={0,2}$", description: "A JPEG picture, base64" }),
    ),
  },
  strict,
);
const caseNumber = Type.String({ minLength: 1, maxLength: 512 });
const parts = { file: Type.Optional(file), preview: Type.Optional(preview) };
const label = resource(
  "ObjectLabel",
  "What tells objects apart in a list; it is private, and nothing of it is signed",
  { ...parts, cases: Type.Optional(Type.Array(caseNumber)) },
  strict,
);
const common = { tags: ["vault"], security: [{ administrator: [] }], response: { 200: label, ...failures } };

export async function labelRoutes(app: FastifyInstance, { vault }: VaultRouteContext): Promise<void> {
  if (vault === undefined) return;
  forbidCaching(app);

  app.post<{ Params: UploadParams; Body: ObjectLabel }>("/v1/uploads/:id/label", {
    config: { permission: "object:store", unlimited: true },
    schema: {
      ...common,
      operationId: "labelUpload",
      summary: "Set an upload's file name, time and preview",
      description: "The label is encrypted and never reaches the log. `file` and `preview` are each set once.",
      params: uploadParams,
      body: Type.Object(parts, strict),
    },
    async handler(request) {
      const { id } = request.params;
      if ((await vault.uploader(id)) !== principalOf(request).name)
        throw new AttestryError("NOT_FOUND", "There is no such upload.");
      await vault.addLabel(id, request.body);
      return vault.label(id);
    },
  });

  app.get<{ Params: RefParams }>("/v1/objects/:ref/label", {
    config: { permission: "object:read" },
    schema: { ...common, operationId: "getLabel", summary: "An object's private label", params: refParams },
    handler: async ({ params }) => vault.label((await vault.object(params.ref)).id),
  });

  app.post<{ Params: RefParams; Body: NonNullable<ObjectLabel["preview"]> }>("/v1/objects/:ref/preview", {
    config: { permission: "object:classify" },
    schema: {
      ...common,
      operationId: "addPreview",
      summary: "Add the length and thumbnail of a recording that has none",
      params: refParams,
      body: preview,
    },
    async handler({ params, body }) {
      const { id } = await vault.object(params.ref);
      await vault.addLabel(id, { preview: body });
      return vault.label(id);
    },
  });

  app.post<{ Params: RefParams; Body: { number: string; remove?: boolean } }>("/v1/objects/:ref/cases", {
    config: { permission: "object:classify" },
    schema: {
      ...common,
      operationId: "changeCases",
      summary: "File an object under a case, or remove it from one",
      description: "The case number becomes a part of the encrypted label, and never reaches the log.",
      params: refParams,
      body: Type.Object({ number: caseNumber, remove: Type.Optional(Type.Boolean()) }, strict),
    },
    async handler({ params, body: { number, remove } }) {
      checkCustodyText(number, "case number");
      const { id } = await vault.object(params.ref);
      await (remove ? vault.removeCase(id, number) : vault.addCase(id, number));
      return vault.label(id);
    },
  });
}
