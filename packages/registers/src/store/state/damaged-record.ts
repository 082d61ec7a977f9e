/** Reads a record whose row an audit has found to differ from the log, so that the two can be compared. */

import { isAttestryError } from "@attestry/core";
import { fallbackIf } from "@attestry/core/internal/fallback";
import type { RecordState } from "@attestry/core/register";
import { factNameOf, isEmptyFact, matchesFact } from "@attestry/notary/internal/collections";
import type { Proved } from "@attestry/notary/internal/map";
import { selectRows } from "@attestry/platform/internal/sql";
import { type HistoryStep, parseHistoryStep } from "../../model/history-step.ts";
import type { RegisterStore } from "../register-store.ts";
import { readSteps } from "../tables/step-queries.ts";
import { proveSteps } from "./prove-history.ts";
import type { RegisterProver } from "./register-prover.ts";

export interface DamagedRecord {
  /** The record that the log vouches for. */
  readonly logged: Proved<RecordState>;
  readonly history: readonly Proved<HistoryStep>[];
  /** The row, for which nothing vouches. Undefined if there is none. */
  readonly storedJson: string | undefined;
}

/** Derives a record from steps that are not checked. */
export type ReplaySteps = (reader: {
  readSteps(register: string, record: string): Promise<readonly HistoryStep[]>;
}) => Promise<RecordState | undefined>;

/** Undefined if the stored steps do not give the record whose hash is in the log. @throws UNAVAILABLE_MISMATCH */
export async function readDamagedRecord(
  prover: RegisterProver,
  store: RegisterStore,
  { register, number }: Pick<RecordState, "register" | "number">,
  replay: ReplaySteps,
): Promise<DamagedRecord | undefined> {
  const derived = await replay({
    readSteps: async (...query) => (await readSteps(store, ...query)).map(parseHistoryStep),
  }).catch(fallbackIf(isAttestryError, undefined));
  const [fact] = await prover.readFacts([factNameOf({ kind: "record", register, id: number })]);
  if (fact === undefined || isEmptyFact(fact) || !matchesFact(fact, derived)) return undefined;
  const logged = derived as Proved<RecordState>;
  const [row] = await selectRows(store, "records", { register, record: number });
  return { logged, history: await proveSteps(prover, store, logged), storedJson: row && String(row.state) };
}
