/** In a feed of changes, a file may come after its row. The row is held until then, and the file completes its record. */
import type { FeedRefusal } from "@attestry/core/client";
import { msPerDay } from "@attestry/core/internal/units";
import { inChunks } from "@attestry/platform/internal/system";
import type { Comparison, ExportFile, FeedItem, FeedTarget } from "../model/feed-target.ts";
import type { HeldRow, RefusalEntry } from "../store/refusal-list.ts";
import { type NightContext, refuse, storeFiles } from "./night-context.ts";
import { maxListedRows } from "./night-refusals.ts";

/** A held row whose files the export has. */
export interface LateRow {
  readonly held: HeldRow;
  readonly files: readonly ExportFile[];
  /** A keyed hash of the files. */
  readonly filesHash: string;
}

/** A record that was taken without its file waits this long for it. A refused row waits while it is open. */
const maxWaitMs = 90 * msPerDay;
const pageSize = 500;
/** No record has this file, so comparing it shows what a record would do with its first. */
const unknownFile: ExportFile = { path: "", size: 1, sha256: "0".repeat(64) };

const numberOf = ({ item }: HeldRow): string => item.record.number;

const takesFirstFile = (comparison: Comparison | undefined): boolean =>
  comparison?.kind === "different" &&
  comparison.isFirstFile === true &&
  (comparison.obstacle ?? "pending") === "pending";

/**
 * The rows whose records still wait for a file. A record that was erased, shielded, sealed or signed waits for none, so its
 * values are not kept.
 * @param isOpen whether the refusal of a record that does not exist is open
 */
export async function filterAwaiting(
  target: FeedTarget,
  rows: readonly HeldRow[],
  nowMs: number,
  isOpen: (number: string) => boolean = () => true,
): Promise<HeldRow[]> {
  const awaiting: HeldRow[] = [];
  for await (const page of inChunks(rows, pageSize)) {
    const comparisons = await target.compare(page.map(({ item }) => ({ ...item, files: [unknownFile] })));
    awaiting.push(
      ...page.filter((row, index) =>
        comparisons[index]?.kind === "absent"
          ? isOpen(numberOf(row))
          : takesFirstFile(comparisons[index]) && nowMs - Date.parse(row.since) < maxWaitMs,
      ),
    );
  }
  return awaiting;
}

/** Undefined if the record has taken the files. `waits` if it cannot now, as while its row has an alarm. */
async function complete(context: NightContext, item: FeedItem): Promise<FeedRefusal | "waits" | "same" | undefined> {
  const { target } = context;
  const [comparison] = await target.compare([item]);
  if (comparison === undefined || comparison.kind === "refused") return comparison?.refusal ?? "waits";
  if (comparison.kind === "same") return "same";
  if (comparison.kind === "different") {
    const hasOtherValues = comparison.differences.some(({ part }) => part !== "file");
    if (!comparison.isFirstFile || comparison.obstacle !== undefined || hasOtherValues) return "waits";
  }
  const { storedFiles, refusal } = await storeFiles(context, item);
  if (refusal !== undefined) return refusal;
  if (comparison.kind === "absent") return (await target.add([{ ...item, storedFiles }], undefined))[0];
  return target.change({ item: { ...item, storedFiles }, version: comparison.version });
}

export interface LateResult {
  readonly completed: ReadonlySet<string>;
  /** The `filesHash` of each record whose files were refused. */
  readonly refusedFiles: ReadonlyMap<string, string>;
}

export async function completeRecords(context: NightContext, lateRows: readonly LateRow[]): Promise<LateResult> {
  const { scratch, tally, signal } = context;
  const completed = new Set<string>();
  const refusedFiles = new Map<string, string>();
  for (const { held, files, filesHash } of lateRows) {
    signal.throwIfAborted();
    const number = numberOf(held);
    const item = { ...held.item, files };
    const result = await complete(context, item);
    if (typeof result === "object") {
      refuse(context, { item, fingerprint: item.fingerprint + filesHash }, result);
      refusedFiles.set(number, filesHash);
    } else if (result !== "waits") {
      completed.add(number);
      scratch.forgetFingerprint(number);
      if (result === undefined) tally.add({ outcome: "added", number });
    }
  }
  return { completed, refusedFiles };
}

export interface HeldRowsUpdate extends LateResult {
  /** Those from before the night that none of its rows has replaced. */
  readonly earlier: readonly HeldRow[];
  /** The night's rows that lack a file, or whose files it has refused. */
  readonly own: readonly HeldRow[];
  /** As they are after the night. */
  readonly entries: readonly RefusalEntry[];
}

/** The held rows after a night, oldest first. */
export async function updateHeldRows(target: FeedTarget, update: HeldRowsUpdate, nowMs: number): Promise<HeldRow[]> {
  const { completed, refusedFiles, entries } = update;
  const entryByNumber = new Map(entries.map((entry) => [entry.number, entry]));
  function isOpen(number: string): boolean {
    const { refusal, isDismissed } = entryByNumber.get(number) ?? {};
    return !isDismissed && (refusal?.code === "file_missing" || refusal?.code === "file_unreadable");
  }
  const earlier = update.earlier
    .filter((row) => !completed.has(numberOf(row)))
    .map((row) => ({ ...row, refusedFiles: refusedFiles.get(numberOf(row)) ?? row.refusedFiles }));
  const earlierNumbers = new Set(earlier.map(numberOf));
  const own = update.own.filter((row) => !earlierNumbers.has(numberOf(row)));
  return [...earlier, ...(await filterAwaiting(target, own, nowMs, isOpen))].slice(-maxListedRows);
}
