/**
 * Imports records from an older register. The notary opens each as the register's keeper, with the rules' import step
 * and without examining it. Records that already exist are not opened again.
 */

import { AttestryError } from "@attestry/core";
import type { ImportAnswer, OldRecord } from "@attestry/core/client";
import { canceledState, correctionNameOf } from "@attestry/core/internal/register";
import { formatLocalDay } from "@attestry/core/internal/time-zone";
import { type Hash, type RecordState, type Rules, withoutExpiredEntries } from "@attestry/core/register";
import { yieldToRequests } from "@attestry/platform/internal/system";
import { readComparisons } from "../applications/compare-dates.ts";
import { createEvaluator, type Evaluator } from "../applications/evaluator.ts";
import { withProtectedNames } from "../counter/protect-record.ts";
import type { ProtectedNames } from "../counter/protected-names.ts";
import { decryptNames } from "../records/describe-record.ts";
import { isSameRecord, toTableRecord } from "../records/table-record.ts";
import { findRecordCancellation } from "../records/withdrawn-documents.ts";
import type { Secrets } from "../store/secrets/secrets.ts";
import { importStepName } from "../store/state/imported-step.ts";
import type { ReadContext, RegisterContext } from "../store/state/register-context.ts";
import { encryptAhead } from "./encrypt-ahead.ts";
import { createImportStepBuilder, type ImportedStep, type ImportRefusal } from "./import-step.ts";
import { findImportedState, isImportedInForce } from "./imported-states.ts";
import { type BeforeCommitHook, registerImportedSteps } from "./register-imported-steps.ts";

export interface ImportOptions {
  readonly records: readonly OldRecord[];
  /** SHA-256 of the source file, which is the steps' supporting document. */
  readonly source?: Hash | undefined;
  /** Reports the outcome for each record without changing anything. */
  readonly dryRun?: boolean | undefined;
  readonly onBeforeCommit?: BeforeCommitHook | undefined;
}

export type ImportResult = ImportAnswer;

/** Records that are read and encrypted together. */
const chunkSize = 125;
/** Smaller imports encrypt on the main thread, since starting another thread would take longer than it saves. */
const minRecordsForThread = 1000;
/** How long an import waits for an audit or a backup: a third of a client's time limit. */
const readerTimeoutMs = 10_000;

/**
 * After an error, some of the records may be imported. Repeating the import adds the others.
 * @throws NOT_FOUND for a register that is unknown or allows no imports, and the errors of `RegisterContext.transact`
 */
export async function importRecords(
  context: RegisterContext,
  protectedNames: ProtectedNames,
  register: string,
  options: ImportOptions,
): Promise<ImportResult> {
  if (options.dryRun !== true) await context.waitForReaders(readerTimeoutMs);
  const records = await protectAll(context, protectedNames, register, options.records);
  using _postponed = options.dryRun === true ? undefined : context.searchIndex.postponeIndexing();
  return await context.transact(async (tx) => {
    const { dryRun = false } = options;
    const { rules } = dryRun ? tx.ruleBook.current(register) : await tx.beginRegister(register);
    if (rules.steps[importStepName] === undefined)
      throw new AttestryError("NOT_FOUND", `The register "${register}" does not import records from older registers.`);
    const secrets = await tx.loadSecrets();
    const evaluator = createEvaluator(tx, rules);
    const lastApplicationNumber = (await tx.nextApplicationNumber(register)) - 1;
    const buildStep = createImportStepBuilder(tx, {
      rules,
      evaluator,
      secrets,
      sourceFileHash: options.source,
      comparisons: await readComparisons(tx, rules),
      lastApplicationNumber,
    });
    const chunks = await prepareChunks(evaluator, secrets, records);
    const outcome = { imported: 0, unchanged: 0, refused: [] as ImportResult["refused"][number][] };
    const today = formatLocalDay(tx.now(), tx.timeZone ?? "UTC");
    let inForce = 0;

    async function decideChunk({ startIndex, namesOf, pendingEncryptors }: ImportChunk): Promise<ImportedStep[]> {
      const encryptorOf = await pendingEncryptors;
      const importedSteps: ImportedStep[] = [];
      for (const [offset, record] of records.slice(startIndex, startIndex + chunkSize).entries()) {
        await yieldToRequests();
        const existingRecord = await evaluator.readRecord(record.number);
        const currentRecord = existingRecord && withoutExpiredEntries(existingRecord, tx.now());
        const stored = currentRecord && toTableRecord(currentRecord, namesOf(currentRecord));
        // A name may have been protected elsewhere since this record was imported.
        const forms = [record, options.records[startIndex + offset] as OldRecord];
        const state = record.state && (findImportedState(rules, record, today) ?? record.state);
        const isCanceled = existingRecord !== undefined && (await isCanceledRecord(tx, rules, existingRecord));
        if (
          stored !== undefined &&
          !isCanceled &&
          forms.some((form) => isSameRecord({ ...form, ...(state && { state }) }, stored, tx.timeZone))
        ) {
          outcome.unchanged += 1;
          continue;
        }
        const result =
          existingRecord === undefined
            ? await buildStep(record, encryptorOf(record))
            : toExistsRefusal(existingRecord, isCanceled);
        if ("why" in result) outcome.refused.push({ at: startIndex + offset, number: record.number, ...result });
        else {
          importedSteps.push(result);
          if (isImportedInForce(rules, record, today)) inForce += 1;
        }
      }
      outcome.imported += importedSteps.length;
      return importedSteps;
    }

    /** Removes each chunk from the list, so that its encrypted values are freed once they are stored. */
    async function* decideAll(): AsyncGenerator<ImportedStep[]> {
      while (chunks.length > 0) yield decideChunk(chunks.shift() as ImportChunk);
    }

    if (dryRun) for (const chunk of chunks) await decideChunk(chunk);
    else await registerImportedSteps(tx, register, decideAll(), options.onBeforeCommit);
    return dryRun ? { ...outcome, inForce } : outcome;
  });
}

