/** The routes by which administrators pair their offices, and those that the other office's notary calls. */

import type { PairingList } from "@attestry/core/client";
import { type Principal, principalOf } from "@attestry/notary/internal/access";
import {
  hashText,
  type Offer,
  parseOffer,
  sendWitnessPage,
  witnessLimits,
  witnessPageQuery,
  witnessPrefix,
  witnessRoutes,
} from "@attestry/notary/internal/witness";
import {
  commonLimits,
  defineResource,
  forbidCaching,
  KiB,
  type LimitTable,
  rate,
} from "@attestry/platform/internal/http";
import type { FastifyInstance, FastifyRequest } from "fastify";
import { Type } from "typebox";
import { comparisons } from "./former-partner-watch.ts";
import type { PairingSteps } from "./pairing-steps.ts";
import { pairingStates } from "./pairing-store.ts";
import type { Pairings } from "./pairings.ts";
import { partnerConditions } from "./partner-watch.ts";

export interface PairingRouteContext {
  readonly pairings?: Pairings | undefined;
}

export const pairingLimits: LimitTable<"witness" | "partner"> = {
  witness: witnessLimits,
  partner: {
    description: "another office's steps of a pairing",
    maxBodyBytes: 32 * KiB,
    requestRate: rate(1, 30),
    byteRate: rate(32 * KiB, 1024 * KiB),
  },
};

const asksToCosign = Type.Boolean({ description: "Whether this office asks the other to cosign its log" });
const pairingSchema = defineResource("Pairing", "Another office that vouches for this one, or this one for it", {
  id: Type.String(),
  state: Type.Enum(pairingStates),
  since: Type.String({ description: "When it got that state, RFC 3339" }),
  asksToCosign,
  invitation: Type.Optional(Type.String({ description: "Until it is accepted: the text for the other administrator" })),
  organization: Type.Optional(Type.String({ description: "The name that the other office gives itself" })),
  url: Type.Optional(Type.String()),
  isAskedToCosign: Type.Optional(Type.Boolean({ description: "Whether the other office asks this one" })),
  code: Type.Optional(Type.String({ description: "Until it is confirmed: the code to compare" })),
  endedBy: Type.Optional(Type.Enum(["us", "them", "renewal"])),
  condition: Type.Optional(
    Type.Enum(partnerConditions, {
      description: "What this office has found (docs/reference/witnesses.md#partner-findings)",
    }),
  ),
  problem: Type.Optional(Type.String({ description: "An error's own message" })),
  missingEntries: Type.Optional(
    Type.Integer({
      description: "At least this many entries that this office has cosigned are not in the other's log",
    }),
  ),
  comparison: Type.Optional(
    Type.Enum(comparisons, {
      description: "How a former partner's log last compared with what this office has cosigned",
    }),
  ),
  witnessCondition: Type.Optional(Type.Enum(["silent", "refuses"], { description: "Set if it has stopped cosigning" })),
});
const listSchema = defineResource("PairingList", "The office's pairings and open invitations", {
  pairings: Type.Array(pairingSchema, { description: "The oldest first" }),
  hasAddress: Type.Boolean({ description: "Whether the notary knows its own address, which pairing needs" }),
  canAskMore: Type.Boolean({ description: "Whether one more office may be asked to cosign" }),
});
const params = Type.Object({ id: Type.String({ pattern: "^[0-9a-f]{32}$", description: "The pairing's id" }) });
const exact = { additionalProperties: false } as const;

