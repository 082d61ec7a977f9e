/**
 * Carries a person's answer to an invitation from their phone to the form that shows its QR code. The answer is
 * encrypted with a secret from that code, so the notary learns neither name nor key.
 */
import { AttestryError } from "@attestry/core";
import { createSharedValues } from "@attestry/notary/internal/access-store";
import { commonLimits, forbidCaching } from "@attestry/platform/internal/http";
import { registerLimits } from "@attestry/registers/internal/routes";
import type { FastifyInstance } from "fastify";
import { Type } from "typebox";
import type { RouteContext } from "./route-context.ts";

/** How long an answer is kept, and how many are kept at once. */
export const introductionLimits: { ttlSeconds: number; maxEntries: number } = {
  ttlSeconds: 15 * 60,
  maxEntries: 10_000,
};

const strict = { additionalProperties: false };
const params = Type.Object({ id: Type.String({ pattern: "^[0-9a-f]{64}$", description: "SHA-256 of the secret" }) });
const ciphertextSchema = Type.String({ pattern: "^[\\w-]{1,2400}$", description: "The encrypted answer, base64url" });

export async function introductionRoutes(app: FastifyInstance, { access }: RouteContext): Promise<void> {
  if (access === undefined) return;
  forbidCaching(app);
  const replies = createSharedValues("introduction", access);

  app.post("/v1/introductions/:id", {
    config: { limit: registerLimits.introduce },
    schema: {
      summary: "Answer an invitation to be named in a form",
      description: "For the portal. The first answer counts, and is kept for 15 minutes.",
      params,
      body: Type.Object({ sealed: ciphertextSchema }, strict),
      response: { 200: Type.Object({}) },
    },
    async handler({ params: { id }, body }) {
      const { ttlSeconds, maxEntries } = introductionLimits;
      const existing = await replies.read(id);
      if (existing === undefined && (await replies.count()) >= maxEntries) throw new AttestryError("PUSHBACK");
      if ((existing ?? (await replies.add(id, body.sealed, ttlSeconds))) !== body.sealed)
        throw new AttestryError("CONFLICT_EXISTS", "This invitation has been answered. Ask for a new one.");
      return {};
    },
  });

  app.get("/v1/introductions/:id", {
    config: { limit: commonLimits.general },
    schema: {
      summary: "The answer to an invitation, if it has come",
      params,
      response: { 200: Type.Object({ sealed: Type.Optional(ciphertextSchema) }) },
    },
    handler: async ({ params: { id } }) => ({ sealed: await replies.read(id) }),
  });
}