export async function protectAll(
  { ruleBook }: RegisterContext,
  protectedNames: ProtectedNames,
  register: string,
  records: readonly OldRecord[],
): Promise<readonly OldRecord[]> {
  const { rules } = ruleBook.current(register);
  if (rules.kind !== "recorder") return records;
  const isProtected = await protectedNames.createMatcher(register);
  return Array.fromAsync(records, async (record) => {
    await yieldToRequests();
    return withProtectedNames(rules, isProtected, record);
  });
}

/** The data that is needed to decide `chunkSize` records. */
interface ImportChunk {
  /** The position of its first record. */
  readonly startIndex: number;
  /** The names stored for those of the chunk's records that already exist. */
  readonly namesOf: Awaited<ReturnType<typeof decryptNames>>;
  readonly pendingEncryptors: ReturnType<typeof encryptAhead>;
}

/** Reads the records that exist, a chunk at a time, and starts to encrypt the values of the others. */
async function prepareChunks(
  evaluator: Evaluator,
  secrets: Secrets,
  records: readonly OldRecord[],
): Promise<ImportChunk[]> {
  const chunks: ImportChunk[] = [];
  for (let startIndex = 0; startIndex < records.length; startIndex += chunkSize) {
    await yieldToRequests();
    const chunkRecords = records.slice(startIndex, startIndex + chunkSize);
    const numbers = chunkRecords.map(({ number }) => number);
    const parcels = chunkRecords.flatMap(({ parcels = [] }) => parcels.map(({ number }) => number));
    await evaluator.prefetch(numbers, parcels);
    const storedRecords = await Promise.all(numbers.map((number) => evaluator.readRecord(number)));
    const existingRecords = storedRecords.filter((record) => record !== undefined);
    const recordsToEncrypt =
      records.length < minRecordsForThread ? [] : chunkRecords.filter((_, index) => storedRecords[index] === undefined);
    const pendingEncryptors = encryptAhead(secrets, recordsToEncrypt);
    pendingEncryptors.catch(() => {}); // harmless: awaited elsewhere; awaited when the chunk is decided
    chunks.push({ startIndex, namesOf: await decryptNames(secrets, existingRecords), pendingEncryptors });
  }
  return chunks;
}

async function isCanceledRecord({ reader }: ReadContext, rules: Rules, record: RecordState): Promise<boolean> {
  if (record.version === 1 || record.state !== rules.steps[correctionNameOf(canceledState)]?.to) return false;
  return findRecordCancellation(await reader.readSteps(record.register, record.number)) !== undefined;
}

function toExistsRefusal({ number, version }: RecordState, isCanceled: boolean): ImportRefusal {
  const difference = isCanceled ? "and is canceled" : "with different content. Change it with an application";
  const why = `${number} is in the register already, at version ${version}, ${difference}. If its import was a mistake, import this table as a correction (--correct).`;
  return { reason: "EXISTS", why };
}
