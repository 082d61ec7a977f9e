/** The guard's benchmarks. */
import type { BenchParts } from "../../../bench/figure.ts";

export const guardParts: BenchParts = {
  guard: async () => (await import("./guard.ts")).benchGuard,
  "guard-tables": async () => (await import("./guard-tables.ts")).benchGuardTables,
};
