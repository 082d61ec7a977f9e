/** The limits of the notary's own routes. */
import { KiB, type LimitTable, MiB, rate } from "@attestry/platform/internal/http";

export const notaryLimits: LimitTable<
  "batch" | "statement" | "search" | "otherContent" | "certificate" | "compare" | "health"
> = {
  batch: {
    description: "batches of statements",
    maxBodyBytes: 16 * MiB,
    requestRate: rate(2000, 20_000),
    byteRate: rate(16 * MiB, 48 * MiB),
  },
  // A certificate chain may be attached, which the entry does not contain.
  statement: {
    description: "single statements",
    maxBodyBytes: 256 * KiB,
    requestRate: rate(2000, 20_000),
    byteRate: rate(8 * MiB, 16 * MiB),
  },
  // One request runs many exact searches: one for each spelling or matching issuer.
  search: {
    description: "searches of the log",
    maxBodyBytes: 0,
    requestRate: rate(10, 200),
    appliesTo: "always",
  },
  otherContent: {
    description: "asking whether record numbers have other content",
    maxBodyBytes: MiB,
    requestRate: rate(100, 1000),
    // A file takes about 100 bytes, so this allows as many searches as a client may register statements.
    byteRate: rate(256 * KiB, 2 * MiB),
  },
  // Each certificate takes some tenths of a second to render, on one thread for all clients.
  certificate: {
    description: "certificates of entries",
    maxBodyBytes: 0,
    requestRate: rate(4, 40),
    appliesTo: "always",
  },
  // Room for 16 post-quantum signatures, which C2SP signed-note requires verifiers to accept.
  compare: {
    description: "comparing a checkpoint",
    maxBodyBytes: 128 * KiB,
    requestRate: rate(100, 1000),
    byteRate: rate(512 * KiB, 8 * MiB),
    maxInFlightBytes: 16 * MiB,
  },
  health: {
    description: "health checks and metrics",
    maxBodyBytes: 0,
    requestRate: rate(200, 2000),
  },
};
