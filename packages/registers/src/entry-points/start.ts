/** Opening the registers and wallets, with their routes and collections. */

export { openRegisters } from "../open-registers.ts";
export { registersFeature } from "../registers-feature.ts";
export type { WalletRouteContext } from "../wallets/wallet-routes.ts";
export { createWallets, type Wallets } from "../wallets/wallets.ts";
