/** The context of routes that depend on who is asking. */
import type { NotaryRouteContext } from "../../notary/routes/notary-route-context.ts";
import type { AccessControl } from "../access-control.ts";

export interface AccessRouteContext extends NotaryRouteContext {
  /** Tokens, sessions, sign-in; without it only the administrator's token is accepted. */
  readonly access?: AccessControl | undefined;
}
