/** Runs all planning steps of an import at once, without sending anything. */
import { type Plan, planImport } from "../src/register/plan.ts";
import { type Gathered, startGathering } from "../src/register/records.ts";

function resultOf<T>(steps: Generator<unknown, T>): T {
  for (;;) {
    const next = steps.next();
    if (next.done) return next.value;
  }
}

export function gatherRecords(...given: Parameters<typeof startGathering>): Gathered {
  return resultOf(startGathering(...given).steps);
}

export async function wholePlan(...given: Parameters<typeof planImport>): Promise<Plan> {
  return resultOf((await planImport(...given)).steps);
}
