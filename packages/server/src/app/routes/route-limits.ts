/** The size and rate limits of every route that needs no sign-in. `/docs` states them; see also docs/limits.md. */
import { programLimits } from "../../features/programs/routes/program-schemas.ts";
import { applicationPath, registerLimits, registerPath } from "./register-limits.ts";
import { getRoutes, KiB, type LimitTable, MiB, postRoutes, type RouteLimit, rate } from "./route-limit.ts";

type RouteLimitGroup =
  | "read"
  | "recipient"
  | "received"
  | "lookUp"
  | "search"
  | "certificate"
  | "signIn"
  | "health"
  | "pages"
  | "batch"
  | "statement"
  | "verify"
  | "wallet"
  | "statusList"
  | "verifyPdf"
  | "stamp"
  | "compare"
  | "report"
  | "small"
  | "passkey";

export const routeLimits: LimitTable<RouteLimitGroup | keyof typeof registerLimits> = {
  read: {
    description: "the general rate",
    routes: [
      ...getRoutes("/v1/status", "/v1/history", "/v1/anchors", "/v1/issuers", "/v1/session", "/v1/trust-sources"),
      ...getRoutes("/tsa/certificates", "/tsa/crl"),
      ...getRoutes("/v1/entries", "/v1/entries/:index", "/v1/entries/:index/proof", "/v1/entry-states"),
      ...getRoutes("/v1/entries/:index/status", "/v1/record-status", "/v1/introductions/:id"),
      ...getRoutes("/entries/:index", "/.well-known/scitt-keys", "/.well-known/scitt-keys/:kid"),
      ...getRoutes(
        "/.well-known/openid-credential-issuer",
        "/.well-known/oauth-authorization-server",
        "/wallet/types/:register",
      ),
      ...getRoutes("/log/checkpoint", "/log/tile/*", "/log/tile/:level/:index"),
      ...getRoutes("/v1/registers", "/v1/extracts/:sha256", `${registerPath}/rules`, `${registerPath}/rules/proposals`),
      ...getRoutes(`${registerPath}/profile`, "/v1/register-templates"),
      ...getRoutes(`${registerPath}/records/:number`, `${registerPath}/orders/:number`, applicationPath),
      ...getRoutes("/v1/papers/:sha256", `${registerPath}/records/:number/links`),
      ...getRoutes(`${applicationPath}/documents`, `${registerPath}/records/:number/extracts/:version`),
    ],
    maxBodyBytes: 0,
    requestRate: rate(100, 1000),
  },
  // Each of these requests may check thousands of rows against the log.
  lookUp: {
    description: "searches, maps, feeds and lists of applications in registers",
    routes: [
      ...getRoutes(`${registerPath}/search`, `${registerPath}/records/:number/map`, `${registerPath}/applications`),
      ...getRoutes(
        `${registerPath}/names`,
        `${registerPath}/own-records`,
        `${registerPath}/mail-alerts`,
        `${registerPath}/declared`,
        `${registerPath}/day-book`,
        `${registerPath}/counts`,
        `${registerPath}/records/:number/holders`,
        `${registerPath}/news`,
        `${registerPath}/feed.atom`,
        `${registerPath}/records/:number/feed.atom`,
      ),
    ],
    maxBodyBytes: 0,
    requestRate: rate(10, 200),
    appliesTo: "strangers",
  },
  // One request runs many exact searches: one for each spelling or matching issuer.
  search: {
    description: "searches of the log",
    routes: getRoutes("/v1/search"),
    maxBodyBytes: 0,
    requestRate: rate(10, 200),
    appliesTo: "always",
  },
  // Each certificate takes some tenths of a second to render, on one thread for all clients.
  certificate: {
    description: "certificates of entries",
    routes: getRoutes("/v1/entries/:index/certificate.pdf"),
    maxBodyBytes: 0,
    requestRate: rate(4, 40),
    appliesTo: "always",
  },
  // A sign-in takes two requests. A whole office may share an IP address, and sign in at the same time.
  signIn: {
    description: "signing in",
    routes: getRoutes("/auth/*"),
    maxBodyBytes: 0,
    requestRate: rate(5, 100),
    appliesTo: "always",
  },
  health: {
    description: "health checks and metrics",
    routes: getRoutes("/healthz", "/readyz", "/metrics"),
    maxBodyBytes: 0,
    requestRate: rate(200, 2000),
  },
  // The portal's files are served from memory, and one page needs many of them.
  pages: {
    description: "the portal's files",
    routes: [],
    maxBodyBytes: 0,
    requestRate: rate(1000, 10_000),
  },
  batch: {
    description: "batches of statements",
    routes: postRoutes("/v1/entries"),
    maxBodyBytes: 16 * MiB,
    requestRate: rate(2000, 20_000),
    byteRate: rate(16 * MiB, 48 * MiB),
  },
  // A certificate chain may be attached, which the entry does not contain.
  statement: {
    description: "single statements",
    routes: postRoutes("/entries"),
    maxBodyBytes: 256 * KiB,
    requestRate: rate(2000, 20_000),
    byteRate: rate(8 * MiB, 16 * MiB),
  },
  // A verdict also counts as the reading that it needs: usually four requests.
  verify: {
    description: "verdicts by hash",
    routes: postRoutes("/v1/verify"),
    maxBodyBytes: programLimits.maxProofBodyBytes,
    requestRate: rate(20, 200),
    byteRate: rate(MiB, 16 * MiB),
    maxInFlightBytes: 32 * MiB,
  },
  verifyPdf: {
    description: "verdicts on uploaded PDFs",
    routes: postRoutes("/v1/verify/pdf"),
    maxBodyBytes: programLimits.maxPdfBodyBytes,
    requestRate: rate(2, 50),
    byteRate: rate(2 * MiB, 64 * MiB),
    maxInFlightBytes: 64 * MiB,
  },
  wallet: {
    description: "a wallet's requests for a token, a nonce or a credential",
    routes: postRoutes("/wallet/token", "/wallet/nonce", "/wallet/credential"),
    maxBodyBytes: 16 * KiB,
    requestRate: rate(2, 60),
    byteRate: rate(16 * KiB, 256 * KiB),
    appliesTo: "always",
  },
  // Each answer is signed anew.
  statusList: {
    description: "status lists and certificates of credentials",
    routes: getRoutes("/wallet/status/:list", "/wallet/root", "/.well-known/jwt-vc-issuer"),
    maxBodyBytes: 0,
    requestRate: rate(5, 100),
    appliesTo: "always",
  },
  // A request has about a hundred bytes.
  stamp: {
    description: "time stamps",
    routes: postRoutes("/tsa"),
    maxBodyBytes: 16 * KiB,
    requestRate: rate(100, 1000),
    byteRate: rate(64 * KiB, MiB),
  },
  // Room for 16 post-quantum signatures, which C2SP signed-note requires verifiers to accept.
  compare: {
    description: "comparing a checkpoint",
    routes: postRoutes("/log/checkpoint"),
    maxBodyBytes: 128 * KiB,
    requestRate: rate(100, 1000),
    byteRate: rate(512 * KiB, 8 * MiB),
    maxInFlightBytes: 16 * MiB,
  },
  report: {
    description: "guards' reports",
    routes: postRoutes("/v1/guards/reports"),
    maxBodyBytes: 4 * MiB,
    requestRate: rate(20, 200),
    byteRate: rate(MiB, 16 * MiB),
    maxInFlightBytes: 16 * MiB,
  },
  small: {
    description: "enrolling a device, signing out, and addresses that do not exist",
    routes: postRoutes("/v1/devices", "/auth/logout"),
    maxBodyBytes: 64 * KiB,
    requestRate: rate(100, 1000),
    byteRate: rate(256 * KiB, 4 * MiB),
    maxInFlightBytes: 16 * MiB,
  },
  // Each request makes or checks a signature. A sign-in takes two, an invitation three.
  passkey: {
    description: "signing in with a passkey, and accepting an invitation",
    routes: postRoutes("/auth/challenge", "/auth/passkey", "/auth/invitation", "/auth/acceptance"),
    maxBodyBytes: 32 * KiB,
    requestRate: rate(5, 200),
    byteRate: rate(32 * KiB, MiB),
    appliesTo: "always",
  },
  // The tries of a code are limited for each disclosure too.
  recipient: {
    description: "opening a disclosure's link, and confirming its receipt",
    routes: postRoutes(
      ...["link", "code", "session", "challenge", "passkey", "receipt"].map((action) => `/receive/:id/${action}`),
    ),
    maxBodyBytes: 32 * KiB,
    requestRate: rate(1, 100),
    byteRate: rate(32 * KiB, MiB),
    appliesTo: "always",
  },
  // To verify in the browser takes one request for each file.
  received: {
    description: "reading a disclosure",
    routes: getRoutes("/receive/:id/contents", "/receive/:id/package.zip"),
    maxBodyBytes: 0,
    requestRate: rate(200, 10_000),
  },
  ...registerLimits,
};

const limitByRoute = new Map(
  Object.values(routeLimits).flatMap((limit) => limit.routes.map((route) => [route, limit])),
);

/** Undefined for a route that the table does not name. */
export function findRouteLimit(method: string, url = ""): RouteLimit | undefined {
  const verb = method === "HEAD" ? "GET" : method;
  return (
    limitByRoute.get(`${verb} ${url}`) ?? (url.startsWith("/auth/") ? limitByRoute.get(`${verb} /auth/*`) : undefined)
  );
}
