/** The routes of wallets and of those who verify their credentials, and the one by which a person gets an offer. */
import { AttestryError } from "@attestry/core";
import { jwkOf } from "@attestry/core/credential";
import { requestOriginOf } from "@attestry/notary/internal/routes";
import { commonLimits, forbidCaching, timeSchema, toProblem, uintSchema } from "@attestry/platform/internal/http";
import type { FastifyInstance, FastifyReply, FastifyRequest, FastifySchema } from "fastify";
import { Type } from "typebox";
import { registerLimits } from "../routes/register-limits.ts";
import type { RegisterRouteContext } from "../routes/register-route-context.ts";
import { viewerOf } from "../routes/request-viewer.ts";
import { recordParams } from "../routes/value-schemas.ts";
import { toOauthError } from "./oauth-error.ts";
import { walletLimits } from "./wallet-limits.ts";
import { buildAuthorizationMetadata, buildIssuerMetadata, buildTypeMetadata } from "./wallet-metadata.ts";
import type { Wallets } from "./wallets.ts";

export interface WalletRouteContext extends RegisterRouteContext {
  readonly wallets?: Wallets | undefined;
}

const formContentType = "application/x-www-form-urlencoded";

const tokenRequest = Type.Object(
  { grant_type: Type.String(), "pre-authorized_code": Type.Optional(Type.String()) },
  { additionalProperties: true },
);

/** The specifications describe these bodies, so the OpenAPI document says little about them. */
function createRouteSchema(
  summary: string,
  responseType = "application/json",
): Pick<FastifySchema, "summary" | "produces"> {
  return { summary, produces: [responseType] };
}

export async function walletRoutes(app: FastifyInstance, context: WalletRouteContext): Promise<void> {
  const { wallets, registers, publicUrl } = context;
  if (wallets === undefined || registers === undefined) return;
  const baseUrlOf = (request: FastifyRequest): string => publicUrl ?? requestOriginOf(request);
  forbidCaching(app);

  app.post("/v1/registers/:register/records/:number/wallet-offer", {
    config: { limit: registerLimits.document },
    schema: {
      summary: "Offer a credential of one's own record to a wallet",
      description: "For the key in the header `x-attestry-pass`, if it may get an extract or a certificate.",
      params: recordParams,
      body: Type.Object({}),
      response: { 200: Type.Object({ offer: Type.String(), expiresAt: timeSchema }) },
    },
    async handler(request) {
      const baseUrl = baseUrlOf(request);
      // The client chooses the Host header, and the notary must not sign for somebody else's site.
      if (publicUrl === undefined && !/^(localhost|127\.0\.0\.1)$/.test(new URL(baseUrl).hostname))
        throw new AttestryError(
          "UNAVAILABLE_KEYS",
          "Wallets need the notary's public address. Its operator sets --public-url.",
        );
      const { register, number } = request.params;
      return wallets.createOffer(baseUrl, register, number, await viewerOf(registers, request));
    },
  });

  app.get("/.well-known/openid-credential-issuer", {
    config: { limit: commonLimits.general, whileClosed: "served-once-access-confirmed" },
    schema: createRouteSchema("The metadata of the issuer of credentials"),
    handler: async (request) =>
      buildIssuerMetadata(baseUrlOf(request), wallets.issuerName, await wallets.listOfferedRegisters()),
  });
  app.get("/.well-known/oauth-authorization-server", {
    config: { limit: commonLimits.general, whileClosed: "served-once-access-confirmed" },
    schema: createRouteSchema("Where wallets exchange their codes"),
    handler: async (request) => buildAuthorizationMetadata(baseUrlOf(request)),
  });
  app.get("/.well-known/jwt-vc-issuer", {
    config: { limit: walletLimits.statusList, whileClosed: "served" },
    schema: createRouteSchema("The key that signs credentials for wallets"),
    async handler(request) {
      const { signer } = await wallets.getCertifiedSigner(baseUrlOf(request));
      return { issuer: baseUrlOf(request), jwks: { keys: [jwkOf(signer.publicKey)] } };
    },
  });
  app.get("/wallet/root", {
    config: { limit: walletLimits.statusList, whileClosed: "served" },
    schema: createRouteSchema(
      "The root certificate that verifiers of credentials trust",
      "application/pem-certificate-chain",
    ),
    handler: async (request, reply) =>
      reply.type("application/pem-certificate-chain").send(await wallets.readRootPem(baseUrlOf(request))),
  });
  app.get("/wallet/types/:register", {
    config: { limit: commonLimits.general, whileClosed: "served" },
    schema: {
      ...createRouteSchema("The metadata of a register's credentials"),
      params: Type.Object({ register: Type.String() }),
    },
    async handler(request) {
      const { register } = request.params;
      return buildTypeMetadata(baseUrlOf(request), wallets.issuerName, await wallets.describeRegister(register));
    },
  });
  app.get("/wallet/status/:list", {
    config: { limit: walletLimits.statusList, whileClosed: "served" },
    schema: {
      ...createRouteSchema("A Token Status List", "application/statuslist+jwt"),
      params: Type.Object({ list: uintSchema }),
    },
    async handler(request, reply) {
      reply.header("access-control-allow-origin", "*");
      if (Object.hasOwn(request.query ?? {}, "time")) return refuseEarlierStatus(reply);
      const token = await wallets.signStatusList(baseUrlOf(request), request.params.list);
      return reply.type("application/statuslist+jwt").send(Buffer.from(token));
    },
  });

  await app.register(async (scope) => addExchangeRoutes(scope, wallets, baseUrlOf));
}

