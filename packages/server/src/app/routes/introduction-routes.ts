/**
 * Carries a person's answer to an invitation from their phone to the form that shows its QR code. The answer is
 * encrypted with a secret from that code, so the notary learns neither name nor key. It is kept in memory alone.
 */
import { AttestryError } from "@attestry/core";
import type { FastifyInstance } from "fastify";
import { Type } from "typebox";
import { registerLimits } from "../../features/registers/routes/register-limits.ts";
import { forbidCaching } from "../../platform/http/no-store.ts";
import { commonLimits } from "../../platform/http/route-limit.ts";

/** How long an answer is kept, and how many are kept at once. */
export const introductionLimits: { ttlMs: number; maxEntries: number } = { ttlMs: 15 * 60_000, maxEntries: 10_000 };

const strict = { additionalProperties: false };
const params = Type.Object({ id: Type.String({ pattern: "^[0-9a-f]{64}$", description: "SHA-256 of the secret" }) });
const ciphertextSchema = Type.String({ pattern: "^[\\w-]{1,2400}$", description: "The encrypted answer, base64url" });

interface IntroductionParams {
  readonly id: string;
}

export async function introductionRoutes(app: FastifyInstance): Promise<void> {
  forbidCaching(app);
  /** Oldest first. */
  const replies = new Map<string, { readonly ciphertext: string; readonly expiresAt: number }>();
  const findReply = (id: string): string | undefined => {
    for (const [storedId, { expiresAt }] of replies) {
      if (expiresAt > performance.now()) break;
      replies.delete(storedId);
    }
    return replies.get(id)?.ciphertext;
  };

  app.post<{ Params: IntroductionParams; Body: { readonly sealed: string } }>("/v1/introductions/:id", {
    config: { limit: registerLimits.introduce },
    schema: {
      summary: "Answer an invitation to be named in a form",
      description: "For the portal. The first answer counts, and is kept for 15 minutes.",
      params,
      body: Type.Object({ sealed: ciphertextSchema }, strict),
      response: { 200: Type.Object({}) },
    },
    async handler({ params: { id }, body }) {
      const existing = findReply(id);
      if (existing === body.sealed) return {};
      if (existing !== undefined)
        throw new AttestryError("CONFLICT_EXISTS", "This invitation has been answered. Ask for a new one.");
      if (replies.size >= introductionLimits.maxEntries) throw new AttestryError("PUSHBACK");
      replies.set(id, { ciphertext: body.sealed, expiresAt: performance.now() + introductionLimits.ttlMs });
      return {};
    },
  });

  app.get<{ Params: IntroductionParams }>("/v1/introductions/:id", {
    config: { limit: commonLimits.general },
    schema: {
      summary: "The answer to an invitation, if it has come",
      params,
      response: { 200: Type.Object({ sealed: Type.Optional(ciphertextSchema) }) },
    },
    handler: async ({ params: { id } }) => ({ sealed: findReply(id) }),
  });
}
