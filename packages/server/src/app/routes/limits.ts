/** The size and rate limits of every route that needs no sign-in (docs/limits.md). */
import type { Readable } from "node:stream";
import type { FastifyInstance } from "fastify";
import { createMeter, type Meter, type MeterLimits } from "../../http/meter.ts";
import type { RateLimit } from "../../http/rate-limit.ts";
import { programLimits } from "../../programs/routes/schemas.ts";
import type { Registers } from "../../registers/registers.ts";
import { findKnownSender } from "../../registers/routes/access.ts";

export interface RouteLimit extends MeterLimits {
  /** A description for the manual. */
  readonly what: string;
  readonly routes: readonly string[];
  /** The largest request body, in bytes; 0 for routes that read none. */
  readonly body: number;
  readonly requests: RateLimit;
  /**
   * `always`: the limit also applies on a notary that only its own machine can reach. `strangers`: it applies only to
   * clients who are not signed in.
   */
  readonly applies?: "always" | "strangers";
}

const [KiB, MiB] = [1024, 1024 * 1024];
const rate = (perSecond: number, burst: number): RateLimit => ({ perSecond, burst });
const register = "/v1/registers/:register";
const application = `${register}/applications/:application`;
const get = (...paths: readonly string[]): string[] => paths.map((path) => `GET ${path}`);
const post = (...paths: readonly string[]): string[] => paths.map((path) => `POST ${path}`);

type Group = "read" | "lookUp" | "search" | "certificate" | "signIn" | "health" | "pages" | "batch" | "statement";
type PostGroup =
  | "verify"
  | "wallet"
  | "statusList"
  | "verifyPdf"
  | "stamp"
  | "compare"
  | "report"
  | "small"
  | "passkey"
  | "apply"
  | "sign"
  | "object"
  | "introduce"
  | "follow"
  | "document"
  | "attach";

