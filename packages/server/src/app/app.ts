/** The notary's HTTP server: all groups of routes over one notary. */
import type { FastifyInstance, FastifyRequest } from "fastify";
import type { AccessControl } from "../access/access-control.ts";
import { addAccessHook } from "../access/access-hook.ts";
import { createIdentify } from "../access/identify.ts";
import { isDeliveryFailing } from "../access/notices/delivery-failing.ts";
import { noticeRoutes } from "../access/notices/notice-routes.ts";
import type { Notices } from "../access/notices/notices.ts";
import { issuerRoutes } from "../access/routes/issuer-routes.ts";
import { sessionRoutes } from "../access/routes/session-routes.ts";
import { tokenRoutes } from "../access/routes/token-routes.ts";
import { createSecretMatcher } from "../access/secrets.ts";
import { deviceRoutes } from "../features/evidence/devices/device-routes.ts";
import type { DisclosureService } from "../features/evidence/disclosure/disclosure-service.ts";
import { recipientRoutes } from "../features/evidence/disclosure/routes/recipient-routes.ts";
import { senderRoutes } from "../features/evidence/disclosure/routes/sender-routes.ts";
import { redactionRoutes } from "../features/evidence/redaction/redaction-routes.ts";
import { workingCopyRoutes } from "../features/evidence/redaction/working-copy-routes.ts";
import { guardRoutes } from "../features/guards/guard-routes.ts";
import type { Guards } from "../features/guards/guards.ts";
import type { Programs } from "../features/programs/programs.ts";
import { notarizeRoutes } from "../features/programs/routes/notarize-routes.ts";
import { verifyRoutes } from "../features/programs/routes/verify-routes.ts";
import { webhookRoutes } from "../features/programs/routes/webhook-routes.ts";
import type { Registers } from "../features/registers/registers.ts";
import { registerRoutes } from "../features/registers/routes/register-routes.ts";
import { walletRoutes } from "../features/registers/wallets/wallet-routes.ts";
import type { Wallets } from "../features/registers/wallets/wallets.ts";
import { staffRoutes } from "../features/staff/staff-routes.ts";
import { caseRoutes } from "../features/vault/routes/case-routes.ts";
import { labelRoutes } from "../features/vault/routes/label-routes.ts";
import { objectRoutes } from "../features/vault/routes/object-routes.ts";
import { uploadRoutes } from "../features/vault/routes/upload-routes.ts";
import { vaultAdminRoutes } from "../features/vault/routes/vault-admin-routes.ts";
import type { Vault } from "../features/vault/vault.ts";
import type { Notary } from "../notary/notary.ts";
import { anchorRoutes } from "../notary/routes/anchor-routes.ts";
import { addStaleDatabaseHook } from "../notary/routes/behind-hook.ts";
import { certificateRoutes } from "../notary/routes/certificate-routes.ts";
import { entryRoutes, scrapiRoutes } from "../notary/routes/entry-routes.ts";
import { entryStateRoutes } from "../notary/routes/entry-state-routes.ts";
import { historyRoutes } from "../notary/routes/history-routes.ts";
import { logRoutes } from "../notary/routes/log-routes.ts";
import { batchRoutes, statementRoutes } from "../notary/routes/registration-routes.ts";
import { searchRoutes } from "../notary/routes/search-routes.ts";
import { addResponseSigning } from "../notary/routes/signed-responses.ts";
import { statusProofRoutes } from "../notary/routes/status-proof-routes.ts";
import { statusRoutes } from "../notary/routes/status-routes.ts";
import { createHttp, type HttpOptions } from "../platform/http/create-http.ts";
import { createRateLimiter, type RateLimit } from "../platform/http/rate-limit.ts";
import { createBodyMemoryBudget } from "../platform/http/raw-body.ts";
import { addSecurityHook } from "../platform/http/security-hook.ts";
import type { SecurityLog } from "../platform/http/security-log.ts";
import type { NotaryAuthority } from "../platform/tsa/notary-authority.ts";
import { timeStampRoutes } from "../platform/tsa/time-stamp-routes.ts";
import type { Agency } from "./agency.ts";
import type { Alarms } from "./alarms/alarms.ts";
import type { Auditing } from "./audit/auditing.ts";
import type { Backups } from "./backup/backups.ts";
import type { CheckWatch } from "./checks/watch-checks.ts";
import type { Networks } from "./networks.ts";
import { describeOffice, type OfficeInfo } from "./office.ts";
import { auditRoutes } from "./routes/audit-routes.ts";
import { backupRoutes } from "./routes/backup-routes.ts";
import { checklistRoutes } from "./routes/checklist-routes.ts";
import { addClosureHook } from "./routes/closure-hook.ts";
import { docsRoutes, homeRoutes } from "./routes/docs-routes.ts";
import { addRouteLimits } from "./routes/enforce-route-limits.ts";
import { introductionRoutes } from "./routes/introduction-routes.ts";
import { networkRoutes } from "./routes/network-routes.ts";
import { registerOpenApi, withTag } from "./routes/openapi.ts";
import { addPortal, hasPortal } from "./routes/portal-routes.ts";
import { restoreRoutes } from "./routes/restore-routes.ts";
import type { RouteContext } from "./routes/route-context.ts";
import { routeLimits } from "./routes/route-limits.ts";
import { trustRoutes } from "./routes/trust-routes.ts";

