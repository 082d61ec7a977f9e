/**
 * Stores mismatches and failed audits until they are repaired, notifies the people on duty, and tells Prometheus
 * whether there are any.
 */

import type { Alarm, NotaryStatus } from "@attestry/core/client";
import { runEvery } from "@attestry/core/internal/every";
import { can, type Principal } from "@attestry/notary/internal/access";
import { ledgerPart, type Mismatch, type MismatchTracker, storedItemKeyOf } from "@attestry/notary/internal/map";
import { addGauge } from "@attestry/notary/internal/metrics";
import { isDeliveryFailing, type Notices } from "@attestry/notary/internal/notices";
import type { Peers } from "@attestry/notary/internal/peers";
import type { DataFolder } from "@attestry/platform/internal/data-folder";
import { createJsonSaver, toIsoTime } from "@attestry/platform/internal/system";
import type { Logger } from "pino";
import type { Registry } from "prom-client";
import { type AuditReport, readAuditReport } from "../audit/audit-report.ts";
import { type IsRegisterVisible, redactMismatch, redactReport } from "../audit/redact-items.ts";
import { confirmMismatches } from "./confirm-mismatches.ts";
import {
  describeAlarm,
  hintOfAlarm,
  listAuditAlarms,
  readSavedAlarms,
  saveAuditResult,
  toAlarm,
} from "./saved-alarms.ts";
import { shareMismatches } from "./share-mismatches.ts";

export interface Alarms {
  /** Failed audits, then mismatches, oldest first. No item of a closed register is named. */
  list(): Alarm[];
  /** Administrators and auditors see the list. Others learn only that there is an alarm, never what it concerns. */
  statusFor(principal: Principal | undefined): Pick<NotaryStatus, "repairNeeded" | "alarms">;
  /**
   * An audit that finishes without findings ends the alarms from before its start, except those about a ledger.
   * @param report undefined if a repair has fixed the last audit's findings
   * @param wasNotified whether another notary ran the audit, and so has notified the people on duty
   */
  onAuditEnded(report: AuditReport | undefined, wasNotified?: boolean): void;
  close(): Promise<void>;
}

export interface AlarmDeps {
  readonly folder: DataFolder;
  readonly mismatches: MismatchTracker;
  readonly notices: Notices;
  /** The other notaries of a database, which all show the same alarms. */
  readonly peers?: Peers | undefined;
  /** Only on a shared database: see `confirmMismatches`. */
  readonly hasOutdatedKeys?: (() => Promise<boolean>) | undefined;
  readonly isPublicRegister: IsRegisterVisible;
  readonly registry: Registry;
  readonly logger: Pick<Logger, "error" | "warn">;
}

const noticeSubjects: Readonly<Record<Alarm["kind"], string>> = {
  mismatch: "stored data differs from the log",
  ledger: "a record differs from its ledger",
  "audit-failed": "an audit failed",
  "audit-stopped": "an audit failed",
};

/** Milliseconds between polls for the result of an `attestry audit`, which runs in another process. */
const pollIntervalMs = 10_000;

/**
 * Call it before opening the features that check their data, so that they can clear the saved alarms about data that
 * has been repaired.
 */
