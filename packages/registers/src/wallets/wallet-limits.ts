/** The limits of the routes that wallets and their verifiers call. */
import { KiB, type LimitTable, rate } from "@attestry/platform/internal/http";

export const walletLimits: LimitTable<"wallet" | "statusList"> = {
  wallet: {
    description: "a wallet's requests for a token, a nonce or a credential",
    maxBodyBytes: 16 * KiB,
    requestRate: rate(2, 60),
    byteRate: rate(16 * KiB, 256 * KiB),
    appliesTo: "always",
  },
  // Each answer is signed anew.
  statusList: {
    description: "status lists and certificates of credentials",
    maxBodyBytes: 0,
    requestRate: rate(5, 100),
    appliesTo: "always",
  },
};
