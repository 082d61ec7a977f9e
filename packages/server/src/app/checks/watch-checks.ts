/** Runs the list of checks by itself: for the metrics, the status, the people on duty, and an outside service. */
import { hostname } from "node:os";
import { runEvery } from "@attestry/core/internal/every";
import { describeConnectionFailure } from "@attestry/core/internal/tls-error";
import { addLabeledGauge } from "@attestry/notary/internal/metrics";
import type { TaskGate, TaskNeeds } from "@attestry/notary/internal/notary";
import type { Notices } from "@attestry/notary/internal/notices";
import { leaderDuty, type Peers } from "@attestry/notary/internal/peers";
import { toIsoTime, withTimeout } from "@attestry/platform/internal/system";
import type { Logger } from "pino";
import type { Registry } from "prom-client";
import { type CheckItem, type CheckResult, definitionByCode, toCheckItem } from "./finding.ts";
import { type PlacedItem, planNotices, type Streaks } from "./plan-notices.ts";
import { loadToldFindings } from "./told-findings.ts";

export interface CheckWatch {
  /** Makes all checks now, and tells nobody. Never rejects. */
  list(): Promise<CheckItem[]>;
  /** Whether the checks, when they were last made, found something that fails `status --check`. */
  hasFailure(): boolean;
  /** Makes the quick checks, so that a restart does not hide their failures until the first run. Never rejects. */
  start(): Promise<void>;
  /** Does now what the schedule does: checks, tells and pings. Never rejects. */
  run(): Promise<void>;
  close(): Promise<void>;
}

export interface CheckTimes {
  /** From the start to the first run. */
  readonly firstDelayMs: number;
  readonly intervalMs: number;
}

export interface CheckWatchDeps {
  /** @param isScheduled whether costly checks may give their recent results */
  runList(isScheduled: boolean): Promise<CheckItem[]>;
  /** The checks that are quick enough for a start. Never rejects. */
  runQuickList?(): Promise<CheckItem[]>;
  readonly notices: Pick<Notices, "send" | "formatTime" | "listChannels">;
  /** The file of what was told. */
  readonly path: string;
  readonly peers?: Pick<Peers, "notes" | "publish" | "readPublished" | "status"> | undefined;
  /** This machine's name among the notaries of a database. */
  readonly host?: string;
  readonly pingUrl?: string | undefined;
  readonly gate: TaskGate;
  readonly times?: CheckTimes | undefined;
  readonly registry: Registry;
  /** Seconds of Unix time. */
  now(): number;
  readonly logger: Pick<Logger, "error" | "warn">;
}

/** What a notary tells the others of its database. */
interface PublishedItems {
  readonly host: string;
  readonly isLeader: boolean;
  readonly items: readonly CheckItem[];
}

const defaultTimes: CheckTimes = { firstDelayMs: 60_000, intervalMs: 300_000 };
/** A copy that only serves, or is isolated, must not hide the silence of the notary that it was copied from. */
const pingNeeds: TaskNeeds = { activeCopy: true, outsideAccess: true };
const pingTimeoutMs = 10_000;
const maxStartDelayMs = 5000;
/** Checks of one machine. What the others find is the same for all notaries of a database, and is told once. */
const machineChecks = new Set([
  "permissions",
  "leftovers",
  "settings",
  "files",
  "disk",
  "rotation",
  "security",
  "date",
  "predecessors",
]);
/** The leader makes the backups, so the others need not see the backups' disk. */
const leaderChecks = new Set(["backup-disk"]);
/** Each notary reads the same reports for these, so what another found earlier adds nothing. */
const unpublishedChecks = new Set(["devices"]);
const levelByResult = { pass: 0, unknown: 1, warn: 2, fail: 3 } as const;

