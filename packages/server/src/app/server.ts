/**
 * A notary with its HTTP server: opens the data folder, applies the safeguards for a public address, and shuts down
 * gracefully.
 */

import {
  createInvitationLink,
  localPrincipal,
  logGrants,
  passkeyAddressOf,
  requirePasskeyOrigin,
} from "@attestry/notary/internal/access";
import { guardLocalHost } from "@attestry/notary/internal/anchoring";
import { leaderDuty } from "@attestry/notary/internal/peers";
import { notaryLimits } from "@attestry/notary/internal/routes";
import { type NotaryAddress, writeAddressNote } from "@attestry/platform/internal/folder";
import { commonLimits, openSecurityLog } from "@attestry/platform/internal/http";
import { listen, passphraseRequiredError, stopServer } from "@attestry/platform/internal/http-server";
import { checkFipsProvider } from "@attestry/platform/internal/keys";
import { describeSystemError, isLoopback } from "@attestry/platform/internal/system";
import { listRegisterContracts } from "@attestry/registers/internal/applications";
import type { Registers } from "@attestry/registers/internal/registers";
import { describeObjectStore, readVaultConfig } from "@attestry/vault/internal/vault";
import { type AppOptions, createApp } from "./app.ts";
import type { Succession } from "./backup/assess-copy.ts";
import { createScheduledAudits } from "./create-audits.ts";
import { parseRegisters } from "./office.ts";
import { addOperationMetrics } from "./operation-metrics.ts";
import { loadPublicTimeStamps } from "./public-time-stamps.ts";
import { createServedTls } from "./served-tls.ts";
import type { RunningServer, ServerOptions } from "./server-options.ts";
import { startBaseServices } from "./start-base-services.ts";
import { startChecks } from "./start-checks.ts";
import { startFeatures } from "./start-features.ts";
import { findLedgerWarnings, findWarnings } from "./start-warnings.ts";
import { watchStartupProgress } from "./startup-progress.ts";
import { runWithSuccessors, type ServerRun } from "./succession.ts";

export type { RunningServer, ServerOptions };

/** Limits for each client, when clients other than this machine's own user can connect. */
export const defaultRateLimits: NonNullable<AppOptions["rateLimits"]> = {
  register: notaryLimits.batch.requestRate,
  read: commonLimits.general.requestRate,
};

/**
 * Starts a notary. On a loopback address it enrolls the local user's key (DIR/keys/issuer.pem, created if missing), and
 * applies no rate limits, unless they are configured or `trustProxy` is set.
 * @throws as `createNotary`; USAGE_PASSPHRASE for unencrypted keys on an address that others can reach; USAGE when the
 *   address cannot be listened on; USAGE_PENDING when the settings would end pending applications; USAGE_LOCK_OUT
 */
export function startServer(options: ServerOptions): Promise<RunningServer> {
  return runWithSuccessors(options, startOnce);
}

