/** The context of the routes for programs. */
import type { NotaryRouteContext } from "@attestry/notary/internal/routes";
import type { ApiClients } from "../api-clients.ts";

export interface ApiClientRouteContext extends NotaryRouteContext {
  /** Without it, the notary only gives verdicts. */
  readonly apiClients?: ApiClients | undefined;
}
