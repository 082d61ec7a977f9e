/** The context of the log's routes. */
import type { HttpContext } from "../../platform/http/http-context.ts";
import type { Notary } from "../notary.ts";

export interface NotaryRouteContext extends HttpContext {
  readonly notary: Notary;
}