export const routeLimits: Readonly<Record<Group | PostGroup, RouteLimit>> = {
  read: {
    what: "reading, such as records and status proofs; every other request counts here too, except statements, health checks and the portal's files",
    routes: [
      ...get("/v1/status", "/v1/history", "/v1/anchors", "/v1/issuers", "/v1/session"),
      ...get("/tsa/certificates", "/tsa/crl"),
      ...get("/v1/entries", "/v1/entries/:index", "/v1/entries/:index/proof", "/v1/entry-states"),
      ...get("/v1/entries/:index/status", "/v1/record-status", "/v1/introductions/:id"),
      ...get("/entries/:index", "/.well-known/scitt-keys", "/.well-known/scitt-keys/:kid"),
      ...get(
        "/.well-known/openid-credential-issuer",
        "/.well-known/oauth-authorization-server",
        "/wallet/types/:register",
      ),
      ...get("/log/checkpoint", "/log/tile/*", "/log/tile/:level/:index"),
      ...get("/v1/registers", "/v1/extracts/:sha256", `${register}/rules`, `${register}/rules/proposals`),
      ...get(`${register}/records/:number`, `${register}/orders/:number`, application),
      ...get(`${application}/documents`, `${register}/records/:number/extracts/:version`),
    ],
    body: 0,
    requests: rate(100, 1000),
  },
  // Each of these requests may check thousands of rows against the log.
  lookUp: {
    what: "searches, maps, feeds and lists of applications in registers",
    routes: [
      ...get(`${register}/search`, `${register}/records/:number/map`, `${register}/applications`),
      ...get(
        `${register}/own-records`,
        `${register}/mail-alerts`,
        `${register}/declared`,
        `${register}/records/:number/holders`,
        `${register}/news`,
        `${register}/feed.atom`,
        `${register}/records/:number/feed.atom`,
      ),
    ],
    body: 0,
    requests: rate(10, 200),
    applies: "strangers",
  },
  // One request runs many exact searches: one for each spelling or matching issuer.
  search: {
    what: "searches of the log",
    routes: get("/v1/search"),
    body: 0,
    requests: rate(10, 200),
    applies: "always",
  },
  // Each certificate takes some tenths of a second to render, on one thread for all clients.
  certificate: {
    what: "certificates of entries",
    routes: get("/v1/entries/:index/certificate.pdf"),
    body: 0,
    requests: rate(4, 40),
    applies: "always",
  },
  // A sign-in takes two requests. A whole office may share an IP address, and sign in at the same time.
  signIn: { what: "signing in", routes: get("/auth/*"), body: 0, requests: rate(5, 100), applies: "always" },
  health: {
    what: "health checks and metrics",
    routes: get("/healthz", "/readyz", "/metrics"),
    body: 0,
    requests: rate(200, 2000),
  },
  // The portal's files are served from memory, and one page needs many of them.
  pages: {
    what: "the portal's files: pages, manual, fonts and the agency's seal",
    routes: [],
    body: 0,
    requests: rate(1000, 10_000),
  },
  batch: {
    what: "batches of statements",
    routes: post("/v1/entries"),
    body: 16 * MiB,
    requests: rate(2000, 20_000),
    bytes: rate(16 * MiB, 48 * MiB),
  },
  // A certificate chain may be attached, which the entry does not contain.
  statement: {
    what: "single statements",
    routes: post("/entries"),
    body: 256 * KiB,
    requests: rate(2000, 20_000),
    bytes: rate(8 * MiB, 16 * MiB),
  },
  // A verdict also counts as the reading that it needs: usually four requests.
  verify: {
    what: "verdicts by hash",
    routes: post("/v1/verify"),
    body: programLimits.proofBody,
    requests: rate(20, 200),
    bytes: rate(MiB, 16 * MiB),
    underWay: 32 * MiB,
  },
  verifyPdf: {
    what: "verdicts on uploaded PDFs",
    routes: post("/v1/verify/pdf"),
    body: programLimits.pdfBody,
    requests: rate(2, 50),
    bytes: rate(2 * MiB, 64 * MiB),
    underWay: 64 * MiB,
  },
  wallet: {
    what: "a wallet's requests for a token, a nonce or a credential",
    routes: post("/wallet/token", "/wallet/nonce", "/wallet/credential"),
    body: 16 * KiB,
    requests: rate(2, 60),
    bytes: rate(16 * KiB, 256 * KiB),
    applies: "always",
  },
  // Each answer is signed anew.
  statusList: {
    what: "status lists and certificates of credentials",
    routes: get("/wallet/status/:list", "/wallet/root", "/.well-known/jwt-vc-issuer"),
    body: 0,
    requests: rate(5, 100),
    applies: "always",
  },
  // A request has about a hundred bytes.
  stamp: {
    what: "time stamps",
    routes: post("/tsa"),
    body: 16 * KiB,
    requests: rate(100, 1000),
    bytes: rate(64 * KiB, MiB),
  },
  // Room for 16 post-quantum signatures, which C2SP signed-note requires verifiers to accept.
  compare: {
    what: "comparing a checkpoint",
    routes: post("/log/checkpoint"),
    body: 128 * KiB,
    requests: rate(100, 1000),
    bytes: rate(512 * KiB, 8 * MiB),
    underWay: 16 * MiB,
  },
  report: {
    what: "guards' reports",
    routes: post("/v1/guards/reports"),
    body: 4 * MiB,
    requests: rate(20, 200),
    bytes: rate(MiB, 16 * MiB),
    underWay: 16 * MiB,
  },
  small: {
    what: "enrolling a device, signing out, and addresses that do not exist",
    routes: post("/v1/devices", "/auth/logout"),
    body: 64 * KiB,
    requests: rate(100, 1000),
    bytes: rate(256 * KiB, 4 * MiB),
    underWay: 16 * MiB,
  },
  // Each request makes or checks a signature. A sign-in takes two, an invitation three.
  passkey: {
    what: "signing in with a passkey, and accepting an invitation",
    routes: post("/auth/challenge", "/auth/passkey", "/auth/invitation", "/auth/acceptance"),
    body: 32 * KiB,
    requests: rate(5, 200),
    bytes: rate(32 * KiB, MiB),
    applies: "always",
  },
  apply: {
    what: "applications and court orders",
    routes: post(`${register}/applications`, `${register}/orders`),
    body: MiB,
    requests: rate(2, 200),
    bytes: rate(16 * KiB, 4 * MiB),
    underWay: 16 * MiB,
    applies: "strangers",
  },
  sign: {
    what: "approvals, refusals, withdrawals, requests for more, ending a subscription",
    routes: post(
      ...["approvals", "refusal", "withdrawal", "requests"].map((act) => `${application}/${act}`),
      `${register}/orders/:number/withdrawal`,
      `${register}/rules/proposals/:proposal/approvals`,
      `${register}/follows/:follow/end`,
      "/v1/mail-alerts/end",
    ),
    body: 64 * KiB,
    requests: rate(10, 600),
    bytes: rate(32 * KiB, MiB),
    underWay: 16 * MiB,
    applies: "strangers",
  },
  object: {
    what: "objections",
    routes: post(`${application}/objections`),
    body: 64 * KiB,
    requests: rate(0.1, 100),
    bytes: rate(KiB, 256 * KiB),
    underWay: 16 * MiB,
    applies: "strangers",
  },
  // Each document is rendered on the one thread that staff use too, and adds entries to the log.
  document: {
    what: "one's own extracts, certificates and offers for wallets",
    routes: post(
      ...["own-extract", "certificate", "wallet-offer"].map((kind) => `${register}/records/:number/${kind}`),
    ),
    body: KiB,
    requests: rate(0.02, 10),
    bytes: rate(KiB, 64 * KiB),
    applies: "strangers",
  },
  attach: {
    what: "adding and reading the documents of applications",
    routes: [...post(`${application}/documents`), ...get(`${application}/documents/:sha256`)],
    body: 20 * MiB,
    requests: rate(1, 100),
    bytes: rate(256 * KiB, 64 * MiB),
    underWay: 128 * MiB,
    applies: "strangers",
  },
  // Each answer stays in memory for a while, so one network can take only a small part of the room.
  introduce: {
    what: "answers to invitations to be named in a form",
    routes: post("/v1/introductions/:id"),
    body: 4 * KiB,
    requests: rate(0.2, 50),
    bytes: rate(KiB, 128 * KiB),
    applies: "strangers",
  },
  // Each request makes the notary call an address that the client chose.
  follow: {
    what: "subscribing a webhook, with its challenge, or a mail address",
    routes: post(`${register}/follows`, `${register}/mail-alerts`, "/v1/mail-alerts/confirmation"),
    body: 16 * KiB,
    requests: rate(0.2, 50),
    bytes: rate(KiB, 128 * KiB),
    applies: "strangers",
  },
};

