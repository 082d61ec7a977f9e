/** The context of the vault's routes. */
import type { AccessRouteContext } from "@attestry/notary/internal/routes";
import type { Vault } from "../vault.ts";

export interface VaultRouteContext extends AccessRouteContext {
  /** The store of off-chain content; without it the vault's routes do not exist. */
  readonly vault?: Vault | undefined;
}
