/**
 * Audits that the notary runs while it serves, on request or on a schedule: one at a time, each recorded as an
 * administrative action at its start and end. One that the notary's stop interrupts continues at its next start.
 * The last report is stored in the data folder. Among the notaries of
 * a database, the leader keeps the schedule, and all show the newest report.
 */

import { type ChildProcess, fork } from "node:child_process";
import { rm } from "node:fs/promises";
import { encodeHex, encodeUtf8, sha256 } from "@attestry/core";
import { runEvery as repeat } from "@attestry/core/internal/every";
import {
  type ActionLog,
  createLocalPrincipal,
  type Principal,
  type RecordedAction,
} from "@attestry/notary/internal/access";
import type { TaskGate } from "@attestry/notary/internal/notary";
import { leaderDuty, openNote, type Peers } from "@attestry/notary/internal/peers";
import { lowerPriority, replacePrivateFile } from "@attestry/platform/internal/system";
import type { Logger } from "pino";
import { type AuditReport, readAuditReport, repairedNoteName } from "./audit-report.ts";
import type { AuditMessage, AuditProgress, AuditTask } from "./process.ts";
import type { UnfinishedAudit, UnfinishedAudits } from "./unfinished-audits.ts";

export interface AuditState {
  /** The running audit. */
  readonly running?: AuditProgress & { readonly startedAt: string; readonly by: string };
  /** The last finished audit; absent if there was none. */
  readonly last?: AuditReport;
  /** When the next scheduled audit starts, ISO 8601; absent without a schedule. */
  readonly next?: string;
}

export interface Auditing {
  state(): AuditState;
  /** As `state`, after asking the other notaries of a database. Never rejects. */
  fetchState(): Promise<AuditState>;
  /**
   * Starts an audit, unless one is running. The start is in the log when this resolves, unless the log refuses it.
   */
  start(principal: Principal): Promise<AuditState>;
  /** Interrupts the running audit, which leaves no report. */
  close(): Promise<void>;
}

export interface AuditingDeps {
  readonly task: AuditTask;
  /** File of the last report. */
  readonly reportPath: string;
  readonly actions: Pick<ActionLog, "record">;
  readonly gate: TaskGate;
  readonly unfinishedAudits: UnfinishedAudits;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
  readonly logger: Logger;
  /** Seconds between the end of one audit and the next scheduled one; undefined: no schedule. */
  readonly intervalSeconds?: number | undefined;
  /** The other notaries of a database. */
  readonly peers?: Peers | undefined;
  /** Called with each report, as `Alarms.onAuditEnded`. It must not throw. */
  readonly onEnded?: (report: AuditReport | undefined, wasNotified?: boolean) => void;
}

type AuditStart = Pick<AuditReport, "startedAt" | "by">;
/** Without the action that started an audit, its bookmarks are not stored. */
type ResumableAudit = Omit<UnfinishedAudit, "start"> & { readonly start: RecordedAction | undefined };

/** The principal of scheduled audits. No token can have this name. */
const schedulePrincipal: Principal = createLocalPrincipal("notary (schedule)", ["auditor"]);
/** Seconds that a scheduled audit waits after the notary has started, or after a failed attempt to start an audit. */
const startDelaySeconds = 600;
/**
 * The longest single wait, in milliseconds. Waits are split because a timer cannot exceed 24 days, and the clock may be
 * changed meanwhile.
 */
const maxWaitMs = 3_600_000;
/**
 * If an audit is overdue by this many seconds, any notary starts it, not only the leader. Otherwise anybody who can
 * edit the database could stop all audits, by keeping every notary from leading.
 */
const leaderGraceSeconds = 3600;

/** Milliseconds of an audit's work that a crash may lose. */
const saveIntervalMs = 10_000;

