/** Sends an import's records to the notary, in batches. While the notary works on one, the next are prepared. */
import type { FiledCorrections, RegisterClient } from "@attestry/core/client";
import { pause } from "@attestry/core/retry";
import type { GatheredRecord, GatherResult } from "./gather-records.ts";
import type { ImportPlan, IncrementalPlan } from "./plan-import.ts";
import type { RefusedRow } from "./row-reader.ts";

/** Limits of one request: the number of records, and their total characters as JSON. */
const maxBatchRecords = 4000;
const maxBatchChars = 4_000_000;
/** Filing a correction takes much longer than importing a record. */
const maxCorrectedRecords = 200;
/** How many planning steps run before yielding to the event loop: a few milliseconds of work. */
const stepsPerTick = 200;

export interface ImportOutcome {
  readonly imported: number;
  readonly unchanged: number;
  /** In a dry run: how many of `imported` would be in force today. */
  readonly inForce?: number;
  readonly corrections?: FiledCorrections;
  /** Rows refused by the notary or before sending, in row order. */
  readonly refused: readonly RefusedRow[];
}

export interface SendRecordsOptions {
  /** SHA-256 of the file. */
  readonly source: string;
  readonly dryRun: boolean;
  /** If given, the imported records that differ from the table are corrected, for this reason. */
  readonly correctionReason?: string | undefined;
  /**
   * Called before the first batch and after each answer.
   * @param total an upper bound until all rows are read, then the exact number of records to send
   */
  onSent(sent: number, total: number): void;
}

/**
 * Sends a batch only after the previous one was answered, so records keep their order and nothing follows a failure.
 * @throws as `RegisterClient.importRecords`; earlier batches stay imported
 */
export async function sendRecords(
  client: Pick<RegisterClient, "importRecords">,
  register: string,
  { total, steps }: IncrementalPlan,
  { source, dryRun, correctionReason, onSent }: SendRecordsOptions,
): Promise<{ readonly plan: ImportPlan; readonly outcome: ImportOutcome }> {
  const batches = createBatchQueue(correctionReason === undefined ? maxBatchRecords : maxCorrectedRecords);
  let plan: ImportPlan | undefined;

  function advance(): void {
    const next = steps.next();
    if (next.done) plan = next.value;
    else for (const record of next.value) batches.add(record);
  }

  function nextBatch(): readonly GatheredRecord[] {
    while (plan === undefined && !batches.hasFullBatch()) advance();
    return batches.dequeue();
  }

  async function advanceDuring(request: Promise<unknown>): Promise<void> {
    let isRunning = true;
    void Promise.allSettled([request]).then(() => {
      isRunning = false;
    });
    for (await pause(0); isRunning && plan === undefined; await pause(0))
      for (let step = 0; step < stepsPerTick && plan === undefined; step++) advance();
  }

  let sentCount = 0;
  let imported = 0;
  let unchanged = 0;
  let inForce: number | undefined;
  let corrections: FiledCorrections | undefined;
  const refused: RefusedRow[] = [];
  for (;;) {
    const batch = nextBatch();
    onSent(sentCount, plan?.records.length ?? total);
    if (plan !== undefined && batch.length === 0)
      return {
        plan,
        outcome: {
          imported,
          unchanged,
          ...(inForce !== undefined && { inForce }),
          ...(corrections && { corrections }),
          refused: [...plan.refused, ...refused].sort((a, b) => a.row - b.row),
        },
      };
    const request = client.importRecords(register, {
      source,
      dryRun,
      records: batch.map(({ record }) => record),
      ...(correctionReason !== undefined && { correct: { reason: correctionReason, with: corrections?.set } }),
    });
    await advanceDuring(request);
    const response = await request;
    sentCount += batch.length;
    imported += response.imported;
    unchanged += response.unchanged;
    if (response.inForce !== undefined) inForce = (inForce ?? 0) + response.inForce;
    corrections = response.corrections && {
      ...response.corrections,
      filed: (corrections?.filed ?? 0) + response.corrections.filed,
      pending: (corrections?.pending ?? 0) + response.corrections.pending,
    };
    for (const { at: index, number, why, reason, field, problem } of response.refused)
      for (const row of batch[index]?.rows ?? [])
        refused.push({ row, number, why: ["notary", why, reason, field, problem] });
  }
}

/** The records that the notary did not refuse. */
export function acceptedRecordsOf({ records }: GatherResult, { refused }: ImportOutcome): GatheredRecord[] {
  const refusedRows = new Set(refused.map(({ row }) => row));
  return records.filter(({ rows }) => !rows.some((row) => refusedRows.has(row)));
}

/**
 * A sample for a person to check. It has up to three records of each kind: from one row or several, with one holder or
 * several, with or without entries, in each state.
 */
export function sampleOf(records: readonly GatheredRecord[]): GatheredRecord[] {
  const kinds = Map.groupBy(
    records,
    ({ rows, record }) =>
      `${rows.length > 1} ${record.holders.length > 1} ${record.entries !== undefined} ${record.state}`,
  );
  return [...kinds.values()].flatMap((group) => group.slice(0, 3)).sort((a, b) => (a.rows[0] ?? 0) - (b.rows[0] ?? 0));
}

interface BatchQueue {
  add(record: GatheredRecord): void;
  hasFullBatch(): boolean;
  /** Removes and returns the oldest batch. If no batch is full, returns the remaining records, which may be none. */
  dequeue(): readonly GatheredRecord[];
}

function createBatchQueue(maxRecords: number): BatchQueue {
  const fullBatches: GatheredRecord[][] = [];
  let batch: GatheredRecord[] = [];
  let batchChars: number = 0;
  return {
    add(gatheredRecord) {
      const length = JSON.stringify(gatheredRecord.record).length;
      if (batch.length === maxRecords || (batchChars + length > maxBatchChars && batch.length > 0)) {
        fullBatches.push(batch);
        [batch, batchChars] = [[], 0];
      }
      batch.push(gatheredRecord);
      batchChars += length;
    },
    hasFullBatch: () => fullBatches.length > 0,
    dequeue: () => fullBatches.shift() ?? batch.splice(0),
  };
}
