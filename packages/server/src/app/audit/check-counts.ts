/**
 * Audits data whose deletion can be detected only by counting it: anchors, cosigned checkpoints, heads, and
 * `notary.mark` itself. Their counts are recorded in that signed file and in each administrative action.
 */

import { existsSync } from "node:fs";
import { join } from "node:path";
import type { PublicKey } from "@attestry/core";
import type { AuditLimit } from "@attestry/core/client";
import { createAuditLimit } from "@attestry/core/internal/audit";
import {
  type MarkerCounts,
  type NotaryMarker,
  type RecordedAction,
  readNotaryMarker,
} from "@attestry/notary/internal/access";
import { type AuditFinding, reasonOf } from "@attestry/notary/internal/audit";
import { checkHeadRanges, highWaterPath, type LogStore } from "@attestry/notary/internal/log";
import type { DataFolder } from "@attestry/platform/internal/data-folder";
import type { AnchorCounts } from "./audit-anchors.ts";

/** Reads the mark file. An invalid mark is added to the findings, and treated as missing. */
export async function readMarkerFile(
  { mark }: DataFolder,
  keys: readonly PublicKey[],
  findings: AuditFinding[],
): Promise<NotaryMarker | undefined> {
  try {
    return await readNotaryMarker({ path: mark, keys });
  } catch (error) {
    const message = `notary.mark is not valid: ${reasonOf(error)} Restore it from a backup.`;
    findings.push({
      code: "file-changed",
      params: { file: "notary.mark" },
      record: "mark",
      problem: "changed",
      at: {},
      message,
    });
    return undefined;
  }
}

export interface CountsAuditOptions {
  readonly folder: DataFolder;
  readonly log: LogStore;
  /**
   * Whether the log's own audit passed. If it failed, heads are not counted, since that audit has already reported the
   * ones that are obviously missing.
   */
  readonly isLogIntact: boolean;
  /** Whether the log is in the data folder. */
  readonly isEmbedded: boolean;
  readonly marker: NotaryMarker | undefined;
  readonly actions: readonly RecordedAction[];
  readonly anchorCounts: AnchorCounts;
}

/** Adds what is missing to `findings`, and returns each thing that cannot be checked. */
export async function checkCounts(options: CountsAuditOptions, findings: AuditFinding[]): Promise<AuditLimit[]> {
  const { folder, log, marker, actions, anchorCounts } = options;
  const uncheckable: AuditLimit[] = [];
  const actionCounts = actions.flatMap(({ markerCounts, entryIndex }) =>
    markerCounts === undefined ? [] : [{ ...markerCounts, entryIndex }],
  );
  const lastCounts = actionCounts.at(-1);
  if (marker === undefined && lastCounts !== undefined && !existsSync(folder.mark)) {
    const message =
      `notary.mark is missing, although entry ${lastCounts.entryIndex} of the log recorded it. Restore it from a backup; ` +
      "otherwise the notary creates a new one when it starts.";
    findings.push({
      code: "file-missing",
      params: { file: "notary.mark" },
      record: "mark",
      problem: "missing",
      at: { entry: lastCounts.entryIndex },
      message,
    });
  }
  const recordedCounts = [...(marker ? [marker] : []), ...actionCounts];
  if (anchorCounts !== undefined) checkAnchors(anchorCounts, recordedCounts, findings);
  if (recordedCounts.length === 0 && anchorCounts?.size === 0 && existsSync(join(folder.folder, "ledger", "contract")))
    uncheckable.push(createAuditLimit("anchors-uncounted"));
  await checkCosigned(log, recordedCounts, findings);
  if (options.isLogIntact)
    await checkHeadRanges(
      log,
      recordedCounts.flatMap(({ heads }) => heads ?? []),
      findings,
    );
  if (options.isEmbedded) await checkLogMarker(options, findings);
  return uncheckable;
}

function checkAnchors(
  anchorCounts: ReadonlyMap<string, number>,
  recordedCounts: readonly MarkerCounts[],
  findings: AuditFinding[],
): void {
  const maxCounts = new Map<string, number>();
  for (const [name, count] of recordedCounts.flatMap((counts) => [...counts.anchors]))
    maxCounts.set(name, Math.max(count, maxCounts.get(name) ?? 0));
  for (const [ledger, count] of maxCounts) {
    const storedCount = anchorCounts.get(ledger) ?? 0;
    if (storedCount >= count) continue;
    const summary = storedCount === 0 ? "No anchors are stored" : `Only ${storedCount} anchors are stored`;
    const message = `${summary} on ${ledger}, although this notary had ${count} there. Run attestry repair --from BACKUP.`;
    findings.push({
      code: "anchors-missing",
      params: { ledger, expected: count, found: storedCount },
      record: "anchor",
      problem: "missing",
      at: { ledger },
      expected: String(count),
      found: String(storedCount),
      message,
    });
  }
}

async function checkCosigned(
  log: CountsAuditOptions["log"],
  recordedCounts: readonly MarkerCounts[],
  findings: AuditFinding[],
): Promise<void> {
  const size = Math.max(0, ...recordedCounts.map(({ cosignedSize }) => cosignedSize));
  const storedSize = (await log.readLatestCosigned().catch(() => undefined))?.size ?? 0; // harmless: reported
  if (storedSize >= size) return;
  const summary =
    storedSize === 0 ? "No cosigned checkpoints are stored" : `The newest cosigned checkpoint has size ${storedSize}`;
  const message = `${summary}, although witnesses cosigned one of size ${size}. Run attestry repair --from BACKUP; witnesses will cosign the next checkpoint.`;
  findings.push({
    code: "witness-confirmation-missing",
    params: { size },
    record: "cosigned",
    problem: "missing",
    at: { size },
    expected: String(size),
    found: String(storedSize),
    message,
  });
}

async function checkLogMarker({ folder, log }: CountsAuditOptions, findings: AuditFinding[]): Promise<void> {
  const size = (await log.readHead())?.size ?? 0;
  if (size === 0 || existsSync(highWaterPath(folder.folder))) return;
  const message =
    `log.mark is missing, which would show that the log was cut short. Compare the log's size (${size}) ` +
    "with a witness or a newer receipt; the notary writes the file again with the next entry.";
  findings.push({
    code: "file-missing",
    params: { file: "log.mark" },
    record: "mark",
    problem: "missing",
    at: { size },
    message,
  });
}
