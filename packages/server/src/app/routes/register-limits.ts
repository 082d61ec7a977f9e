/** The limits of the registers' routes that need no sign-in, and that change or issue something. */
import { getRoutes, KiB, type LimitTable, MiB, postRoutes, rate } from "./route-limit.ts";

export const registerPath: string = "/v1/registers/:register";
export const applicationPath: string = `${registerPath}/applications/:application`;

type RegisterLimitGroup = "apply" | "sign" | "object" | "document" | "page" | "attach" | "introduce" | "follow";

export const registerLimits: LimitTable<RegisterLimitGroup> = {
  apply: {
    description: "applications and court orders",
    routes: postRoutes(`${registerPath}/applications`, `${registerPath}/orders`),
    maxBodyBytes: MiB,
    requestRate: rate(2, 200),
    byteRate: rate(16 * KiB, 4 * MiB),
    maxInFlightBytes: 16 * MiB,
    appliesTo: "strangers",
  },
  sign: {
    description: "approving, refusing or withdrawing an application; asking for documents; ending a subscription",
    routes: postRoutes(
      ...["approvals", "refusal", "withdrawal", "requests"].map((action) => `${applicationPath}/${action}`),
      `${registerPath}/orders/:number/withdrawal`,
      `${registerPath}/rules/proposals/:proposal/approvals`,
      `${registerPath}/follows/:follow/end`,
      "/v1/mail-alerts/end",
    ),
    maxBodyBytes: 64 * KiB,
    requestRate: rate(10, 600),
    byteRate: rate(32 * KiB, MiB),
    maxInFlightBytes: 16 * MiB,
    appliesTo: "strangers",
  },
  object: {
    description: "objections",
    routes: postRoutes(`${applicationPath}/objections`),
    maxBodyBytes: 64 * KiB,
    requestRate: rate(0.1, 100),
    byteRate: rate(KiB, 256 * KiB),
    maxInFlightBytes: 16 * MiB,
    appliesTo: "strangers",
  },
  // Each document is rendered on the one thread that staff use too, and adds entries to the log.
  document: {
    description: "a citizen's extracts, certificates and wallet credentials; certified copies",
    routes: postRoutes(
      ...["own-extract", "certificate", "wallet-offer", "certified-copy"].map(
        (kind) => `${registerPath}/records/:number/${kind}`,
      ),
    ),
    maxBodyBytes: KiB,
    requestRate: rate(0.02, 10),
    byteRate: rate(KiB, 64 * KiB),
    appliesTo: "strangers",
  },
  page: {
    description: "pictures of a recorded instrument's pages",
    routes: getRoutes(`${registerPath}/records/:number/pages/:page`),
    maxBodyBytes: 0,
    requestRate: rate(1, 100),
    appliesTo: "strangers",
  },
  attach: {
    description: "adding and reading the documents of applications",
    routes: [...postRoutes(`${applicationPath}/documents`), ...getRoutes(`${applicationPath}/documents/:sha256`)],
    maxBodyBytes: 20 * MiB,
    requestRate: rate(1, 100),
    byteRate: rate(256 * KiB, 64 * MiB),
    maxInFlightBytes: 128 * MiB,
    appliesTo: "strangers",
  },
  // Each reply stays in memory for a while, so one network may fill only a small part of that memory.
  introduce: {
    description: "accepting an invitation to be a party to an application",
    routes: postRoutes("/v1/introductions/:id"),
    maxBodyBytes: 4 * KiB,
    requestRate: rate(0.2, 50),
    byteRate: rate(KiB, 128 * KiB),
    appliesTo: "strangers",
  },
  // Each request makes the notary call an address that the client chose.
  follow: {
    description: "subscribing to alerts by webhook or mail",
    routes: postRoutes(`${registerPath}/follows`, `${registerPath}/mail-alerts`, "/v1/mail-alerts/confirmation"),
    maxBodyBytes: 16 * KiB,
    requestRate: rate(0.2, 50),
    byteRate: rate(KiB, 128 * KiB),
    appliesTo: "strangers",
  },
};
