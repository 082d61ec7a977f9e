/** The dependencies of the registers' routes. */
import type { AccessRouteContext } from "@attestry/notary/internal/routes";
import type { Vault } from "@attestry/vault/internal/vault";
import type { Registers } from "../registers.ts";

export interface RegisterRouteContext extends AccessRouteContext {
  readonly registers?: Registers | undefined;
  readonly vault?: Vault | undefined;
  /** Why the notary has no registers. */
  readonly registersProblem?: string | undefined;
}
