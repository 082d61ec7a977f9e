/** Opening the vault, with its routes and collections. */

export type { VaultComponents, VaultUpgrade } from "../create-vault.ts";
export { openVault } from "../open-vault.ts";
export { vaultFeature } from "../vault-feature.ts";