export function createAuditing(deps: AuditingDeps): Auditing {
  const { task, reportPath, actions, unfinishedAudits, now, logger, intervalSeconds, peers, onEnded } = deps;
  const reportNote = openNote<AuditReport>(peers?.notes, "last audit");
  let lastReport = readAuditReport(reportPath);
  let running: AuditState["running"];
  let child: ChildProcess | undefined;
  let pendingStart: Promise<void> | undefined;
  let pendingReport: Promise<void> = Promise.resolve();
  let closed = false;
  const toIsoTime = (seconds: number): string => new Date(seconds * 1000).toISOString();
  const currentIsoTime = (): string => toIsoTime(now());
  let dueAt = intervalSeconds === undefined ? undefined : computeFirstDueTime(lastReport, intervalSeconds, now());
  const graceSeconds = peers === undefined ? 0 : leaderGraceSeconds;
  const msUntilDue = (): number =>
    Math.min(maxWaitMs, ((dueAt ?? Number.POSITIVE_INFINITY) + graceSeconds - now()) * 1000);
  const scheduler = repeat("starting a scheduled audit", msUntilDue, () => startIfDue(graceSeconds), { logger });

  /** Starts the next audit if it has been due for at least `overdueSeconds`. */
  async function startIfDue(overdueSeconds: number): Promise<void> {
    if (dueAt === undefined || now() < dueAt + overdueSeconds) return;
    dueAt = now() + startDelaySeconds; // the time to retry; set again when the audit ends
    await start(schedulePrincipal);
  }

  /** Adopts the newest audit report that any notary of the database has stored. */
  async function syncLastReport({ notes }: Peers): Promise<void> {
    const repairedAt = (await notes.read<number>(repairedNoteName)) ?? 0;
    const sharedReport = await reportNote.read();
    const endTimeOf = (report: AuditReport | undefined): number => (report ? Date.parse(report.endedAt) / 1000 : 0);
    const isRepaired = (report: AuditReport): boolean =>
      (report.findings > 0 || !!report.problem) && endTimeOf(report) < repairedAt;
    if (sharedReport !== undefined && endTimeOf(sharedReport) > endTimeOf(lastReport) && !isRepaired(sharedReport)) {
      lastReport = sharedReport;
      if (intervalSeconds !== undefined) dueAt = Math.min(endTimeOf(sharedReport), now()) + intervalSeconds;
      onEnded?.(sharedReport, true);
      await replacePrivateFile(reportPath, JSON.stringify(sharedReport));
    } else if (lastReport !== undefined && isRepaired(lastReport)) {
      lastReport = undefined;
      onEnded?.(undefined);
      await rm(reportPath, { force: true });
    } else if (lastReport && endTimeOf(lastReport) > endTimeOf(sharedReport)) await reportNote.write(lastReport);
  }

  const findRunningAudit = (): AuditState["running"] =>
    running ?? peers?.readPublished<AuditState["running"]>("audit")[0];

  async function start(principal: Principal): Promise<AuditState> {
    await pendingResume;
    await peers?.sendHeartbeat().catch(() => {}); // harmless: tried again; another notary may just have started one
    if (findRunningAudit() === undefined && !closed) {
      pendingStart ??= startNewAudit(principal).finally(() => {
        pendingStart = undefined;
      });
      await pendingStart;
    }
    return state();
  }

  async function startNewAudit(principal: Principal): Promise<void> {
    // An audit changes nothing, and is needed most when the log is too damaged to take an entry.
    const start = await actions
      .record(principal, "audit-started", {})
      .then(() => unfinishedAudits.findStart())
      .catch((err: unknown) => {
        logger.warn({ err }, "this audit's start may not be in the log, and it will not continue after a stop");
        return undefined;
      });
    await runAudit(
      principal,
      { startedAt: toIsoTime(start?.time ?? now()), by: principal.name },
      { start, bookmarks: new Map() },
    );
  }

  async function resume(): Promise<void> {
    const interruptedAudit = await unfinishedAudits.read();
    if (interruptedAudit === undefined || findRunningAudit() !== undefined) return;
    await runAudit(
      schedulePrincipal,
      { startedAt: toIsoTime(interruptedAudit.start.time), by: interruptedAudit.start.who },
      interruptedAudit,
    );
  }

  async function runAudit(principal: Principal, startInfo: AuditStart, resumable: ResumableAudit): Promise<void> {
    if (closed) return;
    running = { ...startInfo, part: "log", entries: 0, total: 0, objects: 0, records: 0, findings: 0 };
    child = startProcess();
    pendingReport = awaitReport(child, principal, startInfo, resumable).finally(() => {
      running = undefined;
    });
    child.send({ ...task, bookmarks: resumable.bookmarks });
    await peers?.sendHeartbeat().catch(() => {}); // harmless: tried again
  }

  function startProcess(): ChildProcess {
    const process = fork(new URL("./process.ts", import.meta.url), {
      stdio: ["ignore", "inherit", "pipe", "ipc"], // a killed notary's output stays open until this process has ended
      execArgv: ["--max-semi-space-size=8", "--heap-growing-percent=50"], // less memory, as for `attestry audit`
      serialization: "advanced",
    });
    process.stderr?.on("data", (text: Buffer) => logger.error({ text: String(text) }, "audit"));
    if (process.pid !== undefined) lowerPriority(process.pid);
    return process;
  }

  async function awaitReport(
    child: ChildProcess,
    principal: Principal,
    startInfo: AuditStart,
    { start, bookmarks }: ResumableAudit,
  ): Promise<void> {
    let savedAt = Number.NEGATIVE_INFINITY;
    async function save(): Promise<void> {
      savedAt = performance.now();
      if (start === undefined) return;
      await unfinishedAudits
        .write({ start, bookmarks })
        .catch((err) => logger.warn({ err }, "the audit's progress was not stored"));
    }
    const listedFindings: AuditReport["named"][number][] = [];
    let outcome: Pick<AuditReport, "scope" | "problem"> &
      Partial<Pick<AuditReport, "limits" | "notChecked" | "unknown" | "findings">> = {
      problem: { code: "FATAL_INTERNAL", message: "The audit was interrupted." },
    };
    child.on("message", (message: AuditMessage) => {
      if ("finding" in message) listedFindings.push(message.finding);
      else if ("progress" in message) {
        running = { ...startInfo, ...message.progress };
        bookmarks = message.bookmarks;
        if (performance.now() > savedAt + saveIntervalMs) void save();
      } else outcome = "ended" in message ? message.ended : message;
    });
    child.once("error", (error) => logger.error({ err: error }, "the audit's process failed"));
    await new Promise((resolve) => child.once("close", resolve));
    if (closed) return await save();
    const findings = Math.max(running?.findings ?? 0, listedFindings.length);
    await saveReport(principal, {
      ...startInfo,
      endedAt: currentIsoTime(),
      findings,
      limits: [],
      ...outcome,
      named: listedFindings,
    });
  }

  /** The report's hash is in the log, so the report cannot be replaced by a more favourable one. */
  async function saveReport(principal: Principal, report: AuditReport): Promise<void> {
    const content = JSON.stringify(report);
    const { findings, problem } = report;
    lastReport = report;
    onEnded?.(report);
    if (intervalSeconds !== undefined) dueAt = now() + intervalSeconds;
    scheduler.wake(msUntilDue());
    const logFields = { findings, problem: problem?.code, by: report.by };
    if (findings > 0)
      logger.error({ ...logFields, first: report.named[0]?.message }, "the audit found inconsistencies");
    else if (problem !== undefined) logger.error(logFields, "the audit did not finish");
    else logger.info(logFields, "audit finished: no inconsistencies");
    try {
      // Not a `loadStateStore`: if the report is not on the disk, the audit must stay unfinished.
      await replacePrivateFile(reportPath, content);
      await unfinishedAudits.remove();
      // harmless: optional; retried with each heartbeat
      await reportNote.write(report).catch(() => {});
      const facts = { findings, problem: problem?.code ?? null, report: encodeHex(sha256(encodeUtf8(content))) };
      await actions.record(principal, "audit-ended", facts);
    } catch (error) {
      logger.error({ err: error }, "the audit's report could not be stored or recorded");
    }
  }

  const state = (runningAudit = findRunningAudit()): AuditState => ({
    ...(runningAudit === undefined ? {} : { running: runningAudit }),
    ...(lastReport === undefined ? {} : { last: lastReport }),
    ...(dueAt === undefined ? {} : { next: toIsoTime(dueAt) }),
  });

  const pendingResume = resume().catch((err: unknown) =>
    logger.error({ err }, "the unfinished audit could not continue"),
  );
  peers?.publish("audit", () => running);
  peers?.onHeartbeat(async () => {
    await syncLastReport(peers).finally(
      () => deps.gate.mayRun({ duty: leaderDuty }) && findRunningAudit() === undefined && startIfDue(0),
    );
  });
  // An audit whose notary stopped is started again, unless that audit or a later one has finished.
  peers?.onPeerEnded<AuditState["running"]>("audit", (abandonedAudit) => {
    if (abandonedAudit !== undefined && dueAt !== undefined && abandonedAudit.startedAt > (lastReport?.startedAt ?? ""))
      dueAt = now();
  });
  return {
    state,
    async fetchState() {
      // The report is read last, since a notary writes it before it says that its audit has ended.
      await peers
        ?.sendHeartbeat()
        .then(() => syncLastReport(peers))
        .catch(() => {}); // harmless: tried again
      return state();
    },
    start,
    async close(): Promise<void> {
      closed = true;
      void scheduler.stop();
      await pendingResume;
      await pendingStart?.catch(() => {}); // harmless: awaited elsewhere
      child?.kill("SIGKILL");
      await pendingReport;
    },
  };
}

/** When the first scheduled audit is due. Even an overdue audit waits `startDelaySeconds` seconds after the notary starts. */
function computeFirstDueTime(lastReport: AuditReport | undefined, intervalSeconds: number, now: number): number {
  const endedAt = lastReport === undefined ? Number.NaN : Date.parse(lastReport.endedAt) / 1000;
  return Math.max(now + startDelaySeconds, Number.isNaN(endedAt) ? 0 : Math.min(endedAt, now) + intervalSeconds);
}