const byRoute = new Map(Object.values(routeLimits).flatMap((limit) => limit.routes.map((route) => [route, limit])));

/** Undefined for a route that the table does not name. */
export function limitOf(method: string, url = ""): RouteLimit | undefined {
  const verb = method === "HEAD" ? "GET" : method;
  return byRoute.get(`${verb} ${url}`) ?? (url.startsWith("/auth/") ? byRoute.get(`${verb} /auth/*`) : undefined);
}

/**
 * Call it after the access hook and before the routes are added. `createHttp` enforces the rate of `routeLimits.read`.
 * @param isShared Whether anybody but this machine's user can reach the notary
 */
export function addRouteLimits(app: FastifyInstance, isShared: boolean, registers?: Registers): void {
  app.addHook("onRoute", (route) => {
    const body = limitOf(String(route.method), route.url)?.body;
    if (body) route.bodyLimit ??= body; // a limit that was configured for the route takes precedence
  });
  const meters = new Map<RouteLimit | undefined, Meter>();
  for (const limit of Object.values(routeLimits))
    if (limit !== routeLimits.read && (isShared || limit.applies === "always")) meters.set(limit, createMeter(limit));
  app.addHook("preParsing", (request, reply, body, done) => {
    const { url, config } = request.routeOptions;
    if (config.permission !== undefined) return done(null, body);
    const unnamed = config.unlimited === true ? routeLimits.pages : url === undefined ? routeLimits.small : undefined;
    const limit = limitOf(request.method, url) ?? unnamed;
    const meter = limit?.applies === "strangers" && request.principal !== undefined ? undefined : meters.get(limit);
    const hasPass = limit?.applies === "strangers" && request.headers["x-attestry-pass"] !== undefined;
    if (meter === undefined || !hasPass || registers === undefined)
      return done(null, meter?.(request, reply, body as Readable) ?? body);
    // An official or holder is metered by key, so a stranger at the same IP address cannot use up their rate limit.
    findKnownSender(registers, request)
      .then((party) => meter(request, reply, body as Readable, party))
      .then((metered) => done(null, metered), done);
  });
}
