/**
 * The notary's side of guards (docs/set-up/guard.md): it receives their reports, notifies the people on duty of alarms,
 * detects a guard that has fallen silent, and records acknowledgements and retirements.
 */

import { AttestryError, checkCustodyText, encodeBase64Url, encodeHex } from "@attestry/core";
import type { GuardAlarm, GuardReport, GuardState } from "@attestry/core/client";
import { runEvery as schedule } from "@attestry/core/internal/every";
import { createLock } from "@attestry/core/lock";
import type { ScanFinding } from "@attestry/core/row";
import {
  type ActionFacts,
  type ActionName,
  createLocalPrincipal,
  type Principal,
  type RecordedAction,
} from "@attestry/notary/internal/access";
import type { AccessControl } from "@attestry/notary/internal/access-store";
import { type PossiblyIncomplete, requireComplete } from "@attestry/notary/internal/map";
import { addGauge } from "@attestry/notary/internal/metrics";
import type { Notary } from "@attestry/notary/internal/notary";
import type { Notices } from "@attestry/notary/internal/notices";
import { leaderDuty } from "@attestry/notary/internal/peers";
import { toIsoTime } from "@attestry/platform/internal/system";
import type { Logger } from "pino";
import { createAlarmNotices } from "./alarm-notices.ts";
import { checkReport, invalidReportError, listScanIndexesAfter } from "./check-report.ts";
import {
  deriveGuards,
  type GuardIdentity,
  guardIdOf,
  type KnownGuard,
  type NewAlarm,
  pendingAlarmsOf,
  toAlarmFacts,
} from "./guard-actions.ts";
import { graceSeconds, listGuardProblems, unreadableTablesOf } from "./guard-problems.ts";
import { addReport, type CheckedReport, type GuardSummary, loadGuardSummaries } from "./guard-summaries.ts";
import { splitFindings, tierOfAlarm } from "./split-findings.ts";

export interface Guards {
  /**
   * Receives the reports of one guard, oldest first. A report is accepted only if it follows the last accepted one.
   * @returns the log index of the newest scan whose report the notary has
   * @throws as `checkReport` and `ActionLog.record`
   */
  receive(reports: readonly GuardReport[]): Promise<number | undefined>;
  /** @throws UNAVAILABLE_MISMATCH while an administrative action is missing, since it may be an alarm */
  list(): Promise<GuardState[]>;
  /** As `list`, but it raises no alarm, and goes by the known actions while one is missing. */
  listKnown(): Promise<GuardState[]>;
  /**
   * Records that somebody has acknowledged alarms.
   * @param ids the alarms, which must all belong to one guard
   * @throws NOT_FOUND, CONFLICT_EXISTS, MALFORMED_REQUEST; then none is acknowledged
   */
  acknowledge(principal: Principal, ids: readonly number[], reason: string): Promise<GuardAlarm[]>;
  /**
   * Records that no further scan of a guard is expected. Its open alarms stay open.
   * @throws NOT_FOUND, CONFLICT_EXISTS, MALFORMED_REQUEST
   */
  retire(principal: Principal, guard: GuardIdentity, reason: string): Promise<GuardState>;
  /** Also true if a guard is known, and a missing action may be its alarm. */
  hasPendingAlarm(): boolean;
  close(): Promise<void>;
}

export interface GuardsDeps {
  /** The file that caches the summary of each guard's reports. */
  readonly summariesPath: string;
  readonly notary: Notary;
  readonly access: Pick<AccessControl, "actions" | "notaryIssuer">;
  readonly notices: Pick<Notices, "send" | "formatTime">;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
  readonly logger: Pick<Logger, "error">;
}

const checkIntervalMs = 60_000;
/** The most open alarms of a guard that are listed, and that one action acknowledges. */
export const maxListedAlarms = 1000;
const maxAcknowledged = 50;

/** The actor that is recorded when the notary itself adds a guard or raises an alarm. No token can have this name. */
const watcherPrincipal: Principal = createLocalPrincipal("notary (guards)");

