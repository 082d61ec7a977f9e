/** Sends an import's records to the notary, in batches. */
import type { RegisterClient } from "@attestry/core/client";
import type { Gathered, GatheredRecord, RefusedRow } from "./records.ts";

/** The most records in one request, and the most characters that they may have together. */
const batchLength = 4000;
const batchSize = 4_000_000;

export interface Outcome {
  readonly imported: number;
  readonly unchanged: number;
  /** Rows refused by the notary or before sending, in row order. */
  readonly refused: readonly RefusedRow[];
}

export interface SendOptions {
  /** SHA-256 of the file. */
  readonly source: string;
  readonly dryRun: boolean;
  /** Called with the number of records in each batch that was answered. */
  onSent(count: number): void;
}

/** @throws as `RegisterClient.importRecords`; earlier batches stay imported */
export async function sendRecords(
  client: RegisterClient,
  register: string,
  gathered: Gathered,
  { source, dryRun, onSent }: SendOptions,
): Promise<Outcome> {
  const done = { imported: 0, unchanged: 0, refused: [...gathered.refused] };
  for (const batch of batchesOf(gathered.records)) {
    const answer = await client.importRecords(register, { source, dryRun, records: batch.map(({ record }) => record) });
    done.imported += answer.imported;
    done.unchanged += answer.unchanged;
    for (const { at, number, why } of answer.refused)
      for (const row of batch[at]?.rows ?? []) done.refused.push({ row, number, why });
    onSent(batch.length);
  }
  done.refused.sort((a, b) => a.row - b.row);
  return done;
}

/** The records that the notary did not refuse. */
export function acceptedOf({ records }: Gathered, { refused }: Outcome): GatheredRecord[] {
  const refusedRows = new Set(refused.map(({ row }) => row));
  return records.filter(({ rows }) => !rows.some((row) => refusedRows.has(row)));
}

/** A sample for a person to check. It has up to three records of each kind: from one row or several, with one holder or several, with or without entries. */
export function sampleOf(records: readonly GatheredRecord[]): GatheredRecord[] {
  const kinds = Map.groupBy(
    records,
    ({ rows, record }) => `${rows.length > 1} ${record.holders.length > 1} ${record.entries !== undefined}`,
  );
  return [...kinds.values()].flatMap((some) => some.slice(0, 3)).sort((a, b) => (a.rows[0] ?? 0) - (b.rows[0] ?? 0));
}

function* batchesOf(records: readonly GatheredRecord[]): Generator<readonly GatheredRecord[]> {
  let [batch, size]: [GatheredRecord[], number] = [[], 0];
  for (const one of records) {
    const length = JSON.stringify(one.record).length;
    if (batch.length === batchLength || (size + length > batchSize && batch.length > 0)) {
      yield batch;
      [batch, size] = [[], 0];
    }
    batch.push(one);
    size += length;
  }
  if (batch.length > 0) yield batch;
}
