/** The guard's part of `allRouteLimits`. */
import { guardLimits } from "../src/features/guards/guard-limits.ts";

export const guardRouteLimits = { guard: guardLimits };
