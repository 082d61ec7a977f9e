/** What the registers' routes get. */
import type { AccessRouteContext } from "../../access/routes/context.ts";
import type { Registers } from "../registers.ts";

export interface RegisterRouteContext extends AccessRouteContext {
  readonly registers: Registers | undefined;
  /** Why the notary has no registers. */
  readonly noRegisters: string | undefined;
}
