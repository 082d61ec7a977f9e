/**
 * Erases the values and documents of expunged records. The step that expunges a record hides it at once. The erasure
 * follows. A crash or a legal hold may stop it, so all records are checked at each start and once a day.
 */
import { AttestryError } from "@attestry/core";
import { runEvery } from "@attestry/core/internal/every";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { expungementKind, isExpunged } from "@attestry/core/internal/register";
import { msPerDay } from "@attestry/core/internal/units";
import { createLock } from "@attestry/core/lock";
import { yieldToRequests } from "@attestry/platform/internal/system";
import type { RecordName } from "@attestry/vault/internal/papers";
import type { Vault } from "@attestry/vault/internal/vault";
import type { Logger } from "pino";
import { listDocuments } from "../../papers/record-papers.ts";
import { eraseValues } from "../../records/erase-values.ts";
import type { RegisterContext } from "../../store/state/register-context.ts";
import type { StepFollower } from "./follow-steps.ts";

type ErasingVault = Pick<Vault, "erasePaper" | "readObject" | "papers">;

export interface ErasureFailure {
  /** The stored file that is left. Undefined if the record's values are. */
  readonly id?: string;
  readonly error: unknown;
}

export interface UnfinishedExpungement extends RecordName {
  readonly failures: readonly ErasureFailure[];
}

export interface Expunger {
  /**
   * Call it after each step. It never rejects: `finishAll` reports what has failed.
   * @param paperIds papers of the record that none of its applications has
   */
  eraseIfExpunged(register: string, number: string, paperIds?: readonly string[]): Promise<void>;
  /** Tries again what has failed, and returns what still fails. It rejects if the records cannot be searched. */
  finishAll(): Promise<UnfinishedExpungement[]>;
  /** Resolves once the erasures that have begun are done. */
  close(): Promise<void>;
}

const sweepIntervalMs = msPerDay;
const pageSize = 500;

/**
 * @param vault undefined if the notary stores no documents
 * @param followSteps undefined if no other notary takes steps
 */
export function startExpunger(
  context: RegisterContext,
  vault: ErasingVault | undefined,
  logger: Logger,
  followSteps?: StepFollower,
): Expunger {
  const { reader, ruleBook } = context;
  const lock = createLock();
  const unfinished = new Map<string, UnfinishedExpungement & { readonly paperIds: readonly string[] }>();
  let isClosed = false;
  let isSwept = false;
  const canExpunge = (register: string): boolean => expungementKind in ruleBook.current(register).rules.entries;

  async function attempt({ register, number }: RecordName, newPaperIds: readonly string[] = []): Promise<void> {
    const key = `${register} ${number}`;
    const paperIds = [...new Set([...newPaperIds, ...(unfinished.get(key)?.paperIds ?? [])])];
    const failures = await eraseRecord(context, vault, { register, number }, paperIds).catch((error: unknown) => [
      { error },
    ]);
    if (failures.length === 0) return void unfinished.delete(key);
    if (!unfinished.has(key)) logger.error({ err: failures[0]?.error }, "an expunged record could not be erased yet");
    unfinished.set(key, { register, number, failures, paperIds });
  }

  async function sweep(): Promise<void> {
    isSwept = false;
    for (const register of ruleBook.registers.filter(canExpunge))
      for (let after: string | undefined = ""; after !== undefined && !isClosed;) {
        const { records, nextCursor } = await reader.scanRecords(register, after, pageSize);
        for (const record of records) if (isExpunged(ruleBook.current(register).rules, record)) await attempt(record);
        after = nextCursor;
        await yieldToRequests();
      }
    isSwept = true;
  }

  const schedule = runEvery("erasing expunged records", sweepIntervalMs, () => lock.run(sweep), { logger });
  void schedule.run();
  return {
    async eraseIfExpunged(register, number, paperIds) {
      if (!isClosed && canExpunge(register)) await lock.run(() => attempt({ register, number }, paperIds));
    },
    finishAll: () =>
      lock.run(async () => {
        if (!isSwept) await sweep();
        for (const record of [...unfinished.values()]) await attempt(record);
        const isComplete = await followSteps?.(async (record) => {
          if (ruleBook.registers.includes(record.register) && canExpunge(record.register)) await attempt(record);
        });
        if (isComplete === false && unfinished.size === 0) throw new AttestryError("UNAVAILABLE_MISMATCH");
        return [...unfinished.values()];
      }),
    async close() {
      isClosed = true;
      await schedule.stop();
      await lock.run(async () => {});
    },
  };
}

const reason = "expunged";

/** Does nothing unless the record is expunged. If one part cannot be erased, the other parts are still erased. */
async function eraseRecord(
  context: RegisterContext,
  vault: ErasingVault | undefined,
  { register, number }: RecordName,
  furtherPaperIds: readonly string[],
): Promise<ErasureFailure[]> {
  const { reader, ruleBook } = context;
  const record = await reader.readRecord(register, number);
  if (record === undefined || !isExpunged(ruleBook.current(register).rules, record)) return [];
  const steps = await reader.readSteps(register, number);
  // The expunging step is always a record's last, and names the court's order.
  const order = steps.at(-1)?.documents[0] ?? "0".repeat(64);
  const failures: ErasureFailure[] = [];
  // No further action is logged: the expunging step, which is in the log, already allows this erasure.
  await eraseValues(context, register, number, { order, reason, logAction: async () => {} })
    .catch(fallbackIf(hasCode("NOT_FOUND"), undefined))
    .catch((error: unknown) => failures.push({ error }));
  if (vault === undefined) return failures;
  const erasePaper = async (id: string): Promise<void> => {
    try {
      for (const original of await vault.papers.listOriginals((await vault.readObject(id)).subject))
        if ((await vault.papers.listUnerased(original)).length > 0)
          await vault.erasePaper(original.id, order, { who: "the notary", purpose: reason });
    } catch (error) {
      failures.push({ id, error });
    }
  };
  for (const id of furtherPaperIds) await erasePaper(id);
  for await (const { object } of listDocuments(context, record)) await erasePaper(object);
  return failures;
}