export async function loadGuards(deps: GuardsDeps): Promise<Guards> {
  const { notary, access, notices, now, logger } = deps;
  const { peers } = notary;
  const summaries = await loadGuardSummaries(deps.summariesPath, access.notaryIssuer, peers?.notes, logger);
  const lock = createLock();
  const startedAt = now();
  let guardsCache: Map<string, KnownGuard> | undefined;
  let cachedActionCount: number | undefined; // on a shared database, where other notaries record actions too
  let actions: PossiblyIncomplete<RecordedAction> = { knownItems: [] };
  let alarmState: "open" | "none" | "unknown" = "unknown";
  let hasGuards = false;

  async function readGuards(): Promise<Map<string, KnownGuard>> {
    const count = peers && (await access.actions.count());
    if (guardsCache !== undefined && count === cachedActionCount && alarmState !== "unknown") return guardsCache;
    cachedActionCount = count;
    guardsCache = undefined;
    actions = await access.actions.listAll();
    // Reports are still received while an action is missing: at worst an alarm is raised again.
    guardsCache = deriveGuards("knownItems" in actions ? actions.knownItems : actions);
    const hasPendingAlarms = [...guardsCache.values()].some((guard) => pendingAlarmsOf(guard).length > 0);
    if (hasPendingAlarms) alarmState = "open";
    else alarmState = "knownItems" in actions ? "unknown" : "none";
    hasGuards = guardsCache.size > 0 || summaries.byGuardId.size > 0;
    return guardsCache;
  }

  async function logAction(
    principal: Principal,
    action: ActionName,
    facts: ActionFacts,
    details?: ActionFacts,
  ): Promise<void> {
    guardsCache = undefined;
    await access.actions.record(principal, action, facts, details);
    await readGuards();
  }

  /** Raises alarms of one scan, unless they were raised before. */
  async function raiseAlarms(guard: KnownGuard, ...alarms: NewAlarm[]): Promise<void> {
    const newAlarms = alarms.filter(({ cause }) => !guard.alarms.has(cause));
    // The notice is sent before the alarm is recorded, so a crash in between repeats the notice instead of losing it.
    for (const notice of createAlarmNotices(guard, newAlarms, notices.formatTime(toIsoTime(now()))))
      await notices.send(notice);
    for (const alarm of newAlarms)
      await logAction(watcherPrincipal, "guard-alarm-raised", toAlarmFacts(guard, alarm), { cause: alarm.cause });
  }

  async function raiseUnreported(guard: KnownGuard, entryIndex: number): Promise<void> {
    const { digest } = (await notary.entry(entryIndex)).statement;
    await raiseAlarms(guard, {
      cause: `unreported ${encodeHex(digest)}`,
      entryIndex,
      findings: createGuardFindings("unreported"),
    });
  }

  async function ensureGuard({ scan, entry: { statement } }: CheckedReport): Promise<KnownGuard> {
    const guardName = { name: scan.guard, issuer: statement.issuer };
    const key = encodeBase64Url(statement.key.thumbprint);
    if (!(await readGuards()).get(guardIdOf(guardName))?.keyThumbprints.includes(key))
      await logAction(watcherPrincipal, "guard-added", { ...guardName, key });
    return (await readGuards()).get(guardIdOf(guardName)) as KnownGuard;
  }

  /** @returns the guard's summary afterwards, which is unchanged if an earlier report is still awaited */
  async function acceptReport(checkedReport: CheckedReport): Promise<GuardSummary | undefined> {
    const { entry, scan, report } = checkedReport;
    const guard = await ensureGuard(checkedReport);
    const previousSummary = summaries.byGuardId.get(guardIdOf(guard));
    if (previousSummary !== undefined && entry.index <= previousSummary.entry) return previousSummary;
    // A report counts only for a first scan, or for the scan that follows the last accepted one.
    if (scan.number > 1 && scan.previous !== previousSummary?.hash) return previousSummary;
    const unreportedScans = await listScanIndexesAfter(notary, guard, previousSummary?.entry);
    if (!unreportedScans.includes(entry.index))
      throw invalidReportError(`Entry ${entry.index} repeats an earlier statement.`);
    // Earlier scans have no report: the guard started over, or a second copy of it ran. Their reports will never
    // arrive, so raise the alarm now.
    if (unreportedScans[0] !== entry.index) await raiseUnreported(guard, unreportedScans[0] as number);
    let alarmCount = 0;
    const alarmOf = (findings: ScanFinding[]): NewAlarm => {
      alarmCount += 1;
      const suffix = alarmCount === 1 ? "" : ` ${alarmCount}`;
      const cause = `found ${encodeHex(entry.statement.digest)}${suffix}` as const;
      return { cause, entryIndex: entry.index, scanNumber: scan.number, findings };
    };
    for (const group of splitFindings(report.alarms)) await raiseAlarms(guard, ...group.map(alarmOf));
    const nextSummary = addReport(previousSummary, checkedReport);
    summaries.byGuardId.set(guardIdOf(guard), nextSummary);
    await summaries.publish(guardIdOf(guard), nextSummary);
    return nextSummary;
  }

  async function findRetirement(guard: KnownGuard): Promise<GuardState["retired"]> {
    if (guard.retirement === undefined) return undefined;
    const laterScans = await listScanIndexesAfter(notary, guard, guard.retirement.lastScanIndex);
    return laterScans.length === 0 ? guard.retirement.decision : undefined;
  }

  async function checkForSilence(): Promise<void> {
    await summaries.refresh();
    if (!notary.gate.mayRun({ activeCopy: true, duty: leaderDuty }) || now() < startedAt + graceSeconds) return;
    for (const [id, guard] of await readGuards()) {
      const summary = summaries.byGuardId.get(id);
      const [firstUnreported] = await listScanIndexesAfter(notary, guard, summary?.entry);
      if ((await findRetirement(guard)) !== undefined) continue;
      if (firstUnreported !== undefined) {
        if (now() > (await notary.entry(firstUnreported)).registeredAt + graceSeconds)
          await raiseUnreported(guard, firstUnreported);
      } else if (summary !== undefined && listGuardProblems(summary, now()).includes("overdue")) {
        const { hash, entry: entryIndex, scans } = summary;
        const scanNumber = scans.at(-1)?.number ?? 0;
        await raiseAlarms(guard, {
          cause: `silent ${hash}`,
          entryIndex,
          scanNumber,
          findings: createGuardFindings("silent"),
        });
      }
    }
  }

  async function describeGuard(guard: KnownGuard): Promise<GuardState> {
    const summary = summaries.byGuardId.get(guardIdOf(guard));
    const { tables = [], notices = [], scans = [], days = [], every = null } = summary ?? {};
    // Unacknowledged batches must not push a later forgery off the list.
    const openAlarms = pendingAlarmsOf(guard).sort((a, b) => tierOfAlarm(a) - tierOfAlarm(b));
    const acknowledged = [...guard.alarms.values()].filter((alarm) => alarm.acknowledged !== undefined);
    const retired = await findRetirement(guard);
    const problems = retired === undefined ? listGuardProblems(summary, now()) : [];
    return {
      name: guard.name,
      issuer: guard.issuer,
      tables,
      notices,
      scans,
      days,
      ...(every !== null && { every }),
      isOverdue: problems.includes("overdue"),
      problems,
      ...(summary && problems.includes("unreadable") && { unreadableTables: unreadableTablesOf(summary) }),
      ...(retired && { retired }),
      unreported: (await listScanIndexesAfter(notary, guard, summary?.entry)).length,
      openAlarms: openAlarms.length,
      alarms: [...openAlarms.slice(0, maxListedAlarms), ...acknowledged.slice(-maxAcknowledged).reverse()],
    };
  }

  async function acknowledge(principal: Principal, ids: readonly number[], reason: string): Promise<GuardAlarm[]> {
    checkCustodyText(reason.trim(), "reason");
    const alarmIds = new Set(ids);
    const matchingAlarms = ({ alarms }: KnownGuard): GuardAlarm[] =>
      [...alarms.values()].filter(({ id }) => alarmIds.has(id));
    const guard = [...(await readGuards()).values()].find(
      (candidate) => matchingAlarms(candidate).length === alarmIds.size,
    );
    if (guard === undefined)
      throw new AttestryError("NOT_FOUND", "No guard has these alarms. attestry guard status lists their numbers.");
    for (const { id, acknowledged } of matchingAlarms(guard))
      if (acknowledged !== undefined)
        throw new AttestryError("CONFLICT_EXISTS", `${acknowledged.who} has already acknowledged alarm ${id}.`);
    const facts = { name: guard.name, issuer: guard.issuer, alarms: [...alarmIds], reason: reason.trim() };
    await logAction(principal, "guard-alarm-acknowledged", facts);
    return matchingAlarms((await readGuards()).get(guardIdOf(guard)) as KnownGuard);
  }

  async function retire(principal: Principal, { name, issuer }: GuardIdentity, reason: string): Promise<GuardState> {
    checkCustodyText(reason.trim(), "reason");
    await notary.state.refresh();
    await summaries.refresh();
    const id = guardIdOf({ name, issuer });
    const guard = (await readGuards()).get(id);
    if (guard === undefined) throw new AttestryError("NOT_FOUND", "No such guard has reported to this notary.");
    const retired = await findRetirement(guard);
    if (retired !== undefined)
      throw new AttestryError("CONFLICT_EXISTS", `${retired.who} has already retired ${name}.`);
    const reportedIndex = summaries.byGuardId.get(id)?.entry;
    const entry = (await listScanIndexesAfter(notary, guard, reportedIndex)).at(-1) ?? reportedIndex ?? 0;
    await logAction(principal, "guard-retired", { name, issuer, entry, reason: reason.trim() });
    return describeGuard((await readGuards()).get(id) as KnownGuard);
  }

  const logError = (err: unknown): void => logger.error({ err }, "the guards could not be checked");
  const checkGuards = (): Promise<void> => lock.run(checkForSilence).catch(logError);
  await readGuards().catch(logError);
  await summaries.refresh().catch(logError);
  peers?.onHeartbeat(() => lock.run(readGuards));
  const poller = schedule("checking the guards", checkIntervalMs, checkGuards);
  const help = "Whether a guard has an alarm that nobody has acknowledged, or may have one that is missing.";
  addGauge(notary.metrics.registry, "attestry_guard_alarm", help, () => alarmState !== "none");
  return {
    async receive(reports) {
      await notary.state.refresh(); // the guard may have registered its scan at another notary
      const checkedReports: CheckedReport[] = [];
      for (const report of reports) checkedReports.push(await checkReport(notary, report));
      return lock.run(async () => {
        await summaries.refresh();
        let summary: GuardSummary | undefined;
        for (const checkedReport of checkedReports) summary = await acceptReport(checkedReport);
        await summaries.save();
        return summary?.entry;
      });
    },
    async list() {
      await checkGuards();
      return lock.run(async () => {
        await readGuards();
        return Promise.all([...deriveGuards(requireComplete(actions, missingActionError)).values()].map(describeGuard));
      });
    },
    listKnown: () =>
      lock.run(async () => {
        await summaries.refresh();
        return Promise.all([...(await readGuards()).values()].map(describeGuard));
      }),
    retire: (principal, guard, reason) => lock.run(() => retire(principal, guard, reason)),
    acknowledge: (principal, ids, reason) => lock.run(() => acknowledge(principal, ids, reason)),
    hasPendingAlarm: () => alarmState === "open" || (alarmState === "unknown" && hasGuards),
    close() {
      void poller.stop();
      return lock.idle();
    },
  };
}

function missingActionError(): AttestryError {
  const message =
    "An administrative action is missing from the database, and may be a guard's alarm. Run attestry repair.";
  return new AttestryError("UNAVAILABLE_MISMATCH", message);
}

function createGuardFindings(reason: "silent" | "unreported"): ScanFinding[] {
  return [{ reason, table: null, columns: [], rows: 0 }];
}
