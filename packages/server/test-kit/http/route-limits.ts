/** Every limit that a route of the notary can declare, for tests that shrink limits before they start a server. */
import { signInLimits } from "../../src/access/routes/sign-in-limits.ts";
import { portalLimit } from "../../src/app/routes/portal-routes.ts";
import { verifyLimits } from "../../src/features/api-clients/routes/verify-limits.ts";
import { recipientLimits } from "../../src/features/evidence/disclosure/routes/recipient-limits.ts";
import { pairingLimits } from "../../src/features/pairing/pairing-routes.ts";
import { registerLimits } from "../../src/features/registers/routes/register-limits.ts";
import { walletLimits } from "../../src/features/registers/wallets/wallet-limits.ts";
import { notaryLimits } from "../../src/notary/routes/notary-limits.ts";
import { commonLimits, type RouteLimit } from "../../src/platform/http/route-limit.ts";
import { timeStampLimits } from "../../src/platform/tsa/time-stamp-limits.ts";
import { guardRouteLimits } from "../guard-route-limits.ts";

const limitsByOwner: readonly Readonly<Record<string, Readonly<Record<string, RouteLimit>>>>[] = [
  {
    common: commonLimits,
    timeStamp: timeStampLimits,
    notary: notaryLimits,
    signIn: signInLimits,
    verify: verifyLimits,
  },
  guardRouteLimits,
  { pairing: pairingLimits, recipient: recipientLimits, register: registerLimits, wallet: walletLimits },
  { portal: { files: portalLimit } },
];

/** By names such as `register.apply`. The test of the routes' policies fails if a route's limit is missing here. */
export const allRouteLimits: ReadonlyMap<string, RouteLimit> = new Map(
  limitsByOwner
    .flatMap((part) => Object.entries(part))
    .flatMap(([owner, limits]) => Object.entries(limits).map(([name, limit]) => [`${owner}.${name}`, limit] as const)),
);