export function loadAlarms(deps: AlarmDeps): Alarms {
  const { folder, notices, peers, hasOutdatedKeys, isPublicRegister, registry, logger } = deps;
  const mismatches = hasOutdatedKeys ? confirmMismatches(deps.mismatches, hasOutdatedKeys) : deps.mismatches;
  const saved = readSavedAlarms(folder);
  let { toldAudits: notifiedAudits } = saved;
  let lastReport = readAuditReport(folder.lastAudit);
  let pendingNotice: Promise<unknown> = Promise.resolve();
  let pendingWrite: Promise<void> = Promise.resolve();
  // An alarm is saved after its notice; otherwise a crash in between would mean that the notice is never sent.
  const write = createJsonSaver(
    folder.alarms,
    async () => {
      const value = { mismatches: mismatches.list(), toldAudits: notifiedAudits };
      await pendingNotice;
      return value;
    },
    logger,
  );
  const save = (): void => {
    pendingWrite = write();
  };

  function notify(alarm: Alarm): void {
    const line = `${notices.formatTime(alarm.time)} ${describeAlarm(alarm)}`;
    pendingNotice = notices.send({
      subject: `Attestry: ${noticeSubjects[alarm.kind]}`,
      line,
      advice: hintOfAlarm(alarm),
    });
    save();
  }

  function refreshAuditAlarms(): Alarm[] {
    const alarms = listAuditAlarms(folder, lastReport && redactReport(lastReport, isPublicRegister));
    const unnotified = alarms.filter(({ time }) => !notifiedAudits.includes(time));
    notifiedAudits = alarms.map(({ time }) => time);
    for (const alarm of unnotified) notify(alarm);
    return alarms;
  }

  const toRedactedAlarm = (mismatch: Mismatch): Alarm => toAlarm(redactMismatch(mismatch, isPublicRegister));
  const savedKeys = new Set(saved.mismatches.map(storedItemKeyOf));
  for (const mismatch of mismatches.list())
    if (!savedKeys.has(storedItemKeyOf(mismatch))) notify(toRedactedAlarm(mismatch));
  mismatches.restore(saved.mismatches);
  mismatches.watch((mismatch) => notify(toRedactedAlarm(mismatch)), save);
  refreshAuditAlarms();
  const poller = runEvery("looking for failed audits", pollIntervalMs, refreshAuditAlarms, { logger });
  if (peers !== undefined) shareMismatches(peers, mismatches, save);
  // `attestry audit` may only read the database, so it notes its failure in one notary's folder. That notary tells the
  // others.
  peers?.publish("failed audit", () => listAuditAlarms(folder, undefined));
  const listOtherAlarms = (convert: (mismatch: Mismatch) => Alarm): Alarm[] => [
    ...(peers?.readPublished<Alarm[]>("failed audit").flat() ?? []),
    ...mismatches.list().map(convert),
  ];
  const list = (): Alarm[] => [...refreshAuditAlarms(), ...listOtherAlarms(toRedactedAlarm)];
  addMetrics(registry, list, notices);
  return {
    list,
    statusFor(principal) {
      const alarms = list();
      if (alarms.length === 0) return {};
      if (principal === undefined || !can(principal, "audit:run")) return { repairNeeded: true };
      const visibleAlarms = can(principal, "register:read")
        ? [...listAuditAlarms(folder, lastReport), ...listOtherAlarms(toAlarm)]
        : alarms;
      return { repairNeeded: true, alarms: visibleAlarms };
    },
    onAuditEnded(report, wasNotified = false) {
      lastReport = report;
      if (wasNotified && report !== undefined) notifiedAudits = [...notifiedAudits, report.endedAt];
      if (wasNotified) save();
      if (report?.findings === 0 && report.problem === undefined) {
        const isOlder = (time: string): boolean => Date.parse(time) <= Date.parse(report.startedAt);
        if (listAuditAlarms(folder, undefined).every(({ time }) => isOlder(time)))
          saveAuditResult(folder.folder, false);
        for (const mismatch of mismatches.list())
          if (mismatch.part !== ledgerPart && isOlder(toIsoTime(mismatch.time))) mismatches.clear(mismatch);
      }
      refreshAuditAlarms();
    },
    async close() {
      await poller.stop();
      await pendingWrite;
    },
  };
}

/** Anybody can read the metrics, so they say only whether there is an alarm. */
function addMetrics(registry: Registry, list: () => Alarm[], notices: Notices): void {
  const help = "Whether stored data differs from the log, or an audit failed.";
  addGauge(registry, "attestry_repair_needed", help, () => list().length > 0);
  addGauge(registry, "attestry_notices_failing", "Whether a notice to the people on duty could not be delivered.", () =>
    isDeliveryFailing(notices),
  );
}
