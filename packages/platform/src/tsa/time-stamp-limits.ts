/** The limits of the time stamp authority's routes. */
import { KiB, type LimitTable, MiB, rate } from "../http/route-limit.ts";

export const timeStampLimits: LimitTable<"stamp"> = {
  // A request has about a hundred bytes.
  stamp: {
    description: "time stamps",
    maxBodyBytes: 16 * KiB,
    requestRate: rate(100, 1000),
    byteRate: rate(64 * KiB, MiB),
  },
};
