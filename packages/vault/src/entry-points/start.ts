/** Opening the vault, with its routes and collections. */

export type { VaultComponents } from "../create-vault.ts";
export { openVault } from "../open-vault.ts";
export { vaultFeature } from "../vault-feature.ts";
