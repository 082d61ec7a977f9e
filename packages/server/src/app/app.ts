/** The notary's HTTP server: all groups of routes over one notary. */

import type { Devices } from "@attestry/evidence/internal/devices";
import type { DisclosureService } from "@attestry/evidence/internal/disclosure";
import {
  addAccessHook,
  createIdentify,
  createSecretMatcher,
  slowFailedSignIns,
} from "@attestry/notary/internal/access";
import type { AccessControl } from "@attestry/notary/internal/access-store";
import type { Notary } from "@attestry/notary/internal/notary";
import { isDeliveryFailing, type Notices } from "@attestry/notary/internal/notices";
import {
  addCatchUpHook,
  addOutdatedHook,
  addResponseSigning,
  addStaleDatabaseHook,
  notaryLimits,
} from "@attestry/notary/internal/routes";
import {
  addSecurityHook,
  createBodyMemoryBudget,
  createRateLimiter,
  type RateLimit,
  type SecurityLog,
} from "@attestry/platform/internal/http";
import { createHttp, type HttpOptions } from "@attestry/platform/internal/http-server";
import type { NotaryAuthority } from "@attestry/platform/internal/tsa";
import type { OpenExtension } from "@attestry/registers/internal/extension";
import type { Registers } from "@attestry/registers/internal/registers";
import type { Wallets } from "@attestry/registers/internal/start";
import type { Vault } from "@attestry/vault/internal/vault";
import type { FastifyInstance, FastifyRequest } from "fastify";
import type { ApiClients } from "../features/api-clients/api-clients.ts";
import type { Pairings } from "../features/pairing/pairings.ts";
import type { Agency } from "./agency.ts";
import type { Alarms } from "./alarms/alarms.ts";
import type { Auditing } from "./audit/auditing.ts";
import type { Succession } from "./backup/assess-copy.ts";
import type { Backups } from "./backup/backups.ts";
import type { WriterWatch } from "./backup/writer/writer-watch.ts";
import type { CheckWatch } from "./checks/watch-checks.ts";
import type { Networks } from "./networks.ts";
import { describeOffice, type OfficeInfo } from "./office.ts";
import type { PublicTimeStamps } from "./public-time-stamps.ts";
import { addApiRoutes } from "./routes/api-routes.ts";
import { docsRoutes, homeRoutes } from "./routes/docs-routes.ts";
import { addRouteLimits } from "./routes/enforce-route-limits.ts";
import { registerOpenApi } from "./routes/openapi.ts";
import { addPortal, hasPortal } from "./routes/portal-routes.ts";
import { addRestrictedModeHook } from "./routes/restricted-mode-hook.ts";
import type { RouteContext } from "./routes/route-context.ts";

export interface AppSettings extends HttpOptions {
  /** Refuses a request, before anything else is done with it, by throwing. */
  readonly admit?: (request: FastifyRequest) => void;
  /**
   * Limits for each client: registered statements, and read requests. If set, the routes' own limits apply too.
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
  /** The choice of public time stamp authorities. */
  readonly timeStamps?: PublicTimeStamps;
  /** Tokens, certificates and sessions. */
  readonly access?: AccessControl;
  /** Receives sign-ins and refusals. */
  readonly securityLog?: SecurityLog;
  /** How long the first slowed refusal of a sign-in waits. Default: a second. */
  readonly failedSignInDelayMs?: number;
  /** The encrypted store of files; without it its routes do not exist. */
  readonly vault?: Vault;
  /** Holds the vault's working copies and scratch files. Default: the system's temporary folder. */
  readonly dataFolder?: string;
  /** Packages for courts, and disclosures; without it their routes do not exist. */
  readonly disclosureService?: DisclosureService;
  /** Registers; without them their routes do not exist. */
  readonly registers?: Registers | undefined;
  /** Issues the registers' credentials to wallets. */
  readonly wallets?: Wallets | undefined;
  /** Why the notary has no registers. */
  readonly registersProblem?: string | undefined;
  /** Audits on request; without it their route does not exist. */
  readonly auditing?: Auditing;
  /** The notary's own backups; without it their routes do not exist. */
  readonly backups?: Backups;
  readonly writerWatch?: WriterWatch;
  /** Lets the notary go on as its own successor. */
  readonly succession?: Succession;
  /** The alarms about stored data, which the status shows. */
  readonly alarms?: Alarms;
  /** The recording devices; without it their routes do not exist. */
  readonly devices?: Devices;
  /** The opened extensions; without them their routes do not exist. */
  readonly extensions?: readonly OpenExtension[];
  /** The offices that this one is paired with; without it the notary is no witness. */
  readonly pairings?: Pairings;
  /** The programs that the notary signs for; without it their routes do not exist. */
  readonly apiClients?: ApiClients;
  /** Mail and webhook; without it the test notice's route does not exist. */
  readonly notices?: Notices;
  /** A token that allows everything; for an application without `access`. */
  readonly adminToken?: string;
  /** Without it the checklist's routes do not exist. */
  readonly checks?: CheckWatch;
}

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
      maxBatchBytes: options.maxBatchBytes ?? notaryLimits.batch.maxBodyBytes,
      maxBatchStatements: options.maxBatchStatements ?? 8192,
    },
    statementLimiter: rateLimits && createRateLimiter(rateLimits.register),
    isStopping,
    alarmsFor: ({ principal }) => ({
      ...options.alarms?.statusFor(principal),
      ...(options.extensions?.some((extension) => extension.hasPendingAlarm?.()) && { guardAlarm: true }),
      ...(options.backups?.failureMessage() !== undefined && { backupAlarm: true }),
      ...(options.checks?.hasFailure() && { checkAlarm: true }),
      ...(principal && options.notices && isDeliveryFailing(options.notices) && { noticeAlarm: true }),
    }),
  };
  addOutdatedHook(app, notary.storage.database);
  const { admit } = options;
  if (admit !== undefined) app.addHook("onRequest", async (request) => admit(request));
  addCatchUpHook(app, notary);
  const isAdminToken =
    options.adminToken === undefined ? (): boolean => false : createSecretMatcher(options.adminToken);
  addAccessHook(app, options.access?.identify ?? createIdentify({ isAdminToken }));
  if (options.securityLog !== undefined) addSecurityHook(app, options.securityLog);
  if (options.access !== undefined)
    slowFailedSignIns(app, { firstDelayMs: options.failedSignInDelayMs ?? 1000, now: options.access.now });
  addStaleDatabaseHook(app, notary);
  addRestrictedModeHook(app, notary.restrictedMode, notary.pause);
  addResponseSigning(app, notary);
  addRouteLimits(app, rateLimits !== undefined, options.registers);
  await registerOpenApi(app, rateLimits);
  await addApiRoutes(app, context);
  await app.register(docsRoutes);
  const getOffice = (): OfficeInfo => describeOffice(notary.timeZone, options.registers?.allRules());
  if (hasPortal(options.portal)) addPortal(app, options.portal, options.agency, getOffice);
  else await app.register(homeRoutes, context);
  await app.ready();
  return app;
}
