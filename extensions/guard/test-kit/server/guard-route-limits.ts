/** The guard's part of `allRouteLimits`. */
import { guardLimits } from "../../src/server/guard-limits.ts";

export const guardRouteLimits = { guard: guardLimits };
