/** The dependencies of the registers' routes. */
import type { AccessRouteContext } from "../../../access/routes/access-route-context.ts";
import type { Vault } from "../../vault/vault.ts";
import type { Registers } from "../registers.ts";

export interface RegisterRouteContext extends AccessRouteContext {
  readonly registers?: Registers | undefined;
  readonly vault?: Vault | undefined;
  /** Why the notary has no registers. */
  readonly registersProblem?: string | undefined;
}
