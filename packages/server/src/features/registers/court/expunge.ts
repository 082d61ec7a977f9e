/**
 * Erases the values and documents of expunged records. The step that expunges a record hides it at once. The erasure
 * follows, and is tried again at each start and once a day, since a crash or a legal hold may have stopped it.
 */
import { isAttestryError } from "@attestry/core";
import { runEvery } from "@attestry/core/internal/every";
import { expungementKind, isExpunged } from "@attestry/core/internal/register";
import { createLock } from "@attestry/core/lock";
import type { RecordState } from "@attestry/core/register";
import type { Logger } from "pino";
import { yieldToRequests } from "../../../platform/system/yield-to-requests.ts";
import type { Vault } from "../../vault/vault.ts";
import { documentsOf } from "../applications/application-documents.ts";
import { eraseValues } from "../records/erase-values.ts";
import type { HistoryStep } from "../store/state/prove-history.ts";
import type { RegisterContext } from "../store/state/register-context.ts";

export type ErasingVault = Pick<Vault, "erase" | "readObject">;

export interface Expunger {
  /** Call it after each step. */
  onRecordChanged(register: string, number: string): void;
  /** Resolves once the erasures that have begun are done. */
  close(): Promise<void>;
}

const sweepIntervalMs = 24 * 3600_000;
const pageSize = 500;

/** @param vault undefined if the notary stores no documents */
export function startExpunger(context: RegisterContext, vault: ErasingVault | undefined, logger: Logger): Expunger {
  const { reader, ruleBook } = context;
  const lock = createLock();
  let isClosed = false;
  const canExpunge = (register: string): boolean => expungementKind in ruleBook.current(register).rules.entries;
  const logFailure = (error: unknown): void =>
    logger.error({ err: error }, "an expunged record could not be erased yet; that is tried again tomorrow");
  const enqueue = (work: () => Promise<void>): Promise<void> => lock.run(work).catch(logFailure);
  const eraseIfExpunged = async (record: RecordState | undefined): Promise<void> => {
    if (record !== undefined && isExpunged(ruleBook.current(record.register).rules, record))
      await eraseRecord(context, vault, record, logFailure);
  };

  async function sweep(): Promise<void> {
    for (const register of ruleBook.registers.filter(canExpunge))
      for (let after: string | undefined = ""; after !== undefined && !isClosed; ) {
        const { records, nextCursor } = await reader.scanRecords(register, after, pageSize);
        for (const record of records) await eraseIfExpunged(record);
        after = nextCursor;
        await yieldToRequests();
      }
  }

  void enqueue(sweep);
  const schedule = runEvery("erasing expunged records", sweepIntervalMs, () => enqueue(sweep), { logger });
  return {
    onRecordChanged(register, number) {
      if (!isClosed && canExpunge(register))
        void enqueue(async () => eraseIfExpunged(await reader.readRecord(register, number)));
    },
    async close() {
      isClosed = true;
      await schedule.stop();
      await enqueue(async () => {});
    },
  };
}

const reason = "expunged";

/** The hash of the court's order to expunge. That step is always a record's last. */
const readOrder = (steps: readonly HistoryStep[]): string => steps.at(-1)?.parsedStep.instruments[0] ?? "0".repeat(64);

/** Safe to repeat. @param steps those of the expunged record */
export async function eraseExpungedFile(
  vault: ErasingVault,
  object: string,
  steps: readonly HistoryStep[],
): Promise<void> {
  if ((await vault.readObject(object)).state !== "erased")
    await vault.erase(object, readOrder(steps), { who: "the notary", purpose: reason });
}

/** Safe to repeat. If one part cannot be erased, the other parts are still erased. */
async function eraseRecord(
  context: RegisterContext,
  vault: ErasingVault | undefined,
  { register, number }: RecordState,
  logFailure: (error: unknown) => void,
): Promise<void> {
  const steps = await context.reader.readSteps(register, number);
  const order = readOrder(steps);
  // No further action is logged: the expunging step, which is in the log, already allows this erasure.
  await eraseValues(context, register, number, { order, reason, logAction: async () => {} }).catch((error: unknown) => {
    if (!isAttestryError(error) || error.code !== "NOT_FOUND") logFailure(error);
  });
  if (vault === undefined) return;
  const { knownItems: listed } = await context.reader.listApplications(register, { record: number }, 10_000);
  for (const applicationNumber of new Set([...steps, ...listed].map((item) => item.number))) {
    const application = await context.reader.readApplication(register, applicationNumber);
    for (const { object } of application === undefined ? [] : documentsOf(application))
      await eraseExpungedFile(vault, object, steps).catch(logFailure);
  }
}
