/** The one list of checks, over the services of a running notary. */

import type { RegisterParty } from "@attestry/core/register";
import { checkDraftIsWhole, findLastPublication, readTrustDraft } from "@attestry/notary/internal/access-store";
import { describeStatus } from "@attestry/notary/internal/routes";
import type { SecurityLog } from "@attestry/platform/internal/http";
import { getProxyRouter } from "@attestry/platform/internal/process-proxy";
import { isInProduction } from "./checks/backup-checks.ts";
import { type CheckItem, runChecks } from "./checks/finding.ts";
import { folderChecks } from "./checks/folder-checks.ts";
import { hasRecords } from "./checks/has-records.ts";
import { ledgerNodeChecks } from "./checks/ledger-node-checks.ts";
import { type OfficeSubject, officeChecks } from "./checks/office-checks.ts";
import { partnerChecks } from "./checks/partner-checks.ts";
import { predecessorChecks } from "./checks/predecessor-checks.ts";
import { type ProcessSubject, processChecks } from "./checks/process-checks.ts";
import { proxyChecks } from "./checks/proxy-checks.ts";
import { registerLedgerChecks } from "./checks/register-ledger-checks.ts";
import { statusChecks } from "./checks/status-checks.ts";
import { storageChecks } from "./checks/storage-checks.ts";
import { storedFileChecks } from "./checks/stored-file-checks.ts";
import { timeStampChecks } from "./checks/time-stamp-checks.ts";
import { tokenChecks } from "./checks/token-checks.ts";
import { type CheckWatch, watchChecks } from "./checks/watch-checks.ts";
import { watcherChecks } from "./checks/watcher-checks.ts";
import type { PublicTimeStamps } from "./public-time-stamps.ts";
import type { ServedTls } from "./served-tls.ts";
import type { ServerOptions } from "./server-options.ts";
import type { BaseServices } from "./start-base-services.ts";
import type { Features } from "./start-features.ts";

export interface CheckDeps
  extends BaseServices,
    Pick<Features, "access" | "devices" | "extensions" | "pairings" | "registers" | "vault" | "ownersUpgrade"> {
  readonly securityLog: SecurityLog;
  readonly strandedPasskeys: ReadonlySet<RegisterParty>;
  readonly servedTls: ServedTls;
  readonly timeStamps: PublicTimeStamps;
}

/** How often the databases are searched and the mail server is tried. With two runs, that tells within an hour. */
const costlyIntervalSeconds = 2400;

