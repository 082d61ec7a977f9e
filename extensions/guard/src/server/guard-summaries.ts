/**
 * The notary's summary of each guard's reports. It is a cache, which is used only if it has the notary's seal and its
 * newest scan is in the log. Otherwise the guard is asked for its reports again.
 */

import { hash } from "node:crypto";
import { encodeHex } from "@attestry/core";
import type { GuardDay, GuardScan, GuardState } from "@attestry/core/client";
import { fallbackIf, isRefusal } from "@attestry/core/internal/fallback";
import { limitFindings, rankFindings } from "@attestry/core/internal/findings";
import { v } from "@attestry/core/internal/schema";
import type { RowCounts, Scan, ScanReport } from "@attestry/core/row";
import type { NotaryIssuer } from "@attestry/notary/internal/access";
import type { FoundEntry } from "@attestry/notary/internal/log";
import { openKeyedNotes, type SealedNotes } from "@attestry/notary/internal/peers";
import { createJsonSaver, readSavedJson, toIsoTime } from "@attestry/platform/internal/system";
import type { Logger } from "pino";
import { toFindingJson } from "./guard-actions.ts";

/** A scan and its report, whose hashes have been checked against the scan's entry in the log. */
export interface CheckedReport {
  readonly entry: FoundEntry;
  readonly scan: Scan;
  readonly report: ScanReport;
}

export interface GuardSummary extends Pick<GuardState, "tables" | "notices" | "scans" | "days"> {
  /**
   * The log entry and the hash of the newest scan that was reported. No report of an earlier scan is still expected.
   */
  readonly entry: number;
  readonly hash: string;
  /** Seconds between scans, if the guard has reported an interval. */
  readonly every: number | null;
  /** When all rows were last read, in whole seconds of Unix time by the log's clock. */
  readonly scannedAt: number;
  /** How many tables that scan could not read. A stored summary may lack it. */
  readonly unreadableTables?: number | undefined;
  /** As the newest report states it. */
  readonly hasRules?: boolean | undefined;
}

const maxScans = 100;
const maxDays = 90;
const maxNotices = 20;

/** A missing table counts too, since some databases hide the tables that a login may no longer read. */
export function countUnreadableTables(
  findings: readonly { readonly reason: string; readonly more?: number | undefined }[],
): number {
  return findings
    .filter(({ reason }) => reason === "table-unreadable" || reason === "table-missing")
    .reduce((sum, { more = 1 }) => sum + more, 0);
}

/** An old export, or files that can no longer be read, count as a table that was not read. */
function countUnreadParts({ alarms, notices }: ScanReport): number {
  const partlyRead = alarms.filter(({ reason }) => reason === "source-stale" || reason === "content-unreadable");
  return countUnreadableTables([...alarms, ...notices]) + partlyRead.length;
}

/** A guard without any table watches nothing. Its reports may name a missing table only once. */
function countVanishedTables(previous: GuardSummary | undefined, { tables }: ScanReport): number {
  if (previous === undefined || tables.length > 0) return 0;
  return previous.tables.length || (previous.unreadableTables ?? 0);
}

/** Returns the summary with one more report added. */
export function addReport(previous: GuardSummary | undefined, { entry, scan, report }: CheckedReport): GuardSummary {
  const total = (kind: keyof RowCounts): number => report.tables.reduce((sum, table) => sum + table[kind], 0);
  // A first scan reports every row as added, since it had nothing to compare with. That is not counted as a change.
  const changes = {
    added: scan.number === 1 ? 0 : total("added"),
    changed: total("changed"),
    removed: total("removed"),
  };
  const time = toIsoTime(entry.registeredAt);
  const { number, kind } = scan;
  const newestScan: GuardScan = {
    number,
    kind,
    entry: entry.index,
    time,
    rows: total("rows"),
    ...changes,
    ...(report.age && { age: report.age }),
  };
  const day = time.slice(0, 10);
  const days = previous?.days ?? [];
  const today = days.find((guardDay) => guardDay.day === day);
  const sum = (name: keyof typeof changes): number => changes[name] + (today?.[name] ?? 0);
  const todayTotals: GuardDay = { day, added: sum("added"), changed: sum("changed"), removed: sum("removed") };
  return {
    entry: entry.index,
    hash: encodeHex(entry.statement.digest),
    // A manual scan reports no interval, and does not end the schedule.
    every: report.every ?? previous?.every ?? null,
    scannedAt: kind === "scan" || previous === undefined ? entry.registeredAt : previous.scannedAt,
    // A step that only follows the stream tries no table that was unreadable.
    unreadableTables:
      kind === "scan"
        ? countUnreadParts(report) || countVanishedTables(previous, report)
        : previous && (previous.unreadableTables ?? countUnreadableTables(previous.notices)),
    hasRules: report.hasRules,
    tables: report.tables.map(({ name, rows }) => ({ name, rows })),
    notices: limitFindings(rankFindings(report.notices), maxNotices).map(toFindingJson),
    scans: [...(previous?.scans ?? []), newestScan].slice(-maxScans),
    days: [...days.filter((guardDay) => guardDay !== today), todayTotals].slice(-maxDays),
  };
}

export interface GuardSummaries {
  /** The summaries, by guard id. */
  readonly byGuardId: Map<string, GuardSummary>;
  /** Loads the summaries that other notaries of the database have updated. */
  refresh(): Promise<void>;
  /** Resolves once the other notaries can read the summary of that guard. */
  publish(id: string, summary: GuardSummary): Promise<void>;
  /** Never rejects. */
  save(): Promise<void>;
}

const sealKind = "guard summaries 1";
const summariesFileSchema = v.object({ text: v.string(), seal: v.string() });

export async function loadGuardSummaries(
  path: string,
  issuer: NotaryIssuer,
  notes: SealedNotes | undefined,
  logger: Pick<Logger, "error">,
): Promise<GuardSummaries> {
  const byGuardId = new Map<string, GuardSummary>();
  const saved = readSavedJson(path, summariesFileSchema);
  async function acceptIfNewer([id, summary]: [string, GuardSummary]): Promise<void> {
    if (summary.entry <= (byGuardId.get(id)?.entry ?? -1)) return;
    const loggedEntry = await issuer.notaryState.log.readEntry(summary.entry).catch(fallbackIf(isRefusal, undefined));
    if (loggedEntry !== undefined && encodeHex(loggedEntry.statement.digest) === summary.hash)
      byGuardId.set(id, summary);
  }
  const shared = openKeyedNotes<[string, GuardSummary]>(notes, "guard ");
  const publish = (id: string, summary: GuardSummary): Promise<void> => shared.write(hash("sha256", id), [id, summary]);
  async function refresh(): Promise<void> {
    const sharedNotes = await shared.list();
    if (sharedNotes.size > 0) await issuer.notaryState.log.refresh();
    for (const note of sharedNotes.values()) await acceptIfNewer(note);
    for (const [id, summary] of byGuardId)
      if (summary.entry > (sharedNotes.get(hash("sha256", id))?.[1].entry ?? -1)) await publish(id, summary);
  }
  if (saved !== undefined && (await issuer.isSealed([sealKind, saved.text], saved.seal)))
    for (const pair of JSON.parse(saved.text) as [string, GuardSummary][]) await acceptIfNewer(pair);
  const buildSealedFile = async (): Promise<object> => {
    const text = JSON.stringify([...byGuardId]);
    return { text, seal: await issuer.seal([sealKind, text]) };
  };
  return { byGuardId, refresh, publish, save: createJsonSaver(path, buildSealedFile, logger) };
}
