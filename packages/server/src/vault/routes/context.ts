/** What the vault's routes get. */
import type { AccessRouteContext } from "../../access/routes/context.ts";
import type { Vault } from "../vault.ts";

export interface VaultRouteContext extends AccessRouteContext {
  /** Content off-chain; without it its routes do not exist. */
  readonly vault: Vault | undefined;
}
