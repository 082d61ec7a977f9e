/** The limits of the registers' routes that need no sign-in. */
import { KiB, type LimitTable, MiB, rate } from "@attestry/platform/internal/http";

export const registerLimits: LimitTable<
  "lookUp" | "apply" | "sign" | "object" | "document" | "page" | "attach" | "introduce" | "follow"
> = {
  // Each of these requests may check thousands of rows against the log.
  lookUp: {
    description: "searches, maps, feeds and lists of applications in registers",
    maxBodyBytes: 0,
    requestRate: rate(10, 200),
    appliesTo: "strangers",
  },
  apply: {
    description: "applications and court orders",
    maxBodyBytes: MiB,
    requestRate: rate(2, 200),
    byteRate: rate(16 * KiB, 4 * MiB),
    maxInFlightBytes: 16 * MiB,
    appliesTo: "strangers",
  },
  sign: {
    description: "approving, refusing or withdrawing an application; asking for documents; ending a subscription",
    maxBodyBytes: 64 * KiB,
    requestRate: rate(10, 600),
    byteRate: rate(32 * KiB, MiB),
    maxInFlightBytes: 16 * MiB,
    appliesTo: "strangers",
  },
  object: {
    description: "objections",
    maxBodyBytes: 64 * KiB,
    requestRate: rate(0.1, 100),
    byteRate: rate(KiB, 256 * KiB),
    maxInFlightBytes: 16 * MiB,
    appliesTo: "strangers",
  },
  // Each document is rendered on the one thread that staff use too, and adds entries to the log.
  document: {
    description: "a citizen's extracts, certificates and wallet credentials; certified copies",
    maxBodyBytes: KiB,
    requestRate: rate(0.02, 10),
    byteRate: rate(KiB, 64 * KiB),
    appliesTo: "strangers",
  },
  page: {
    description: "pictures of a recorded instrument's pages",
    maxBodyBytes: 0,
    requestRate: rate(1, 100),
    appliesTo: "strangers",
  },
  attach: {
    description: "adding and reading the documents of applications",
    maxBodyBytes: 20 * MiB,
    requestRate: rate(1, 100),
    byteRate: rate(256 * KiB, 64 * MiB),
    maxInFlightBytes: 128 * MiB,
    appliesTo: "strangers",
  },
  // Only so many replies are kept at once, so one network may send only a small part of them.
  introduce: {
    description: "accepting an invitation to be a party to an application",
    maxBodyBytes: 4 * KiB,
    requestRate: rate(0.2, 50),
    byteRate: rate(KiB, 128 * KiB),
    appliesTo: "strangers",
  },
  // Each request makes the notary call an address that the client chose.
  follow: {
    description: "subscribing to alerts by webhook or mail",
    maxBodyBytes: 16 * KiB,
    requestRate: rate(0.2, 50),
    byteRate: rate(KiB, 128 * KiB),
    appliesTo: "strangers",
  },
};