export interface AppSettings extends HttpOptions {
  /** Refuses a request, before anything else is done with it, by throwing. */
  readonly admit?: (request: FastifyRequest) => void;
  /**
   * Limits for each client: registered statements, and read requests. If set, the limits in `routeLimits` apply too.
   * Default: none.
   */
  readonly rateLimits?: { readonly register: RateLimit; readonly read: RateLimit };
  /** The notary's public address, for links in what it creates: an origin such as `https://notary.example.gov`. */
  readonly publicUrl?: string;
  /** Bytes of one batch. Default 16 MiB. */
  readonly maxBatchBytes?: number;
  /** Statements in one batch. Default 8,192. */
  readonly maxBatchStatements?: number;
  /** The limit on the total bytes of request bodies in memory. Beyond it, requests get 503. Default 128 MiB. */
  readonly maxIntakeBytes?: number;
  /** Plans ledger networks; without it its routes do not exist. */
  readonly networks?: Networks | undefined;
  /** Folder of the built portal, served at `/`. Without it there is a plain front page. */
  readonly portal?: string;
  /** The agency that the portal names as its operator. */
  readonly agency?: Agency | undefined;
}

/** The settings, and the opened parts that the routes serve. */
export interface AppOptions extends AppSettings {
  readonly notary: Notary;
  /** Answers POST /tsa; without it that route does not exist. */
  readonly authority?: NotaryAuthority;
  /** Tokens, certificates and sessions. */
  readonly access?: AccessControl;
  /** Receives sign-ins and refusals. */
  readonly securityLog?: SecurityLog;
  /** The encrypted store of files; without it its routes do not exist. */
  readonly vault?: Vault;
  /** Holds the vault's working copies and scratch files. Default: the system's temporary folder. */
  readonly dataFolder?: string;
  /** Packages for courts, and disclosures; without it their routes do not exist. */
  readonly disclosing?: DisclosureService;
  /** Registers; without them their routes do not exist. */
  readonly registers?: Registers | undefined;
  /** Issues the registers' credentials to wallets. */
  readonly wallets?: Wallets | undefined;
  /** Why the notary has no registers. */
  readonly noRegisters?: string | undefined;
  /** Audits on request; without it their route does not exist. */
  readonly auditing?: Auditing;
  /** The notary's own backups; without it their routes do not exist. */
  readonly backups?: Backups;
  /** The alarms about stored data, which the status shows. */
  readonly alarms?: Alarms;
  /** The guards that report to this notary; without it their routes do not exist. */
  readonly guards?: Guards;
  /** The programs that the notary signs for; without it their routes do not exist. */
  readonly programs?: Programs;
  /** Mail and webhook; without it the test notice's route does not exist. */
  readonly notices?: Notices;
  /** A token that allows everything; for an application without `access`. */
  readonly adminToken?: string;
  /** Without it the checklist's routes do not exist. */
  readonly checks?: CheckWatch;
}

