/** The limits of the guards' routes that need no sign-in. */
import { type LimitTable, MiB, rate } from "@attestry/platform/internal/http";

export const guardLimits: LimitTable<"report"> = {
  report: {
    description: "guards' reports",
    maxBodyBytes: 4 * MiB,
    requestRate: rate(20, 200),
    byteRate: rate(MiB, 16 * MiB),
    maxInFlightBytes: 16 * MiB,
  },
};
