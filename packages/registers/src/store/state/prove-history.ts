/** Reads a record's steps and erasures, and checks each against its entry in the log. */

import { erasureContentType, type RecordState, recordsOf, stepContentType } from "@attestry/core/register";
import { isLogged } from "@attestry/notary/internal/collections";
import type { Proved } from "@attestry/notary/internal/map";
import { selectRows } from "@attestry/platform/internal/sql";
import { createBoundedCache } from "@attestry/platform/internal/system";
import { type HistoryStep, parseHistoryStep } from "../../model/history-step.ts";
import type { RegisterStore } from "../register-store.ts";
import { readSteps } from "../tables/step-queries.ts";
import type { RegisterProver } from "./register-prover.ts";

const maxCachedHistories = 512;
/** Only the request that has proved a record has that object, so every other request proves the history again. */
const histories = createBoundedCache<{ readonly record: RecordState; readonly steps: Proved<HistoryStep>[] }>(
  maxCachedHistories,
);

/**
 * All steps of a record, in log order. Each step made one version, so the list is complete if it has as many distinct
 * logged steps of the record as the record has versions.
 */
export async function proveSteps(
  prover: RegisterProver,
  store: RegisterStore,
  record: Proved<RecordState>,
): Promise<Proved<HistoryStep>[]> {
  const { register, number, version, changed: lastChange } = record;
  const cached = histories.get(`${register} ${number}`);
  if (cached?.record === record) return [...cached.steps];

  const provedSteps = await prover.confirm({ kind: "history", register, id: number }, async () => {
    const rows = (await readSteps(store, register, number)).slice(0, version); // the record may have more steps by now
    const steps: HistoryStep[] = [];
    for (const row of rows) {
      if (
        row.entry === steps.at(-1)?.entry ||
        !(await isLogged(prover.notaryState, row.entry, stepContentType, row.step))
      )
        return;
      const step = parseHistoryStep(row);
      const { parsedStep } = step;
      if (
        parsedStep.register !== register ||
        parsedStep.at.number !== row.number ||
        !recordsOf(parsedStep).includes(number)
      )
        return;
      steps.push(step);
    }
    return steps.length === version && steps.at(-1)?.number === lastChange.number
      ? (steps as Proved<HistoryStep>[])
      : undefined;
  });
  histories.set(`${register} ${number}`, { record, steps: provedSteps });
  return [...provedSteps];
}

export interface LoggedErasure {
  /** From `encodeErasure`. */
  readonly body: Uint8Array;
  readonly entryIndex: number;
}

/** A record's erasures, oldest first. */
export async function proveErasures(
  prover: RegisterProver,
  store: RegisterStore,
  register: string,
  record: string,
): Promise<LoggedErasure[]> {
  const [item] = await prover.readItems("erasures", register, [record]);
  const bodies = item?.value ?? [];
  if (bodies.length === 0) return [];
  return prover.confirm({ kind: "erasures", register, id: record }, async () => {
    const rows = (await selectRows(store, "erasures", { register, record })).sort((a, b) => a.entry - b.entry);
    const erasures = bodies.map((body, index) => ({ body, entryIndex: rows[index]?.entry ?? -1 }));
    const loggedChecks = erasures.map(({ body, entryIndex }) =>
      isLogged(prover.notaryState, entryIndex, erasureContentType, body),
    );
    return (await Promise.all(loggedChecks)).includes(false) ? undefined : erasures;
  });
}
