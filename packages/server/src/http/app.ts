/** The notary's HTTP server: all groups of routes over one notary. */
import type { FastifyInstance } from "fastify";
import type { Access } from "../access/access.ts";
import { addAccessHook } from "../access/hook.ts";
import { createIdentify } from "../access/identify.ts";
import { addSecurityHook } from "../access/security-hook.ts";
import type { SecurityLog } from "../access/security-log.ts";
import type { Agency } from "../agency.ts";
import type { Auditing } from "../audit/schedule.ts";
import type { Networks } from "../networks.ts";
import type { Notary } from "../notary.ts";
import type { Registers } from "../registers/registers.ts";
import type { OpenedAuthority } from "../tsa/open.ts";
import { timeStampRoutes } from "../tsa/route.ts";
import type { Vault } from "../vault/vault.ts";
import { accessRoutes } from "./access-routes.ts";
import { anchorRoutes } from "./anchor-routes.ts";
import { auditRoutes } from "./audit-routes.ts";
import { createIntake } from "./body.ts";
import { certificateRoutes } from "./certificate-routes.ts";
import type { RouteContext } from "./context.ts";
import { deviceRoutes } from "./device-routes.ts";
import { docsRoutes, homeRoutes } from "./docs.ts";
import { entryRoutes, scrapiRoutes } from "./entry-routes.ts";
import { entryStateRoutes } from "./entry-state-routes.ts";
import { createHttp, type HttpOptions } from "./fastify.ts";
import { historyRoutes } from "./history-routes.ts";
import { issuerRoutes } from "./issuer-routes.ts";
import { labelRoutes } from "./label-routes.ts";
import { logRoutes } from "./log-routes.ts";
import { networkRoutes } from "./network-routes.ts";
import { objectRoutes } from "./object-routes.ts";
import { openApi } from "./openapi.ts";
import { addPortal, hasPortal } from "./portal-routes.ts";
import { createRateLimiter, type RateLimit } from "./rate-limit.ts";
import { registerRoutes } from "./register-routes.ts";
import { batchRoutes, statementRoutes } from "./registration-routes.ts";
import { searchRoutes } from "./search-routes.ts";
import { sessionRoutes } from "./session-routes.ts";
import { statusRoutes } from "./status-routes.ts";
import { uploadRoutes } from "./upload-routes.ts";
import { vaultRoutes } from "./vault-routes.ts";

export interface AppOptions extends HttpOptions {
  readonly notary: Notary;
  /** Answers POST /tsa; without it that route does not exist. */
  readonly authority?: OpenedAuthority;
  /** Tokens, certificates and sessions. */
  readonly access?: Access;
  /** Receives sign-ins and refusals. */
  readonly securityLog?: SecurityLog;
  /** Content off-chain; without it its routes do not exist. */
  readonly vault?: Vault;
  /** Registers; without them their routes do not exist. */
  readonly registers?: Registers | undefined;
  /** Why there are none. */
  readonly noRegisters?: string | undefined;
  /** Audits on request; without it their route does not exist. */
  readonly auditing?: Auditing;
  /** A token that allows everything; for an application without `access`. */
  readonly adminToken?: string;
  /** Limits for each client: registered statements, and read requests. Default: none. */
  readonly rateLimits?: { readonly register: RateLimit; readonly read: RateLimit };
  /** The notary's public address, for links in what it creates: an origin such as `https://notary.example.gov`. */
  readonly publicUrl?: string;
  /** Bytes of one batch. Default 16 MiB. */
  readonly maxBatchBytes?: number;
  /** Statements in one batch. Default 8,192. */
  readonly maxBatchStatements?: number;
  /** The most bytes of all request bodies in memory, before 503. Default 128 MiB. */
  readonly maxIntakeBytes?: number;
  /** Plans ledger networks; without it its routes do not exist. */
  readonly networks?: Networks | undefined;
  /** Folder of the built portal, served at `/`. Without it there is a plain front page. */
  readonly portal?: string;
  /** Whose portal it is. */
  readonly agency?: Agency | undefined;
}

const groups = [
  batchRoutes,
  statementRoutes,
  entryRoutes,
  searchRoutes,
  entryStateRoutes,
  certificateRoutes,
  issuerRoutes,
  accessRoutes,
  deviceRoutes,
  sessionRoutes,
  objectRoutes,
  uploadRoutes,
  labelRoutes,
  vaultRoutes,
  registerRoutes,
  auditRoutes,
  statusRoutes,
  historyRoutes,
  scrapiRoutes,
  logRoutes,
  anchorRoutes,
  networkRoutes,
  timeStampRoutes,
  docsRoutes,
];

/** The application, not listening yet. Closing it does not close the notary. */
export async function createApp(options: AppOptions): Promise<FastifyInstance> {
  const { notary, rateLimits } = options;
  const { app, isStopping } = createHttp(options, {
    reading: rateLimits?.read,
    onProblem: (code) => notary.metrics.refusals.inc({ code }),
  });
  const context: RouteContext = {
    notary,
    authority: options.authority,
    intake: createIntake(options.maxIntakeBytes ?? 128 * 1024 * 1024),
    limits: {
      batchBytes: options.maxBatchBytes ?? 16 * 1024 * 1024,
      batchStatements: options.maxBatchStatements ?? 8192,
    },
    registering: rateLimits && createRateLimiter(rateLimits.register),
    isStopping,
    publicUrl: options.publicUrl,
    access: options.access,
    vault: options.vault,
    registers: options.registers,
    noRegisters: options.noRegisters,
    auditing: options.auditing,
    networks: options.networks,
  };
  addAccessHook(app, options.access?.identify ?? createIdentify({ adminToken: options.adminToken }));
  if (options.securityLog !== undefined) addSecurityHook(app, options.securityLog);
  await openApi(app);
  for (const routes of groups) await app.register(routes, context);
  if (hasPortal(options.portal)) addPortal(app, options.portal, options.agency);
  else await app.register(homeRoutes, context);
  await app.ready();
  return app;
}