async function startOnce(options: ServerOptions, succession: Succession): Promise<ServerRun> {
  const { host = "127.0.0.1", port = 8080, publicUrl, stopTimeout = 10_000 } = options;
  const isLoopbackHost = isLoopback(host);
  checkPassphrase(options, host);
  checkFipsProvider();
  const chosenRegisters = options.registers && parseRegisters(options.registers);
  await using cleanup = new AsyncDisposableStack();
  let registers: Registers | undefined;
  const baseServices = await startBaseServices(options, cleanup, (name) => registers?.isPublic(name) === true);
  const { folder, agency, notary, notices, alarms, backups, authority, pdfSigning, logger } = baseServices;
  const { peers, gate, isolation } = notary;
  const isProxied = options.trustProxy !== undefined && options.trustProxy !== false;
  const rateLimits = options.rateLimits ?? (isLoopbackHost && !isProxied ? undefined : defaultRateLimits);
  const { securityLog: _log, backups: _plan, registers: _chosen, ...appSettings } = options; // the app takes them opened
  const commonOptions = { ...appSettings, notary, agency, logger, ...(rateLimits && { rateLimits }) };
  await using startupProgress = watchStartupProgress({ ...commonOptions, host, port });
  const { upgrade, signInMethods, ...features } = await startFeatures(
    { ...options, registers: chosenRegisters },
    baseServices,
    cleanup,
    startupProgress,
  );
  const { access, apiClients, registersProblem } = features;
  registers = features.registers;
  notary.setRegisterContracts(() => listRegisterContracts(features.registers?.allRules().values()));
  const timeStamps = await loadPublicTimeStamps(options, { notary, actions: access.actions, logger });
  const auditing = createScheduledAudits(options, baseServices, access);
  cleanup.defer(auditing.close);
  const { securityLog: securityLogPath = folder.securityLog } = options;
  const securityLog = openSecurityLog(
    () => (isolation.isIsolated() && securityLogPath !== "-" ? folder.securityLog : securityLogPath),
    logger,
  );
  cleanup.defer(securityLog.close);
  logGrants(access.actions, securityLog);
  const servedTls = createServedTls(options, securityLog);
  addOperationMetrics({
    notary,
    folder,
    securityLog,
    getTlsCertificates: servedTls.getTls,
    pdfCertificateExpiresAt: pdfSigning?.expiresAt,
  });
  const { strandedPasskeys } = signInMethods;
  const checks = startChecks(options, {
    ...baseServices,
    ...features,
    securityLog,
    strandedPasskeys,
    servedTls,
    timeStamps,
  });
  cleanup.defer(checks.close);
  await checks.start();
  const app = await createApp({
    ...commonOptions,
    dataFolder: folder.folder,
    securityLog,
    checks,
    timeStamps,
    authority,
    ...features,
    auditing,
    backups,
    writerWatch: baseServices.writerWatch,
    alarms,
    notices,
    succession,
  });
  await startupProgress[Symbol.asyncDispose]();
  const url = await listen(app, host, port);
  const addressNote = cleanup.use(new DisposableStack());
  const ips = app.addresses().flatMap((bound) => (typeof bound === "string" ? [] : [bound.address]));
  const noteWarnings = noteAddress(folder.folder, { url, host, ips, publicUrl, origin: notary.origin }, addressNote);
  if (isLoopbackHost && !isProxied && options.tls === undefined) access.setLoopbackUrl(url);
  await signInMethods.save();
  await notary.restrictedMode.restores
    .refresh()
    .then(notary.readGaps)
    .catch((err: unknown) => logger.error({ err }, "the state of restores cannot be read"));
  // A notary that awaits the decision on its restore registers nothing. So its own work waits too.
  const isWaiting = !gate.mayRun({ decidedRestore: true });
  const activeRegisters = gate.mayRun({ activeCopy: true }) ? registers : undefined;
  const setAddress = async (): Promise<readonly string[]> => (await activeRegisters?.setListenUrl(url)) ?? [];
  const addressWarnings = isWaiting ? [] : await setAddress();
  const warnings = [
    ...noteWarnings,
    ...addressWarnings,
    ...findLedgerWarnings(activeRegisters, options.ledgerRegisters),
    ...access.warnings,
    ...(await findWarnings(baseServices, options)),
  ];
  for (const warning of warnings) logger.warn(warning);
  logger.info({ url, origin: notary.origin, treeSize: notary.status.head.size }, "listening");
  const hostingLedger = options.anchoring?.find((ledgerConfig) => ledgerConfig.registers !== undefined);
  const registerHost = hostingLedger?.registers && guardLocalHost(peers, hostingLedger, hostingLedger.registers);
  const ledger = hostingLedger?.isLocal
    ? registerHost
    : registerHost?.then((opened) => isolation.ended.then(() => opened));
  const connectLedger = (): unknown => activeRegisters?.connectLedger(options.ledgerRegisters ?? [], ledger);
  const startWriting = async (): Promise<void> => {
    await upgrade?.();
    await Promise.all([access.start(), apiClients.start(), features.disclosureService.start()]);
    for (const extension of features.extensions) extension.start?.();
  };
  if (isWaiting)
    notary.pause.onDecided(async () => {
      for (const warning of await setAddress()) logger.warn(warning);
      connectLedger();
      await startWriting();
    });
  else connectLedger();
  const startWork = async (): Promise<void> => {
    notary.startAnchoring();
    void timeStamps.start();
    if (!isWaiting) await startWriting();
  };
  const isWorkUrgent = access.hasPendingRevocations || upgrade !== undefined;
  if (isWorkUrgent) await startWork();
  peers?.offerDuty(leaderDuty);
  // harmless: tried again; if this fails, the next heartbeat tells the other notaries
  await peers?.sendHeartbeat().catch(() => {});
  // Ledger drivers load slowly, so this is normally deferred until the server can answer its first request. It follows the
  // heartbeat, since only a notary that knows that it leads ends what has expired meanwhile.
  if (!isWorkUrgent) setImmediate(startWork);
  cleanup.defer(async () => peers?.leave()); // runs before the parts that its tasks use are closed
  const { objects } = readVaultConfig(folder.vaultConfig);
  const resources = cleanup.move();
  let closing: Promise<void> | undefined;
  const close = async (): Promise<void> => {
    addressNote.dispose();
    await stopServer(app, stopTimeout);
    await resources.disposeAsync();
    logger.info("stopped");
  };
  return {
    url,
    notary,
    access,
    checks,
    registersProblem,
    objectStoreName: objects && describeObjectStore(objects),
    warnings,
    makePortalLink: () => `${publicUrl ?? url}/auth/local?code=${access.signIn.createLocalCode().code}`,
    async inviteAdministrator({ name, address = url } = {}) {
      const passkeyOrigin = requirePasskeyOrigin(passkeyAddressOf(publicUrl, address));
      return createInvitationLink(passkeyOrigin, await access.people.invite(localPrincipal, name, ["administrator"]));
    },
    replaceTls: (next) => servedTls.replace(app, next),
    noteTlsRefusal: servedTls.noteRefusal,
    close(): Promise<void> {
      closing ??= close();
      return closing;
    },
  };
}

/** Returns a warning if that fails, since a notary must start on a full disk too. */
function noteAddress(folder: string, address: NotaryAddress, resources: DisposableStack): string[] {
  try {
    resources.use(writeAddressNote(folder, address));
    return [];
  } catch (error) {
    const remedy = "Until that is fixed and the notary is restarted, commands need --server and --token-file.";
    return [`The notary's address cannot be noted in ${folder}: ${describeSystemError(error)}. ${remedy}`];
  }
}

function checkPassphrase({ passphrase, noPassphrase }: ServerOptions, host: string): void {
  if (isLoopback(host) || passphrase !== undefined || noPassphrase === true) return;
  throw passphraseRequiredError(host);
}
