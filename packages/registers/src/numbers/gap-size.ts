/** How many numbers a register skips if nobody knows how many it gave out after its backup (docs/reference/recovery.md). */
import { isInRange } from "@attestry/core/internal/register";
import type { NumberGap } from "../store/state/gap-store.ts";
import { importStepName } from "../store/state/imported-step.ts";
import type { ReadContext } from "../store/state/register-context.ts";

const hourSeconds = 3600;
/** Only one in this many applications is read. */
const sampleStride = 25;
const maxSamples = 800;

/**
 * Estimates the gap as twice the busiest hour's count for every hour that has passed, day and night, and for one hour
 * more. To that it adds a minimum, which even an office without a past gets: 100 at first, about 1,900 after an hour,
 * 15,000 after three days, and 170,000 after a year, which six digits can hold.
 *
 * The estimate has no random part, and it grows faster than an office works. So a later restore of the same backup
 * begins after all that an earlier one has given out.
 */
export function estimateGapSize(elapsedSeconds: number, busiestHour: number): number {
  const seconds = Math.max(0, elapsedSeconds);
  return Math.ceil(100 + 30 * Math.sqrt(seconds) + 2 * busiestHour * (1 + seconds / hourSeconds));
}

/** About how many applications the register had in its busiest hour, among its newest 20,000. Imports do not count. */
export async function findBusiestHour(
  { reader }: Pick<ReadContext, "reader">,
  register: string,
  gaps: readonly NumberGap[],
): Promise<number> {
  const countsByHour = new Map<number, number>();
  let number = await reader.lastApplicationNumber(register);
  for (let samples = 0; number > 0 && samples < maxSamples; samples++) {
    const gap = gaps.find(({ applications }) => isInRange(applications, number));
    if (gap !== undefined) {
      number = gap.applications.from - 1;
      continue;
    }
    const application = await reader.readApplication(register, number);
    if (application !== undefined && application.step.name !== importStepName) {
      const hour = Math.floor(application.time / hourSeconds);
      countsByHour.set(hour, (countsByHour.get(hour) ?? 0) + Math.min(number, sampleStride));
    }
    number -= sampleStride;
  }
  return Math.max(0, ...countsByHour.values());
}
