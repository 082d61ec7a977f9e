/** Builds the log's map of current state again, and compares it with each root that the log states. */
import { encodeHex } from "../../bytes.ts";
import { parseThumbprintUri } from "../../cose/cose-key.ts";
import { generationsOf } from "../../log-keys/key-history.ts";
import { addAndCompare } from "../../map/rebuild.ts";
import type { StateMap } from "../../map/state-map.ts";
import type { Observations } from "./monitor-types.ts";
import type { ServedLog } from "./served-log.ts";

/** The monitor's own map. Save it only after the pass's report, or an alarm may be lost. */
export interface MonitorMap {
  readonly map: StateMap;
  /** Size and root hash of the log's tree, up to the last entry in the map. The monitor advances it. */
  covered: { readonly size: number; readonly rootHash: Uint8Array };
  /** Whether the map should be saved before more is added; the pass then ends. */
  readonly isFull: boolean;
  /** Empties the map. */
  reset(): void;
}

/** Adds the log's next entries to the map, up to the end of their entry bundle. */
export async function extendMap(
  { tree, status }: ServedLog,
  monitorMap: MonitorMap,
  observations: Observations,
): Promise<void> {
  const from = monitorMap.covered.size;
  const entries = await tree.entriesFrom(from);
  const size = from + entries.length;
  const rootHash = await tree.rootAt(size);
  const logKeys = generationsOf(status).flatMap(({ receiptKey }) => parseThumbprintUri(receiptKey) ?? []);
  const comparisons = addAndCompare(monitorMap.map, from, entries, logKeys);
  monitorMap.covered = { size, rootHash };
  observations.map = { size, roots: (observations.map?.roots ?? 0) + comparisons.length };
  for (const { index, stated, derived } of comparisons.filter(({ isSame }) => !isSame)) {
    const message = `Entry ${index} states the root ${encodeHex(stated.root)} for the map of current state, and the entries before it give ${encodeHex(derived)}. Status proofs under that root may hide a revocation.`;
    observations.findings.push({ level: "alarm", kind: "map", message, index });
  }
}