export function startChecks(options: ServerOptions, deps: CheckDeps): CheckWatch {
  const { folder, notary, notices, alarms, backups, extensions, logger } = deps;
  const unattendedChecks: typeof watcherChecks = Object.assign(
    {},
    ...extensions.map(({ checks }) => checks),
    watcherChecks,
  );
  let costly: { readonly time: number; readonly items: readonly CheckItem[] } | undefined;
  let mailTriedAt = 0;
  const startedAt = deps.now();

  const findWitnessProblem = (url: string): string | undefined =>
    notary.status.witnesses.find((witness) => witness.url === url)?.problem;

  async function runList(isScheduled: boolean): Promise<CheckItem[]> {
    const now = deps.now();
    const isDue = (time: number): boolean => Math.abs(now - time) >= costlyIntervalSeconds;
    if (isScheduled && isDue(mailTriedAt)) {
      mailTriedAt = now;
      await notices.probeMail();
    }
    if (isScheduled) await deps.pairings.visitPartners();
    const run: typeof runChecks = (checks, subject) => runChecks(checks, subject, notary.timeZone);
    // A problem is looked at in each run, so that its end is seen soon.
    const hasProblem = costly?.items.some(({ result }) => result !== "pass");
    if (costly === undefined || !isScheduled || isDue(costly.time) || hasProblem)
      costly = { time: now, items: await run(storageChecks, { folder, storage: notary.storage, now }) };
    const refreshItems = await run({ backup: () => backups.refresh().then(() => []) }, undefined);
    const running = {
      backupState: backups.state(),
      changeTimes: backups.readRunnerChangeTimes(),
      incrementState: backups.incrementState(),
      deliveryRecord: notices.getDeliveryRecord(),
      backupPlan: options.backups,
      startedAt,
      isInProduction: isInProduction(options),
      isBackupDeclined: options.isBackupDeclined,
      auditIntervalSeconds: options.auditEvery,
    };
    // An extension's checks read its current state, which another server may have changed. So they precede its alarm.
    const unattendedItems = await run(unattendedChecks, deps);
    const guardAlarm = extensions.some((extension) => extension.hasPendingAlarm?.());
    const status = { ...describeStatus(notary), ...alarms.statusFor(undefined), guardAlarm };
    const processItems = await run(processChecks, describeProcess(options, deps, now));
    const connectsToLedger = notary.gate.mayRun({ activeCopy: true, decidedRestore: true });
    const registerLedgerItems = connectsToLedger ? await run(registerLedgerChecks, deps.registers) : [];
    const hasNamedNodes = registerLedgerItems.some(({ code }) => code === "register-ledger-degraded");
    return [
      ...costly.items,
      ...(await run(folderChecks, { folder, now, running, hasRecords: () => hasRecords(notary.storage) })),
      ...refreshItems,
      ...(await run(statusChecks, { status, now, checkReady: () => notary.checkReady(), findWitnessProblem })),
      ...registerLedgerItems,
      ...(hasNamedNodes ? [] : await run(ledgerNodeChecks, notary.status.anchoring.places)),
      ...(await run(partnerChecks, { listPairings: deps.pairings.list, now })),
      ...unattendedItems,
      ...(await run(storedFileChecks, deps)),
      ...processItems,
      ...(await run(predecessorChecks, deps)),
      ...(await run(proxyChecks, getProxyRouter())),
      ...(await run(tokenChecks, deps.access)),
      ...(await run(officeChecks, { ...describeOffice(options, deps, now), processItems })),
      ...(await run(timeStampChecks, deps)),
    ];
  }

  return watchChecks({
    runList,
    runQuickList: () => runChecks(unattendedChecks, deps, notary.timeZone),
    notices,
    path: folder.toldFindings,
    peers: notary.peers,
    gate: notary.gate,
    pingUrl: options.pingUrl,
    times: options.checkTimes,
    registry: notary.metrics.registry,
    now: deps.now,
    logger,
  });
}

function describeProcess(options: ServerOptions, deps: CheckDeps, now: number): ProcessSubject {
  const { trustProxy, publicUrl, anchoring = [] } = options;
  return {
    now,
    notary: deps.notary,
    tls: deps.servedTls.getTls(),
    renewalProblem: deps.servedTls.getRenewalProblem(),
    publicUrl,
    proxyUrl: trustProxy ? publicUrl : undefined,
    pdfSigning: deps.pdfSigning,
    pdfProblem: options.pdfProblem,
    missingFiles: options.missingFiles ?? [],
    ledgers: anchoring,
    backupLocation: deps.writerWatch.getLastAnswer(),
    lostSecurityLines: deps.securityLog.failedLineCount,
  };
}

function describeOffice(
  { publicUrl }: ServerOptions,
  deps: CheckDeps,
  now: number,
): Omit<OfficeSubject, "processItems"> {
  const { notary, access, registers } = deps;
  return {
    now,
    agencyName: deps.agency?.name,
    timeZone: notary.timeZone,
    publicUrl,
    hasTls: deps.servedTls.getTls() !== undefined,
    providerLabels: access.signIn.providers.map(({ label }) => label),
    providerIds: access.signIn.providers.map(({ id }) => id),
    strandedPasskeys: deps.strandedPasskeys,
    listPeople: () => access.people.list(),
    listLedgerWaits: () => registers?.listLedgerWaits() ?? [],
    listRules: () => [...(registers?.allRules().values() ?? [])],
    listRecoveries: async () => (await registers?.listRecoveries()) ?? [],
    async readTrustFingerprint() {
      const draft = await readTrustDraft(notary, access);
      checkDraftIsWhole(draft);
      return draft.fingerprint;
    },
    findLastPublication: () => findLastPublication(access.actions),
  };
}
