/**
 * After a restore, no register gives out a number again that it may have given out after the backup
 * (docs/reference/recovery.md). A register has two sources of numbers: its applications, after which new records and their
 * entries are numbered, and its counter. Each leaves a gap.
 */
import { AttestryError } from "@attestry/core";
import type { LastNumber, LastNumberQuestion } from "@attestry/core/client";
import { createLock } from "@attestry/core/lock";
import { createLocalPrincipal, type Principal } from "@attestry/notary/internal/access";
import type { PendingRestores } from "@attestry/notary/internal/notary";
import type { NumberGap } from "../store/state/gap-store.ts";
import type { RegisterContext } from "../store/state/register-context.ts";
import { describeQuestion, isChangeable, listAskedRanges, withAnswer } from "./last-numbers.ts";
import { planGap } from "./plan-gap.ts";

export interface NumberGaps {
  /** The last numbers that can still be given. Nothing is written. */
  listQuestions(): Promise<LastNumberQuestion[]>;
  /** Safe to repeat. @throws NOT_FOUND, MALFORMED_REQUEST; CONFLICT_EXISTS if the register has no gap, or has gone on */
  giveLastNumber(principal: Principal, answer: LastNumber): Promise<void>;
  /** Leaves a gap in each register that has none for a pending restore. Call it before a restore is confirmed. */
  skipLostNumbers(principal: Principal): Promise<void>;
  /** The register's gaps, for whoever is about to give out a number. One that is due is made first. Needs the write lock. */
  readForNumbering(register: string): Promise<readonly NumberGap[]>;
}

const notaryPrincipal = createLocalPrincipal("notary (restore)");

export function createNumberGaps(context: RegisterContext, restores: Pick<PendingRestores, "list">): NumberGaps {
  const { gaps: store, ruleBook } = context;
  // Changes of different records hold the write lock together.
  const lock = createLock();

  /** The stored gaps, followed by the one that is due, if any. */
  async function readWithDue(register: string): Promise<{ gaps: readonly NumberGap[]; isStored: boolean }> {
    const gaps = await store.list(register);
    const uncovered = restores.list().filter(({ id }) => !gaps.some((gap) => gap.restores.includes(id)));
    if (uncovered.length === 0) return { gaps, isStored: true };
    return { gaps: [...gaps, await planGap(context, register, gaps, uncovered)], isStored: false };
  }

  const storeDue = (principal: Principal, register: string): Promise<readonly NumberGap[]> =>
    lock.run(async () => {
      const { gaps, isStored } = await readWithDue(register);
      if (!isStored) await store.put(principal, register, gaps);
      return gaps;
    });

  return {
    async listQuestions() {
      const questions = await Array.fromAsync(ruleBook.registers, async (register) => {
        const gap = (await readWithDue(register)).gaps.at(-1);
        const ranges = gap === undefined ? [] : await listAskedRanges(context, register, gap, restores.list());
        return ranges.filter(isChangeable).map((range) => describeQuestion(register, range));
      });
      return questions.flat();
    },
    giveLastNumber: (principal, answer) =>
      context.transact(async () => {
        const { register } = ruleBook.current(answer.register).rules;
        const { gaps } = await readWithDue(register);
        const gap = gaps.at(-1);
        if (gap === undefined)
          throw new AttestryError("CONFLICT_EXISTS", `The register "${register}" has lost no numbers.`);
        const answered = withAnswer(gap, await listAskedRanges(context, register, gap, restores.list()), answer);
        if (answered !== gap) await store.put(principal, register, gaps.with(-1, answered));
      }),
    async skipLostNumbers(principal) {
      if (restores.list().length === 0) return;
      await context.transact(async () => {
        for (const register of ruleBook.registers) await storeDue(principal, register);
      });
    },
    readForNumbering: (register) =>
      restores.list().length === 0 ? store.list(register) : storeDue(notaryPrincipal, register),
  };
}
