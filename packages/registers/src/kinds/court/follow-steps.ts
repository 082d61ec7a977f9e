/** Finds in the log which records have had a step, whichever notary of the database took it. */

import { recordsOf } from "@attestry/core/register";
import type { NotaryState } from "@attestry/notary/internal/map";
import type { RecordName } from "@attestry/vault/internal/papers";
import { parseHistoryStep } from "../../model/history-step.ts";
import { createLogPager, type LoggedEvent, readEventRows } from "../../search/logged-events.ts";
import type { RegisterStore } from "../../store/register-store.ts";

/**
 * Visits the records of the steps since the last call. Calls must not overlap.
 * @returns false if a step's row is lost, so that its records are unknown. The next call looks for it again.
 */
export type StepFollower = (visit: (record: RecordName) => Promise<void>) => Promise<boolean>;

interface StepFollowerDeps {
  readonly notaryState: NotaryState;
  readonly store: RegisterStore;
  waitForWrites(): Promise<void>;
}

export function createStepFollower(
  { notaryState, store, waitForWrites }: StepFollowerDeps,
  firstIndex: number,
): StepFollower {
  const readPage = createLogPager(notaryState, () => true);
  let lastIndex = firstIndex - 1;
  let lostSteps: readonly LoggedEvent[] = [];
  return async (visit) => {
    for (;;) {
      const page = await readPage(lastIndex);
      const events = [...lostSteps, ...(page?.events ?? []).filter(({ kind }) => kind === "step")];
      if (events.length > 0) await waitForWrites();
      const { steps, lostEvents } = await readEventRows(store, events);
      for (const { parsedStep } of steps.map(parseHistoryStep))
        for (const number of recordsOf(parsedStep)) await visit({ register: parsedStep.register, number });
      [lastIndex, lostSteps] = [page?.lastIndex ?? lastIndex, lostEvents];
      if (!page?.isFull) return lostSteps.length === 0;
    }
  };
}