/** Token Status List §8.4. The error is not thrown, because every thrown 5xx is logged as the notary's own fault. */
function refuseEarlierStatus(reply: FastifyReply): FastifyReply {
  const message = 'Only the current status list is served. Ask without "time".';
  const { code, title, detail } = toProblem(new AttestryError("MALFORMED_REQUEST", message));
  return reply
    .code(501)
    .type("application/problem+json")
    .send(Buffer.from(JSON.stringify({ status: 501, code, title, detail })));
}

function addExchangeRoutes(
  app: FastifyInstance,
  wallets: Wallets,
  baseUrlOf: (request: FastifyRequest) => string,
): void {
  const config = { limit: walletLimits.wallet, hasOwnTokens: true };
  app.addContentTypeParser<string>(formContentType, { parseAs: "string" }, (_request, text, done) =>
    done(null, Object.fromEntries(new URLSearchParams(text))),
  );
  app.setErrorHandler((err, request, reply) => {
    const { status, retryAfter, body } = toOauthError(err);
    if (status === 500) request.log.error({ err }, "request failed");
    if (retryAfter !== undefined) reply.header("retry-after", String(retryAfter));
    if (status === 401) reply.header("www-authenticate", 'Bearer error="invalid_token"'); // RFC 6750 §3
    return reply.code(status).header("cache-control", "no-store").send(body);
  });

  app.post("/wallet/token", {
    config,
    schema: {
      ...createRouteSchema("Exchange a pre-authorized code for an access token"),
      consumes: [formContentType],
      body: tokenRequest,
    },
    handler: (request) => wallets.exchangeCode(baseUrlOf(request), request.body),
  });
  app.register(async (scope) => {
    // OpenID4VCI §7.1: the request has no body. Wallets give it any content type, and some send "{}".
    scope.addHook("onRequest", async (request) => void delete request.raw.headers["content-type"]);
    scope.addContentTypeParser("*", { parseAs: "buffer" }, (_request, _body, done) => done(null, undefined));
    scope.post("/wallet/nonce", {
      config,
      schema: createRouteSchema("A nonce for the proof of the wallet's key"),
      handler: async () => ({ c_nonce: wallets.createNonce() }),
    });
  });
  app.post("/wallet/credential", {
    config,
    schema: {
      ...createRouteSchema("Exchange an access token for the credential"),
      consumes: ["application/json"],
      body: Type.Unknown(),
    },
    async handler(request) {
      const token = /^Bearer (\S+)$/i.exec(request.headers.authorization ?? "")?.[1] ?? "";
      return { credentials: [{ credential: await wallets.issueCredential(baseUrlOf(request), token, request.body) }] };
    },
  });
}
