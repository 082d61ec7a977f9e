/** Opens the sequencer, with the check of its clock and the maps that follow what it appends. */

import type { DataFolder } from "@attestry/platform/internal/data-folder";
import type { Logger } from "pino";
import { createClockCorrection } from "../log/clock-correction.ts";
import type { ContinuityCheck } from "../log/continuity.ts";
import { type HeadRange, joinHeadRanges } from "../log/head-range.ts";
import type { LogReader } from "../log/log-reader.ts";
import { createDigestIndex, type WritableDigestIndex } from "../log/map/digest-index.ts";
import { loadLogState, type WritableLogState } from "../log/map/log-state.ts";
import type { MismatchTracker } from "../log/map/mismatches.ts";
import type { OpenedLog } from "../log/open-log.ts";
import { createSequencer, type Sequencer, type SequencerOptions } from "../log/sequencer.ts";
import type { CurrentHead } from "../log/store/log-store.ts";
import type { Metrics } from "./metrics/notary-metrics.ts";
import type { Notary, NotaryOptions } from "./notary.ts";
import { createNotaryClockCheck } from "./notary-clock-check.ts";

export interface SequencingDeps extends Pick<OpenedLog, "store" | "signer"> {
  readonly folder: DataFolder;
  readonly reader: LogReader;
  readonly continuity: ContinuityCheck;
  /** As `SequencerOptions.checkNotPaused`. */
  readonly checkNotPaused: () => void;
  readonly findOutdated: NonNullable<SequencerOptions["findOutdated"]>;
  readonly mismatches: MismatchTracker;
  readonly metrics: Metrics;
  /** Gets each new head of a log that has entries. */
  readonly onHead: (head: CurrentHead) => void;
  readonly logger: Logger;
}

export interface Sequencing extends Pick<Notary, "unconfirmedSeconds"> {
  readonly sequencer: Sequencer;
  readonly logState: WritableLogState;
  readonly digestIndex: WritableDigestIndex;
  /** As `Notary.signedHeads`. */
  readonly getSignedHeads: () => HeadRange | undefined;
}

/** @param resources gets whatever must be closed */
export async function startSequencing(
  deps: SequencingDeps,
  options: NotaryOptions,
  resources: AsyncDisposableStack,
): Promise<Sequencing> {
  const { folder, store, reader, signer, continuity, mismatches, metrics, logger } = deps;
  const { clock = Date.now } = options;
  let publishedSize = 0;
  let signedHeads: HeadRange | undefined;
  let logState: WritableLogState | undefined; // opened with the first head
  let digestIndex: WritableDigestIndex | undefined;
  const clockCheck =
    options.clock === undefined ? await createNotaryClockCheck(folder, store, options, logger) : undefined;
  const sequencer = await createSequencer({
    store,
    signHead: (head) => signer.sign(head),
    checkHead: (head) => signer.checkCurrent(head),
    findRefusal: () => continuity.refusal,
    checkNotPaused: deps.checkNotPaused,
    findOutdated: deps.findOutdated,
    checkClock: async () => clockCheck?.check(),
    ...(options.clockIsRight === true && {
      createClockCorrection: async (lastHead, time) => {
        await clockCheck?.confirm();
        logger.warn(
          { last: lastHead.time, time },
          "the clock had been ahead: the log records the correction and continues",
        );
        return createClockCorrection(signer, lastHead, time);
      },
    }),
    clock,
    ...(options.maxQueuedEntries === undefined ? {} : { maxQueuedEntries: options.maxQueuedEntries }),
    ...(options.maxQueuedBytes === undefined ? {} : { maxQueuedBytes: options.maxQueuedBytes }),
    onAppend({ expectedSize, entries, head }): void {
      logState?.onAppended({ from: expectedSize, entries: entries.map(({ entry }) => entry), covered: head });
      digestIndex?.onAppended(expectedSize, entries, head);
      if (entries.length > 0)
        signedHeads = joinHeadRanges(signedHeads, { from: expectedSize, size: head.size, count: 1 });
    },
    onHead(head: CurrentHead): void {
      if (head.size > publishedSize) metrics.batchEntries.observe(head.size - publishedSize);
      publishedSize = head.size;
      if (head.size > 0) deps.onHead(head);
    },
  });
  resources.defer(async () => {
    await sequencer.close();
    await logState?.close();
    await digestIndex?.close();
  });
  const indexDeps = { store, reader, head: () => sequencer.head, mismatches, logger };
  const signedFileAt = (path: string) => ({ path, signer: signer.receiptSigner });
  logState = await loadLogState({ ...indexDeps, refresh: sequencer.refresh, file: signedFileAt(folder.map) });
  digestIndex = createDigestIndex({ ...indexDeps, file: signedFileAt(folder.digests) });
  publishedSize = sequencer.head.size;
  const unconfirmedSeconds = (): number => clockCheck?.unconfirmedTime.seconds ?? 0;
  return { sequencer, logState, digestIndex, getSignedHeads: () => signedHeads, unconfirmedSeconds };
}
