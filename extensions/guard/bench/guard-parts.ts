/** The guard's benchmark. */
import type { BenchParts } from "../../../bench/figure.ts";

export const guardParts: BenchParts = {
  guard: async () => (await import("./guard.ts")).benchGuard,
};
