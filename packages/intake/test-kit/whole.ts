/** Runs all planning steps of an import at once, without sending anything. Its reasons are put into English. */
import { type Plan, planImport } from "../src/register/plan.ts";
import { type Gathered, startGathering } from "../src/register/records.ts";
import type { RefusedRow } from "../src/register/row-reader.ts";
import { sayReason } from "../src/words/reason.ts";

export type Worded<T> = Omit<T, "refused" | "notes"> & {
  readonly refused: readonly (Omit<RefusedRow, "why"> & { readonly why: string })[];
  readonly notes: readonly string[];
};

function worded<T extends Pick<Plan, "refused" | "notes">>(all: T): Worded<T> {
  const refused = all.refused.map((one) => ({ ...one, why: sayReason(one.why) }));
  return { ...all, refused, notes: all.notes.map((note) => sayReason(note)) };
}

function resultOf<T>(steps: Generator<unknown, T>): T {
  for (;;) {
    const next = steps.next();
    if (next.done) return next.value;
  }
}

export function gatherRecords(...given: Parameters<typeof startGathering>): Worded<Gathered> {
  return worded(resultOf(startGathering(...given).steps));
}

export async function wholePlan(...given: Parameters<typeof planImport>): Promise<Worded<Plan>> {
  return worded(resultOf((await planImport(...given)).steps));
}
