/** The limits of the routes that give verdicts. */
import { type LimitTable, MiB, rate } from "@attestry/platform/internal/http";
import { apiClientLimits } from "./api-client-schemas.ts";

export const verifyLimits: LimitTable<"verify" | "verifyPdf"> = {
  // A verdict also counts against the rate limit for the read requests that it makes, which are usually four.
  verify: {
    description: "verdicts by hash",
    maxBodyBytes: apiClientLimits.maxProofBodyBytes,
    requestRate: rate(20, 200),
    byteRate: rate(MiB, 16 * MiB),
    maxInFlightBytes: 32 * MiB,
  },
  verifyPdf: {
    description: "verdicts on uploaded PDFs",
    maxBodyBytes: apiClientLimits.maxPdfBodyBytes,
    requestRate: rate(2, 50),
    byteRate: rate(2 * MiB, 64 * MiB),
    maxInFlightBytes: 64 * MiB,
  },
};
