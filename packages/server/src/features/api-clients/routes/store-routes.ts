/** Storing a file without a signing key of one's own. */
import { AttestryError } from "@attestry/core";
import { principalOf } from "@attestry/notary/internal/access";
import {
  actorOf,
  hashSchema,
  objectSchema,
  readOwnUpload,
  strict,
  toStoredJson,
  uploadParams,
  type VaultRouteContext,
} from "@attestry/vault/internal/routes";
import type { FastifyInstance } from "fastify";
import { Type } from "typebox";
import { storeUpload } from "../store-upload.ts";
import type { ApiClientRouteContext } from "./api-client-route-context.ts";

export type StoreRouteContext = ApiClientRouteContext & VaultRouteContext;

export async function storeRoutes(
  app: FastifyInstance,
  { vault, access, apiClients }: StoreRouteContext,
): Promise<void> {
  if (vault === undefined || access === undefined || apiClients === undefined) return;
  app.post("/v1/uploads/:id/store", {
    config: { permission: "object:store", skipsRateLimit: true },
    schema: {
      operationId: "storeUpload",
      summary: "Turn a complete, labeled upload into an object, without a signing key",
      description:
        "For the roles creator and custodian. It certifies nothing. For a sidecar, `recording` is the SHA-256 of the recording that it came with. If the answer is lost, upload the file again: it is stored only once.",
      params: uploadParams,
      body: Type.Object({ sha256: hashSchema, recording: Type.Optional(hashSchema) }, strict),
      response: { 200: objectSchema },
    },
    async handler(request) {
      const { roles } = principalOf(request);
      if (!roles.has("creator") && !roles.has("custodian"))
        throw new AttestryError("POLICY_FORBIDDEN", "A device signs its files with its own key.");
      const deps = { vault, apiClients, notaryIssuer: access.notaryIssuer };
      const upload = await readOwnUpload(vault, request);
      return toStoredJson(request, await storeUpload(deps, upload, request.body, actorOf(request, "storing")));
    },
  });
}
