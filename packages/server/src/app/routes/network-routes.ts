/**
 * Ledger networks, for administrators: the status of the notary's network, and a new network from the portal's form.
 */
import { AttestryError, isAttestryError } from "@attestry/core";
import { forbidCaching } from "@attestry/platform/internal/http";
import type { FastifyInstance } from "fastify";
import { Type } from "typebox";
import type { RouteContext } from "./route-context.ts";

const config = { permission: "access:manage" } as const;
const nameSchema = Type.String({ minLength: 1, maxLength: 60 });

const requestSchema = Type.Object(
  {
    kind: nameSchema,
    members: Type.Array(nameSchema, { minItems: 1, maxItems: 50 }),
    nodes: Type.Optional(
      Type.Integer({
        minimum: 1,
        maximum: 50,
        description:
          "Nodes per member. Default: one, or with three or more regions, enough to survive the loss of a region",
      }),
    ),
    regions: Type.Optional(Type.Array(nameSchema, { minItems: 1, maxItems: 10 })),
    target: Type.Optional(nameSchema),
    withNotary: Type.Optional(Type.Boolean()),
  },
  { additionalProperties: false },
);

const nodeProperties = { name: Type.String(), member: Type.String(), region: Type.String() };

const adviceSchema = Type.Object({
  nodes: Type.Array(Type.Object(nodeProperties)),
  spareNodes: Type.Integer({ description: "How many nodes can fail at once without stopping the network" }),
  survivesRegion: Type.Optional(Type.Boolean({ description: "Absent if all nodes are in one region" })),
  warning: Type.Optional(Type.String()),
});

const stateSchema = Type.Object({
  kinds: Type.Array(Type.Object({ name: Type.String(), targets: Type.Array(Type.String()) })),
  nodes: Type.Optional(
    Type.Array(
      Type.Object({
        ...nodeProperties,
        height: Type.Union([Type.Integer(), Type.Null()]),
        peers: Type.Union([Type.Integer(), Type.Null()]),
        healthy: Type.Boolean(),
        problem: Type.Union([Type.String(), Type.Null()]),
      }),
    ),
  ),
});

export async function networkRoutes(app: FastifyInstance, { networks }: RouteContext): Promise<void> {
  if (networks === undefined) return;
  forbidCaching(app);

  app.get("/v1/network", {
    config,
    schema: {
      summary: "The nodes of the notary's ledger network, and the kinds of network that can be created",
      response: { 200: stateSchema },
    },
    handler: async () => ({ kinds: await networks.kinds(), nodes: await networks.status() }),
  });

  app.post("/v1/network/plan", {
    config,
    schema: {
      summary: "Estimate a new network's fault tolerance",
      body: requestSchema,
      response: { 200: adviceSchema },
    },
    handler: (request) => mapUsageErrors(networks.advise(request.body)),
  });

  app.post("/v1/network/files", {
    config,
    schema: {
      summary: "Create a network: its plan, all members' keys, and deployment files",
      description: "A .tar.gz with private keys. The notary keeps no copy of them.",
      body: requestSchema,
      response: { 200: { content: { "application/gzip": { schema: Type.Any() } } } },
    },
    async handler(request, reply) {
      const archive = await mapUsageErrors(networks.create(request.body));
      return reply
        .type("application/gzip")
        .header("content-disposition", 'attachment; filename="network.tar.gz"')
        .send(Buffer.from(archive));
    },
  });
}

/** Reports an impossible plan as a bad request instead of a usage error of this program. */
async function mapUsageErrors<T>(promise: Promise<T>): Promise<T> {
  try {
    return await promise;
  } catch (cause) {
    if (!isAttestryError(cause) || !cause.code.startsWith("USAGE")) throw cause;
    throw new AttestryError("MALFORMED_REQUEST", cause.message, { cause });
  }
}
