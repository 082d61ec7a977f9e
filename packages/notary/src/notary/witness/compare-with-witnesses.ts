/**
 * Compares the log with the checkpoints that witnesses have seen. Such a checkpoint has the log's own signature, so a
 * single one is enough to stop a log that lacks it. Witnesses that only report another history are believed once a
 * quorum of them does.
 */
import { isAttestryError, parseCheckpoint, parseNote } from "@attestry/core";
import type { Logger } from "pino";
import type { ContinuityCheck } from "../../log/continuity.ts";
import type { LogStore } from "../../log/store/log-store.ts";
import { fetchLatestCheckpoint, type WitnessTarget } from "./witness-requests.ts";

export interface WitnessComparerOptions {
  readonly targets: readonly WitnessTarget[];
  /** Those whose mere report counts. Any other must show a checkpoint, so that it cannot stop the log by lying. */
  readonly believedTargets: readonly WitnessTarget[];
  readonly quorum: number;
  readonly store: Pick<LogStore, "origin" | "readHead">;
  readonly continuity: ContinuityCheck;
  readonly logger: Logger;
  /** Time-out of one answer in milliseconds. */
  readonly timeoutMs: number;
}

export interface WitnessComparer {
  /** Asks all witnesses at once. A witness that does not answer in time is ignored. */
  compareAll(): Promise<void>;
  /** Asks one witness, and returns the size of its checkpoint; undefined when it shows none that the log signed. */
  compare(target: WitnessTarget): Promise<number | undefined>;
  /** Called when a witness refuses a checkpoint (`WitnessClientOptions.onRefusal`). */
  onRefusal(target: WitnessTarget, size: number | undefined): Promise<void>;
}

export function createWitnessComparer(options: WitnessComparerOptions): WitnessComparer {
  const { targets, believedTargets, quorum, store, continuity, logger, timeoutMs } = options;
  const refusingUrls = new Set<string>();

  async function compare(target: WitnessTarget): Promise<number | undefined> {
    const witnessLabel = `The witness ${nameOf(target)}`;
    try {
      const note = await fetchLatestCheckpoint(target, store.origin, AbortSignal.timeout(timeoutMs));
      if (note === undefined) return undefined;
      await continuity.checkNote(note, witnessLabel);
      return parseCheckpoint(parseNote(note).text).size;
    } catch (err) {
      if (!isAttestryError(err) || err.code !== "UNAVAILABLE_SERVER")
        logger.warn({ err }, `${witnessLabel} shows no checkpoint`);
      return undefined;
    }
  }

  return {
    compare,
    compareAll: async () => void (await Promise.all(targets.map(compare))),

    async onRefusal(target: WitnessTarget, size: number | undefined): Promise<void> {
      if ((await compare(target)) !== undefined || !believedTargets.includes(target)) return;
      const localSize = (await store.readHead().catch(() => undefined))?.size; // harmless: tried again
      if (localSize === undefined || (size !== undefined && size <= localSize)) return; // another notary on the database may have sent the witness a newer head
      refusingUrls.add(target.url);
      if (refusingUrls.size < quorum) return;
      const names = targets.filter(({ url }) => refusingUrls.has(url)).map(nameOf);
      continuity.stopRegistration(`These witnesses have seen another history of this log: ${names.join(", ")}.`);
    },
  };
}

function nameOf({ url, keys }: WitnessTarget): string {
  return keys[0]?.name ?? url;
}
