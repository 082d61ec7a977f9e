/**
 * Detects deleted heads. A head's signatures do not name the head before it. So a head could be deleted and the next
 * one's `previousSize` adjusted, which gives the deleted head's entries a later time. Nobody without the log's keys can
 * add a head, so counting the heads reveals the deletion.
 */
import type { AuditFinding } from "./audit/finding.ts";
import { scanPages } from "./audit/scan-store.ts";
import type { LogStore } from "./store/log-store.ts";

/** One notary signed `count` heads in a row, which took the log from the size `from` to `size`. */
export interface HeadRange {
  readonly from: number;
  readonly size: number;
  readonly count: number;
}

/** Joins two consecutive ranges. If another process wrote in between, returns only the later range. */
export function joinHeadRanges(earlier: HeadRange | undefined, later: HeadRange | undefined): HeadRange | undefined {
  if (earlier === undefined || later?.from !== earlier.size) return later ?? earlier;
  return { from: earlier.from, size: later.size, count: earlier.count + later.count };
}

/** Reports the runs that lack heads. The log's own audit must have passed. */
export async function checkHeadRanges(
  store: LogStore,
  ranges: readonly HeadRange[],
  findings: AuditFinding[],
): Promise<void> {
  const counts = await countHeads(
    store,
    ranges.flatMap(({ from, size }) => [from, size]),
    findings,
  );
  let previous = { from: -1, size: 0, missingCount: 0 };
  for (const { from, size, count } of ranges.toSorted((a, b) => a.from - b.from || a.size - b.size)) {
    const headsAtStart = counts.get(from);
    const headsAtEnd = counts.get(size);
    if (headsAtStart === undefined || headsAtEnd === undefined) continue; // other checks report a log that is too short
    // A run is recorded again as it grows, which narrows down where heads are missing.
    if (previous.from !== from) previous = { from, size: from, missingCount: 0 };
    const missingCount = count - (headsAtEnd - headsAtStart);
    if (missingCount > previous.missingCount) {
      const at = { from: previous.size, to: size - 1 };
      const message = `Heads are missing (${missingCount - previous.missingCount}) among those of the entries from ${at.from} to ${at.to}, so some of these are shown with a later time. Run attestry repair --from BACKUP.`;
      findings.push({
        code: "checkpoints-missing",
        params: { ...at, count: missingCount - previous.missingCount },
        record: "head",
        problem: "missing",
        at,
        message,
      });
    }
    previous = { from, size, missingCount };
  }
}

/** The number of heads up to each of these sizes, as far as the log has reached them. */
async function countHeads(
  store: LogStore,
  sizes: readonly number[],
  findings: AuditFinding[],
): Promise<Map<number, number>> {
  const remainingSizes = [...new Set(sizes)].sort((a, b) => b - a);
  const counts = new Map<number, number>();
  let count = 0;
  for await (const page of remainingSizes.length === 0 ? [] : scanPages({ store, findings }, "heads", 1024))
    for (const { size } of page) {
      while ((remainingSizes.at(-1) ?? size) < size) counts.set(remainingSizes.pop() as number, count);
      count += 1;
      if (remainingSizes.at(-1) === size) counts.set(remainingSizes.pop() as number, count);
    }
  return counts;
}