/** The groups of routes, under their headings in the OpenAPI document. */
const routeGroups = {
  programs: [notarizeRoutes, verifyRoutes, webhookRoutes],
  registration: [batchRoutes],
  SCRAPI: [statementRoutes, scrapiRoutes],
  entries: [entryRoutes, searchRoutes, entryStateRoutes, statusProofRoutes, certificateRoutes],
  issuers: [issuerRoutes],
  access: [tokenRoutes, sessionRoutes],
  devices: [deviceRoutes],
  guards: [guardRoutes],
  staff: [staffRoutes],
  vault: [objectRoutes, uploadRoutes, labelRoutes, caseRoutes, workingCopyRoutes, redactionRoutes, vaultAdminRoutes],
  disclosure: [senderRoutes, recipientRoutes],
  registers: [registerRoutes, introductionRoutes],
  wallets: [walletRoutes],
  audit: [auditRoutes],
  status: [checklistRoutes, trustRoutes, backupRoutes, restoreRoutes, noticeRoutes, statusRoutes, historyRoutes],
  log: [logRoutes],
  anchors: [anchorRoutes],
  network: [networkRoutes],
  "time stamps": [timeStampRoutes],
};

/** The application, not listening yet. Closing it does not close the notary. */
export async function createApp(options: AppOptions): Promise<FastifyInstance> {
  const { notary, rateLimits } = options;
  const { app, isStopping } = createHttp(options, {
    readRateLimit: rateLimits?.read,
    onProblem: (code) => notary.metrics.refusals.inc({ code }),
  });
  const context: RouteContext = {
    ...options,
    memoryBudget: createBodyMemoryBudget(options.maxIntakeBytes ?? 128 * 1024 * 1024),
    limits: {
      maxBatchBytes: options.maxBatchBytes ?? routeLimits.batch.maxBodyBytes,
      maxBatchStatements: options.maxBatchStatements ?? 8192,
    },
    statementLimiter: rateLimits && createRateLimiter(rateLimits.register),
    isStopping,
    alarmsFor: ({ principal }) => ({
      ...options.alarms?.statusFor(principal),
      ...(options.guards?.hasPendingAlarm() && { guardAlarm: true }),
      ...(options.backups?.failureMessage() !== undefined && { backupAlarm: true }),
      ...(options.checks?.hasFailure() && { checkAlarm: true }),
      ...(principal && options.notices && isDeliveryFailing(options.notices) && { noticeAlarm: true }),
    }),
  };
  const { admit } = options;
  if (admit !== undefined) app.addHook("onRequest", async (request) => admit(request));
  const isAdminToken =
    options.adminToken === undefined ? (): boolean => false : createSecretMatcher(options.adminToken);
  addAccessHook(app, options.access?.identify ?? createIdentify({ isAdminToken }));
  if (options.securityLog !== undefined) addSecurityHook(app, options.securityLog);
  addStaleDatabaseHook(app, notary);
  addResponseSigning(app, notary);
  addRouteLimits(app, rateLimits !== undefined, options.registers);
  await registerOpenApi(app, rateLimits);
  await app.register(async (api) => {
    addClosureHook(api, notary.closure);
    for (const [tag, group] of Object.entries(routeGroups))
      for (const routes of group) await api.register(withTag(tag, routes), context);
  });
  await app.register(docsRoutes);
  const getOffice = (): OfficeInfo => describeOffice(notary.timeZone, options.registers?.allRules());
  if (hasPortal(options.portal)) addPortal(app, options.portal, options.agency, getOffice);
  else await app.register(homeRoutes, context);
  await app.ready();
  return app;
}
