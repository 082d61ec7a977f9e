/** Tells a client before an upload whether it has stored that content already, and whether the content was erased. */
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { deviceNameOfLabel, labelOf, principalOf } from "@attestry/notary/internal/access";
import { defineResource, type ReplyOf, uintSchema } from "@attestry/platform/internal/http";
import type { FastifyInstance } from "fastify";
import { Type } from "typebox";
import type { Vault } from "../vault.ts";
import { hashSchema, strict } from "./vault-schemas.ts";

export const earlierUploadsSchema = defineResource("EarlierUploads", "What became of earlier uploads of some content", {
  objects: Type.Array(Type.Object({ id: Type.String(), entryIndex: uintSchema, recordClass: Type.String() }), {
    description: "The objects that the caller has stored, and that are not erased",
  }),
  isErased: Type.Boolean({ description: "Whether the content was erased, and has not been stored again since" }),
});

export async function earlierUploadRoutes(app: FastifyInstance, { vault }: { readonly vault: Vault }): Promise<void> {
  app.post("/v1/uploads/earlier", {
    config: { permission: "object:store", skipsRateLimit: true },
    schema: {
      operationId: "findEarlierUploads",
      summary: "Whether content was stored or erased before",
      description: "The documents of registers are left out. A device learns only of its own uploads.",
      body: Type.Object({ sha256: hashSchema }, strict),
      response: { 200: earlierUploadsSchema },
    },
    handler: (request) => findEarlierUploads(vault, request.body.sha256, labelOf(principalOf(request))),
  });
}

/** @param caller as custody events name the caller */
export async function findEarlierUploads(
  vault: Vault,
  hash: string,
  caller: string,
): Promise<ReplyOf<typeof earlierUploadsSchema>> {
  const records = await vault.readCustodyEvents(hash).catch(fallbackIf(hasCode("NOT_FOUND"), []));
  const isDevice = deviceNameOfLabel(caller) !== undefined;

  const visibleIds = new Set<string>();
  const objects: { id: string; entryIndex: number; recordClass: string }[] = [];
  for (const { event } of records.filter(({ event }) => event.action === "stored")) {
    const object = await vault.readObject(event.objectId);
    if ((isDevice && event.who !== caller) || (await vault.papers.isPaper(object))) continue;
    visibleIds.add(object.id);
    if (event.who === caller && object.state === "whole")
      objects.push({ id: object.id, entryIndex: object.entryIndex, recordClass: object.recordClass });
  }

  const lastChange = records.findLast(
    ({ event }) => visibleIds.has(event.objectId) && (event.action === "stored" || event.action === "erased"),
  );
  return { objects, isErased: lastChange?.event.action === "erased" };
}
