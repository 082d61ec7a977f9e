/** The routes and the stored state of the registers, and of the wallets that hold their credentials. */

import type { Feature } from "@attestry/notary/internal/feature";
import type { RegisterRouteContext } from "./routes/register-route-context.ts";
import { registerRoutes } from "./routes/register-routes.ts";
import { gapRows } from "./store/state/gap-store.ts";
import { profileRows } from "./store/state/profile-store.ts";
import { type WalletRouteContext, walletRoutes } from "./wallets/wallet-routes.ts";

export const registersFeature: Feature<RegisterRouteContext & WalletRouteContext> = {
  routes: { registers: [registerRoutes], wallets: [walletRoutes] },
  // The records are items, which `audit/` compares with the log.
  collections: [profileRows, gapRows],
};