export async function pairingRoutes(app: FastifyInstance, { pairings }: PairingRouteContext): Promise<void> {
  if (pairings === undefined) return;
  forbidCaching(app);
  const config = { permission: "access:manage" } as const;
  const response = { 200: listSchema };
  const runStep = (
    request: FastifyRequest,
    step: (steps: PairingSteps, actor: Principal) => Promise<unknown>,
  ): Promise<PairingList> => pairings.change((steps) => step(steps, principalOf(request))).then(pairings.list);

  app.get("/v1/pairings", {
    config,
    schema: { summary: "The offices that this one is paired with", response },
    handler: pairings.list,
  });
  app.post("/v1/pairings", {
    config,
    schema: {
      summary: "Make an invitation, or accept one",
      body: Type.Object({ asksToCosign, invitation: Type.Optional(Type.String({ maxLength: 4096 })) }, exact),
      response,
    },
    handler(request) {
      const { asksToCosign: asks, invitation } = request.body;
      return runStep(request, (steps, actor) =>
        invitation === undefined ? steps.invite(actor, asks) : steps.accept(actor, invitation, asks),
      );
    },
  });
  app.post("/v1/pairings/:id/confirm", {
    config,
    schema: {
      summary: "Confirm that both offices show this code",
      params,
      body: Type.Object(
        {
          code: Type.String({ maxLength: 32 }),
          missingEntries: Type.Optional(
            Type.Integer({ minimum: 0, description: "Needed for a successor log: the number that the pairing shows" }),
          ),
        },
        exact,
      ),
      response,
    },
    handler: (request) =>
      runStep(request, (steps, actor) =>
        steps.confirm(actor, request.params.id, request.body.code, request.body.missingEntries),
      ),
  });
  app.post("/v1/pairings/:id/end", {
    config,
    schema: { summary: "End a pairing, or cancel an invitation", params, response },
    handler: (request) => runStep(request, (steps, actor) => steps.end(actor, request.params.id)),
  });
  app.post("/v1/pairings/:id/withdraw", {
    config,
    schema: { summary: "Stop trusting a former partner's cosignatures", params, response },
    handler: (request) => runStep(request, (steps, actor) => steps.withdraw(actor, request.params.id)),
  });
  app.post("/v1/witness-keys", {
    config,
    schema: {
      summary: "Replace the keys with which this office cosigns",
      description: "Each office that it cosigns for must then pair again.",
      response,
    },
    handler: (request) => pairings.replaceKeys(principalOf(request)).then(pairings.list),
  });
}

export async function partnerRoutes(app: FastifyInstance, { pairings }: PairingRouteContext): Promise<void> {
  if (pairings === undefined) return;
  await app.register(witnessRoutes, {
    prefix: witnessPrefix,
    witness: pairings.witness,
    configs: { write: { limit: pairingLimits.witness }, read: { limit: commonLimits.general, whileClosed: "served" } },
  });
  for (const url of [witnessPrefix, `${witnessPrefix}/`])
    app.get(url, {
      config: { limit: commonLimits.general, whileClosed: "served" },
      schema: { hide: true, querystring: witnessPageQuery },
      async handler({ query }, reply) {
        return sendWitnessPage(reply, await pairings.witness.readView(hashText(String(query.log))), query);
      },
    });
  const config = { limit: pairingLimits.partner };
  const offerSchema = Type.Record(Type.String(), Type.Unknown(), { description: "An offer (docs/format/pairing.md)" });
  app.post(`${witnessPrefix}/pairings/:id/offer`, {
    config,
    schema: {
      summary: "For the invited notary: exchange offers",
      params,
      body: offerSchema,
      response: { 200: Type.Unsafe<Offer>(offerSchema) },
    },
    handler: ({ params: { id }, body }) =>
      pairings.change((steps) => steps.answerOffer(id, parseOffer(JSON.stringify(body)))),
  });
  app.post(`${witnessPrefix}/pairings/:id/end`, {
    config,
    schema: {
      summary: "For a partner's notary: end the pairing",
      params,
      body: Type.Object({ secret: Type.String({ maxLength: 64 }) }, exact),
      response: { 200: Type.Object({}) },
    },
    handler: ({ params: { id }, body }) =>
      pairings.change((steps) => steps.acceptEnd(id, body.secret)).then(() => ({})),
  });
}
