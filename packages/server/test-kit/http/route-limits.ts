/** Every limit that a route of the notary can declare, for tests that shrink limits before they start a server. */

import { guardRouteLimits } from "../../../../extensions/guard/test-kit/server/guard-route-limits.ts";
import { recipientLimits } from "../../../evidence/src/disclosure/routes/recipient-limits.ts";
import { signInLimits } from "../../../notary/src/access/routes/sign-in-limits.ts";
import { notaryLimits } from "../../../notary/src/notary/routes/notary-limits.ts";
import { commonLimits, type RouteLimit } from "../../../platform/src/http/route-limit.ts";
import { timeStampLimits } from "../../../platform/src/tsa/time-stamp-limits.ts";
import { registerLimits } from "../../../registers/src/routes/register-limits.ts";
import { walletLimits } from "../../../registers/src/wallets/wallet-limits.ts";
import { portalLimit } from "../../src/app/routes/portal-routes.ts";
import { verifyLimits } from "../../src/features/api-clients/routes/verify-limits.ts";
import { pairingLimits } from "../../src/features/pairing/pairing-routes.ts";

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
