/** The published trust file, and what `attestry trust new` needs beside the status. */

import {
  checkDraftIsWhole,
  readSourcesWithAddress,
  readTrustDraft,
  trustFilePath,
} from "@attestry/notary/internal/access-store";
import { commonLimits, defineResource, forbidCaching } from "@attestry/platform/internal/http";
import type { FastifyInstance } from "fastify";
import { Type } from "typebox";
import type { RouteContext } from "./route-context.ts";

export const omissionSchema = defineResource("TrustOmission", "A ledger that a trust file leaves out", {
  name: Type.String(),
  reason: Type.Enum(["own-chain", "block-hash-only", "unavailable", "not-described"]),
});

const sourcesSchema = defineResource(
  "TrustSources",
  "The ledgers and authorities for a trust file, and who runs them",
  {
    ledgers: Type.Array(Type.Record(Type.String(), Type.Unknown()), {
      description: "Entries of a trust file, one for each known set of a ledger's validators or members",
    }),
    registers: Type.Optional(
      Type.Array(Type.Object({ register: Type.String(), chainId: Type.Integer(), contract: Type.String() }), {
        description: "The contracts of the registers that are on a ledger",
      }),
    ),
    timeStampRoots: Type.Array(Type.String({ description: "PEM" })),
    runBy: Type.Array(Type.Object({ organization: Type.String(), signers: Type.Array(Type.String()) }), {
      description: "The organizations other than the agency",
    }),
    address: Type.Optional(Type.String({ description: "Where verifiers reach the notary, if it knows that" })),
    predecessors: Type.Optional(
      Type.Array(
        Type.Object({ origin: Type.String(), keyChanges: Type.Array(Type.String({ description: "Base64" })) }),
        {
          description: "The logs that this one has succeeded, the oldest first",
        },
      ),
    ),
    omissions: Type.Array(omissionSchema),
  },
);

export async function trustRoutes(app: FastifyInstance, { notary, access }: RouteContext): Promise<void> {
  forbidCaching(app);
  app.get(trustFilePath, {
    config: { limit: commonLimits.general, whileClosed: "served" },
    schema: {
      produces: ["application/json"],
      summary: "The agency's trust file",
      description:
        "It follows each change of keys, witnesses, ledgers and authorities. Compare its SHA-256 with the fingerprint " +
        "that the agency has announced elsewhere. While a ledger cannot be read, the answer is 503.",
    },
    async handler(_request, reply): Promise<Buffer> {
      const draft = await readTrustDraft(notary, access);
      checkDraftIsWhole(draft);
      reply.type("application/json");
      return Buffer.from(draft.text); // the fingerprint is that of these very bytes
    },
  });

  app.get("/v1/trust-sources", {
    config: { limit: commonLimits.general, whileClosed: "served" },
    schema: { summary: "What a trust file needs beside the status", response: { 200: sourcesSchema } },
    handler: () => readSourcesWithAddress(notary, access),
  });
}
