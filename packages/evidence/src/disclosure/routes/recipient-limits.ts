/** The limits of the routes for a disclosure's recipient. */
import { KiB, type LimitTable, MiB, rate } from "@attestry/platform/internal/http";

export const recipientLimits: LimitTable<"recipient" | "received"> = {
  // The tries of a code are limited for each disclosure too.
  recipient: {
    description: "opening a disclosure's link, and confirming its receipt",
    maxBodyBytes: 32 * KiB,
    requestRate: rate(1, 100),
    byteRate: rate(32 * KiB, MiB),
    appliesTo: "always",
  },
  // To verify in the browser takes one request for each file.
  received: {
    description: "reading a disclosure",
    maxBodyBytes: 0,
    requestRate: rate(200, 10_000),
  },
};
