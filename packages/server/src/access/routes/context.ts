/** The context of routes that depend on who is asking. */
import type { NotaryRouteContext } from "../../notary/routes/context.ts";
import type { Access } from "../access.ts";

export interface AccessRouteContext extends NotaryRouteContext {
  /** Tokens, sessions, sign-in; without it only the administrator's token is accepted. */
  readonly access?: Access | undefined;
}