export function watchChecks(deps: CheckWatchDeps): CheckWatch {
  const { notices, peers, gate, host = hostname(), pingUrl, times = defaultTimes, now, logger } = deps;
  const toldFindings = loadToldFindings(deps.path, peers?.notes, logger);
  let latest: CheckItem[] | undefined;
  let quickItems: CheckItem[] = [];
  let pingItems: CheckItem[] = [];
  let streaks: Streaks = new Map();
  let hasRun = false;

  // Without a known leader each notary speaks for itself, so that no edit of the database can silence them all.
  const isLeader = (): boolean => gate.mayRun({ duty: leaderDuty }) || !peers?.status().leader;
  // Another version may know other codes.
  const readPeers = (): PublishedItems[] =>
    (peers?.readPublished<PublishedItems | null>("checks") ?? []).flatMap((peer) =>
      peer ? { ...peer, items: peer.items.filter(({ code }) => code in definitionByCode) } : [],
    );
  peers?.publish("checks", (): PublishedItems | null => {
    const items = latest?.filter(
      ({ check, result }) => !unpublishedChecks.has(check) && (result !== "pass" || leaderChecks.has(check)),
    );
    return items === undefined ? null : { host, isLeader: isLeader(), items };
  });

  async function list(isScheduled = false): Promise<CheckItem[]> {
    const items = [...(await deps.runList(isScheduled)), ...pingItems];
    if (isLeader()) latest = items;
    else {
      const leaderItems = readPeers().find((peer) => peer.isLeader)?.items ?? [];
      latest = [
        ...items.filter(({ check }) => !leaderChecks.has(check)),
        ...leaderItems.filter(({ check }) => leaderChecks.has(check)),
      ];
    }
    return latest;
  }

  async function tell(ownItems: readonly CheckItem[]): Promise<void> {
    const others = readPeers().map((peer) => ({
      ...peer,
      items: peer.items.filter(({ check }) => !leaderChecks.has(check)),
    }));
    const reports = [...others, { host, items: ownItems }];
    const items = reports.flatMap((report) =>
      report.items.map(
        (item): PlacedItem => (peers && machineChecks.has(item.check) ? { ...item, host: report.host } : item),
      ),
    );
    const hosts = reports.map((report) => report.host);
    const plan = planNotices({ items, hosts, told: await toldFindings.read(), streaks, now: now() });
    streaks = plan.streaks;
    for (const notice of plan.notices) {
      if (!isLeader()) return; // it was frozen, and the new leader tells
      logger.warn(notice.line);
      await notices.send({ ...notice, line: `${notices.formatTime(toIsoTime(now()))} ${notice.line}` });
    }
    // Saved after the notices, so that a crash repeats one, and never loses it.
    await toldFindings.write(plan.told);
  }

  async function checkAndTell(signal: AbortSignal): Promise<void> {
    hasRun = true;
    const items = await list(true);
    if (signal.aborted) return;
    const hasChannel = notices.listChannels().length > 0;
    if (hasChannel && isLeader()) await tell(items);
    else streaks = new Map();
    // If a failure cannot be told, silence tells the outside service.
    const failures = items.filter(({ result }) => result === "fail");
    const isUntold = hasChannel ? failures.some(({ check }) => check === "notices") : failures.length > 0;
    if (isUntold) pingItems = pingItems.filter(({ result }) => result !== "pass");
    else if (pingUrl !== undefined && gate.mayRun(pingNeeds)) pingItems = [toCheckItem("ping", await ping(pingUrl))];
  }

  const help = "The worst result of each check: 0 passes, 1 is not known, 2 warns, 3 fails.";
  addLabeledGauge(deps.registry, "attestry_check_level", help, "check", () => {
    const levels: Record<string, number> = {};
    for (const { check, result } of latest ?? []) levels[check] = Math.max(levels[check] ?? 0, levelByResult[result]);
    return levels;
  });
  const schedule = runEvery("checking", () => (hasRun ? times.intervalMs : times.firstDelayMs), checkAndTell, {
    logger,
  });
  return {
    list: () => list(),
    hasFailure: () =>
      (latest ?? quickItems).some(({ result, failsStatusCheck }) => result === "fail" || failsStatusCheck),
    async start() {
      if (deps.runQuickList === undefined || !Number.isFinite(times.firstDelayMs)) return;
      const checking = deps.runQuickList().then((items) => {
        quickItems = items;
      });
      await withTimeout(maxStartDelayMs, checking);
    },
    run: schedule.run,
    close: schedule.stop,
  };
}

/** Only the host is named, because the address's path is the service's secret. */
async function ping(url: string): Promise<CheckResult> {
  const about = new URL(url).host;
  const request = { redirect: "manual", signal: AbortSignal.timeout(pingTimeoutMs) } as const;
  try {
    const response = await fetch(url, request);
    await response.body?.cancel();
    if (response.ok) return { code: "ping-answered", about };
    return { code: "ping-failed", about, problem: `it answered with status ${response.status}.` };
  } catch (error) {
    return { code: "ping-failed", about, problem: `it ${describeConnectionFailure(error)}` };
  }
}
